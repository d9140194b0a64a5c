blank_issues_enabled: false
contact_links:
  - name: Vulnerability
    url: https://github.com/kafkastorage/terraform-provider-kafkastorage/security/policy
    about: Report security issues privately
