//! `cib-lint explain` and `cib-lint rules`.

use std::io::{self, Write};

use cib_model::text::Language;
use cib_rules::internal::{CoreCheck, Words, severities, traits};
use cib_rules::{Area, Category, Example, Rule, Severity};
use serde::Serialize;

use crate::cli::args::{Color, ExplainArgs, RulesArgs, TableFormat};
use crate::cli::output::{self, Stream};
use crate::cli::{CommandResult, EXIT_CLEAN, settings};
use crate::explain;
use crate::linter::selector::{OWN, RuleSelector, missing_fencing_hint};
use crate::render::TerminalOptions;
use crate::text::json::write_pretty;
use crate::text::sanitize::plain;
use crate::text::terminal::{Style, wrap_words};

/// The minimum Jaro-Winkler similarity for a "did you mean" suggestion.
const MIN_SIMILARITY: f64 = 0.8;

/// Prints the page of a rule, core check, category or area.
pub(in crate::cli) fn explain(args: &ExplainArgs, color: Color) -> CommandResult {
    let look = output::terminal_options(Stream::Stdout, color);
    if RuleSelector::own(&args.rule).is_some() {
        return explain_own(args, look);
    }

    // Unlike `--select`, this also accepts an area without its prefix.
    let selector = args.rule.parse::<RuleSelector>();
    let Ok(selector) = selector.or_else(|_| format!("area:{}", args.rule).parse()) else {
        return Err(unknown_name_message(&args.rule).into());
    };

    let page = match selector {
        RuleSelector::Rule(rule) => {
            explain::terminal(rule, Language::from(args.syntax), look.color, look.width)
        }
        RuleSelector::CoreCheck(check) => group_page(
            selector,
            &format!("core check {selector}"),
            describe_check(check),
            look,
        ),
        RuleSelector::Category(category) => group_page(
            selector,
            &format!("category {category}"),
            category.description(),
            look,
        ),
        RuleSelector::Area(area) => {
            group_page(selector, &format!("area {area}"), area.description(), look)
        }
    };
    output::print(Stream::Stdout, |out| out.write_all(page.as_bytes()))?;
    Ok(EXIT_CLEAN)
}

/// Says when a core check passes, and which input it needs.
fn describe_check(check: CoreCheck) -> &'static str {
    match check {
        CoreCheck::Fencing => {
            "Passes if, after the loss of any one node, the others may fence it and have a device that works. \
            It needs the nodes and the fence devices."
        }
        CoreCheck::SelfFencing => {
            "Passes if no fence device prefers its own target, runs only there, or connects to it. \
            It needs the devices and the constraints."
        }
        CoreCheck::Connections => {
            "Passes if the addresses, ports, URIs, logins and key files of the fence devices are valid, \
            and fit the libvirt daemons. It needs the devices, with known agents and values."
        }
        _ => {
            "Passes if the other nodes keep quorum when any one fails, corosync can start, and no quorum setting is wrong. \
            It needs the cluster options and corosync.conf."
        }
    }
}

/// Prints the page of one of the team's own checks, or the list of all.
fn explain_own(args: &ExplainArgs, look: TerminalOptions) -> CommandResult {
    let checks = settings::own_checks(args.config.as_deref())?;
    let page = match settings::selector(&args.rule, &checks)? {
        RuleSelector::Rule(rule) if rule.id != OWN => {
            explain::terminal(rule, Language::Xml, look.color, look.width)
        }
        _ => explain::list(
            &checks.iter().map(|it| it.rule).collect::<Vec<_>>(),
            look.color,
            look.width,
        ),
    };
    output::print(Stream::Stdout, |out| out.write_all(page.as_bytes()))?;
    Ok(EXIT_CLEAN)
}

/// Returns the page of a core check, category or area: its meaning, how to select it, and its rules.
fn group_page(
    selector: RuleSelector,
    title: &str,
    description: &str,
    look: TerminalOptions,
) -> String {
    let text = format!("{description} To run only these rules, use `--select {selector}`.");
    let text = wrap_words(&text, look.width.min(80)).join("\n");
    let mut rules = cib_rules::ALL.to_vec();
    rules.retain(|rule| selector.covers(rule));
    let list = explain::list(&rules, look.color, look.width);
    format!(
        "{}\n{text}\n\n{list}",
        Style::Strong.paint(title, look.color)
    )
}

/// Prints the list of the rules that match all filters.
pub(in crate::cli) fn rules(args: &RulesArgs, color: Color) -> CommandResult {
    let mut rules = cib_rules::ALL.to_vec();
    match settings::own_checks(args.config.as_deref()) {
        Ok(checks) => rules.extend(checks.iter().map(|check| check.rule)),
        // The list of rules helps to correct a settings file.
        Err(error) if args.config.is_none() => output::print_message(&error),
        Err(error) => return Err(error.into()),
    }
    rules.retain(|rule| matches_filters(rule, args));
    let rules = search(&rules, &args.words);
    if rules.is_empty() && args.format == TableFormat::Text {
        output::print_message(&"no rule matches");
        return Ok(EXIT_CLEAN);
    }

    let look = output::terminal_options(Stream::Stdout, color);
    output::print(Stream::Stdout, |out| match args.format {
        TableFormat::Text => {
            out.write_all(explain::list(&rules, look.color, look.width).as_bytes())
        }
        TableFormat::Json => json(&rules, out),
    })?;
    Ok(EXIT_CLEAN)
}

fn matches_filters(rule: &'static Rule, args: &RulesArgs) -> bool {
    fn allows<T: PartialEq>(filter: &[T], value: &T) -> bool {
        filter.is_empty() || filter.contains(value)
    }
    allows(&args.category, &rule.category)
        && allows(&args.area, &rule.area)
        && allows(&args.severity, &rule.severity.into())
        && (!args.fixable || traits(rule).has_fix)
}

/// Returns the rules that have all words in their title. If there is none, searches their texts, and then their examples.
fn search(rules: &[&'static Rule], words: &[String]) -> Vec<&'static Rule> {
    let texts = |rule: &Rule| [&title(rule), rule.why, rule.remedy].join(" ");
    let examples = |rule: &Rule| {
        let files = rule.bad.iter().chain(rule.good).flat_map(Example::texts);
        files.map(|(_, text)| text).collect()
    };
    for text_of in [title, texts, examples] {
        let mut found = rules.to_vec();
        found.retain(|rule| {
            let text = text_of(rule).to_lowercase();
            words.iter().all(|word| text.contains(&word.to_lowercase()))
        });
        if !found.is_empty() {
            return found;
        }
    }
    Vec::new()
}

/// Returns the id and the summary of a rule, the other name of fencing, and the profiles that it belongs to.
fn title(rule: &Rule) -> String {
    let mut parts = vec![rule.id, rule.summary];
    if matches!(rule.area, Area::Fencing | Area::FencingTopology) {
        parts.push("stonith");
    }
    if rule.requires_profile() {
        parts.extend(
            cib_model::facts::profiles()
                .iter()
                .map(|profile| profile.name),
        );
    }
    parts.join(" ")
}

fn unknown_name_message(name: &str) -> String {
    let hint = missing_fencing_hint(name).unwrap_or_else(|| closest_name_hint(name));
    format!(
        "there is no rule, category or area `{}`; {hint}",
        plain(name)
    )
}

fn closest_name_hint(name: &str) -> String {
    // The ids use "fence" and "fencing" for STONITH.
    let name = match name {
        "stonith" => "fencing".to_owned(),
        _ => name.replace("stonith", "fence"),
    };
    let rules = cib_rules::ALL.iter().map(|rule| rule.id);
    let categories = Category::ALL.iter().map(|it| it.name());
    let areas = Area::ALL.iter().map(|it| it.name());
    let closest = (rules
        .chain(CoreCheck::ALL.map(|check| Words::of(check).id))
        .chain(categories)
        .chain(areas))
    .map(|known| (strsim::jaro_winkler(&name, known), known))
    .filter(|(similarity, _)| *similarity >= MIN_SIMILARITY)
    .max_by(|(a, _), (b, _)| a.total_cmp(b));
    match closest {
        Some((_, known)) => format!("did you mean `{known}`?"),
        None => "`cib-lint rules` lists all, and `cib-lint rules WORD` searches them".to_owned(),
    }
}

fn json(rules: &[&'static Rule], out: &mut dyn Write) -> io::Result<()> {
    let rules = rules.iter().map(|rule| JsonRule {
        id: rule.id,
        severity: rule.severity.name(),
        severities: severities(rule),
        category: rule.category.name(),
        area: rule.area.name(),
        since: rule.since,
        of_profiles: rule.requires_profile(),
        fixable: traits(rule).has_fix,
        summary: rule.summary,
        why: rule.why,
        remedy: rule.remedy,
        references: rule.references,
    });
    let list = JsonRules {
        schema: 1,
        rules: rules.collect(),
    };
    write_pretty(&list, out)
}

#[derive(Serialize)]
struct JsonRules {
    schema: u32,
    rules: Vec<JsonRule>,
}

#[derive(Serialize)]
struct JsonRule {
    id: &'static str,
    /// The default severity.
    severity: &'static str,
    /// All severities that its findings can have, from lowest to highest.
    severities: Vec<Severity>,
    category: &'static str,
    area: &'static str,
    since: &'static str,
    /// Whether the rule runs only with `--profile`.
    of_profiles: bool,
    /// Whether `--fix` can correct some of its findings.
    fixable: bool,
    summary: &'static str,
    why: &'static str,
    remedy: &'static str,
    references: &'static [&'static str],
}
