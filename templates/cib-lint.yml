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
    revision:
      description: The commit to build. A branch is built only once, because the cache keeps it
      default: $CIB_LINT_REV
    stage:
      default: test
    image:
      description: An image with cib-lint, or with Rust to build it
      default: rust:1
---
cib-lint:
  stage: $[[ inputs.stage ]]
  image: $[[ inputs.image ]]
  cache:
    key: cib-lint-$[[ inputs.revision ]]
    paths: [.cib-lint]
    when: always
  script:
    - revision="$[[ inputs.revision ]]"
    # Without a revision, every job builds the newest one.
    - if [ -n "$revision" ]; then export CARGO_INSTALL_ROOT=$PWD/.cib-lint PATH=$PWD/.cib-lint/bin:$PATH; fi
    - command -v cib-lint || cargo install --locked --git "$[[ inputs.repository ]]" ${revision:+--rev "$revision"} cib-lint
    - cib-lint --output gitlab:cib-lint.json $[[ inputs.arguments ]] $[[ inputs.files ]]
  artifacts:
    reports:
      codequality: cib-lint.json
