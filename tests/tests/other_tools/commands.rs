//! The commands in the help of findings, run by the real crmsh and pcs on the example that they are for: the finding is gone.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use std::thread;

use cib_lint::{Config, Linter};
use cib_model::text::Language;
use cib_model::{SourceFile, facts, parse};
use cib_rules::{ALL, Example, Rule};
use cib_tests::cases::{self, unmark, whole_document};
use cib_tests::cib_file::CibFile;
use cib_tests::run::Invocation;
use cib_tests::sample_size::usual_or;
use cib_tests::skip::require;
use cib_tests::tools::Tool;

/// pcs works on the file. Both tools refuse changes of what has other mistakes, as most examples do: then a user has to insist.
const TOOLS: &str = r#"
pcs() { command pcs -f "$CIB_file" "$@" || command pcs --force -f "$CIB_file" "$@"; }
crm() { command crm "$@" || command crm --force "$@"; }
"#;

/// A document with what the tools need to change it.
fn changeable(mut cib: String) -> String {
    if !cib.contains(" crm_feature_set=") {
        cib = cib.replacen("<cib ", r#"<cib crm_feature_set="3.16.1" "#, 1);
    }
    if !cib.contains("<status") {
        cib = cib.replace("\n</cib>", "\n  <status/>\n</cib>");
    }
    cib
}

/// How often the rule finds something, and the command for the first.
fn found(
    rule: &'static Rule,
    example: &Example,
    cib: &str,
    tool: Language,
) -> (usize, Option<String>) {
    let profiles = example.profiles.iter();
    let mut config = Config::default();
    config.rules = vec![rule];
    config.pacemaker = example.pacemaker.or(Some(facts::newest_release()));
    config.target = example.target;
    config.platform = example.platform.and_then(facts::platform);
    config.now = example.now;
    config.profiles = profiles.map(|name| facts::profile(name).unwrap()).collect();
    config.commands = Some(tool);
    let cib = [("cib.xml", cib)].into_iter();
    let sources = cib.chain(example.files.iter().copied());
    let sources: Vec<_> = sources
        .map(|(name, text)| SourceFile::new(name, text))
        .collect();
    let report = Linter::new(config).lint_cluster(&sources);
    let first = report.findings().next();
    let help = first.and_then(|finding| finding.help.as_deref());
    let command = help.and_then(|help| help.split_once('\n'));
    let command = command.map(|(_, command)| command.trim_matches('`').to_owned());
    (report.findings().count(), command)
}

/// What is wrong with the command for an example. None where there is no command, or it does what it should.
fn failure(
    rule: &'static Rule,
    example: &Example,
    tool: Language,
    count: &mut usize,
) -> Option<String> {
    let text = unmark(example.xml).0;
    if parse(&SourceFile::new("example", text.as_str())).is_err() {
        return None;
    }
    let (cib, schema) = whole_document(&text);
    let cib = changeable(cib);
    // Some commands ask the agent what it is. One that is installed takes the place of that in most examples, if the rule does not
    // care.
    let installed = cib.replace(
        r#"provider="example" type="database""#,
        r#"provider="pacemaker" type="Stateful""#,
    );
    let is_the_same = found(rule, example, &installed, tool) == found(rule, example, &cib, tool);
    let cib = if is_the_same { installed } else { cib };
    let (before, command) = found(rule, example, &cib, tool);
    let command = command.filter(|_| schema != "none")?;
    let file = CibFile::with(cib.as_bytes()).unwrap();
    let home = tempfile::tempdir().unwrap();
    let ran = Invocation::new("sh")
        .args(["-c", &format!("{TOOLS}\n{command}")])
        .env("CIB_file", file.path())
        .env("HOME", home.path())
        .run()
        .unwrap();
    *count += 1;
    let (after, _) = found(rule, example, &file.text().unwrap(), tool);
    // A new fence device has placeholders: more steps follow where fencing is disabled.
    let is_a_step = command.contains("ip=ADDRESS") && after == before;
    let is_mended = ran.code == 0 && (after < before || is_a_step);
    (!is_mended).then(|| {
        let said = format!("{}{}", ran.stdout, ran.stderr);
        format!(
            "{}: {}\n  {command}\n  exit status {}, {before} findings before, {after} after\n  {}",
            rule.id,
            example.title,
            ran.code,
            said.trim().replace('\n', "\n  ")
        )
    })
}

/// What the commands of one tool do to the examples: how many there are, and what is wrong.
fn tried(tool: Language) -> (usize, Vec<String>) {
    let mut count = 0;
    let examples = ALL.iter().flat_map(|rule| {
        let examples = usual_or(rule.bad.get(..1).unwrap_or_default(), cases::bad(rule));
        examples.iter().map(move |example| (*rule, example))
    });
    let failures = examples
        .filter(|(_, example)| !example.xml.is_empty())
        .filter_map(|(rule, example)| failure(rule, example, tool, &mut count));
    let failures = failures.collect();
    (count, failures)
}

#[test]
#[expect(clippy::print_stdout, reason = "the figures, with `--nocapture`")]
fn the_commands_in_the_help_mend_what_is_found() {
    let what = "the commands in the help of findings";
    if !require(what, &[Tool::Cibadmin, Tool::Crm, Tool::Pcs]) {
        return;
    }
    let (by_crm, by_pcs) = thread::scope(|scope| {
        let by_crm = scope.spawn(|| tried(Language::Crm));
        let by_pcs = tried(Language::Pcs);
        (by_crm.join().unwrap(), by_pcs)
    });
    println!("tried: {} commands of crm, {} of pcs", by_crm.0, by_pcs.0);
    let failures = [by_crm.1, by_pcs.1].concat();
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    assert!(by_crm.0 > 70 && by_pcs.0 > 70);
}
