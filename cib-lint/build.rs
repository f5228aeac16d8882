//! Links the optimized command so that a check loads little of it.
//!
//! Each argument is used only if an empty program can be linked with it: GNU ld and lld read the scripts, gold does not.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

/// The order of the functions. The first script that names a function places it.
const SCRIPTS: [&str; 2] = ["often.ld", "seldom.ld"];
/// The list of the addresses in the program then takes 10 KB instead of 500 KB. This needs glibc 2.36.
const PACKED_ADDRESSES: &str = "-Wl,-z,pack-relative-relocs";
/// What a backtrace needs of `libgcc_s` becomes a part of the program, which then starts without that library.
const OWN_UNWINDER: &str = "-Wl,--whole-archive,-lgcc_eh,--no-whole-archive";

fn main() {
    for script in SCRIPTS {
        println!("cargo::rerun-if-changed={script}");
    }
    let is = |name, value| env::var(name).is_ok_and(|it| it == value);
    if is("PROFILE", "release")
        && is("CARGO_CFG_TARGET_OS", "linux")
        && is("CARGO_FEATURE_CLI", "1")
    {
        let order = joined_scripts().filter(|it| linked(it).is_some());
        let for_this_machine = [PACKED_ADDRESSES, OWN_UNWINDER].into_iter();
        let for_this_machine = for_this_machine.filter(|it| runs_here_with(it));
        for argument in order.as_deref().into_iter().chain(for_this_machine) {
            println!("cargo::rustc-link-arg-bins={argument}");
        }
    }
}

/// The argument that names all scripts as one: not every linker reads several.
fn joined_scripts() -> Option<String> {
    let texts = SCRIPTS.map(|script| fs::read_to_string(script).ok());
    let joined = format!("{}/order.ld", env::var("OUT_DIR").ok()?);
    fs::write(&joined, texts.into_iter().collect::<Option<String>>()?).ok()?;
    Some(format!("-Wl,-T,{joined}"))
}

/// Whether a program runs that is linked with the argument. Another linker or target is for systems whose libraries are not known
/// here.
fn runs_here_with(argument: &str) -> bool {
    let runs = |program| {
        Command::new(program)
            .output()
            .is_ok_and(|it| it.status.success())
    };
    env::var_os("HOST") == env::var_os("TARGET")
        && env::var_os("RUSTC_LINKER").is_none()
        && linked(argument).is_some_and(runs)
}

/// An empty program that was linked with the argument.
fn linked(argument: &str) -> Option<PathBuf> {
    let folder = env::var("OUT_DIR").ok()?;
    let source = Path::new(&folder).join("empty.rs");
    fs::write(&source, "fn main() {}").ok()?;
    let flags = env::var("CARGO_ENCODED_RUSTFLAGS").unwrap_or_default();
    let linked = Command::new(env::var_os("RUSTC")?)
        .arg(&source)
        .args(["--out-dir", &folder, "--target", &env::var("TARGET").ok()?])
        .args(env::var("RUSTC_LINKER").map(|it| format!("-Clinker={it}")))
        .args(flags.split_terminator('\x1f'))
        .arg(format!("-Clink-arg={argument}"))
        .output();
    linked
        .ok()?
        .status
        .success()
        .then(|| source.with_extension(""))
}
