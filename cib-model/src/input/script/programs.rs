//! Runs the programs other than crm and pcs. One that is not known to be harmless is refused.

use super::steps::Operation;
use super::{Run, cibadmin};
use crate::input::calls::{Effect, is_listed};
use crate::input::document::Invocation;
use crate::input::draft::SpannedText;
use crate::input::store::refusal::{Outcome, acts_on_cluster, refuse};

/// Programs that change no file and no cluster.
const READ_ONLY: &str = ": - [ [[ true false test echo printf sleep set cd pwd date export readonly local declare umask read shift \
    logger cat ls head tail wc sort cut tr less more seq basename dirname grep egrep diff cmp ping hostname uname id which \
    command exit return break continue journalctl sha256sum crm_mon crm_verify crm_simulate crm_diff cib-lint cs_clusterstate \
    cs_wait_for_idle SAPHanaSR-showAttr";
/// Programs that change the files that they name.
const FILE_TOOLS: &str = "tee cp mv rm mkdir mktemp touch chmod chown";
/// The paths through which a script can change a cluster without its tools.
const CLUSTER_PATHS: [&str; 6] = [
    "/dev/watchdog",
    "/etc/corosync",
    "/etc/sysconfig",
    "/proc/",
    "/sys/",
    "/var/lib/pacemaker",
];
const PACKAGE_TOOLS: &str = "apt apt-get dnf dpkg rpm yum zypper";

const PACKAGES: &str = "the package commands are skipped; an update can restart or replace the software of the cluster";
const REBOOT: &str =
    "a node that reboots while the cluster is stopped on it is assumed not to rejoin by itself";

/// Returns whether a program cannot change the cluster.
pub(super) fn is_harmless(invocation: &Invocation) -> bool {
    let (name, arguments) = (invocation.name(), invocation.arguments());
    let written = match name {
        "cp" => &arguments[arguments.len().saturating_sub(1)..],
        _ if is_listed(FILE_TOOLS, name) => arguments,
        _ => &[],
    };
    let is_cluster_path = |path: &SpannedText| {
        CLUSTER_PATHS
            .iter()
            .any(|start| path.text().starts_with(start))
    };
    // `export CIB_file=...` redirects all later calls.
    if written
        .iter()
        .chain(&invocation.output)
        .any(is_cluster_path)
        || arguments.iter().any(|word| word.text().starts_with("CIB_"))
    {
        return false;
    }
    is_listed(READ_ONLY, name)
        || is_listed(FILE_TOOLS, name)
        || (name == "awk"
            && !arguments.iter().any(|word| {
                ["system", "|", ">", "-f"]
                    .iter()
                    .any(|it| word.text().contains(it))
            }))
        || invocation.effect() == Some(Effect::Reads)
        || (name == "systemctl"
            && arguments
                .iter()
                .any(|word| is_listed("status is-active is-enabled", word.text())))
}

pub(super) fn run(invocation: &Invocation, run: &mut Run<'_>) -> Outcome {
    let span = invocation.name_span();
    if let Some((is_deletion, xml)) = cibadmin::parse(&invocation.words) {
        run.files.change(None, span)?;
        return run.change(&invocation.words, |store| {
            cibadmin::apply(store, is_deletion, xml)
        });
    }
    match (invocation.name(), invocation.arguments()) {
        ("cp" | "mv", [.., from, to]) if is_harmless(invocation) => {
            return run.files.copy(from, to);
        }
        ("tee", files) if is_harmless(invocation) => {
            return files.iter().try_for_each(|file| run.files.overwrite(file));
        }
        ("cd", _) => return run.files.forget(),
        _ if is_harmless(invocation) => {}
        (name, words)
            if is_listed(PACKAGE_TOOLS, name)
                && !words
                    .iter()
                    .any(|word| is_listed("remove rm erase purge -e -r -P", word.text())) =>
        {
            run.assumptions.push(PACKAGES);
        }
        ("reboot", _) => return reboot(invocation, run),
        ("systemctl", [verb]) if verb.text() == "reboot" => return reboot(invocation, run),
        _ => {
            let problem = "it may change the cluster, and is not a plain call of `pcs` or `crm`";
            return refuse(
                span,
                problem,
                "write the change as a `pcs` or `crm` command on its own line, or remove the line",
            );
        }
    }
    Ok(())
}

/// Accepts the reboot of another node only if the script has stopped the cluster on it.
fn reboot(invocation: &Invocation, run: &mut Run<'_>) -> Outcome {
    let host = invocation
        .surroundings
        .host
        .as_ref()
        .map_or("", SpannedText::text);
    for step in run.steps.iter().rev() {
        match &step.operation {
            Some(Operation::Start(nodes))
                if nodes.is_empty() || nodes.iter().any(|node| node == host) =>
            {
                break;
            }
            Some(Operation::Stop(nodes)) if nodes.iter().any(|node| node == host) => {
                run.assumptions.push(REBOOT);
                return Ok(());
            }
            _ => {}
        }
    }
    acts_on_cluster(invocation.name_span())
}
