//! Counts the instructions that a program executes. The count is the same on every run, regardless of load.

use std::collections::{BTreeMap, BTreeSet};
use std::ffi::OsStr;
use std::path::Path;

use crate::run::{Invocation, RunError};

/// The instruction counts of one program run.
#[derive(Debug)]
pub struct Instructions {
    /// The total for the whole program.
    pub total: u64,
    /// The count for each function including its callees, by full name.
    pub by_function: BTreeMap<String, u64>,
}

/// Runs a program under valgrind's callgrind, and returns its instruction counts.
///
/// # Errors
///
/// If [`Invocation::run`] fails.
pub fn count(
    program: &Path,
    arguments: impl IntoIterator<Item = impl AsRef<OsStr>>,
    stdin: impl Into<Vec<u8>>,
) -> Result<Instructions, RunError> {
    let folder = tempfile::tempdir().map_err(valgrind_error)?;
    let counts = folder.path().join("counts");
    // Use one CPU: cached work is charged to the first caller, which would be random with several threads.
    let on_one = Invocation::new("taskset").args(["--cpu-list", &allowed_cpu_number(), "valgrind"]);
    let counting = callgrind(on_one, &counts).arg(program).args(arguments);
    counting.stdin(stdin).run()?;
    let annotated = Invocation::new("callgrind_annotate")
        .args(["--inclusive=yes", "--threshold=100", "--auto=no"])
        .arg(&counts)
        .run()?;
    Ok(parse_annotations(&annotated.stdout))
}

/// Returns the mangled names of the functions that a program executes.
///
/// # Errors
///
/// If [`Invocation::run`] fails.
pub fn executed_function_names(
    program: &Path,
    arguments: impl IntoIterator<Item = impl AsRef<OsStr>>,
) -> Result<BTreeSet<String>, RunError> {
    let folder = tempfile::tempdir().map_err(valgrind_error)?;
    let counts = folder.path().join("counts");
    callgrind(Invocation::new("valgrind"), &counts)
        .args([
            "--demangle=no",
            "--compress-strings=no",
            "--separate-recs=1",
            "--show-below-main=yes",
        ])
        .arg(program)
        .args(arguments)
        .run()?;
    let counts = std::fs::read_to_string(counts).map_err(valgrind_error)?;
    let names = counts.lines().filter_map(|line| line.strip_prefix("fn="));
    Ok(names.map(str::to_owned).collect())
}

fn callgrind(valgrind: Invocation, counts: &Path) -> Invocation {
    let mut file = OsStr::new("--callgrind-out-file=").to_owned();
    file.push(counts);
    valgrind.args(["--quiet", "--tool=callgrind"]).arg(file)
}

fn valgrind_error(source: std::io::Error) -> RunError {
    RunError::Io {
        program: "valgrind".to_owned(),
        source,
    }
}

/// Returns the number of a CPU that this process may use.
fn allowed_cpu_number() -> String {
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let allowed = status
        .lines()
        .find_map(|it| it.strip_prefix("Cpus_allowed_list:"));
    let first = allowed.and_then(|it| it.trim().split([',', '-']).next());
    first.unwrap_or("0").to_owned()
}

/// Parses lines such as `1,234 ( 5.67%) FILE:FUNCTION [PROGRAM]`. A function has one line for each source file that
/// contributes code to it.
fn parse_annotations(annotated: &str) -> Instructions {
    let mut counts = Instructions {
        total: 0,
        by_function: BTreeMap::new(),
    };
    for line in annotated.lines() {
        let Some((number, rest)) = line.trim_start().split_once(" (") else {
            continue;
        };
        let Ok(number) = number.replace(',', "").parse() else {
            continue;
        };
        let name = rest.split_once(")  ").map_or("", |(_, name)| name);
        if name.starts_with("PROGRAM TOTALS") {
            counts.total = number;
        } else if let Some((_, function)) = name.split_once(':') {
            let function = function.split(" [").next().unwrap_or(function);
            let known = counts.by_function.entry(function.to_owned()).or_default();
            *known = number.max(*known);
        }
    }
    counts
}

#[cfg(test)]
mod tests {
    use super::parse_annotations;

    #[test]
    fn uses_highest_count_of_a_function() {
        let counts = parse_annotations(
            "1,230 (100.0%)  PROGRAM TOTALS\n\nIr  file:function\n\
             1,000 (81.30%)  a.rs:a::b::check [/x]\n  900 (73.17%)  b.rs:a::b::check\n",
        );
        assert_eq!(counts.total, 1230);
        assert_eq!(counts.by_function["a::b::check"], 1000);
    }
}
