//! The end of the summary: what to do before or after the result is applied.

use std::collections::BTreeSet;

use cib_lint::system::pipe_reader::stdout_pipe;
use cib_model::text::prose_list;
use cib_model::{Cluster, SourceFile, Version, parse};

use crate::agent::Agent;
use crate::cli::arguments::GenerateArguments;
use crate::emit::Format;
use crate::plan::Plan;
use crate::review::Reviewed;

/// The first release whose `fence_legacy`, which runs the agents of cluster-glue, imports a Python module of Pacemaker.
const NEEDS_PYTHON_MODULE: Version = Version::new(2, 1, 6);

const IF_CHANGED: &str = "If `cibadmin` exits with 103, the cluster has changed and nothing was applied: run cib-gen again \
    with `--live`, or use `--format patch`.";

const AFTERWARDS: &str =
    "Afterwards, test the devices on each node with `cib-lint fencing --live --probe`.";

/// Returns the advice for a change that is not refused.
pub(super) fn sentences(
    arguments: &GenerateArguments,
    reviewed: &Reviewed,
    base: Option<&SourceFile>,
) -> Vec<String> {
    let output = &arguments.output;
    let prints_merge = base.is_some() && output.output.is_none() && !arguments.diff;
    let packages = new_packages(&reviewed.generated.plan, base);

    let mut sentences = Vec::new();
    // The reader of a pipe applies the result at once.
    if prints_merge && output.format != Format::Json && stdout_pipe().is_some() {
        sentences.extend(
            packages.map(|packages| format!("The new devices need {packages} on each node.")),
        );
        sentences.push(AFTERWARDS.to_owned());
    } else {
        let start = match &output.output {
            Some(file) => format!("Wrote {}. Before you apply it", file.to_string_lossy()),
            None => "Before you apply this".to_owned(),
        };
        let place = if packages.is_some() {
            "there"
        } else {
            "on each node"
        };
        let install =
            packages.map_or_default(|packages| format!("install {packages} on each node, then "));
        sentences.push(format!(
            "{start}, {install}{} {place}.",
            arguments.source.probe_advice()
        ));
    }
    if prints_merge && output.format == Format::Xml && reviewed.comparison.is_some() {
        sentences.push(IF_CHANGED.to_owned());
    }

    if let Some(report) = &reviewed.fencing
        && report.gaps().next().is_some()
    {
        sentences.push("Not every node can be fenced yet: see above.".to_owned());
    }
    sentences
}

/// Lists what to install for the agents that the base does not use yet.
fn new_packages(plan: &Plan, base: Option<&SourceFile>) -> Option<String> {
    let mut agents: BTreeSet<&str> = plan.devices.iter().map(|device| &*device.agent).collect();
    if let Some(Ok(parsed)) = base.map(parse) {
        for device in Cluster::new(&parsed, Some(plan.version)).fence_devices() {
            agents.remove(device.agent());
        }
    }

    let mut names = Vec::new();
    if agents.remove(Agent::Libvirt.name()) {
        names.extend(["cluster-glue", "virsh"]);
        names.extend((plan.version >= NEEDS_PYTHON_MODULE).then_some("python3-pacemaker"));
    }
    // The packages of the other agents have another name in each distribution.
    let others = agents.iter().map(|agent| format!("the agent `{agent}`"));
    let all: Vec<_> = names.into_iter().map(str::to_owned).chain(others).collect();
    (!all.is_empty()).then(|| prose_list(all, "and"))
}
