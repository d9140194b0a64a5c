version: 2
updates:
  - package-ecosystem: gomod
    directories: [/, /internal/tools]
    schedule:
      interval: monthly
    groups:
      go:
        patterns: ['*']
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ['*']
