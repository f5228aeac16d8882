//! `cib-lint explain` and `cib-lint rules`.

use std::io::{self, Write};

use cib_rules::Rule;
use serde::Serialize;

use crate::cli::args::{Color, ListFormat};
use crate::cli::output::{self, OutputError, Stream};
use crate::cli::{EXIT_CLEAN, EXIT_ERROR};
use crate::explain;
use crate::text::sanitize::plain;

/// The minimum Jaro-Winkler similarity for a "did you mean" suggestion.
const MIN_SIMILARITY: f64 = 0.8;

/// Prints the page of a rule.
pub(in crate::cli) fn explain(id: &str, color: Color) -> u8 {
    let Some(rule) = cib_rules::find(id) else {
        output::print_message(&unknown_rule_message(id));
        return EXIT_ERROR;
    };
    let look = output::terminal_options(Stream::Stdout, color);
    let page = explain::terminal(rule, look.color, look.width);
    exit_status(output::print(Stream::Stdout, |out| {
        out.write_all(page.as_bytes())
    }))
}

/// Prints the list of all rules.
pub(in crate::cli) fn rules(format: ListFormat, color: Color) -> u8 {
    exit_status(output::print(Stream::Stdout, |out| match format {
        ListFormat::Text => table(
            cib_rules::ALL,
            output::terminal_options(Stream::Stdout, color).color,
            out,
        ),
        ListFormat::Json => json(cib_rules::ALL, out),
    }))
}

fn exit_status(printed: Result<(), OutputError>) -> u8 {
    match printed {
        Ok(()) => EXIT_CLEAN,
        Err(error) => {
            output::print_message(&error);
            EXIT_ERROR
        }
    }
}

fn unknown_rule_message(id: &str) -> String {
    let ids = cib_rules::ALL.iter().map(|rule| rule.id);
    let closest = ids
        .map(|known| (strsim::jaro_winkler(id, known), known))
        .filter(|(similarity, _)| *similarity >= MIN_SIMILARITY)
        .max_by(|(a, _), (b, _)| a.total_cmp(b));
    let hint = match closest {
        Some((_, known)) => format!("did you mean `{known}`?"),
        None => "`cib-lint rules` lists all".to_owned(),
    };
    format!("there is no rule `{}`; {hint}", plain(id))
}

fn table(rules: &[&Rule], color: bool, out: &mut dyn Write) -> io::Result<()> {
    let width =
        |name: fn(&Rule) -> &str| rules.iter().map(|rule| name(rule).len()).max().unwrap_or(0);
    let ids = width(|rule| rule.id);
    let categories = width(|rule| rule.category.name());
    for rule in rules {
        let severity = explain::severity(rule.severity, color);
        let Rule {
            id,
            category,
            summary,
            ..
        } = rule;
        let category = category.name();
        let when = if rule.requires_profile() {
            " (--profile)"
        } else {
            ""
        };
        writeln!(
            out,
            "{id:ids$}  {severity}  {category:categories$}  {summary}{when}"
        )?;
    }
    Ok(())
}

fn json(rules: &[&'static Rule], out: &mut dyn Write) -> io::Result<()> {
    let rules = rules.iter().map(|rule| JsonRule {
        id: rule.id,
        severity: rule.severity.name(),
        category: rule.category.name(),
        area: rule.area.name(),
        since: rule.since,
        of_profiles: rule.requires_profile(),
        summary: rule.summary,
        why: rule.why,
        remedy: rule.remedy,
        references: rule.references,
    });
    let list = JsonRules {
        schema: 1,
        rules: rules.collect(),
    };
    serde_json::to_writer_pretty(&mut *out, &list)?;
    writeln!(out)
}

#[derive(Serialize)]
struct JsonRules {
    schema: u32,
    rules: Vec<JsonRule>,
}

#[derive(Serialize)]
struct JsonRule {
    id: &'static str,
    severity: &'static str,
    category: &'static str,
    area: &'static str,
    since: &'static str,
    /// Whether the rule runs only with `--profile`.
    of_profiles: bool,
    summary: &'static str,
    why: &'static str,
    remedy: &'static str,
    references: &'static [&'static str],
}
