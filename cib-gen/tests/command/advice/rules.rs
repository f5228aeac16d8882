//! What the rules of cib-lint advise: on their pages, and to whoever has what their examples have.

use std::collections::BTreeSet;

use cib_lint::{Config, Linter, Report, Rule, Severity};
use cib_model::{SourceFile, facts};
use cib_tests::{cases, commands};

use crate::advice::pieces;
use crate::advice::pieces::uri;

/// The texts of an example with their names.
type Texts = Vec<(&'static str, String)>;

/// An example, as its rule wants it judged.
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
        Linter::new(config).lint_cluster(&sources.collect::<Vec<_>>())
    }

    /// What the rule says to do.
    fn helps(&self) -> Vec<String> {
        let report = self.lint(&[self.rule], &self.texts);
        let helps = report.findings().filter_map(|finding| finding.help.clone());
        helps.collect()
    }

    /// How many errors all rules find.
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
fn what_rules_advise_exists_and_is_accepted() {
    let rules = Config::default().rules;
    let cases: Vec<_> = rules.iter().flat_map(|rule| cases(rule)).collect();
    let mut said: BTreeSet<_> = rules.iter().map(|rule| rule.remedy.to_owned()).collect();
    said.extend(cases.iter().flat_map(Case::helps));
    let named: BTreeSet<_> = said.iter().flat_map(|text| pieces(text)).collect();
    let wrong = named
        .iter()
        .filter_map(|piece| Some((*piece, complaint(piece, &cases)?)));
    let wrong: Vec<_> = wrong.collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

fn complaint(piece: &str, cases: &[Case]) -> Option<String> {
    if piece.contains("://") && !piece.contains([' ', '=']) {
        // The beginning of one, or the form that all have.
        let is_whole = !piece.ends_with("://") && !piece.starts_with("driver");
        return is_whole.then(|| uri(piece))?;
    }
    if let Some(setting) = Setting::read(piece) {
        return setting.complaint(cases);
    }
    commands::complaints(piece).unwrap().pop()
}

/// Forms of settings, a comment for cib-lint, and a setting of a file that cib-lint does not read.
const NOT_TRIED: [&str; 4] = ["cib-lint", "name", "socket", "uri_default"];

/// A name with its value, as an attribute, a parameter or a line.
struct Setting<'p> {
    name: &'p str,
    value: &'p str,
    /// What stands before the value and behind it where an example has the name.
    around: [(String, char); 2],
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
            "=" => [
                (format!(" {name}=\""), '"'),
                (format!(" name=\"{name}\" value=\""), '"'),
            ],
            _ => [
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

    /// It is right where an example takes it in the place of its own value, and cib-lint finds no more errors.
    fn complaint(&self, cases: &[Case]) -> Option<String> {
        let mut errors = None;
        for case in cases {
            for (before, end) in &self.around {
                let Some(texts) = self.put(&case.texts, before, *end) else {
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

    fn put(&self, texts: &Texts, before: &str, end: char) -> Option<Texts> {
        let at = texts.iter().position(|(_, text)| text.contains(before))?;
        let mut texts = texts.clone();
        let text = &mut texts[at].1;
        let start = text.find(before)? + before.len();
        let length = text[start..].find(end)?;
        text.replace_range(start..start + length, self.value);
        Some(texts)
    }
}
