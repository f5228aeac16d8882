//! Runs generated commands, half of them damaged, with the real pcs and crmsh, and compares which are rejected.

#![expect(clippy::print_stdout, reason = "the counts are for the manual")]

use std::collections::BTreeSet;

use cib_lint::compare::DiffReport;
use cib_lint::{Config, Linter, Severity};
use cib_model::input::Translation;
use cib_model::{SourceFile, facts, parse};
use cib_tests::cib_file::CibFile;
use cib_tests::lint::ReportOnly as _;
use cib_tests::random::Random;
use cib_tests::release::pacemaker_release;
use cib_tests::run::Invocation;
use cib_tests::sample_size::{sample_or_full, seed};
use cib_tests::skip::require;
use cib_tests::tools::Tool;

const SETUP: &str = "#!/bin/sh
for id in st st2; do pcs stonith create $id fence_ipmilan ip=$id.example.com pcmk_host_list=n1,n2; done
for id in a b g1 g2; do pcs resource create $id ocf:pacemaker:Dummy --no-default-ops; done
for id in d s; do pcs resource create $id ocf:pacemaker:Stateful op monitor interval=10s --no-default-ops; done
pcs resource group add g g1 g2
pcs resource promotable d
";

/// Picks one alternative of each `{a|b}`.
fn generate(template: &str, random: &mut Random) -> Vec<String> {
    let parts = template
        .split(['{', '}'])
        .map(|part| *random.pick(&part.split('|').collect::<Vec<_>>()));
    parts
        .collect::<String>()
        .split_whitespace()
        .map(str::to_owned)
        .collect()
}

fn damage(words: &mut Vec<String>, random: &mut Random) {
    let at = 2 + random.below(words.len() - 2);
    match random.below(6) {
        0 => drop(words.remove(at)),
        1 => words.truncate(at + 1),
        2 => words.swap(at, (at - 1).max(2)),
        3 => words.push((*random.pick(&["--forse", "extra", "colour=red"])).to_owned()),
        4 if words[at].contains('=') => words[at] = words[at].replace('=', " "),
        _ => {
            let middle = words[at].len() / 2;
            words[at].insert(middle, 'x');
        }
    }
}

#[test]
#[ignore = "crm-pcs: needs crm and pcs"]
fn rejects_what_the_tools_reject() {
    if !require("rejected commands", &[Tool::Crm, Tool::Pcs, Tool::Cibadmin]) {
        return;
    }
    let nodes = r#"<nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>"#;
    let empty = SourceFile::new(
        "cib.xml",
        CibFile::empty()
            .unwrap()
            .text()
            .unwrap()
            .replace("<nodes/>", nodes),
    );
    let base =
        Translation::applied(&SourceFile::new("a.sh", SETUP), &parse(&empty).unwrap()).unwrap();
    let base = [SourceFile::new("cib.xml", base.source().text())];
    let mut config = Config::default()
        .running_on(facts::platform("debian-12").filter(|it| it.release == pacemaker_release()));
    config.pacemaker = Some(pacemaker_release());
    let linter = Linter::new(config);
    let problems = |command: &str| -> BTreeSet<_> {
        let report = linter.report_only(&[SourceFile::new("a.sh", format!("{SETUP}{command}\n"))]);
        report
            .findings()
            .filter(|it| {
                it.severity > Severity::Info && it.primary.span.range().start >= SETUP.len()
            })
            .map(|it| it.rule.id)
            .collect()
    };
    let (mut rejected, mut by_lint, mut missed, mut false_alarms) = (0, 0, Vec::new(), Vec::new());
    let (mut random, home) = (Random::new(seed()), tempfile::tempdir().unwrap());
    for (number, template) in include_str!("rejections.txt")
        .lines()
        .cycle()
        .take(sample_or_full(82, 300))
        .enumerate()
    {
        let mut words = generate(template, &mut random);
        if number % 2 == 1 {
            damage(&mut words, &mut random);
        }
        let command = words.join(" ");
        let file = CibFile::with(base[0].text().as_bytes()).unwrap();
        let offline = command
            .replacen("pcs", "pcs -f $CIB_file", 1)
            .replacen("crm", "crm -F", 1);
        let real = Invocation::new("unshare")
            .args(["--net", "sh", "-c", &offline])
            .env("CIB_file", file.path())
            .env("HOME", home.path())
            .run()
            .unwrap();
        let found = problems(&command);
        if real.code == 0 {
            if found.contains("line-unreadable") || found.contains("command-unsupported") {
                false_alarms.push(command);
            }
            continue;
        }
        rejected += 1;
        by_lint += usize::from(!found.is_empty());
        let diff = DiffReport::new(&base, &[SourceFile::new("a.sh", command.as_str())], &linter);
        if found.is_empty()
            && diff.is_ok_and(|it| it.worse().all(|it| it.severity != Some(Severity::Error)))
        {
            missed.push(format!(
                "{command}: {}",
                real.stderr.trim().lines().next().unwrap_or_default()
            ));
        }
    }
    println!("{rejected} rejected; the lint reports {by_lint}; diff misses these too: {missed:#?}");
    // crm takes a misspelt `meta` for a parameter without a value, and cib-lint calls that rejected.
    false_alarms.retain(|command| {
        !(command.starts_with("crm configure clone") && command.contains("mexta"))
    });
    assert!(false_alarms.is_empty(), "{false_alarms:#?}");
    assert!(rejected > 10 && missed.len() * 10 <= rejected);
}
