//! Runs the programs other than crm and pcs. One with a [`Hazard`] is refused, and the others are not followed.

use super::hazards::{Hazard, PACKAGE_TOOLS, is_node_file};
use super::steps::Operation;
use super::{Run, cibadmin, copies};
use crate::readers::calls::Effect;
use crate::readers::document::Invocation;
use crate::readers::draft::SpannedText;
use crate::readers::draft::values::is_listed;
use crate::readers::shell::is_cib_variable;
use crate::readers::store::refusal::Outcome;

/// Programs that change no file and no cluster. They are left out of the note about the other programs.
const READ_ONLY: &str = ": - [ [[ true false test echo printf sleep set cd pwd date export readonly local declare umask read shift \
    logger cat ls head tail wc sort cut tr less more seq basename dirname grep egrep diff cmp ping hostname uname id which \
    command exit return break continue journalctl sha256sum crm_mon crm_verify crm_simulate crm_diff cib-lint cs_clusterstate \
    cs_wait_for_idle SAPHanaSR-showAttr";
/// Programs that change the files that they name.
const FILE_TOOLS: &str = "tee cp mv rm mkdir mktemp touch chmod chown";
/// The paths of settings that can affect a cluster.
const SETTINGS_PATHS: [&str; 5] = [
    "/etc/corosync",
    "/etc/sysconfig",
    "/proc/",
    "/sys/",
    "/var/lib/pacemaker",
];

const PACKAGES: &str = "the package commands are skipped; an update can restart or replace the software of the cluster";
const REBOOT: &str =
    "a node that reboots while the cluster is stopped on it is assumed not to rejoin by itself";

/// Returns whether a program cannot affect the cluster.
pub(super) fn is_harmless(invocation: &Invocation) -> bool {
    let name = invocation.name();
    let arguments = invocation.arguments();
    let has_part = |parts: &[&str]| {
        let mut words = arguments.iter();
        words.any(|word| parts.iter().any(|part| word.text().contains(part)))
    };
    let is_setting =
        |path: &str| is_node_file(path) || SETTINGS_PATHS.iter().any(|it| path.starts_with(it));
    if written_files(invocation).any(is_setting) {
        return false;
    }

    // `((n++))` and `nodes+=(a)` are no programs.
    let is_assignment = name.starts_with("((") || (name.contains('=') && !is_cib_variable(name));
    is_assignment
        || name == "trap"
        || is_listed(READ_ONLY, name)
        || is_listed(FILE_TOOLS, name)
        || (name == "awk" && !has_part(&["system", "|", ">", "-f"]))
        || invocation.effect() == Some(Effect::Reads)
        || (name == "systemctl"
            && arguments
                .iter()
                .any(|word| is_listed("status is-active is-enabled", word.text())))
}

fn written_files(invocation: &Invocation) -> impl Iterator<Item = &str> {
    let arguments = invocation.arguments();
    let written = match invocation.name() {
        "cp" => &arguments[arguments.len().saturating_sub(1)..],
        name if is_listed(FILE_TOOLS, name) => arguments,
        _ => &[],
    };
    written
        .iter()
        .chain(&invocation.output)
        .map(SpannedText::text)
}

pub(super) fn run(invocation: &Invocation, run: &mut Run<'_>) -> Outcome {
    let name = invocation.name();
    let span = invocation.name_span();
    match name {
        "cibadmin" => return cibadmin::run(invocation, run),
        "crm_shadow" if !is_harmless(invocation) => return copies::run_crm_shadow(invocation, run),
        _ => follow_files(invocation, run)?,
    }
    if is_harmless(invocation) {
        return Ok(());
    }

    let writes_node_file = written_files(invocation).any(is_node_file);
    match Hazard::of(invocation).or(writes_node_file.then_some(Hazard::Power)) {
        Some(Hazard::Power) if is_local_reboot(invocation) && is_stopped(invocation, run) => {
            run.assumptions.push(REBOOT);
            return Ok(());
        }
        Some(Hazard::Software) if stops_unit(invocation) && is_stopped(invocation, run) => {}
        Some(hazard) => return hazard.refuse(span),
        None => {}
    }
    if is_listed(PACKAGE_TOOLS, name) && !matches!(name, "dpkg" | "rpm") {
        run.assumptions.push(PACKAGES);
    }
    run.files.pass_to_program(invocation.arguments())?;
    run.skip_program(invocation);
    Ok(())
}

/// Records what a program does to the files of the script.
fn follow_files(invocation: &Invocation, run: &mut Run<'_>) -> Outcome {
    let is_new = !invocation.appends && !run.is_conditional;
    match (invocation.name(), invocation.arguments()) {
        ("cp" | "mv", [.., from, to]) => run.files.copy(from, to),
        ("tee", files) => files.iter().try_for_each(|file| run.files.overwrite(file)),
        ("cd" | "pushd" | "popd", _) => run.files.change_folder(),
        ("cat", []) if is_new => match (&invocation.output, &invocation.input) {
            (Some(file), Some(text)) => run.write_file(file, text),
            _ => Ok(()),
        },
        _ => Ok(()),
    }
}

/// Returns whether a command stops the machine on which it runs, and not another one.
fn is_local_reboot(invocation: &Invocation) -> bool {
    is_listed("halt poweroff reboot shutdown systemctl", invocation.name())
}

fn stops_unit(invocation: &Invocation) -> bool {
    invocation.name() == "systemctl" && invocation.arguments().iter().any(|it| it.text() == "stop")
}

/// Returns whether the script has stopped the cluster on the node to which it sends a command.
fn is_stopped(invocation: &Invocation, run: &Run<'_>) -> bool {
    let host = invocation.surroundings.host.as_ref();
    let is_host = |node: &String| Some(node.as_str()) == host.map(SpannedText::text);
    for step in run.steps.iter().rev() {
        match &step.operation {
            Some(Operation::Start(nodes)) if nodes.is_empty() || nodes.iter().any(is_host) => break,
            Some(Operation::Stop(nodes)) if nodes.iter().any(is_host) => return true,
            _ => {}
        }
    }
    false
}
