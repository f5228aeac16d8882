//! Helpers shared by the test programs that run the command.

#![allow(
    dead_code,
    reason = "every test program has this module, and none needs all of it"
)]

use cib_tests::run::{Invocation, RunOutput};

/// The path of the `cib-gen` binary.
pub(crate) const CIB_GEN: &str = env!("CARGO_BIN_EXE_cib-gen");

/// A valid URI of an LXC hypervisor, reached over SSH.
pub(crate) const URI: &str = "lxc+ssh://root@192.168.122.1/";

/// Runs `cib-gen ARGS` with the given standard input.
pub(crate) fn cib_gen(args: &[&str], stdin: &str) -> RunOutput {
    match Invocation::new(CIB_GEN).args(args).stdin(stdin).run() {
        Ok(ran) => ran,
        Err(error) => RunOutput {
            code: -1,
            stdout: String::new(),
            stderr: error.to_string(),
        },
    }
}

/// Runs `cib-gen --uri URI ARGS`, asserts success, and returns its stdout.
#[track_caller]
pub(crate) fn generated(args: &[&str], base: &str) -> String {
    let args = [&["--uri", URI], args].concat();
    let ran = cib_gen(&args, base);
    assert_eq!(ran.code, 0, "{args:?}: {ran:?}");
    ran.stdout
}

/// Asserts that the command exited with 2, printed nothing to stdout, and reported these reasons.
#[track_caller]
pub(crate) fn refused(ran: &RunOutput, reasons: &[&str]) {
    assert_eq!((ran.code, &*ran.stdout), (2, ""), "{ran:?}");
    for reason in reasons {
        assert!(ran.stderr.contains(reason), "{reason}: {}", ran.stderr);
    }
}

/// Returns a document's `admin_epoch`, `epoch` and `num_updates`.
pub(crate) fn version_numbers(cib: &str) -> [u32; 3] {
    ["admin_epoch", "epoch", "num_updates"].map(|name| {
        let value = cib.split_once(&format!(" {name}=\""));
        let value = value.and_then(|(_, rest)| rest.split_once('"'));
        value
            .and_then(|(number, _)| number.parse().ok())
            .unwrap_or(u32::MAX)
    })
}

/// Returns the text of a document's configuration section.
pub(crate) fn configuration(cib: &str) -> &str {
    let start = cib.find("<configuration").unwrap_or(cib.len());
    let end = cib.find("</configuration>").unwrap_or(cib.len());
    &cib[start..end]
}
