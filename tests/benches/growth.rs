//! Finds superlinear work by linting each rule's example, repeated many times.
//!
//! `cargo bench -p cib-tests --bench growth` prints how much longer four times as many copies take, worst first. About
//! 4 is linear, and 16 is quadratic. Add each case that you fix to `cib-lint/tests/cli/growth.rs`.

#![expect(
    clippy::print_stdout,
    reason = "what a benchmark prints is what it is for"
)]

use std::hint::black_box;
use std::time::{Duration, Instant};

use cib_lint::{Config, Linter};
use cib_model::text::Language;
use cib_model::{SourceFile, facts};
use cib_rules::Example;
use cib_tests::lint::ReportOnly as _;
use cib_tests::repeated::{self, Nodes};

const COPIES: [usize; 2] = [250, 1_000];
const RUNS: usize = 3;
const SHOWN: usize = 15;

fn main() {
    let mut rows = Vec::new();
    for rule in cib_rules::ALL {
        let Some(example) = rule.bad.first() else {
            continue;
        };
        let text = example.xml.replace(['«', '»'], "");
        let linter = linter_for(example);
        for nodes in [Nodes::Same, Nodes::Own] {
            let texts = COPIES.map(|copies| repeated::cib(&text, copies, nodes));
            if let [Some(few), Some(many)] = texts
                && many.len() > 2 * few.len()
            {
                let [few, many] = [few, many].map(|text| time(&linter, text));
                rows.push((many.div_duration_f64(few), many, rule.id, nodes));
            }
        }
    }
    rows.sort_by(|one, other| other.0.total_cmp(&one.0));
    println!("{} configurations", rows.len());
    for (times, many, rule, nodes) in rows.iter().take(SHOWN) {
        println!("{times:5.1} {many:9.1?}  {rule}, nodes: {nodes:?}");
    }
}

/// Returns a linter with all rules, the settings that the example needs, and pcs commands in the help.
fn linter_for(example: &Example) -> Linter {
    let mut config = Config::default();
    config.pacemaker = example.pacemaker;
    config.target = example.target;
    config.platform = example.platform.and_then(facts::platform);
    config.now = example.now;
    config.commands = Some(Language::Pcs);
    config.profiles = example
        .profiles
        .iter()
        .filter_map(|it| facts::profile(it))
        .collect();
    Linter::new(config)
}

/// Returns the best time of several lints of the text.
fn time(linter: &Linter, text: String) -> Duration {
    let source = SourceFile::new("repeated", text);
    let times = (0..RUNS).map(|_| {
        let start = Instant::now();
        black_box(linter.report_only(std::slice::from_ref(&source)));
        start.elapsed()
    });
    times.min().unwrap_or_default()
}
