#!/usr/bin/env bash
# Builds all release artifacts into target/packages: both commands, a .deb, an .rpm, a Python wheel for each command,
# and the web page.
#
#   packaging/build.sh [PROFILE OF cargo]
#
# Needs Rust and Python 3 with venv. The first run also installs the packaging tools into target/packaging-tools.
#
# The commands are linked with zig, so they run on any Linux with glibc 2.17 (2012) or later, regardless of the build
# machine.
set -euo pipefail
cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.."

profile=${1:-dist}
glibc=2.17
target=$(uname -m)-unknown-linux-gnu
built=target/$target/${profile/#dev/debug}
tools=$PWD/target/packaging-tools
packages=$PWD/target/packages
export PATH=$tools/bin:$tools/python/bin:$PATH
# The packaging tools expect the default target directory.
unset CARGO_TARGET_DIR CARGO_BUILD_TARGET_DIR CARGO_BUILD_TARGET

install_tools() {
    if [[ ! -x $tools/python/bin/maturin ]]; then
        python3 -m venv "$tools/python"
        pip install --quiet maturin==1.17.3 ziglang==0.17.1
    fi
    local tool
    for tool in cargo-deb@3.8.0 cargo-generate-rpm@0.21.1; do
        if [[ ! -x $tools/bin/${tool%@*} ]]; then
            # They run for seconds, so optimizing them would only cost time.
            cargo install --quiet --debug --locked --root "$tools" --target-dir "$tools/target" "$tool"
        fi
    done
    rm -rf "$tools/target"
}

# Builds the wheel for the pyproject.toml in a folder, and compiles its command if necessary.
wheel() {
    (cd "$1" && maturin build --quiet --locked --zig --compatibility "manylinux_${glibc/./_}" --target "$target" \
        --profile "$profile" --out "$packages")
}

# Generates a command's man page and shell completions.
write_share() {
    local share=$built/share command=$1
    mkdir -p "$share"/{man/man1,bash-completion/completions,fish/vendor_completions.d,zsh/site-functions}
    "$built/$command" man | gzip -9n >"$share/man/man1/$command.1.gz"
    "$built/$command" completions bash >"$share/bash-completion/completions/$command"
    "$built/$command" completions fish >"$share/fish/vendor_completions.d/$command.fish"
    "$built/$command" completions zsh >"$share/zsh/site-functions/_$command"
}

# Copies a command's man page and completions to the folder where maturin expects wheel data.
write_wheel_data() {
    local command=$1 data=$2/$1.data/data file
    (cd "$built" && find share -name "$command*" -o -name "_$command") | while read -r file; do
        install -D -m 644 "$built/$file" "$data/$file"
    done
}

# shellcheck disable=SC2317 # the trap calls it
clean_up() { rm -rf cib-lint.data cib-gen/cib-gen.data; }
trap clean_up EXIT
clean_up

install_tools
rm -rf "$packages" "$built/share"
wheel .
wheel cib-gen
write_share cib-lint
write_share cib-gen
# Rebuild the wheels with the man pages and completions. Nothing is recompiled.
write_wheel_data cib-lint .
write_wheel_data cib-gen cib-gen
wheel .
wheel cib-gen

page/build.sh "$built/cib-lint.html"

cp "$built/cib-lint" "$built/cib-gen" "$built/cib-lint.html" "$packages"
cargo deb --quiet --no-build --no-strip --package cib-lint --target "$target" --profile "$profile" --output "$packages"
# Use gzip: the rpm of RHEL 7 cannot unpack the default compression.
cargo generate-rpm --package cib-lint --target "$target" --profile "$profile" --payload-compress gzip --output "$packages"
(cd "$packages" && sha256sum -- * >SHA256SUMS)
ls -l "$packages"
