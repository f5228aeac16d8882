//! `cib-gen probe`: checks from this node whether each guest can be fenced. The checks run in parallel, with a time limit.

use std::collections::BTreeSet;
use std::io::ErrorKind;
use std::os::unix::fs::MetadataExt as _;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;
use std::{fs, thread};

use cib_lint::system::process;
use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};

use crate::base::context::ClusterContext;
use crate::cli::arguments::ProbeArguments;
use crate::cli::done::Done;
use crate::cli::message::{Failure, Messages, secrets};
use crate::cli::table;
use crate::generate::plan;
use crate::probe::command::Call;
use crate::probe::{self, Obstacle, Question, Reply, Subject, Verdict};

/// How long a program may take: the timeout that `external/libvirt` recommends for its status.
const LIMIT: Duration = Duration::from_secs(20);
/// How many programs run at once: sshd refuses connections if more than ten have not logged in yet (`MaxStartups`).
const AT_ONCE: usize = 8;
/// The exit status if a guest cannot be fenced, or if its second level fails.
const FAILED: u8 = 1;

pub(in crate::cli) fn run(
    arguments: &ProbeArguments,
    messages: &mut Messages,
) -> Result<Done, Failure> {
    let nothing = ClusterContext::default();
    let (spec, file) = arguments.source.read(&nothing)?;
    let located = |error| Failure::located(error, file.as_ref(), &nothing);
    let plan = plan(&spec, &nothing).map_err(located)?;
    if !is_root() {
        messages.warning("this probe does not run as root: the cluster fences as root, with root's keys, and may get other results");
    }
    let secrets = secrets(file.as_ref(), &nothing);
    for note in plan.notes.iter().filter(|note| note.is_warning()) {
        messages.note(note, &secrets);
    }
    let bar = bar();
    let mut replies = ask(&probe::connections(&spec), &bar);
    replies.extend(ask(&probe::details(&spec, &plan, &replies), &bar));
    bar.finish_and_clear();
    let verdicts = probe::verdicts(&spec, &plan, &replies);
    let found: Vec<_> = verdicts.iter().flat_map(obstacles).collect();
    let helps: BTreeSet<_> = found
        .iter()
        .filter_map(|obstacle| obstacle.help.as_deref())
        .collect();
    for help in helps {
        messages.help(help);
    }
    let table = table::of(&HEAD, &verdicts.iter().map(row).collect::<Vec<_>>());
    Ok(Done {
        bytes: table.into_bytes(),
        status: if found.is_empty() { 0 } else { FAILED },
    })
}

const HEAD: [&str; 4] = ["NODE", "DOMAIN", "DEVICE", "FROM THIS NODE"];

fn row(verdict: &Verdict) -> [String; 4] {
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

fn obstacles(verdict: &Verdict) -> impl Iterator<Item = &Obstacle> {
    verdict.problem.iter().chain(&verdict.second_level)
}

/// Draws nothing if stderr is not a terminal.
fn bar() -> ProgressBar {
    let bar = ProgressBar::with_draw_target(Some(0), ProgressDrawTarget::stderr());
    if let Ok(style) = ProgressStyle::with_template("{bar:30} {pos} of {len} checks, {elapsed}") {
        bar.set_style(style);
    }
    bar.enable_steady_tick(Duration::from_millis(200));
    bar
}

/// The replies, in the order of the questions.
fn ask(questions: &[Question], bar: &ProgressBar) -> Vec<(Subject, Reply)> {
    bar.inc_length(questions.len() as u64);
    let next = AtomicUsize::new(0);
    let work = || {
        let mut replies = Vec::new();
        loop {
            let at = next.fetch_add(1, Ordering::Relaxed);
            let Some(question) = questions.get(at) else {
                return replies;
            };
            replies.push((at, question.subject, reply(&question.call)));
            bar.inc(1);
        }
    };
    let mut replies = thread::scope(|scope| {
        let threads: Vec<_> = (0..AT_ONCE.min(questions.len()))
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

fn reply(call: &Call) -> Reply {
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    match process::run_as_daemon(&call.program, &call.args, &call.input(), LIMIT) {
        Ok(Some(answer)) => Reply::Ended {
            code: answer.status.code(),
            stdout: text(&answer.stdout),
            stderr: text(&answer.stderr),
        },
        Ok(None) => Reply::TimedOut {
            seconds: LIMIT.as_secs(),
        },
        Err(error) if error.kind() == ErrorKind::NotFound => Reply::NotRun {
            reason: "the program is not installed".to_owned(),
        },
        Err(error) => Reply::NotRun {
            reason: error.to_string(),
        },
    }
}

/// Assumes root if `/proc` does not tell.
fn is_root() -> bool {
    fs::metadata("/proc/self").map_or(true, |process| process.uid() == 0)
}
