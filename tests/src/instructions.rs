//! Counts the instructions that a program executes. The count is the same on every run, regardless of load.

use std::collections::BTreeMap;
use std::ffi::OsStr;
use std::path::Path;
use std::sync::{Mutex, PoisonError};

use crate::optimized::optimized;
use crate::run::{Invocation, RunError};

/// The instruction counts of one program run.
#[derive(Debug)]
pub struct Instructions {
    /// The total for the whole program.
    pub total: u64,
    /// The count for each function including its callees, by full name.
    pub by_function: BTreeMap<String, u64>,
}

/// Runs a program under valgrind's callgrind, and returns its instruction counts. Prefers its [`optimized`] build.
///
/// # Errors
///
/// If [`Invocation::run`] fails.
pub fn count(
    program: &Path,
    arguments: impl IntoIterator<Item = impl AsRef<OsStr>>,
    stdin: impl Into<Vec<u8>>,
) -> Result<Instructions, RunError> {
    let program = optimized(program);
    let folder = tempfile::tempdir().map_err(valgrind_error)?;
    let counts = folder.path().join("counts");
    // Use one CPU: cached work is charged to the first caller, which would be random with several threads.
    let cpu = Cpu::least_used();
    let on_one = Invocation::new("taskset").args(["--cpu-list", &cpu.0.to_string(), "valgrind"]);
    let counting = callgrind(on_one, &counts).arg(program).args(arguments);
    counting.stdin(stdin).run()?;
    let counts = std::fs::read(counts).map_err(valgrind_error)?;
    Ok(parse_counts(&String::from_utf8_lossy(&counts)))
}

fn callgrind(valgrind: Invocation, counts: &Path) -> Invocation {
    let mut file = OsStr::new("--callgrind-out-file=").to_owned();
    file.push(counts);
    // Do not count inside the allocator. It merges free blocks in batches, and copies a buffer whenever that doubles, so
    // whichever function calls it at that moment would seem to do the work. The last option must follow the others, which
    // switch it off.
    let without_allocator = [
        "--toggle-collect=malloc",
        "--toggle-collect=realloc",
        "--toggle-collect=free",
        "--collect-atstart=yes",
    ];
    valgrind
        .args(["--quiet", "--tool=callgrind"])
        .args(without_allocator)
        .arg(file)
}

fn valgrind_error(source: std::io::Error) -> RunError {
    RunError::Io {
        program: "valgrind".to_owned(),
        source,
    }
}

/// The CPU of each count that is running.
static BUSY_CPUS: Mutex<Vec<usize>> = Mutex::new(Vec::new());

/// The number of a CPU, which is in [`BUSY_CPUS`] until it is dropped.
struct Cpu(usize);

impl Cpu {
    /// Takes the CPU with the fewest counts, of those that this process may use.
    fn least_used() -> Self {
        let mut busy = BUSY_CPUS.lock().unwrap_or_else(PoisonError::into_inner);
        let least_used = allowed_cpus()
            .into_iter()
            .min_by_key(|cpu| busy.iter().filter(|it| *it == cpu).count());
        let cpu = least_used.unwrap_or(0);
        busy.push(cpu);
        Self(cpu)
    }
}

impl Drop for Cpu {
    fn drop(&mut self) {
        let mut busy = BUSY_CPUS.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(at) = busy.iter().position(|it| *it == self.0) {
            busy.swap_remove(at);
        }
    }
}

/// Returns the CPUs that this process may use, from a list such as `0-3,8`.
fn allowed_cpus() -> Vec<usize> {
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let allowed = status
        .lines()
        .find_map(|it| it.strip_prefix("Cpus_allowed_list:"));
    let ranges = allowed
        .unwrap_or_default()
        .trim()
        .split(',')
        .filter_map(|range| {
            let (first, last) = range.split_once('-').unwrap_or((range, range));
            Some(first.parse::<usize>().ok()?..=last.parse().ok()?)
        });
    ranges.flatten().collect()
}

/// Parses callgrind's output file, which is several times faster than running `callgrind_annotate`.
///
/// `fn=(ID) NAME` starts a function, and `cfn=(ID) NAME` names a callee; the name appears only with the first use of an
/// id. Each line `POSITION COUNT` adds to the current function, and for a call it includes the work of the callee.
fn parse_counts(text: &str) -> Instructions {
    let mut names = BTreeMap::new();
    let mut by_id: BTreeMap<&str, u64> = BTreeMap::new();
    let (mut total, mut current) = (0, "");
    for line in text.lines() {
        let number = || {
            line.rsplit_once(' ')
                .and_then(|(_, it)| it.parse::<u64>().ok())
        };
        if line.starts_with(|c: char| c.is_ascii_digit() || matches!(c, '+' | '-' | '*')) {
            *by_id.entry(current).or_default() += number().unwrap_or_default();
        } else if let Some((key @ ("fn" | "cfn"), function)) = line.split_once('=') {
            let (id, name) = function.split_once(' ').unwrap_or((function, ""));
            names.entry(id).or_insert(name);
            if key == "fn" {
                current = id;
            }
        } else if line.starts_with("summary:") {
            total = number().unwrap_or_default();
        }
    }
    let mut by_function: BTreeMap<String, u64> = BTreeMap::new();
    for (id, name) in names {
        let known = by_function.entry(name.to_owned()).or_default();
        *known = by_id.get(id).copied().unwrap_or_default().max(*known);
    }
    Instructions { total, by_function }
}

#[cfg(test)]
mod tests {
    use super::parse_counts;

    #[test]
    fn count_of_a_function_includes_its_callees() {
        let counts = parse_counts(
            "summary: 1230\nfl=(1) a.rs\nfn=(2) a::main\n7 200\ncfn=(4) <a as b>::check\ncalls=2 9\n* 1000\n+1 30\n\n\
             fn=(4)\n9 900\nfi=(3) b.rs\n-2 100\n",
        );
        assert_eq!(counts.total, 1230);
        assert_eq!(counts.by_function["a::main"], 1230);
        assert_eq!(counts.by_function["<a as b>::check"], 1000);
    }
}
