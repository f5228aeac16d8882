//! `cib-gen probe`: checks from this node whether each guest can be fenced. It runs the probe of cib-lint on the
//! planned devices.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::io::{self, IsTerminal as _};
use std::time::Duration;

use cib_lint::probe::Check;
use cib_lint::system::live_cib::LiveCib;
use cib_lint::system::{cibadmin, identity, terminal};
use cib_model::{Cluster, SourceFile};
use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};

use crate::base::context::ClusterContext;
use crate::base::read_base;
use crate::cli::arguments::ProbeArguments;
use crate::cli::done::CommandOutput;
use crate::cli::message::{Failure, Messages, input_secrets, line_width};
use crate::cli::{input, table};
use crate::diagnostic::text::{abbreviated_list, escape_unprintable, pluralize};
use crate::generate::plan;
use crate::plan::devices::startup::note_failed_starts;
use crate::probe::installed::{DIFFERS, Installed};
use crate::probe::verdict::{Examined, NOT_CHECKED, PlannedChecks};
use crate::probe::{self, Obstacle, Verdict};
use crate::spec::Spec;

/// The exit status if a guest cannot be fenced, or if its second level fails.
const FAILED: u8 = 1;

pub(in crate::cli) fn run(
    arguments: &ProbeArguments,
    messages: &mut Messages,
) -> Result<CommandOutput, Failure> {
    let nothing = ClusterContext::default();
    let (spec, file) = arguments.source.read(&nothing)?;
    let located = |error| Failure::from_input_error(error, file.as_ref(), &nothing);
    let cib = read_cib(arguments, messages)?;
    let existing = ClusterContext {
        base: cib.as_ref(),
        ..nothing
    };
    let in_cib = |error| Failure::from_input_error(error, None, &existing);
    let parsed = cib.as_ref().map(read_base).transpose().map_err(in_cib)?;
    let cluster = parsed.as_ref().map(|parsed| Cluster::new(parsed, None));
    let spec = match &cluster {
        Some(cluster) => spec.for_platform(cluster).map_err(located)?,
        None => Cow::Borrowed(&spec),
    };
    let merge = cib.as_ref().and_then(|_| plan(&spec, &existing).ok());
    // No agent runs with a parameter from a file. A password that the specification omits comes from the running cluster.
    let plan = match (plan(&spec, &nothing), &merge) {
        (Err(_), Some(merge)) if arguments.base.is_none() => merge.clone(),
        (plan, _) => plan.map_err(located)?,
    };
    if !identity::is_root() {
        messages.warning(identity::NOT_ROOT);
    }
    let secrets = input_secrets(file.as_ref(), &existing);

    for note in plan.notes.iter().filter(|note| note.is_warning()) {
        messages.note(note, &secrets);
    }

    let planned = PlannedChecks::new(&spec, &plan, cluster.as_ref());
    let status = cluster.as_ref().map(|cluster| cluster.cib);
    let mut verdicts = planned.verdicts(&run_checks(&planned.checks), status);
    probe::compare_with_cluster(&mut verdicts, status);
    if let Some(cluster) = &cluster {
        for note in note_failed_starts(merge.iter().flat_map(|plan| &plan.devices), cluster) {
            messages.note(&note, &secrets);
        }
        let installed = Installed {
            cluster,
            tested: &planned.checks,
            merge,
            allows_differences: arguments.allow_differences,
        };
        compare_devices(&installed, &spec, &mut verdicts, messages);
    }
    Ok(report(&verdicts))
}

fn compare_devices(
    installed: &Installed<'_, '_>,
    spec: &Spec,
    verdicts: &mut [Verdict],
    messages: &mut Messages,
) {
    for verdict in verdicts {
        installed.compare(verdict);
    }
    let untested = installed.untested_nodes(spec);
    if !untested.is_empty() {
        let nodes = abbreviated_list(&untested);
        messages.warning(&format!(
            "some nodes of the cluster were not tested: the specification has no guest for {nodes}"
        ));
    }
}

/// Returns the table, with each remedy below its row, and the result.
fn report(verdicts: &[Verdict]) -> CommandOutput {
    let width = line_width(io::stdout().is_terminal());
    let rows: Vec<_> = verdicts.iter().map(verdict_row).collect();
    let mut lines = table::lines(&HEAD, &rows, width);
    let mut failed = BTreeSet::new();
    for (verdict, line) in verdicts.iter().zip(&mut lines[1..]) {
        for obstacle in verdict_obstacles(verdict) {
            failed.insert(verdict.node.clone());
            if let Some(help) = &obstacle.help {
                line.extend([
                    "\n  help: ",
                    &terminal::wrap(&escape_unprintable(help), 8, width),
                ]);
            }
        }
    }

    // A migrating guest has a row for each hypervisor.
    let nodes: BTreeSet<_> = verdicts.iter().map(|verdict| &verdict.node).collect();
    let guests = pluralize(nodes.len(), "guest");
    let (result, status) = match failed.len() {
        0 => (format!("Passed: this node can fence {guests}"), 0),
        number => (
            format!(
                "Failed for {number} of {guests}: {}",
                abbreviated_list(&Vec::from_iter(failed))
            ),
            FAILED,
        ),
    };
    CommandOutput {
        bytes: format!("{}\n\n{result}\n", lines.join("\n")).into_bytes(),
        status,
    }
}

/// Returns the file of `--base`, or else the CIB of the running cluster. A probe also works before a cluster exists.
fn read_cib(
    arguments: &ProbeArguments,
    messages: &mut Messages,
) -> Result<Option<SourceFile>, Failure> {
    if let Some(path) = &arguments.base {
        return input::read_nonempty_file(path).map(Some);
    }
    let live = LiveCib::from_environment();
    if let Some(note) = live.note() {
        messages.warning(&format!(
            "{note}: the devices of the running cluster are not compared"
        ));
    }
    match cibadmin::query() {
        Ok(bytes) => input::decode_text(&live.to_string(), bytes).map(Some),
        Err(_) => Ok(None),
    }
}

const HEAD: [&str; 4] = ["NODE", "DOMAIN", "DEVICE", "FROM THIS NODE"];

fn verdict_row(verdict: &Verdict) -> [String; 4] {
    let said = match (&verdict.problem, &verdict.state) {
        (Some(problem), _)
            if problem.says.starts_with(NOT_CHECKED) || problem.says.starts_with(DIFFERS) =>
        {
            problem.says.clone()
        }
        (Some(problem), _) => format!("CANNOT be fenced: {}", problem.says),
        (None, Some(state)) => format!("can be fenced ({state})"),
        (None, None) => "can be fenced".to_owned(),
    };
    let second = verdict.second_level.iter();
    let second = second.map(|second| {
        if second.says.starts_with(NOT_CHECKED) {
            format!("; the second level is {}", second.says)
        } else {
            format!("; the second level FAILS: {}", second.says)
        }
    });
    let unknown = verdict.unknown.iter().map(|unknown| format!("; {unknown}"));
    [
        verdict.node.clone(),
        verdict.domain.clone(),
        verdict.device.clone(),
        said + &second.chain(unknown).collect::<String>(),
    ]
}

fn verdict_obstacles(verdict: &Verdict) -> impl Iterator<Item = &Obstacle> {
    verdict.problem.iter().chain(&verdict.second_level)
}

/// Creates the progress bar, which is hidden if stderr is not a terminal.
fn progress_bar() -> ProgressBar {
    let bar = ProgressBar::with_draw_target(Some(0), ProgressDrawTarget::stderr());
    if let Ok(style) = ProgressStyle::with_template("{bar:30} {pos} of {len} checks, {elapsed}") {
        bar.set_style(style);
    }
    bar.enable_steady_tick(Duration::from_millis(200));
    bar
}

/// Runs the checks. On a node of a running cluster, each domain is also compared with the UUID of this machine.
fn run_checks(checks: &[Check]) -> Vec<Examined> {
    let bar = progress_bar();
    bar.set_length(checks.len() as u64);
    let mut results = cib_lint::probe::run(checks, &|| bar.inc(1));
    bar.finish_and_clear();
    if let Some(uuid) = identity::uuid()
        && let Some(this_node) = identity::node_name()
    {
        for (check, result) in checks.iter().zip(&mut results) {
            if let Ok(machine) = result
                && let Err(obstacle) = machine.require_identity(check, &this_node, &uuid)
            {
                *result = Err(obstacle);
            }
        }
    }
    results
}
