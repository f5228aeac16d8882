name: Weekly

on:
  schedule:
    - cron: "17 3 * * 0"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: weekly
  cancel-in-progress: true

env:
  RUSTUP_TOOLCHAIN: 1.100.1

jobs:
  full:
    name: ${{ matrix.step }}
    strategy:
      fail-fast: false
      matrix:
        step: [api, features, sweeps, secrets, growth, live, crm-pcs, releases, page, packaging]
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    # The tests need root on Debian 12, and create namespaces and cgroups for their clusters.
    container:
      image: rust:1.100.1-bookworm
      options: --privileged --init --cgroupns=host
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
          # The step `api` compares with an earlier commit.
          fetch-depth: 0
      - name: Trust the checkout, which belongs to another user
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: rustup component add clippy
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26
      - run: .ci/full "$STEP"
        env:
          STEP: ${{ matrix.step }}
          CIB_FULL: ${{ matrix.step == 'sweeps' && '1' || '0' }}
