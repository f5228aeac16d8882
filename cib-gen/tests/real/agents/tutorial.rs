//! Follows the README and both tutorials on a live cluster, with containers instead of virtual machines.

use std::fs;
use std::path::Path;

use cib_tests::cluster::NODES;
use cib_tests::run::RunOutput;
use cib_tests::tools::Tool;

use super::site::{HOST, TestSite};
use crate::containers::user::{assert_unchanged, require_cib_lint, shell};

/// Creates the files that the commands of the README name.
const USER_FILES: &str = "mkdir -p /var/log/crmsh; crm_resource --wait
    git init -q repository; cd repository
    cibadmin --query >cib.xml; cp /run/cib-tests/corosync.conf .
    git add .; git -c user.name=t -c user.email=t@example.org commit -qm start
    git update-ref refs/remotes/origin/main HEAD
    echo 'crm configure property batch-limit=5' >change.sh
    install -D cib.xml ../sosreport/var/lib/pacemaker/cib/cib.xml
    install -D corosync.conf ../sosreport/etc/corosync/corosync.conf
    tar -cJf sosreport.tar.xz -C .. sosreport";

fn code_blocks<'p>(page: &'p str, kind: &str) -> Vec<&'p str> {
    let blocks = page.split("```").skip(1).step_by(2);
    let start = format!("{kind}\n");
    blocks
        .filter_map(|block| block.strip_prefix(&start))
        .collect()
}

/// Returns the commands for a running cluster, to which the other pages link: the probe with the preview, and the rest.
fn applying_steps(site: &TestSite) -> (String, String) {
    let page = site.adapted_page("docs/cib-gen/applying.md");
    let commands: Vec<_> = code_blocks(&page, "sh")[0].lines().collect();
    let (preview, apply) = commands.split_at(3);
    (preview.join("\n"), apply.join("\n"))
}

/// Runs commands on a node, in the shared folder, until one fails.
fn run_on(site: &TestSite, cib_lint: &Path, node: &str, commands: &str) -> RunOutput {
    let (folder, programs) = (site.folder(), cib_lint.parent().unwrap().display());
    let script = format!("set -e; cd {folder}; PATH={programs}:$PATH\n{commands}");
    shell(&site.cluster, node, &script, "")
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
    let folder = site.folder();
    let run = |node: &str, commands: &str| run_on(&site, &cib_lint, node, commands);
    let page = site.adapted_page("docs/cib-gen/kvm.md");
    let [keygen, login, probe, monitor] = code_blocks(&page, "sh").try_into().unwrap();
    let (preview, apply) = applying_steps(&site);
    let spec = code_blocks(&page, "toml")[0];
    let [first, second] = NODES;

    // The nodes and the hypervisor share their home folder.
    assert_prints(&run(first, keygen), 0, "fence.pub");
    site.on_hypervisor("default_uri lxc:///; cp home/.ssh/fence.pub home/.ssh/authorized_keys");
    site.on_hypervisor(&format!("ssh-keyscan {HOST} >home/.ssh/known_hosts"));
    assert_prints(&run(first, login), 0, second);
    fs::write(format!("{folder}/cluster.toml"), spec).unwrap();
    assert_prints(&run(first, &preview), 0, "LC_ALL=C");
    assert_prints(&run(first, &apply), 0, "2 of 2 nodes can be fenced");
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

/// The containers of the test site replace those of step 2, which installs packages on the machine itself.
#[test]
#[ignore = "live: needs a cluster"]
fn lxc_tutorial_ends_with_real_fencing() {
    let (Some(cib_lint), Some(site)) = (
        require_cib_lint(),
        TestSite::require("the LXC tutorial", &[]),
    ) else {
        return;
    };
    let run = |commands: &str| run_on(&site, &cib_lint, NODES[0], commands);
    let page = site.adapted_page("docs/cib-gen/tutorial.md");
    let [_, _, access, fence] = code_blocks(&page, "sh").try_into().unwrap();
    let (_, apply) = applying_steps(&site);
    fs::write(
        format!("{}/cluster.toml", site.folder()),
        code_blocks(&page, "toml")[0],
    )
    .unwrap();

    // The user confirms the default name of the key, installs the key, and accepts that of the host.
    let (keygen, login) = access.split_once('\n').unwrap();
    assert_prints(&run(&format!("echo | {keygen}")), 0, "id_ed25519.pub");
    site.on_hypervisor("cp home/.ssh/id_ed25519.pub home/.ssh/authorized_keys");
    site.on_hypervisor(&format!("ssh-keyscan {HOST} >home/.ssh/known_hosts"));
    assert_prints(&run(login), 0, "can be fenced");
    assert_prints(&run(&apply), 0, "2 of 2 nodes can be fenced");

    let [status, old_id, reboot, new_id, history] =
        fence.lines().collect::<Vec<_>>().try_into().unwrap();
    let domain_id = |command: &str| -> u32 {
        let ran = site
            .cluster
            .on_hypervisor("sh")
            .args(["-c", command])
            .run()
            .unwrap();
        ran.stdout.trim().parse().unwrap()
    };
    assert_eq!(run(status).stdout.matches("Started").count(), 2);
    let old_id = domain_id(old_id);
    assert_eq!(run(reboot).code, 0);
    assert_ne!(domain_id(new_id), old_id);
    assert_prints(&run(history), 0, history.split('"').nth(1).unwrap());
}

#[test]
#[ignore = "live: needs a cluster, crm and git"]
fn readme_commands_run_on_a_node() {
    let (Some(cib_lint), Some(site)) = (
        require_cib_lint(),
        TestSite::require("the commands of the README", &[Tool::Crm]),
    ) else {
        return;
    };
    let run = |commands: &str| run_on(&site, &cib_lint, NODES[0], commands);
    let page = site.adapted_page("README.md");
    // The first two blocks build and install the programs.
    let [_, _, lint] = code_blocks(&page, "sh").try_into().unwrap();
    let (preview, apply) = applying_steps(&site);
    fs::write(
        format!("{}/cluster.toml", site.folder()),
        site.adapted_page("docs/examples/lab/cluster.toml"),
    )
    .unwrap();
    site.on_hypervisor(&format!(
        "cp key home/.ssh/id_ed25519; ssh-keyscan {HOST} >home/.ssh/known_hosts"
    ));
    assert_prints(&run(&format!("{preview}\n{apply}")), 0, "Probe from node1");

    let ran = run(USER_FILES);
    assert_eq!(ran.code, 0, "{ran:?}");
    let jobs = page
        .lines()
        .filter_map(|row| row.strip_suffix("` |")?.rsplit('`').next());
    let commands: Vec<_> = lint.lines().chain(jobs).collect();
    assert!(commands.len() > 10, "{commands:?}");
    let mut failures = Vec::new();
    for command in commands {
        let ran = run(&format!("cd repository; {command}"));
        if ran.code != 0 {
            failures.push(format!("{command}: {ran:?}"));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}
