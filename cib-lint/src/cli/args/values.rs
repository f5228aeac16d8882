//! Types and parsers for argument values.

use cib_model::Version;
use cib_model::facts::{self, Platform, Profile};
use cib_model::text::Language;
use cib_model::value::{Date, DateTime, Scalar as _};
use cib_rules::{Area, Category, Severity};
use clap::ValueEnum;
use clap::builder::{PossibleValuesParser, TypedValueParser};

use crate::linter::selector::{RuleSelector, UnknownChoice};
use crate::settings::values::platform_names;

/// The target of an upgrade (`--target`).
#[derive(Debug, Clone, Copy)]
pub(in crate::cli) enum Target {
    Release(Version),
    Platform(&'static Platform),
}

/// Parses a Pacemaker release or a platform name. Rejects unknown major releases, such as the number of a distribution.
pub(super) fn target(text: &str) -> Result<Target, String> {
    if let Some(platform) = facts::platform(text) {
        return Ok(Target::Platform(platform));
    }
    let newest = facts::newest_release();
    let reason = match text.parse::<Version>() {
        Ok(release) if (1..=newest.major).contains(&release.major) => {
            return Ok(Target::Release(release));
        }
        Ok(release) => format!("Pacemaker {} is not a known release; ", release.major),
        Err(_) => String::new(),
    };
    Err(format!(
        "{reason}expected a Pacemaker release such as `{newest}`, or a platform: {}",
        platform_names()
    ))
}

/// Parses a selector. Whether `own/ID` exists is known only when the settings have been read.
pub(super) fn selector(name: &str) -> Result<RuleSelector, String> {
    RuleSelector::own(name).map_or_else(
        || name.parse().map_err(|it: UnknownChoice| it.to_string()),
        Ok,
    )
}

/// Parses `RULES=SEVERITY`.
pub(super) fn parse_severity_override(text: &str) -> Result<(RuleSelector, Severity), String> {
    let (rules, severity) = text
        .split_once('=')
        .ok_or("write RULES=SEVERITY, such as `fence-race=error`")?;
    Ok((selector(rules)?, crate::settings::severity(severity)?))
}

/// Parses a date and time in any format that Pacemaker accepts.
pub(super) fn now(text: &str) -> Result<DateTime, String> {
    let date = Date::read(text).map_err(|error| error.to_string())?;
    if date.has_day() {
        Ok(date.in_zone(0))
    } else {
        Err("the day is missing; write it as in `2026-07-01T20:00`".to_owned())
    }
}

/// Returns a parser for category names.
pub(super) fn category() -> impl TypedValueParser<Value = Category> {
    let names = Category::ALL.iter().map(|category| category.name());
    PossibleValuesParser::new(names).try_map(|name| {
        let mut all = Category::ALL.iter().copied();
        all.find(|category| category.name() == name)
            .ok_or("unknown category")
    })
}

/// Returns a parser for area names.
pub(super) fn area() -> impl TypedValueParser<Value = Area> {
    let names = Area::ALL.iter().map(|area| area.name());
    PossibleValuesParser::new(names).try_map(|name| {
        let mut all = Area::ALL.iter().copied();
        all.find(|area| area.name() == name).ok_or("unknown area")
    })
}

/// Returns a parser for profile names.
pub(super) fn profile() -> impl TypedValueParser<Value = &'static Profile> {
    let names = facts::profiles().iter().map(|profile| profile.name);
    PossibleValuesParser::new(names).try_map(|name| facts::profile(&name).ok_or("unknown profile"))
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum TableFormat {
    /// A table for the terminal
    #[value(alias = "table")]
    Text,
    /// JSON, for scripts
    Json,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum FencingFormat {
    /// A table for the terminal
    #[value(alias = "table")]
    Text,
    /// JSON, for scripts
    Json,
    /// A standalone picture, for light and dark themes
    Svg,
    /// A Graphviz graph
    Dot,
    /// A Mermaid diagram, for Markdown on GitHub or GitLab
    Mermaid,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum Format {
    /// Each finding with its source lines
    #[value(name = "text", alias = "fancy")]
    Fancy,
    /// One line for each finding: path:line:column: severity[rule] message
    Concise,
    /// JSON, for scripts
    Json,
    /// SARIF 2.1.0, for code scanning and editors
    Sarif,
    /// Annotations for GitHub Actions
    Github,
    /// Code quality report for GitLab
    Gitlab,
    /// JUnit XML, for CI servers: one test for each rule
    Junit,
    /// Checkstyle XML
    Checkstyle,
    /// Table for a pull request or a ticket
    Markdown,
    /// A standalone web page that works offline
    Html,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum Tool {
    /// The crm shell; `crmsh` is also accepted
    #[value(alias = "crmsh")]
    Crm,
    /// pcs
    Pcs,
    /// Neither: XML, or Pacemaker's own tools
    Xml,
}

impl From<Tool> for Language {
    fn from(tool: Tool) -> Self {
        match tool {
            Tool::Crm => Self::Crm,
            Tool::Pcs => Self::Pcs,
            Tool::Xml => Self::Xml,
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum FailOn {
    /// The configuration is rejected, a resource cannot work, or data is at risk
    Error,
    /// The cluster does not do what is configured, or fails when it is needed
    Warning,
    /// Advice
    Info,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum Color {
    /// On a terminal, unless `NO_COLOR` is set
    Auto,
    /// Always
    Always,
    /// Never
    Never,
}

impl From<Severity> for FailOn {
    fn from(severity: Severity) -> Self {
        match severity {
            Severity::Error => Self::Error,
            Severity::Warning => Self::Warning,
            Severity::Info => Self::Info,
        }
    }
}

impl From<FailOn> for Severity {
    fn from(fail_on: FailOn) -> Self {
        match fail_on {
            FailOn::Error => Self::Error,
            FailOn::Warning => Self::Warning,
            FailOn::Info => Self::Info,
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum ShowFormat {
    /// For a terminal
    Text,
    /// A standalone picture, for light and dark themes
    Svg,
    /// A Graphviz graph
    Dot,
    /// A Mermaid diagram, for Markdown on GitHub or GitLab
    Mermaid,
}
