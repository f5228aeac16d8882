//! The page of a rule and the list of all rules, with the same text in the manual, the terminal and the HTML report.
//!
//! ```
//! let rule = cib_rules::find("fence-race").unwrap();
//! assert!(cib_lint::explain::markdown(rule).starts_with("# fence-race\n"));
//! ```

mod example;
#[cfg(feature = "html")]
mod html;
#[cfg(feature = "cli")]
mod list;
mod profiles;
mod syntax;
#[cfg(feature = "cli")]
mod terminal;

use std::fmt::Write as _;

use cib_model::facts;
use cib_model::text::{Language, prose_list};
use cib_rules::internal::severities;
use cib_rules::{Area, Category, Example, Rule};
use example::ExampleFile;
#[cfg(feature = "html")]
pub(crate) use html::html;
#[cfg(feature = "cli")]
pub(crate) use list::list;
pub use profiles::profiles;
use syntax::Rewritten;
#[cfg(feature = "cli")]
pub(crate) use terminal::terminal;

/// The end of the remedy of each rule about `corosync.conf`. Without a link, the reader needs the steps themselves.
const LOADING_COROSYNC_CONF: Part = Part::SeeManual {
    markdown: "To put an edit of corosync.conf into effect, see [Changes to corosync.conf](../changing-settings.md#changes-to-corosyncconf).",
    plain: "Check an edited corosync.conf with `corosync -t`, and copy it to all nodes. `corosync-cfgtool -R` then loads \
        most settings. Others need a restart of all nodes, such as `wait_for_all`, or `two_node` and the quorum device if \
        sbd runs without a disk. The manual lists them in docs/reference/changing-settings.md.",
};

/// Returns the page of a rule as Markdown.
///
/// ```
/// let rule = cib_rules::find("xml-syntax").unwrap();
/// assert!(cib_lint::explain::markdown(rule).starts_with("# xml-syntax\n"));
/// ```
pub fn markdown(rule: &'static Rule) -> String {
    let mut page = format!("# {}\n\n{}.\n\n", rule.id, rule.summary);
    page.push_str("| severity | category | area |\n| --- | --- | --- |\n");
    let _ = writeln!(
        page,
        "| {} | {} | {} |",
        severity_list(rule),
        rule.category,
        rule.area
    );
    if rule.requires_profile() {
        page.push_str("\nThis rule runs only with a [profile](../profiles.md) (`--profile`).\n");
    }

    for section in sections(rule) {
        let _ = write!(page, "\n## {}\n", section.title);
        for part in section.parts {
            let _ = match part {
                Part::Prose(words)
                | Part::SeeManual {
                    markdown: words, ..
                } => write!(page, "\n{words}\n"),
                Part::Example { title, texts } => {
                    let _ = write!(page, "\n{title}:\n");
                    texts
                        .iter()
                        .try_for_each(|text| example_text(text, &mut page))
                }
                Part::Commands(commands) => {
                    let _ = write!(page, "\n{COMMANDS}:\n\n```sh\n");
                    let lines = commands.iter().map(|command| format!("{command}\n"));
                    writeln!(page, "{}```", lines.collect::<String>())
                }
                Part::Link(link) => write!(page, "\n- <{link}>"),
            };
        }

        if !page.ends_with('\n') {
            page.push('\n');
        }
    }
    page
}

/// Returns whether the findings of a rule are in `corosync.conf`, or usually need an edit of it.
fn is_about_corosync_conf(rule: &Rule) -> bool {
    let mut files = rule.bad.iter().flat_map(|example| example.files);
    match rule.area {
        Area::Corosync => true,
        Area::Quorum => files.any(|(name, _)| name.ends_with("corosync.conf")),
        _ => false,
    }
}

/// Returns the severities that the findings of a rule can have, such as "info or warning".
fn severity_list(rule: &Rule) -> String {
    prose_list(severities(rule).iter().map(ToString::to_string), "or")
}

fn example_text(text: &ExampleFile, page: &mut String) -> std::fmt::Result {
    if let Some(name) = text.name {
        write!(page, "\n`{name}`:\n")?;
    }
    write!(page, "\n```{}\n{}```\n", text.language(), text.text)
}

/// Returns a Markdown index of these rules, with links to their pages.
pub fn index(rules: &[&Rule]) -> String {
    let mut page = String::from(
        "# Rules\n\nAll rules, by category. `cib-lint explain RULE` prints the page of a rule. \
         Where a rule has [several severities](severities.md#rules-with-several-severities), the cluster decides which one a finding gets.\n",
    );
    for category in Category::ALL {
        let mut rules = rules
            .iter()
            .filter(|rule| rule.category == *category)
            .peekable();
        if rules.peek().is_none() {
            continue;
        }

        let _ = writeln!(page, "\n## {category}");
        if *category == Category::State {
            page.push_str(
                "\nThe rules of the area `status` run with `--live`, and for files only with `--category state`.\n",
            );
        }
        let _ = write!(
            page,
            "\n| rule | severity | area | problem |\n| --- | --- | --- | --- |\n"
        );

        for rule in rules {
            let Rule {
                id, area, summary, ..
            } = rule;
            let severity = severity_list(rule);
            let _ = writeln!(
                page,
                "| [{id}](rules/{id}.md) | {severity} | {area} | {summary} |"
            );
        }
    }
    page
}

fn title(example: &Example) -> String {
    let release = example
        .pacemaker
        .map(|version| format!(" (Pacemaker {version})"));
    let target = example
        .target
        .map(|version| format!(" (upgrade to Pacemaker {version})"));
    let platform = example
        .platform
        .and_then(facts::platform)
        .map(|platform| format!(" (upgrade to {})", platform.title));
    let profiles = (!example.profiles.is_empty())
        .then(|| format!(" (profile {})", example.profiles.join(", ")));
    let words = [release, target, platform, profiles]
        .map(Option::unwrap_or_default)
        .concat();
    format!("{}{words}", example.title)
}

struct Section {
    title: &'static str,
    parts: Vec<Part>,
}

enum Part {
    /// Markdown text.
    Prose(&'static str),
    /// A reference to the manual. Only a page of the manual can have a link.
    SeeManual {
        markdown: &'static str,
        #[cfg_attr(
            not(feature = "html"),
            expect(dead_code, reason = "only the HTML report and the command show it")
        )]
        plain: &'static str,
    },
    /// An example configuration and its related files.
    Example {
        title: String,
        texts: Vec<ExampleFile>,
    },
    /// Shell commands, one for each tool.
    Commands(Vec<String>),
    Link(&'static str),
}

const COMMANDS: &str = "For the first configuration above, with the tool that you use";

fn sections(rule: &'static Rule) -> impl Iterator<Item = Section> {
    sections_in(rule, Language::Xml)
}

/// Returns the sections of a page, with the examples in the syntax of a tool where it can express them.
fn sections_in(rule: &'static Rule, language: Language) -> impl Iterator<Item = Section> {
    let rewrite = |example: &Example| example::rewritten(rule, example, language);
    let bad_texts: Vec<_> = rule.bad.iter().map(rewrite).collect();
    // If no bad example can be rewritten, the rule is about something that only the XML shows.
    let is_expressible = bad_texts.iter().any(Option::is_some);
    let caption = |example: &Example, text: Option<&Rewritten>| {
        let is_fallback = text.is_none() && example.xml.starts_with('<');
        match language {
            Language::Crm if is_fallback => title(example) + " (in XML: no crm form is available)",
            Language::Pcs if is_fallback => title(example) + " (in XML: no pcs form is available)",
            _ => title(example),
        }
    };
    let bad = rule
        .bad
        .iter()
        .zip(&bad_texts)
        .map(|(example, text)| Part::Example {
            title: caption(example, text.as_ref()),
            texts: example::with_findings(rule, example, text.as_ref()),
        });
    let good = rule.good.iter().map(|example| {
        let text = is_expressible.then(|| rewrite(example)).flatten();
        Part::Example {
            title: caption(example, text.as_ref()),
            texts: example::texts(example, text.as_ref()),
        }
    });
    let first = rule.bad.first().zip(bad_texts.first());
    let commands =
        first.map(|(example, text)| example::commands(rule, example, text.as_ref(), language));
    let commands = commands
        .filter(|commands| !commands.is_empty())
        .map(Part::Commands);
    let links = rule.references.iter().copied().map(Part::Link);
    let mut remedy = vec![Part::Prose(rule.remedy)];
    if is_about_corosync_conf(rule) {
        remedy.push(LOADING_COROSYNC_CONF);
    }
    let sections = [
        ("Why", vec![Part::Prose(rule.why)]),
        ("What to do", remedy),
        ("Reported", bad.collect()),
        ("Commands", commands.into_iter().collect()),
        ("Not reported", good.collect()),
        ("References", links.collect()),
    ];
    sections
        .into_iter()
        .filter(|(_, parts): &(_, Vec<Part>)| !parts.is_empty())
        .map(|(title, parts)| Section { title, parts })
}
