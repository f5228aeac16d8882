//! Finds the commit for `--version`: from the variable `CIB_COMMIT`, or else from git.

use std::env;
use std::path::Path;
use std::process::Command;

fn main() {
    println!("cargo::rerun-if-env-changed=CIB_COMMIT");
    let commit = env::var("CIB_COMMIT").ok().or_else(checked_out_commit);

    let version = env!("CARGO_PKG_VERSION");
    match commit.as_deref() {
        None | Some("") => println!("cargo::rustc-env=CIB_VERSION={version}"),
        Some(commit) => println!("cargo::rustc-env=CIB_VERSION={version} ({commit:.10})"),
    }
}

fn checked_out_commit() -> Option<String> {
    // Above a vendored or unpacked copy, git would find another project's repository.
    if !Path::new("../.git").exists() {
        return None;
    }

    // A checkout changes the first file, and a commit the second. For a missing file, cargo would always build again.
    for name in ["HEAD", "logs/HEAD"] {
        let path = rev_parse(&["--git-path", name])?;
        if Path::new(&path).exists() {
            println!("cargo::rerun-if-changed={path}");
        }
    }
    rev_parse(&["HEAD"])
}

fn rev_parse(arguments: &[&str]) -> Option<String> {
    let output = Command::new("git")
        .arg("rev-parse")
        .args(arguments)
        .output()
        .ok()?;
    let text = String::from_utf8(output.stdout).ok()?;
    output.status.success().then(|| text.trim().to_owned())
}
