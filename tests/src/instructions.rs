//! How much a program does, counted in instructions: the same on every run, however busy the machine is.

use std::collections::{BTreeMap, BTreeSet};
use std::ffi::OsStr;
use std::path::Path;

use crate::run::{Invocation, RunError};

/// The instructions of a program.
#[derive(Debug)]
pub struct Instructions {
    /// All of them.
    pub total: u64,
    /// Those of each function with all that it calls, by its whole name.
    pub by_function: BTreeMap<String, u64>,
}

/// Runs a program to its end and counts, with valgrind's callgrind.
///
/// # Errors
///
/// As for every program ([`Invocation::run`]).
pub fn count(
    program: &Path,
    arguments: impl IntoIterator<Item = impl AsRef<OsStr>>,
    stdin: impl Into<Vec<u8>>,
) -> Result<Instructions, RunError> {
    let folder = tempfile::tempdir().map_err(trouble)?;
    let counts = folder.path().join("counts");
    // What several functions need counts for the first that asks, and with several threads that is chance.
    let on_one = Invocation::new("taskset").args(["--cpu-list", &one_processor(), "valgrind"]);
    let counting = callgrind(on_one, &counts).arg(program).args(arguments);
    counting.stdin(stdin).run()?;
    let annotated = Invocation::new("callgrind_annotate")
        .args(["--inclusive=yes", "--threshold=100", "--auto=no"])
        .arg(&counts)
        .run()?;
    Ok(read(&annotated.stdout))
}

/// The mangled names of the functions that a program runs.
///
/// # Errors
///
/// As for every program ([`Invocation::run`]).
pub fn functions(
    program: &Path,
    arguments: impl IntoIterator<Item = impl AsRef<OsStr>>,
) -> Result<BTreeSet<String>, RunError> {
    let folder = tempfile::tempdir().map_err(trouble)?;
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
    let counts = std::fs::read_to_string(counts).map_err(trouble)?;
    let names = counts.lines().filter_map(|line| line.strip_prefix("fn="));
    Ok(names.map(str::to_owned).collect())
}

fn callgrind(valgrind: Invocation, counts: &Path) -> Invocation {
    let mut file = OsStr::new("--callgrind-out-file=").to_owned();
    file.push(counts);
    valgrind.args(["--quiet", "--tool=callgrind"]).arg(file)
}

fn trouble(source: std::io::Error) -> RunError {
    RunError::Io {
        program: "valgrind".to_owned(),
        source,
    }
}

/// The number of a processor that this process may use.
fn one_processor() -> String {
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let allowed = status
        .lines()
        .find_map(|it| it.strip_prefix("Cpus_allowed_list:"));
    let first = allowed.and_then(|it| it.trim().split([',', '-']).next());
    first.unwrap_or("0").to_owned()
}

/// Lines such as `1,234 ( 5.67%)  FILE:FUNCTION [PROGRAM]`. A function has one for each file that parts of it are from.
fn read(annotated: &str) -> Instructions {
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
    use super::read;

    #[test]
    fn a_function_has_the_most_of_its_lines() {
        let counts = read(
            "1,230 (100.0%)  PROGRAM TOTALS\n\nIr  file:function\n\
             1,000 (81.30%)  a.rs:a::b::check [/x]\n  900 (73.17%)  b.rs:a::b::check\n",
        );
        assert_eq!(counts.total, 1230);
        assert_eq!(counts.by_function["a::b::check"], 1000);
    }
}
