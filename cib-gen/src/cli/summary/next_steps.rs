//! The end of the summary: what to do before or after the result is applied.

use std::collections::BTreeSet;

use cib_model::text::{prose_list, shell_word};
use cib_model::{Cluster, SourceFile, Version, parse};

use crate::agent::Agent;
use crate::cli::arguments::GenerateArguments;
use crate::cli::output::Destination;
use crate::cli::replaced_cib::Answer;
use crate::emit::Format;
use crate::generate::output::Generated;
use crate::plan::Plan;
use crate::review::Reviewed;

/// The first release whose `fence_legacy`, which runs the agents of cluster-glue, imports a Python module of Pacemaker.
const NEEDS_PYTHON_MODULE: Version = Version::new(2, 1, 6);

const REJECTED: &str = "`cibadmin` will reject this, because its CIB is newer than the base: run cib-gen with `--live` instead of `--base`.";

/// Returns the advice for a change that is not refused.
pub(super) fn sentences(
    arguments: &GenerateArguments,
    reviewed: &Reviewed,
    base: Option<&SourceFile>,
    answer: Answer,
) -> Vec<String> {
    let mut sentences = vec![match answer {
        Answer::Rejects => REJECTED.to_owned(),
        Answer::MayAccept => next_step(arguments, &reviewed.generated, base),
    }];
    if let Some(report) = &reviewed.fencing
        && report.gaps().next().is_some()
    {
        sentences.push("Not every node can be fenced yet: see above.".to_owned());
    }
    sentences
}

fn next_step(
    arguments: &GenerateArguments,
    generated: &Generated,
    base: Option<&SourceFile>,
) -> String {
    let format = arguments.output.format;
    let destination = arguments.output.destination();
    let is_merge = base.is_some() && !arguments.diff && format != Format::Json;
    let packages = new_packages(&generated.plan, base);

    // The reader of a pipe applies the result at once.
    if is_merge && matches!(destination, Destination::Stream(stream) if stream.pipe().is_some()) {
        let needs = packages.map_or_default(|packages| format!("; they need {packages} there"));
        return format!(
            "Afterwards, test the devices on each node with `cib-lint fencing --live --probe`{needs}."
        );
    }

    let probe = arguments.source.probe_advice();
    let preparation = match packages {
        Some(packages) => format!("install {packages} on each node, then {probe} there"),
        None => format!("{probe} on each node"),
    };
    let start = match destination {
        Destination::File(file) => format!("Wrote {}. Before you apply it", file.display()),
        Destination::Stream(_) => "Before you apply this".to_owned(),
    };
    let loading = if is_merge && format == Format::Xml {
        let push = push_command(arguments, base).map_or_default(|push| format!(" or `{push}`"));
        format!(
            " On a running cluster, apply only the changes, with `--live --format patch`{push}: an outdated status can get a node fenced."
        )
    } else {
        String::new()
    };
    format!("{start}, {preparation}.{loading}")
}

/// Returns the command that applies the difference between the base and the output, if both are exports that pcs can read.
fn push_command(arguments: &GenerateArguments, base: Option<&SourceFile>) -> Option<String> {
    let Destination::File(output) = arguments.output.destination() else {
        return None;
    };
    let name = arguments
        .cluster
        .base
        .as_ref()
        .filter(|name| *name != "-")?;
    let base = base.filter(|base| base.compression().is_none())?;
    let is_export = !Cluster::new(&parse(base).ok()?, None)
        .node_statuses()
        .is_empty();
    (is_export && arguments.cluster.has_base_file() && !arguments.edits_base()).then(|| {
        format!(
            "pcs cluster cib-push {} diff-against={}",
            shell_word(&output.to_string_lossy()),
            shell_word(&name.to_string_lossy())
        )
    })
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
