//! What each rule costs, and each part of the view: the dearest first, beside the parse alone.
//!
//! `cargo bench -p cib-tests --bench costs [RESOURCES]`. A rule that stands near the top of the list is worth a look.

#![expect(
    clippy::print_stdout,
    reason = "what a benchmark prints is what it is for"
)]

use std::hint::black_box;
use std::time::{Duration, Instant};

use cib_model::input::Companions;
use cib_model::schema::ValidationReport;
use cib_model::value::DateTime;
use cib_model::{Cluster, Parsed, SourceFile, parse};
use cib_rules::{ALL, Context};
use cib_tests::large_cib;

/// The least of so many times: what else the machine does only adds to a time.
const RUNS: usize = 7;

fn least(mut work: impl FnMut()) -> Duration {
    let times = (0..RUNS).map(|_| {
        let start = Instant::now();
        work();
        start.elapsed()
    });
    times.min().unwrap_or_default()
}

/// A question about a cluster that takes long to answer. Rules that ask the same share the answer.
type Question = (&'static str, fn(&Cluster<'_>));

const QUESTIONS: [Question; 9] = [
    ("colocation_conflicts", |it| {
        black_box(it.colocation_conflicts().len());
    }),
    ("resources_without_node", |it| {
        black_box(it.resources_without_node().len());
    }),
    ("needs", |it| {
        black_box(it.needs().len());
    }),
    ("fencing", |it| {
        black_box(it.fencing().map(Iterator::count));
    }),
    ("given_parameters", |it| {
        black_box(it.given_parameters().len());
    }),
    ("ordering_loops", |it| {
        black_box(it.ordering_loops().len());
    }),
    ("orderings", |it| {
        black_box(it.orderings().len());
    }),
    ("colocations", |it| {
        black_box(it.colocations().len());
    }),
    ("node_statuses", |it| {
        black_box(it.node_statuses().len());
    }),
];

fn main() {
    // `cargo bench` adds arguments of its own.
    let size = std::env::args().find_map(|it| it.parse().ok());
    let size = size.unwrap_or(1_000);
    let source = SourceFile::new("grown", large_cib::cib(size));
    let Ok(parsed) = parse(&source) else { return };
    let alone = least(|| {
        black_box(roxmltree::Document::parse(source.text()).is_ok());
    });
    println!(
        "{size} resources, {} KB, parsed in {alone:.1?}; the rest in hundredths of that",
        source.text().len() / 1000
    );
    parts(&source, &parsed, alone);
    rules(&parsed, alone);
}

fn parts(source: &SourceFile, parsed: &Parsed<'_>, alone: Duration) {
    let cluster = Cluster::new(parsed, None);
    let mut costs = vec![
        ("model", least(|| drop(black_box(parse(source))))),
        (
            "schema",
            least(|| drop(black_box(ValidationReport::new(parsed, None, None)))),
        ),
        (
            "view",
            least(|| drop(black_box(Cluster::new(parsed, None)))),
        ),
    ];
    costs.extend(QUESTIONS.map(|(name, ask)| (name, least(|| ask(&cluster)))));
    show("Parts", costs, alone);
}

fn rules(parsed: &Parsed<'_>, alone: Duration) {
    let cluster = Cluster::new(parsed, None);
    let judgement = ValidationReport::new(parsed, None, None);
    let companions = Companions::default();
    let mut context = Context::new(&cluster, &judgement, &companions);
    context.now = Some(DateTime::utc(2026, 7, 1));
    // What they share is known when the first of them is measured.
    for rule in ALL {
        (rule.check)(&mut context);
    }
    let cost = |rule: &&'static cib_rules::Rule| {
        let time = least(|| {
            let mut context = context.fork();
            (rule.check)(&mut context);
            black_box(context.into_findings().len());
        });
        (rule.id, time)
    };
    show("Rules", ALL.iter().map(cost).collect(), alone);
}

fn show(title: &str, mut costs: Vec<(&str, Duration)>, alone: Duration) {
    costs.sort_by_key(|(_, time)| std::cmp::Reverse(*time));
    let all: Duration = costs.iter().map(|(_, time)| *time).sum();
    let hundredths = |time: Duration| 100.0 * time.as_secs_f64() / alone.as_secs_f64();
    println!("\n{title}: {:.1}", hundredths(all));
    for (name, time) in costs {
        println!("{:8.2}  {name}", hundredths(time));
    }
}
