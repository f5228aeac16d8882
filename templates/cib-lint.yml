# A GitLab CI component that checks the configuration of a Pacemaker cluster. See docs/cib-lint/ci.md for how to include it.
spec:
  inputs:
    files:
      description: Files of one cluster, or their folder, separated by spaces
      default: cib.xml
    arguments:
      description: More arguments for cib-lint, such as `--fail-on error`
      default: ""
    baseline:
      description: The branch that the change is for, such as `origin/main`. Only what has become worse since the merge base then fails the job
      default: ""
    repository:
      description: URL of the repository of cib-lint. A runner that has cib-lint does not need it
      default: $CIB_LINT_GIT
    revision:
      description: The commit or tag to build, but no branch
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
    - baseline="$[[ inputs.baseline ]]" base=
    # A runner fetches only the last commits of one branch.
    - |
      if [ -n "$baseline" ]; then
        if [ "$(git rev-parse --is-shallow-repository)" = true ]; then git fetch --quiet --unshallow origin; fi
        git fetch --quiet origin "${baseline#origin/}"
        base=$(git merge-base FETCH_HEAD HEAD)
      fi
    - status=0
    - cib-lint --output gitlab:cib-lint.json --output markdown:cib-lint.md ${base:+--baseline "$base"} $[[ inputs.arguments ]] $[[ inputs.files ]] || status=$?
    - if [ -f cib-lint.md ]; then cat cib-lint.md; fi
    - exit "$status"
  artifacts:
    when: always
    expose_as: cib-lint summary
    paths: [cib-lint.md]
    reports:
      codequality: cib-lint.json
