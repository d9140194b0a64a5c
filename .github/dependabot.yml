version: 2
updates:
  - package-ecosystem: gomod
    directories: [/, /internal/tools]
    schedule:
      interval: monthly
    groups:
      go:
        patterns: ['*']
        # go.mod holds franz-go back, and a newer kadm or kfake would raise it too.
        exclude-patterns: ['github.com/twmb/franz-go*']
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ['*']
