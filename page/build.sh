#!/usr/bin/env bash
# Builds the web page: cib-lint as one HTML file that works offline.
#
#   page/build.sh [FILE]        writes target/cib-lint.html, or the file
#
# With PAGE_PROFILE=dev, the build takes a fraction of the time, and the page is larger and slower.
#
# Needs Rust with the target wasm32-unknown-unknown, which rustup adds.
set -euo pipefail
out=${1:+$(realpath -m -- "$1")}
cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.."
out=${out:-$PWD/target/cib-lint.html}

target=wasm32-unknown-unknown
profile=${PAGE_PROFILE:-page}
[[ -d $(rustc --print sysroot)/lib/rustlib/$target ]] || rustup target add "$target"
cargo build --profile "$profile" --package cib-lint-page --target "$target"
module=${CARGO_TARGET_DIR:-target}/$target/${profile/#dev/debug}/cib_lint_page.wasm

# The page extends the styles and script of the HTML report.
report=cib-lint/src/render/html
style=$(cat "$report/report.css" page/src/page.css)
script=$(cat "$report/report.js" page/src/{linter,editor,result,page}.js)

# The Content Security Policy forbids all network access. Each hash covers the text of one inline style or script
# element.
hash() { printf "'sha256-%s'" "$(openssl dgst -sha256 -binary | base64)"; }
policy="default-src 'none'; connect-src 'none'; base-uri 'none'; form-action 'none'; worker-src blob:"
policy+="; style-src $(printf %s "$style" | hash) $(hash <cib-lint/src/picture/style.css)"
policy+="; script-src 'wasm-unsafe-eval' $(printf %s "$script" | hash)"

mkdir -p "$(dirname -- "$out")"
{
    printf '<!DOCTYPE html>\n<html lang="en">\n<head>\n<meta charset="utf-8">\n'
    printf '<meta http-equiv="Content-Security-Policy" content="%s">\n' "$policy"
    printf '<meta name="viewport" content="width=device-width, initial-scale=1">\n<meta name="referrer" content="no-referrer">\n'
    printf '<title>cib-lint</title>\n<style>%s</style>\n</head>\n<body>\n' "$style"
    cat page/src/page.html
    printf '<script type="text/plain" id="configuration">'
    cat page/src/example.xml
    printf '</script>\n<script type="text/plain" id="worker">'
    cat page/src/worker.js
    printf '</script>\n<script type="application/gzip" id="linter">'
    gzip -9n <"$module" | base64 -w 0
    printf '</script>\n<script type="module">%s</script>\n</body>\n</html>\n' "$script"
} >"$out"
printf '%s: %s bytes\n' "$out" "$(stat -c %s "$out")"
