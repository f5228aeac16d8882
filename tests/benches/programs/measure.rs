//! Measures the time and memory of a program, in a child of this benchmark that has no other children.

use std::ffi::{OsStr, OsString};
use std::fmt;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use cib_tests::run::Invocation;
use nix::sys::resource::{UsageWho, getrusage};

use crate::Outcome;

/// The subcommand with which this benchmark runs itself to measure a program.
pub(crate) const MEASURE: &str = "measure";
/// A file that programs may edit. It is restored from [`ORIGINAL`] before each run.
const COPY: &str = "copy.xml";
const ORIGINAL: &str = "cib.xml";

/// The maximum number of runs. Runs stop earlier after [`MIN_RUNS`] and [`TIME_BUDGET`].
const MAX_RUNS: usize = 400;
const MIN_RUNS: usize = 3;
const TIME_BUDGET: Duration = Duration::from_millis(500);

/// A program and its arguments.
#[derive(Clone)]
pub(crate) struct Call {
    pub(crate) program: PathBuf,
    arguments: Vec<OsString>,
}

impl Call {
    pub(crate) fn new(program: impl Into<PathBuf>, arguments: &[impl AsRef<OsStr>]) -> Self {
        Self {
            program: program.into(),
            arguments: arguments.iter().map(OsString::from).collect(),
        }
    }

    /// Measures one run in a folder. Returns `None` if the program is missing or rejects its input.
    fn cost(&self, folder: &Path) -> Option<Cost> {
        if self.arguments.iter().any(|argument| argument == COPY) {
            fs::copy(folder.join(ORIGINAL), folder.join(COPY)).ok()?;
        }
        let itself = Invocation::new(std::env::current_exe().ok()?).current_dir(folder);
        let ran = itself.arg(MEASURE).arg(&self.program).args(&self.arguments);
        Cost::read(&ran.run().ok()?.stdout)
    }
}

/// Runs a program, and prints its wall-clock time, CPU time and peak memory.
pub(crate) fn measure(program: &OsStr, arguments: &[&OsString]) -> Outcome<()> {
    /// `crm_verify` exits with this code if the configuration has warnings or errors.
    const INVALID_CONFIGURATION: i32 = 78;

    let mut command = Command::new(program);
    let start = Instant::now();
    let status = command.args(arguments).stdout(Stdio::null()).status()?;
    let elapsed = start.elapsed().as_micros();
    let usage = getrusage(UsageWho::RUSAGE_CHILDREN)?;
    // Exit code 1 only means that there are findings.
    if !matches!(status.code(), Some(0 | 1 | INVALID_CONFIGURATION)) {
        return Err(format!("{} said {status}", program.display()).into());
    }
    // Only the sum is exact: the split into user and system time is sampled at each clock tick.
    let time = usage.user_time() + usage.system_time();
    let microseconds = time.tv_sec() * 1_000_000 + time.tv_usec();
    println!("{elapsed} {microseconds} {}", usage.max_rss());
    Ok(())
}

/// The time and memory that a program used.
#[derive(Clone, Copy)]
pub(crate) struct Cost {
    elapsed: Duration,
    pub(crate) processor: Duration,
    kilobytes: u64,
}

impl Cost {
    /// Parses the output of [`measure`].
    fn read(printed: &str) -> Option<Self> {
        let mut numbers = printed.split_whitespace().map(str::parse);
        let mut next = || numbers.next()?.ok();
        Some(Self {
            elapsed: Duration::from_micros(next()?),
            processor: Duration::from_micros(next()?),
            kilobytes: next()?,
        })
    }

    fn best(self, other: Self) -> Self {
        Self {
            elapsed: self.elapsed.min(other.elapsed),
            processor: self.processor.min(other.processor),
            kilobytes: self.kilobytes.min(other.kilobytes),
        }
    }
}

impl fmt::Display for Cost {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [elapsed, processor] =
            [self.elapsed, self.processor].map(|it| it.as_secs_f64() * 1000.0);
        let (megabytes, tenths) = (self.kilobytes / 1000, self.kilobytes % 1000 / 100);
        write!(f, "{elapsed:9.1} {processor:9.1} {megabytes:5}.{tenths}")
    }
}

/// Returns the best of several runs for each call. The calls are interleaved, so that a slow phase of the machine does
/// not distort their ratios.
pub(crate) fn costs(calls: &[Option<Call>], folder: &Path) -> Vec<Option<Cost>> {
    let mut runs: Vec<Vec<Cost>> = vec![Vec::new(); calls.len()];
    for run in 0..MAX_RUNS {
        for (call, runs) in calls.iter().zip(&mut runs) {
            let elapsed: Duration = runs.iter().map(|cost| cost.elapsed).sum();
            if run < MIN_RUNS || (!runs.is_empty() && elapsed < TIME_BUDGET) {
                runs.extend(call.as_ref().and_then(|call| call.cost(folder)));
            }
        }
    }
    let best = runs.into_iter().map(|it| it.into_iter().reduce(Cost::best));
    best.collect()
}
