name: Release

on:
  push:
    tags: ["v[0-9]*"]

permissions:
  contents: read

concurrency:
  group: release-${{ github.ref }}
  cancel-in-progress: false

env:
  RUSTUP_TOOLCHAIN: 1.100.1

jobs:
  build:
    name: Build for ${{ matrix.processor }}
    strategy:
      matrix:
        include:
          - { processor: x86_64, runner: ubuntu-24.04 }
          - { processor: aarch64, runner: ubuntu-24.04-arm }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - run: rustup toolchain install --profile minimal "$RUSTUP_TOOLCHAIN"
      - name: Check that the tag has the version of the crates
        run: |
          package=$(cargo pkgid --package cib-lint)
          version=${package##*[#@]}
          if [[ $GITHUB_REF_NAME != "v$version" ]]; then
            echo "::error::the tag must be v$version"
            exit 1
          fi
      - run: packaging/build.sh
      - name: Generate fencing with the new programs, and check it
        shell: bash
        working-directory: target/packages
        run: ./cib-gen --uri qemu+ssh://root@host.example.com/system node1 node2 | ./cib-lint --fail-on error -
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: ${{ matrix.processor }}
          path: target/packages
          if-no-files-found: error

  publish:
    name: Publish the release
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      contents: write # creates the release
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
      # action.yml downloads `cib-lint-$(uname -m)` and SHA256SUMS.
      - name: Collect the files and their checksums
        run: |
          mkdir release
          for processor in x86_64 aarch64; do
            cp "$processor"/*.{deb,rpm,whl} release
            cp "$processor/cib-lint" "release/cib-lint-$processor"
            cp "$processor/cib-gen" "release/cib-gen-$processor"
          done
          cp x86_64/cib-lint.html release
          cd release
          sha256sum -- cib* >SHA256SUMS
      - name: Create the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          gh release create "$GITHUB_REF_NAME" release/* --verify-tag --title "$GITHUB_REF_NAME" \
            --notes "See the [changelog]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md)."
