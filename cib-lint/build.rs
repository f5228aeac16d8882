//! Links the optimized command with `seldom.ld`, if the linker accepts it: GNU ld and lld do, gold does not.

use std::path::Path;
use std::process::Command;
use std::{env, fs};

fn main() {
    println!("cargo::rerun-if-changed=seldom.ld");
    let is = |name, value| env::var(name).is_ok_and(|it| it == value);
    if is("PROFILE", "release")
        && is("CARGO_CFG_TARGET_OS", "linux")
        && is("CARGO_FEATURE_CLI", "1")
        && let Some(argument) = accepted_argument()
    {
        println!("cargo::rustc-link-arg-bins={argument}");
    }
}

/// The argument that names the script, if an empty program can be linked with it.
fn accepted_argument() -> Option<String> {
    let argument = format!("-Wl,-T,{}/seldom.ld", env::var("CARGO_MANIFEST_DIR").ok()?);
    let folder = env::var("OUT_DIR").ok()?;
    let source = Path::new(&folder).join("empty.rs");
    fs::write(&source, "fn main() {}").ok()?;
    let flags = env::var("CARGO_ENCODED_RUSTFLAGS").unwrap_or_default();
    let linked = Command::new(env::var_os("RUSTC")?)
        .arg(source)
        .args(["--out-dir", &folder, "--target", &env::var("TARGET").ok()?])
        .args(env::var("RUSTC_LINKER").map(|it| format!("-Clinker={it}")))
        .args(flags.split_terminator('\x1f'))
        .arg(format!("-Clink-arg={argument}"))
        .output();
    linked.ok()?.status.success().then_some(argument)
}
