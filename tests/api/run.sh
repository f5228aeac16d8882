#!/usr/bin/env bash
# Runs the Rust programs of a release's user documentation against the crates in this checkout. Needs the git history.
#
#   tests/api/run.sh COMMIT
set -euo pipefail
cd -- "$(dirname -- "${BASH_SOURCE[0]}")/../.."

release=${1:?usage: tests/api/run.sh COMMIT}
package=target/api/package
rm -rf "$package"
mkdir -p "$package"/{src,examples,tests}

# Adds standard input as a page whose Rust blocks run as doctests: NAME.
add_page() {
    local name=${1//[^A-Za-z0-9]/_}
    cat >"$package/src/$name.md"
    printf '#[doc = include_str!("%s.md")]\npub mod %s {}\n' "$name" "${name,,}" >>"$package/src/lib.rs"
}

pages=$(git grep --files-with-matches '^```rust' "$release" -- README.md '*/README.md' 'docs/*.md')
for page in $pages; do
    git show "$page" | add_page "${page#*:}"
done
for crate in cib-model rules cib-lint cib-gen; do
    git show "$release:$crate/src/lib.rs" | sed -nE 's|^//! ?||p' | add_page "$crate"
done
examples=$(git ls-tree --name-only "$release" cib-lint/examples/ cib-gen/examples/)
for example in $examples; do
    git show "$release:$example" >"$package/examples/${example##*/}"
done
cp tests/tests/catalogue/documented_calls.rs "$package/tests/"

# Like a user's program, the package is outside the workspace, and enables only features that the documentation names.
# It does not get our lock file either, so it builds with the newest compatible release of each dependency.
cat >"$package/Cargo.toml" <<TOML
[package]
name = "released-programs"
edition = "2024"

[workspace]

[dependencies]
cib-gen = { path = "$PWD/cib-gen", default-features = false }
cib-lint = { path = "$PWD/cib-lint", default-features = false, features = ["archives", "html", "live", "miette", "settings"] }
cib-model = { path = "$PWD/cib-model", features = ["compression", "readers", "simulation"] }
cib-rules = { path = "$PWD/rules" }
serde_json = "1"
tempfile = "3"

[features]
# Cargo checks that these exist, without building them.
cli = ["cib-gen/cli", "cib-lint/cli"]

[profile.dev]
debug = false
TOML

export CARGO_TARGET_DIR=$PWD/target/api
cd "$package"
cargo test --no-fail-fast
for example in examples/*.rs; do
    cargo run --example "$(basename "$example" .rs)" >/dev/null
done
