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

env:
  # A newer clippy has new lints. This overrides rust-toolchain.toml, which lets users build with any recent release.
  RUSTUP_TOOLCHAIN: 1.100.1

jobs:
  check:
    name: ${{ matrix.job }}
    strategy:
      fail-fast: false
      matrix:
        job: [lint, test, real-tools]
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    # The tests need root on Debian 12, and create namespaces and cgroups for their clusters.
    container:
      image: rust:1.100.1-bookworm
      options: --privileged --init --cgroupns=host
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - name: Trust the checkout, which belongs to another user
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: rustup component add clippy rustfmt
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26
      - uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          key: ${{ matrix.job }}-${{ env.RUSTUP_TOOLCHAIN }}-${{ hashFiles('Cargo.lock', 'Cargo.toml') }}
          path: |
            /usr/local/cargo/registry
            target/debug
      - run: .ci/run "$JOB"
        env:
          JOB: ${{ matrix.job }}
      - name: Leave only the dependencies for the cache
        run: cargo clean --workspace
