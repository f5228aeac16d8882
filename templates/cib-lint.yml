# A GitLab CI component that checks the configuration of a Pacemaker cluster. See docs/cib-lint/ci.md for how to include it.
spec:
  inputs:
    files:
      description: Files of one cluster, or their folder, separated by spaces
      default: cib.xml
    arguments:
      description: More arguments for cib-lint, such as `--fail-on error`
      default: ""
    repository:
      description: URL of the repository of cib-lint. A runner that has cib-lint does not need it
      default: $CIB_LINT_GIT
    stage:
      default: test
    image:
      description: An image with cib-lint, or with Rust to build it
      default: rust:1
---
cib-lint:
  stage: $[[ inputs.stage ]]
  image: $[[ inputs.image ]]
  script:
    - command -v cib-lint || cargo install --locked --git "$[[ inputs.repository ]]" cib-lint
    - cib-lint --output gitlab:cib-lint.json $[[ inputs.arguments ]] $[[ inputs.files ]]
  artifacts:
    reports:
      codequality: cib-lint.json
