//! Follows `docs/cib-gen/kvm.md` on a live cluster, with containers instead of virtual machines.

use std::fs;

use cib_tests::cluster::NODES;
use cib_tests::run::RunOutput;
use cib_tests::tools::Tool;

use super::site::{HOST, TestSite};
use crate::containers::user::{assert_unchanged, require_cib_lint, shell};

/// Returns the tutorial with the names and paths of the test site.
fn adapted_page(site: &TestSite) -> String {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/cib-gen/kvm.md");
    fs::read_to_string(path)
        .unwrap()
        .replace("192.168.122.1", HOST)
        .replace("/root/", &format!("{}/home/", site.folder()))
        .replace("qemu+ssh", "lxc+ssh")
        .replace("vm-node", "node")
}

fn code_blocks<'p>(page: &'p str, kind: &str) -> Vec<&'p str> {
    let blocks = page.split("```").skip(1).step_by(2);
    let start = format!("{kind}\n");
    blocks
        .filter_map(|block| block.strip_prefix(&start))
        .collect()
}

#[track_caller]
fn assert_prints(ran: &RunOutput, code: i32, text: &str) {
    let printed = format!("{}{}", ran.stdout, ran.stderr);
    assert!(
        ran.code == code && printed.contains(text),
        "{text}\n{ran:?}"
    );
}

#[test]
#[ignore = "live: needs a cluster"]
fn kvm_tutorial_ends_with_working_probe() {
    let Some(cib_lint) = require_cib_lint() else {
        return;
    };
    let Some(site) = TestSite::require("the KVM tutorial", &[Tool::FenceVirsh]) else {
        return;
    };
    let (folder, programs) = (site.folder(), cib_lint.parent().unwrap().display());
    let run = |node: &str, commands: &str| {
        let script = format!("set -e; cd {folder}; PATH={programs}:$PATH\n{commands}");
        shell(&site.cluster, node, &script, "")
    };
    let page = adapted_page(&site);
    let [keygen, login, preview, apply, probe, monitor] =
        code_blocks(&page, "sh").try_into().unwrap();
    let spec = code_blocks(&page, "toml")[0];
    let [first, second] = NODES;

    // The nodes and the hypervisor share their home folder.
    assert_prints(&run(first, keygen), 0, "fence.pub");
    site.on_hypervisor("default_uri lxc:///; cp home/.ssh/fence.pub home/.ssh/authorized_keys");
    site.on_hypervisor(&format!("ssh-keyscan {HOST} >home/.ssh/known_hosts"));
    assert_prints(&run(first, login), 0, second);
    fs::write(format!("{folder}/cluster.toml"), spec).unwrap();
    assert_prints(&run(first, preview), 0, "LC_ALL=C");
    assert_prints(&run(first, apply), 0, "2 of 2 nodes can be fenced");
    assert_unchanged(&site.cluster, first, spec);
    assert_prints(&run(first, probe), 0, code_blocks(&page, "text")[0]);
    assert_prints(&run(second, probe), 0, "Probe from node2");
    assert_prints(&run(first, monitor), 0, "OK");
    let probe_spec = "cib-gen probe cluster.toml";
    assert_prints(&run(first, probe_spec), 0, "fence-node2");

    // Only a probe notices these two mistakes.
    site.on_hypervisor("stop_libvirtd");
    assert_prints(&run(first, &monitor.replace("--probe ", "")), 0, "OK");
    assert_prints(&run(first, monitor), 1, "WARNING");
    assert_prints(&run(first, probe_spec), 1, "libvirt is not running");
    site.on_hypervisor("start_libvirtd");
    let edit = "crm_resource -r fence-node2 --set-parameter pcmk_host_map -v node2:node2-old";
    assert_eq!(run(first, edit).code, 0);
    assert_prints(&run(first, probe_spec), 1, "names another domain");
}
