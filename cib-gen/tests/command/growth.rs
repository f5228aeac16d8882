//! Tests that the work is linear in the number of guests, and in the size of the base.

use std::path::Path;

use cib_tests::skip::require;
use cib_tests::tools::Tool;
use cib_tests::{instructions, large_cib};

use crate::common::CIB_GEN;

/// The highest accepted growth factor for four times the guests: linear work gives 4, quadratic work 16.
const MAX_GROWTH: u64 = 8;

fn specification(guests: usize) -> String {
    let names: Vec<_> = (0..guests).map(|at| format!("\"n{at}\"")).collect();
    format!(
        "[[hypervisor]]\nuri = \"qemu+ssh://root@hv/system\"\nguests = [{}]\n",
        names.join(", ")
    )
}

#[test]
#[ignore = "growth: needs valgrind"]
fn work_is_linear_in_number_of_guests() {
    if !require("how the work for guests grows", &[Tool::Valgrind]) {
        return;
    }
    for arguments in [&["-"][..], &["checklist", "-"]] {
        let [few, many] = [25, 100].map(|guests| {
            let counted = instructions::count(Path::new(CIB_GEN), arguments, specification(guests));
            counted.expect("valgrind runs").total
        });
        assert!(many < few * MAX_GROWTH, "{arguments:?}: {few} and {many}");
    }
}

#[test]
#[ignore = "growth: needs valgrind"]
fn work_is_linear_in_size_of_base() {
    if !require("how the work for a base grows", &[Tool::Valgrind]) {
        return;
    }
    for format in ["patch", "crmsh", "pcs"] {
        let arguments = [
            "--base",
            "-",
            "--format",
            format,
            "--uri",
            "qemu+ssh://root@hv/system",
            "node1",
            "node2",
        ];
        let [few, many] = [50, 200].map(|size| {
            let counted = instructions::count(Path::new(CIB_GEN), arguments, large_cib::cib(size));
            counted.expect("valgrind runs").total
        });
        assert!(
            (few * 3 / 2..few * MAX_GROWTH).contains(&many),
            "{format}: {few} and {many}"
        );
    }
}

#[test]
#[ignore = "growth: needs valgrind"]
fn work_is_linear_in_hosts_of_migrating_guests() {
    if !require("how the work for hypervisors grows", &[Tool::Valgrind]) {
        return;
    }
    let guests: Vec<_> = (0..16).map(|at| format!("\"n{at}\"")).collect();
    let [few, many] = [16, 64].map(|hosts| {
        let hypervisors = (0..hosts).map(|at| {
            let uri = format!("qemu+ssh://root@hv{at}/system?keyfile=/key");
            format!(
                "[[hypervisor]]\nuri = \"{uri}\"\nmigrating = [{}]\n",
                guests.join(", ")
            )
        });
        let specification = format!(
            "agent = \"fence_virsh\"\n{}",
            hypervisors.collect::<String>()
        );
        let counted = instructions::count(Path::new(CIB_GEN), ["-"], specification);
        counted.expect("valgrind runs").total
    });
    assert!((few * 2..few * 5).contains(&many), "{few} and {many}");
}
