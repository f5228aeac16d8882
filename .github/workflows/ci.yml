name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  check:
    name: Run the checks
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    # The tests need root on Debian 12, and create namespaces and cgroups for their clusters.
    container:
      image: rust:1-bookworm
      options: --privileged --init --cgroupns=host
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - name: Trust the checkout, which belongs to another user
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run
