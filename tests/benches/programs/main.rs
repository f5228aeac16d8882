//! Measures wall-clock time, CPU time and memory of whole programs, including startup, next to parsing alone and
//! `crm_verify`.
//!
//!     cargo build --release -p cib-lint -p cib-gen
//!     cargo bench -p cib-tests --bench programs -- target/release [FOLDER OF OTHER BINARIES]...
//!
//! Each figure is the best of several runs. Other load hardly affects CPU time, but wall-clock time needs an idle
//! machine.

#![expect(
    clippy::print_stdout,
    reason = "what a benchmark prints is what it is for"
)]

mod simulations;

use std::error::Error;
use std::ffi::{OsStr, OsString};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};
use std::{fmt, fs};

use cib_tests::large_cib::{self, Shape};
use cib_tests::run::Invocation;
use nix::sys::resource::{UsageWho, getrusage};

/// The maximum number of runs. Runs stop earlier after [`MIN_RUNS`] and [`TIME_BUDGET`]. Many are needed because the
/// host of a virtual machine can be busy for seconds, which could cover a few quick runs.
const MAX_RUNS: usize = 400;
const MIN_RUNS: usize = 3;
const TIME_BUDGET: Duration = Duration::from_secs(3);
/// The largest input for `crm_verify`, in bytes, because its time is quadratic in the size.
const MAX_SIZE_FOR_CRM_VERIFY: u64 = 2 << 20;
/// The only argument needed for a plain lint.
const LINT: &str = "--no-config";
/// The subcommand with which this benchmark re-runs itself to measure a program. [`PARSE`] only parses a file.
const MEASURE: &str = "measure";
const PARSE: &str = "parse";

type Outcome<T> = Result<T, Box<dyn Error>>;

fn main() -> Outcome<()> {
    // `cargo bench` adds its own argument.
    let arguments: Vec<_> = std::env::args_os().skip(1).collect();
    let arguments: Vec<_> = arguments.iter().filter(|it| *it != "--bench").collect();
    match arguments[..] {
        [first, program, ref rest @ ..] if first == MEASURE => measure(program, rest),
        [first, file] if first == PARSE => {
            let text = fs::read_to_string(file)?;
            roxmltree::Document::parse(&text)?;
            Ok(())
        }
        [] => {
            println!("needs folders with cib-lint and cib-gen: see the source");
            Ok(())
        }
        ref folders => compare(folders),
    }
}

/// Runs a program, and prints its wall-clock time, CPU time and peak memory.
fn measure(program: &OsStr, arguments: &[&OsString]) -> Outcome<()> {
    let mut command = Command::new(program);
    let start = Instant::now();
    let code = command.args(arguments).stdout(Stdio::null()).status()?;
    let elapsed = start.elapsed().as_micros();
    let usage = getrusage(UsageWho::RUSAGE_CHILDREN)?;
    // Exit code 1 only means that there are findings.
    if code.code().is_none_or(|code| code > 1) && program.to_string_lossy().contains("cib-") {
        return Err(format!("{} said {code}", program.display()).into());
    }
    // Only the sum is exact: the split into user and system time is sampled at each clock tick.
    let time = usage.user_time() + usage.system_time();
    let microseconds = time.tv_sec() * 1_000_000 + time.tv_usec();
    println!("{elapsed} {microseconds} {}", usage.max_rss());
    Ok(())
}

/// The time and memory that a program used.
#[derive(Clone, Copy)]
struct Cost {
    elapsed: Duration,
    processor: Duration,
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

/// A program and its arguments.
type Call<'a> = (PathBuf, Vec<&'a OsStr>);

/// Measures one run. Returns `None` if the program rejects the arguments.
fn cost((program, arguments): &Call<'_>) -> Option<Cost> {
    let itself = std::env::current_exe().ok()?;
    let ran = Invocation::new(itself).arg(MEASURE).arg(program);
    Cost::read(&ran.args(arguments).run().ok()?.stdout)
}

/// Returns the best of several runs for each call. The calls are interleaved, so that a slow phase of the machine does
/// not distort their ratios.
fn costs(calls: &[Option<Call<'_>>]) -> Vec<Option<Cost>> {
    let mut runs: Vec<Vec<Cost>> = vec![Vec::new(); calls.len()];
    for run in 0..MAX_RUNS {
        for (call, runs) in calls.iter().zip(&mut runs) {
            if run < MIN_RUNS || runs.iter().map(|it| it.elapsed).sum::<Duration>() < TIME_BUDGET {
                runs.extend(call.as_ref().and_then(cost));
            }
        }
    }
    let best = runs.into_iter().map(|it| it.into_iter().reduce(Cost::best));
    best.collect()
}

/// The result table, with one column for each folder of binaries.
struct Table {
    folders: Vec<PathBuf>,
}

impl Table {
    fn row(&self, name: &str, program: &str, arguments: &[&str], input: &Path) {
        let size = fs::metadata(input).map_or(0, |it| it.len());
        let is_xml = input.extension().is_some_and(|it| it == "xml");
        let itself = std::env::current_exe().ok().filter(|_| is_xml);
        let parse = itself.map(|it| (it, vec![PARSE.as_ref(), input.as_os_str()]));
        let is_asked = arguments == [LINT] && size < MAX_SIZE_FOR_CRM_VERIFY;
        let verify = vec!["-x".as_ref(), input.as_os_str()];
        let verify = is_asked.then(|| ("crm_verify".into(), verify));
        let simulate = (
            "crm_simulate".into(),
            vec!["-Rx".as_ref(), input.as_os_str()],
        );
        let verify = verify.or((arguments == ["drill", LINT]).then_some(simulate));
        print!("{name:30}{:6} KB", size / 1000);
        let arguments = arguments.iter().map(OsStr::new);
        let arguments: Vec<_> = arguments.chain([input.as_os_str()]).collect();
        let programs = self.folders.iter().map(|folder| folder.join(program));
        let programs = programs.map(|program| Some((program, arguments.clone())));
        let calls: Vec<_> = [parse, verify].into_iter().chain(programs).collect();
        for cost in costs(&calls) {
            let shown = cost.map_or_else(|| "-".to_owned(), |it| it.to_string());
            print!("{shown:>28}");
        }
        println!();
    }
}

/// Adds rows for the same lint with the JSON and fancy formats.
fn add_format_rows(table: &Table, input: &Path) {
    for format in ["json", "fancy"] {
        let arguments = [LINT, "--format", format];
        table.row(&format!("  as {format}"), "cib-lint", &arguments, input);
    }
}

/// Adds a row for the diff of a change that moves resources: a ban from the first node.
fn add_diff_row(table: &Table, old: &Path, new: &Path) -> Outcome<()> {
    let ban =
        r#"<constraints><rsc_location id="ban" rsc-pattern=".*" node="n0" score="-INFINITY"/>"#;
    fs::write(
        new,
        fs::read_to_string(old)?.replacen("<constraints>", ban, 1),
    )?;
    table.row(
        "  diff",
        "cib-lint",
        &["diff", LINT, &old.to_string_lossy()],
        new,
    );
    Ok(())
}

fn compare(folders: &[&OsString]) -> Outcome<()> {
    let temporary = tempfile::tempdir()?;
    let file = |name: &str, text: &str| -> Outcome<PathBuf> {
        let path = temporary.path().join(name);
        fs::write(&path, text)?;
        Ok(path)
    };
    // Cargo runs benchmarks in the package folder.
    let workspace = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let table = Table {
        folders: folders.iter().map(|it| workspace.join(it)).collect(),
    };
    println!("In each column: wall-clock ms, CPU ms, MB.");
    println!("{:39}{:>28}{:>28}", "", "parse alone", "Pacemaker's tool");
    simulations::add_rows(&table, temporary.path())?;
    let uri = "qemu+ssh://root@host/system";
    let small = workspace.join("tests/fixtures/healthy/postgresql-pgsql.xml");
    table.row("a cluster from a guide", "cib-lint", &[LINT], &small);
    add_format_rows(&table, &small);
    for resources in [64, 120, 600, 1_000, 10_000, 100_000] {
        let path = file(&format!("{resources}.xml"), &large_cib::cib(resources))?;
        table.row(
            &format!("{resources} resources"),
            "cib-lint",
            &[LINT],
            &path,
        );
        if matches!(resources, 64 | 600) {
            // Remove the status section: its failures would make every drill result unknown.
            let text = large_cib::cib(resources);
            let (healthy, _) = text.split_once("<status>").unwrap_or((&text, ""));
            let healthy = file("healthy.xml", &format!("{healthy}</cib>"))?;
            table.row("  drill", "cib-lint", &["drill"], &healthy);
            add_diff_row(&table, &healthy, &temporary.path().join("changed.xml"))?;
        }
        if resources == 600 {
            add_format_rows(&table, &path);
            let fix = [LINT, "--unsafe-fixes", "--diff"];
            table.row("  --fix", "cib-lint", &fix, &path);
            table.row("  fencing", "cib-lint", &["fencing"], &path);
            let merge = ["--uri", uri, "n0", "n1", "--base"];
            table.row("  cib-gen --base", "cib-gen", &merge, &path);
        }
    }
    for shape in Shape::ALL.into_iter().filter(|it| *it != Shape::Ordinary) {
        let path = file(&format!("{shape:?}.xml"), &shape.cib(1_000))?;
        table.row(
            &format!("1000 nodes, {shape:?}"),
            "cib-lint",
            &[LINT],
            &path,
        );
        add_format_rows(&table, &path);
        if matches!(shape, Shape::OwnDevices | Shape::SharedDevices) {
            table.row("  fencing", "cib-lint", &["fencing"], &path);
            let picture = ["fencing", "--format", "svg"];
            table.row("  fencing as a picture", "cib-lint", &picture, &path);
        }
    }
    // One finding per 75 bytes, so the JSON report is ten times as large as the input.
    let path = file("findings.xml", &Shape::UnknownParameters.cib(4_000))?;
    table.row("4000 unknown parameters", "cib-lint", &[LINT], &path);
    add_format_rows(&table, &path);
    let guests: Vec<_> = (0..1_000).map(|at| format!("\"n{at}\"")).collect();
    let guests = guests.join(",");
    let specification = format!("[[hypervisor]]\nuri = \"{uri}\"\nguests = [{guests}]\n");
    let path = file("guests.toml", &specification)?;
    table.row("1000 guests, cib-gen", "cib-gen", &[], &path);
    table.row("  checklist", "cib-gen", &["checklist"], &path);
    add_migration_rows(&table, &path)
}

/// Adds rows for 320 guests that can run on each of 8, and of 80, hosts.
fn add_migration_rows(table: &Table, path: &Path) -> Outcome<()> {
    let guests: Vec<_> = (0..320).map(|at| format!("\"n{at}\"")).collect();
    let guests = guests.join(",");
    for hosts in [8, 80] {
        let hypervisors = (0..hosts).map(|at| {
            let uri = format!("qemu+ssh://root@host{at}/system?keyfile=/key");
            format!("[[hypervisor]]\nuri = \"{uri}\"\nmigrating = [{guests}]\n")
        });
        let hypervisors: String = hypervisors.collect();
        fs::write(path, format!("agent = \"fence_virsh\"\n{hypervisors}"))?;
        table.row(&format!("migrating, {hosts} hosts"), "cib-gen", &[], path);
    }
    Ok(())
}
