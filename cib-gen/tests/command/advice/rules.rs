//! Validates the advice of cib-lint's rules, both on their pages and in the findings for their examples.

use std::collections::BTreeSet;
use std::fs;

use cib_lint::{Config, Linter, Report, Rule, Settings, Severity};
use cib_model::{SourceFile, facts};
use cib_tests::skip::require;
use cib_tests::tools::Tool;
use cib_tests::{cases, commands};
use tempfile::NamedTempFile;

use crate::advice::code_spans;
use crate::advice::pieces::uri;

/// The files of an example, as names and contents.
type Texts = Vec<(&'static str, String)>;

/// An example of a rule, with the lint settings that it needs.
struct Case {
    rule: &'static Rule,
    config: Config,
    texts: Texts,
}

impl Case {
    fn lint(&self, rules: &[&'static Rule], texts: &Texts) -> Report {
        let sources = texts.iter();
        let sources = sources.map(|(name, text)| SourceFile::new(*name, text.as_str()));
        let mut config = self.config.clone();
        config.rules = rules.to_vec();
        Linter::new(config)
            .review(&sources.collect::<Vec<_>>())
            .report
    }

    /// Returns the help texts of the rule's findings.
    fn helps(&self) -> Vec<String> {
        let report = self.lint(&[self.rule], &self.texts);
        let helps = report.findings().filter_map(|finding| finding.help.clone());
        helps.collect()
    }

    /// Counts the errors that all rules together report.
    fn errors(&self, texts: &Texts) -> usize {
        let report = self.lint(&self.config.rules, texts);
        let findings = report.findings();
        findings
            .filter(|finding| finding.severity == Severity::Error)
            .count()
    }
}

fn cases(rule: &'static Rule) -> Vec<Case> {
    let examples = cases::all(rule);
    let cases = examples.map(|example| {
        let mut config = Config::default();
        config.pacemaker = example.pacemaker;
        config.target = example.target;
        config.platform = example.platform.and_then(facts::platform);
        config.now = example.now;
        let profiles = example.profiles.iter();
        config.profiles = profiles.filter_map(|name| facts::profile(name)).collect();
        let texts = example.texts();
        let texts = texts.map(|(name, text)| (name, text.replace(['«', '»'], "")));
        Case {
            rule,
            config,
            texts: texts.collect(),
        }
    });
    cases.collect()
}

#[test]
#[ignore = "slow: many combinations"]
fn snippets_in_rule_advice_are_valid() {
    assert_valid_snippets();
}

#[test]
#[ignore = "offline: needs the help of Pacemaker's tools, crm, pcs and virsh"]
fn commands_in_rule_advice_exist() {
    if require(
        "the commands in the advice of rules",
        &[Tool::Cibadmin, Tool::Crm, Tool::Pcs, Tool::Virsh],
    ) {
        assert_valid_snippets();
    }
}

/// Validates each snippet. Commands of other programs are checked only in a run with real tools.
fn assert_valid_snippets() {
    let rules = Config::default().rules;
    let cases: Vec<_> = rules.iter().flat_map(|rule| cases(rule)).collect();
    let mut said: BTreeSet<_> = rules.iter().map(|rule| rule.remedy.to_owned()).collect();
    said.extend(cases.iter().flat_map(Case::helps));
    let named: BTreeSet<_> = said.iter().flat_map(|text| code_spans(text)).collect();
    let wrong = named
        .iter()
        .filter_map(|piece| Some((*piece, validation_error(piece, &cases)?)));
    let wrong: Vec<_> = wrong.collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

fn validation_error(piece: &str, cases: &[Case]) -> Option<String> {
    if piece.contains("://") && !piece.contains([' ', '=']) {
        // Skip URI prefixes and the generic `driver...` template.
        let is_whole = !piece.ends_with("://") && !piece.starts_with("driver");
        return is_whole.then(|| uri(piece))?;
    }
    if let Some((key @ ("rule" | "subject"), _)) = piece.split_once(" = ") {
        return allow_error(key, piece);
    }
    if let Some(setting) = Setting::read(piece) {
        return setting.validation_error(cases);
    }
    commands::unknown_commands_and_options(piece).unwrap().pop()
}

/// Returns why cib-lint rejects an `[[allow]]` entry that has this line.
fn allow_error(key: &str, line: &str) -> Option<String> {
    let entry = [
        "[[allow]]",
        "rule = 'fencing-disabled'",
        "subject = 'a'",
        "reason = 'a test cluster'",
    ];
    let entry = entry.map(|old| if old.starts_with(key) { line } else { old });
    let file = NamedTempFile::new().unwrap();
    fs::write(&file, entry.join("\n")).unwrap();
    let config = Settings::read(&file).and_then(|settings| settings.config());
    config.err().map(|error| error.to_string())
}

/// Names to skip: generic placeholders, the `cib-lint` comment, and a setting of a file that cib-lint does not read.
const NOT_TRIED: [&str; 4] = ["cib-lint", "name", "socket", "uri_default"];

/// A suggested setting: an XML attribute, a parameter or a line of a configuration file.
struct Setting<'p> {
    name: &'p str,
    value: &'p str,
    /// The prefix and terminator that surround the setting's value in an example, in each notation.
    around: Vec<(String, char)>,
}

impl<'p> Setting<'p> {
    fn read(piece: &'p str) -> Option<Self> {
        let is_name = |name: &&str| {
            !name.is_empty()
                && name
                    .chars()
                    .all(|c| c.is_ascii_lowercase() || "-_".contains(c))
        };
        let around = |sign: &str, name: &str| match sign {
            // An option of a daemon, within the value of a parameter.
            "=" if name.starts_with("--") => vec![(format!("{name}="), '"')],
            "=" => vec![
                (format!(" {name}=\""), '"'),
                (format!(" name=\"{name}\" value=\""), '"'),
                (format!("?{name}="), '"'),
            ],
            _ => vec![
                (format!("{name}{sign}"), '\n'),
                (format!("{name}{}", sign.trim_end()), '\n'),
            ],
        };
        let (sign, (name, value)) = [" = ", ": ", "="]
            .iter()
            .find_map(|sign| Some((sign, piece.split_once(sign)?)))?;
        (is_name(&name) && !NOT_TRIED.contains(&name)).then_some(())?;
        let value = if *sign == "=" {
            value.trim_matches('"')
        } else {
            value
        };
        let around = around(sign, name);
        (!value.contains('"') || *sign != "=").then_some(Self {
            name,
            value,
            around,
        })
    }

    /// Returns `None` if substituting the value into some example causes no additional errors.
    fn validation_error(&self, cases: &[Case]) -> Option<String> {
        let mut errors = None;
        for case in cases {
            for (before, end) in &self.around {
                let Some(texts) = self.substitute(&case.texts, before, *end) else {
                    continue;
                };
                if case.errors(&texts) <= case.errors(&case.texts) {
                    return None;
                }
                errors = Some(format!(
                    "`{}` is an error wherever `{}` stands",
                    self.value, self.name
                ));
            }
        }
        errors.or_else(|| Some("no example has it".to_owned()))
    }

    fn substitute(&self, texts: &Texts, before: &str, end: char) -> Option<Texts> {
        let at = texts.iter().position(|(_, text)| text.contains(before))?;
        let mut texts = texts.clone();
        let text = &mut texts[at].1;
        let start = text.find(before)? + before.len();
        let length = text[start..].find(end)?;
        text.replace_range(start..start + length, self.value);
        Some(texts)
    }
}
