//! Measures each rule and each `Cluster` query relative to XML parsing, and lists the most expensive first.
//!
//! Run `cargo bench -p cib-tests --bench costs [RESOURCES]`. Rules near the top of the list are worth optimizing.

#![expect(
    clippy::print_stdout,
    reason = "what a benchmark prints is what it is for"
)]

use std::hint::black_box;
use std::time::{Duration, Instant};

use cib_model::analysis;
use cib_model::input::Companions;
use cib_model::schema::ValidationReport;
use cib_model::value::DateTime;
use cib_model::{Cluster, Parsed, SourceFile, parse};
use cib_rules::{ALL, Context};
use cib_tests::large_cib;

/// Each time is the best of this many runs, because other load on the machine can only add to it.
const RUNS: usize = 7;

fn best_time(mut work: impl FnMut()) -> Duration {
    let times = (0..RUNS).map(|_| {
        let start = Instant::now();
        work();
        start.elapsed()
    });
    times.min().unwrap_or_default()
}

/// The name and the call of an expensive `Cluster` query. Rules that make the same query share its result.
type Query = (&'static str, fn(&Cluster<'_>));

const QUERIES: [Query; 9] = [
    ("colocation_conflicts", |it| {
        black_box(analysis::colocation_conflicts(it).len());
    }),
    ("resources_without_node", |it| {
        black_box(it.resources_without_node().len());
    }),
    ("needs", |it| {
        black_box(analysis::needs(it).len());
    }),
    ("fencing", |it| {
        black_box(it.fencing().map(Iterator::count));
    }),
    ("given_parameters", |it| {
        black_box(it.given_parameters().len());
    }),
    ("ordering_loops", |it| {
        black_box(analysis::ordering_loops(it).len());
    }),
    ("orderings", |it| {
        black_box(it.orderings().len());
    }),
    ("colocations", |it| {
        black_box(it.colocated_pairs().len());
    }),
    ("node_statuses", |it| {
        black_box(it.node_statuses().len());
    }),
];

fn main() {
    // `cargo bench` adds its own arguments.
    let size = std::env::args().find_map(|it| it.parse().ok());
    let size = size.unwrap_or(1_000);
    let source = SourceFile::new("grown", large_cib::cib(size));
    let Ok(parsed) = parse(&source) else { return };
    let parse_time = best_time(|| {
        black_box(roxmltree::Document::parse(source.text()).is_ok());
    });
    println!(
        "{size} resources, {} KB, parsed in {parse_time:.1?}; the rest in hundredths of that",
        source.text().len() / 1000
    );
    measure_phases(&source, &parsed, parse_time);
    measure_rules(&parsed, parse_time);
}

fn measure_phases(source: &SourceFile, parsed: &Parsed<'_>, parse_time: Duration) {
    let cluster = Cluster::new(parsed, None);
    let mut costs = vec![
        ("model", best_time(|| drop(black_box(parse(source))))),
        (
            "schema",
            best_time(|| drop(black_box(ValidationReport::new(parsed, None, None)))),
        ),
        (
            "view",
            best_time(|| drop(black_box(Cluster::new(parsed, None)))),
        ),
    ];
    costs.extend(QUERIES.map(|(name, ask)| (name, best_time(|| ask(&cluster)))));
    print_costs("Parts", costs, parse_time);
}

fn measure_rules(parsed: &Parsed<'_>, parse_time: Duration) {
    let cluster = Cluster::new(parsed, None);
    let validation = ValidationReport::new(parsed, None, None);
    let companions = Companions::default();
    let mut context = Context::new(&cluster, &validation, &companions);
    context.now = Some(DateTime::utc(2026, 7, 1));
    // Fill the shared caches before the first rule is measured.
    for rule in ALL {
        (rule.check)(&mut context);
    }
    let cost = |rule: &&'static cib_rules::Rule| {
        let time = best_time(|| {
            let mut context = context.fork();
            (rule.check)(&mut context);
            black_box(context.take_findings().len());
        });
        (rule.id, time)
    };
    print_costs("Rules", ALL.iter().map(cost).collect(), parse_time);
}

fn print_costs(title: &str, mut costs: Vec<(&str, Duration)>, parse_time: Duration) {
    costs.sort_by_key(|(_, time)| std::cmp::Reverse(*time));
    let all: Duration = costs.iter().map(|(_, time)| *time).sum();
    let percent = |time: Duration| 100.0 * time.as_secs_f64() / parse_time.as_secs_f64();
    println!("\n{title}: {:.1}", percent(all));
    for (name, time) in costs {
        println!("{:8.2}  {name}", percent(time));
    }
}
