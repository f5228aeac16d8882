- id: cib-lint
  name: cib-lint
  description: Find mistakes in Pacemaker cluster configurations (builds cib-lint, which needs Rust)
  entry: cib-lint
  language: python
  files: (^|/)(cib[^/]*\.xml|[^/]+\.crm|corosync\.conf)$
  # One run for all staged files, so that cib-lint checks them together.
  require_serial: true
- id: cib-lint-installed
  name: cib-lint
  description: Find mistakes in Pacemaker cluster configurations (with the cib-lint that is installed)
  entry: cib-lint
  language: system
  files: (^|/)(cib[^/]*\.xml|[^/]+\.crm|corosync\.conf)$
  require_serial: true
