//! The work grows with the number of guests, and not faster.

use std::path::Path;

use cib_tests::instructions;
use cib_tests::skip::require;
use cib_tests::tools::Tool;

use crate::common::CIB_GEN;

/// What grows with the number takes four times as much for four times as many, what grows with its square sixteen times.
const MOST: u64 = 8;

fn specification(guests: usize) -> String {
    let names: Vec<_> = (0..guests).map(|at| format!("\"n{at}\"")).collect();
    format!(
        "[[hypervisor]]\nuri = \"qemu+ssh://root@hv/system\"\nguests = [{}]\n",
        names.join(", ")
    )
}

#[test]
fn no_command_takes_the_square_of_the_guests() {
    if !require("how the work for guests grows", &[Tool::Valgrind]) {
        return;
    }
    for arguments in [&["-"][..], &["checklist", "-"]] {
        let [few, many] = [25, 100].map(|guests| {
            let counted = instructions::count(Path::new(CIB_GEN), arguments, specification(guests));
            counted.expect("valgrind runs").total
        });
        assert!(many < few * MOST, "{arguments:?}: {few} and {many}");
    }
}
