//! `cib-gen probe`: checks from this node whether each guest can be fenced. The checks run in parallel, with a time limit.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::io::ErrorKind;
use std::os::unix::fs::MetadataExt as _;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;
use std::{fs, thread};

use cib_lint::system::{cibadmin, process};
use cib_model::{Cluster, SourceFile};
use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};

use crate::base::context::ClusterContext;
use crate::base::read_base;
use crate::cli::arguments::ProbeArguments;
use crate::cli::done::CommandOutput;
use crate::cli::message::{Failure, Messages, input_secrets};
use crate::cli::{input, table};
use crate::generate::plan;
use crate::probe::command::Call;
use crate::probe::{self, Obstacle, Question, Reply, Subject, Verdict};

/// The time limit for each check: the timeout that `external/libvirt` recommends for `status`.
const TIMEOUT: Duration = Duration::from_secs(20);
/// The number of checks that run in parallel. sshd refuses connections beyond ten pending logins (`MaxStartups`).
const MAX_PARALLEL: usize = 8;
/// The exit status if a guest cannot be fenced, or if its second level fails.
const FAILED: u8 = 1;

pub(in crate::cli) fn run(
    arguments: &ProbeArguments,
    messages: &mut Messages,
) -> Result<CommandOutput, Failure> {
    let nothing = ClusterContext::default();
    let (spec, file) = arguments.source.read(&nothing)?;
    let located = |error| Failure::from_input_error(error, file.as_ref(), &nothing);
    let cib = read_cib(arguments)?;
    let in_cib = |error| {
        Failure::from_input_error(
            error,
            None,
            &ClusterContext {
                base: cib.as_ref(),
                ..nothing
            },
        )
    };
    let parsed = cib.as_ref().map(read_base).transpose().map_err(in_cib)?;
    let spec = match &parsed {
        Some(parsed) => spec
            .for_platform(&Cluster::new(parsed, None))
            .map_err(located)?,
        None => Cow::Borrowed(&spec),
    };
    let plan = plan(&spec, &nothing).map_err(located)?;
    if !is_root() {
        messages.warning("this probe does not run as root: the cluster fences as root, with root's keys, and may get other results");
    }
    let secrets = input_secrets(file.as_ref(), &nothing);
    for note in plan.notes.iter().filter(|note| note.is_warning()) {
        messages.note(note, &secrets);
    }
    let bar = progress_bar();
    let mut replies = run_checks(&probe::connections(&spec), &bar);
    replies.extend(run_checks(&probe::details(&spec, &plan, &replies), &bar));
    bar.finish_and_clear();
    let mut verdicts = probe::verdicts(&spec, &plan, &replies);
    probe::compare_with_cluster(&mut verdicts, parsed.as_ref().map(|parsed| &parsed.cib));
    let found: Vec<_> = verdicts.iter().flat_map(verdict_obstacles).collect();
    let helps: BTreeSet<_> = found
        .iter()
        .filter_map(|obstacle| obstacle.help.as_deref())
        .collect();
    for help in helps {
        messages.help(help);
    }
    let table = table::render(&HEAD, &verdicts.iter().map(verdict_row).collect::<Vec<_>>());
    Ok(CommandOutput {
        bytes: table.into_bytes(),
        status: if found.is_empty() { 0 } else { FAILED },
    })
}

/// Returns the file of `--base`, or else the CIB of the running cluster. A probe also works before a cluster exists.
fn read_cib(arguments: &ProbeArguments) -> Result<Option<SourceFile>, Failure> {
    if let Some(path) = &arguments.base {
        return input::read_nonempty_file(path).map(Some);
    }
    match cibadmin::query() {
        Ok(bytes) => input::decode_text("the running cluster", bytes).map(Some),
        Err(_) => Ok(None),
    }
}

const HEAD: [&str; 4] = ["NODE", "DOMAIN", "DEVICE", "FROM THIS NODE"];

fn verdict_row(verdict: &Verdict) -> [String; 4] {
    let said = match (&verdict.problem, &verdict.state) {
        (Some(problem), _) => format!("CANNOT be fenced: {}", problem.says),
        (None, Some(state)) => format!("can be fenced ({state})"),
        (None, None) => "can be fenced".to_owned(),
    };
    let second = verdict.second_level.iter();
    let second = second.map(|second| format!("; the second level FAILS: {}", second.says));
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

/// Runs the checks in parallel and returns their replies in the original order.
fn run_checks(questions: &[Question], bar: &ProgressBar) -> Vec<(Subject, Reply)> {
    bar.inc_length(questions.len() as u64);
    let next = AtomicUsize::new(0);
    let work = || {
        let mut replies = Vec::new();
        loop {
            let at = next.fetch_add(1, Ordering::Relaxed);
            let Some(question) = questions.get(at) else {
                return replies;
            };
            replies.push((at, question.subject, run_call(&question.call)));
            bar.inc(1);
        }
    };
    let mut replies = thread::scope(|scope| {
        let threads: Vec<_> = (0..MAX_PARALLEL.min(questions.len()))
            .map(|_| scope.spawn(work))
            .collect();
        let ended = threads.into_iter().filter_map(|thread| thread.join().ok());
        ended.flatten().collect::<Vec<_>>()
    });
    replies.sort_by_key(|(at, ..)| *at);
    replies
        .into_iter()
        .map(|(_, subject, reply)| (subject, reply))
        .collect()
}

fn run_call(call: &Call) -> Reply {
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    match process::run_as_daemon(&call.program, &call.args, &call.input(), TIMEOUT) {
        Ok(Some(answer)) => Reply::Ended {
            code: answer.status.code(),
            stdout: text(&answer.stdout),
            stderr: text(&answer.stderr),
        },
        Ok(None) => Reply::TimedOut {
            seconds: TIMEOUT.as_secs(),
        },
        Err(error) if error.kind() == ErrorKind::NotFound => Reply::NotRun {
            reason: "the program is not installed".to_owned(),
        },
        Err(error) => Reply::NotRun {
            reason: error.to_string(),
        },
    }
}

/// Whether this process runs as root. Assumes so if `/proc` is unavailable.
fn is_root() -> bool {
    fs::metadata("/proc/self").map_or(true, |process| process.uid() == 0)
}
