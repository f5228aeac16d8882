//! The settings file `cib-lint.toml`. `docs/cib-lint/settings.md` describes it.

mod apply;
mod checks;
mod drill;
pub(super) mod scope;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{fs, io};

pub(super) use apply::apply;
use checks::Standard;
use cib_model::input::SourceError;
use cib_model::text::suggest;
use cib_model::{SourceFile, Span};
use cib_rules::Severity;
use clap::ValueEnum as _;
use glob::Pattern;
use serde::Deserialize;
use serde::de::IgnoredAny;
use toml::Spanned;

use super::args::{FailOn, SettingsArgs, Tool};
use crate::linter::checks::Check;
use crate::linter::selector::{OWN, RuleSelector, UnknownChoice};
use crate::linter::suppress::allow::Allow;
use crate::text::sanitize::plain;

/// The name of the settings file.
pub(super) const NAME: &str = "cib-lint.toml";

/// A parsed settings file.
#[derive(Debug)]
pub(super) struct Settings {
    pub(super) source: SourceFile,
    /// The folder that relative paths in the file are resolved against.
    folder: PathBuf,
    pub(super) allows: Vec<Allow>,
    pub(super) standard: Standard,
    /// The files that `checks` names.
    included: Vec<PathBuf>,
    file: File,
}

/// The raw contents of the file. Keep it in sync with `docs/reference/schemas/settings.schema.json`.
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default, rename_all = "kebab-case")]
struct File {
    select: Vec<Spanned<String>>,
    ignore: Vec<Spanned<String>>,
    severity: BTreeMap<Spanned<String>, Spanned<String>>,
    commands: Option<Spanned<String>>,
    fail_on: Option<Spanned<String>>,
    pacemaker: Option<Spanned<String>>,
    platform: Option<Spanned<String>>,
    corosync_version: Option<Spanned<String>>,
    schema: Option<Spanned<String>>,
    profile: Vec<Spanned<String>>,
    agents: Vec<PathBuf>,
    baseline: Option<PathBuf>,
    drill: drill::DrillTable,
    diff: DiffTable,
    allow: Vec<AllowTable>,
    checks: Vec<Spanned<PathBuf>>,
    // `Standard` reads these two, with the span of each key.
    check: IgnoredAny,
    r#override: IgnoredAny,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct AllowTable {
    rule: Spanned<String>,
    subject: Spanned<String>,
    reason: Spanned<String>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
struct DiffTable {
    ignore: Vec<Spanned<String>>,
}

/// An error in reading or validating a settings file.
#[derive(Debug, thiserror::Error)]
pub(super) enum SettingsError {
    #[error("cannot read {name}: {reason}")]
    Unreadable { name: String, reason: io::Error },
    #[error("{name} {reason}")]
    NotText { name: String, reason: SourceError },
    /// An invalid setting, printed as `file:line:column: message`.
    #[error("{place}: {message}")]
    Invalid { place: String, message: String },
    /// Several invalid `[[allow]]` entries, one on each line.
    #[error("{} `[[allow]]` entries are invalid:\n  {}", .0.len(), .0.join("\n  "))]
    Allows(Vec<String>),
}

/// Returns the settings file for an input: the one from `--config`, else the nearest one in or above `origin`.
pub(super) fn find(args: &SettingsArgs, origin: &Path) -> Option<PathBuf> {
    if args.no_config {
        return None;
    }
    args.config.clone().or_else(|| find_nearest(origin))
}

pub(super) fn find_nearest(start: &Path) -> Option<PathBuf> {
    let start = fs::canonicalize(start).ok()?;
    let folders = start.ancestors();
    let mut files = folders.map(|folder| folder.join(NAME));
    let found = files.find(|file| file.is_file())?;
    // Prefer a path relative to the working directory, for shorter messages.
    let here = std::env::current_dir().ok();
    let relative = here.and_then(|here| found.strip_prefix(here).ok().map(Path::to_owned));
    Some(relative.unwrap_or(found))
}

impl Settings {
    pub(super) fn read(path: &Path) -> Result<Self, SettingsError> {
        let source = read_source(path)?;
        let file: File =
            toml::from_str(source.text()).map_err(|error| toml_error(&source, &error))?;
        let folder = path.parent().unwrap_or(Path::new("")).to_owned();
        let (mut standard, mut included) = (Standard::default(), Vec::new());
        for name in &file.checks {
            let path = folder.join(name.get_ref());
            let other = read_source(&path)
                .map_err(|error| invalid_setting(&source, &name.span(), &error.to_string()))?;
            standard.read(&other, true)?;
            included.push(path);
        }
        let shared = standard.checks.len();
        standard.read(&source, false)?;
        let source = checks::masked(&source, &standard.checks[shared..]);
        Ok(Self {
            allows: read_allows(&file.allow, &source, &standard.checks)?,
            folder,
            standard,
            included,
            file,
            source,
        })
    }

    /// Validates the patterns of `diff.ignore`.
    fn ignored_values(&self) -> Result<Vec<String>, SettingsError> {
        self.file
            .diff
            .ignore
            .iter()
            .map(|text| Ok(self.value(text, pattern)?.to_string()))
            .collect()
    }

    /// Parses a setting with `read`, and adds its location to any error.
    fn value<T>(
        &self,
        text: &Spanned<String>,
        read: impl FnOnce(&str) -> Result<T, String>,
    ) -> Result<T, SettingsError> {
        read(text.get_ref())
            .map_err(|message| invalid_setting(&self.source, &text.span(), &message))
    }
}

fn read_source(path: &Path) -> Result<SourceFile, SettingsError> {
    let name = path.display().to_string();
    let shown = || plain(&name).into_owned();
    let bytes = fs::File::open(path).and_then(cib_model::input::read_limited);
    let bytes = bytes.map_err(|reason| SettingsError::Unreadable {
        name: shown(),
        reason,
    })?;
    decode(&name, bytes).map_err(|reason| SettingsError::NotText {
        name: shown(),
        reason,
    })
}

/// Returns the checks for `explain` and `rules`, which have no cluster: those of `config`, or of the current folder.
pub(super) fn own_checks(config: Option<&Path>) -> Result<Vec<Check>, SettingsError> {
    let path = config
        .map(Path::to_owned)
        .or_else(|| find_nearest(Path::new(".")));
    path.map_or(Ok(Vec::new()), |path| {
        Ok(Settings::read(&path)?.standard.checks)
    })
}

/// Parses a selector, which can also name these checks.
pub(super) fn selector(name: &str, checks: &[Check]) -> Result<RuleSelector, String> {
    let mut rules = checks.iter().map(|check| check.rule);
    let ids = rules.clone().map(|rule| rule.id);
    if let Some(rule) = rules.find(|rule| rule.id == name) {
        return Ok(RuleSelector::Rule(rule));
    }
    match (
        RuleSelector::own(name),
        suggest(name, ids.clone()).or_else(|| suggest(&format!("{OWN}/{name}"), ids)),
    ) {
        (Some(all), _) if all.to_string() == OWN => Ok(all),
        (Some(_), None) => Err(format!("the settings have no check `{name}`")),
        (_, nearest) => name.parse().map_err(|error: UnknownChoice| {
            let nearest = nearest.map(str::to_owned).or(error.nearest);
            UnknownChoice { nearest, ..error }.to_string()
        }),
    }
}

/// Decodes a settings file. TOML is UTF-8, but an editor may have saved a comment or a reason in Latin-1.
fn decode(name: &str, bytes: Vec<u8>) -> Result<SourceFile, SourceError> {
    let is_utf8 = std::str::from_utf8(&bytes).is_ok();
    let latin1 = (!is_utf8).then(|| bytes.iter().copied().map(char::from).collect::<String>());
    match (SourceFile::from_bytes(name, bytes), latin1) {
        (Err(SourceError::Empty), _) => Ok(SourceFile::new(name, "")),
        (Err(SourceError::Misencoded { encoding, .. }), Some(text)) if encoding.is_utf8() => {
            Ok(SourceFile::new(name, text))
        }
        (source, _) => source,
    }
}

/// Validates all `[[allow]]` entries, so that one run names every reason that is missing after `init`.
fn read_allows(
    tables: &[AllowTable],
    source: &SourceFile,
    checks: &[Check],
) -> Result<Vec<Allow>, SettingsError> {
    let (mut allows, mut errors) = (Vec::new(), Vec::new());
    for table in tables {
        match table.read(source, checks) {
            Ok(allow) => allows.push(allow),
            Err(error) => errors.push(error),
        }
    }
    if errors.len() > 1 {
        let lines = errors.iter().map(ToString::to_string);
        return Err(SettingsError::Allows(lines.collect()));
    }
    errors.pop().map_or(Ok(allows), Err)
}

impl AllowTable {
    fn read(&self, source: &SourceFile, checks: &[Check]) -> Result<Allow, SettingsError> {
        let invalid_setting =
            |text: &Spanned<String>, message: &str| invalid_setting(source, &text.span(), message);
        let choice = selector(self.rule.get_ref(), checks)
            .map_err(|error| invalid_setting(&self.rule, &error))?;
        let rule = match choice {
            RuleSelector::Rule(rule) if rule.id != OWN => rule,
            _ => {
                return Err(invalid_setting(
                    &self.rule,
                    "name one rule; `ignore` is for categories and areas",
                ));
            }
        };
        let subject = pattern(self.subject.get_ref())
            .map_err(|error| invalid_setting(&self.subject, &error))?;
        let reason = self.reason.get_ref().trim();
        if reason.is_empty() {
            let message = format!("add the reason for accepting `{}` for `{subject}`", rule.id);
            return Err(invalid_setting(&self.reason, &message));
        }
        Ok(Allow {
            rule,
            subject,
            reason: reason.to_owned(),
            place: Some(span(&self.rule.span())),
        })
    }
}

/// Converts an error of the TOML parser, and replaces serde's terms with those of TOML.
fn toml_error(source: &SourceFile, error: &toml::de::Error) -> SettingsError {
    let message = error
        .message()
        .replace("invalid type: map", "invalid type: table")
        .replace("expected a map", "expected a table")
        .replace("expected a sequence", "expected an array");
    invalid_setting(source, &error.span().unwrap_or_default(), &message)
}

fn span(range: &std::ops::Range<usize>) -> Span {
    let at = |byte: usize| u32::try_from(byte).unwrap_or(u32::MAX);
    Span::new(at(range.start), at(range.end))
}

fn invalid_setting(
    source: &SourceFile,
    range: &std::ops::Range<usize>,
    message: &str,
) -> SettingsError {
    let start = source.position(span(range).start());
    SettingsError::Invalid {
        place: format!("{}:{}:{}", plain(source.name()), start.line, start.column),
        message: plain(message.trim_end()).into_owned(),
    }
}

/// Parses a severity name.
pub(super) fn severity(name: &str) -> Result<Severity, String> {
    let known = Severity::ALL
        .iter()
        .find(|severity| severity.name() == name);
    known.copied().ok_or_else(|| {
        format!(
            "`{}` is not a severity; write `info`, `warning` or `error`",
            plain(name)
        )
    })
}

fn tool(name: &str) -> Result<Tool, String> {
    Tool::from_str(name, false).map_err(|_| {
        format!(
            "`{}` is not a tool; write `crm`, `pcs` or `xml`",
            plain(name)
        )
    })
}

fn fail_on(name: &str) -> Result<FailOn, String> {
    severity(name).map(FailOn::from)
}

fn pattern(text: &str) -> Result<Pattern, String> {
    Pattern::new(text).map_err(|error| format!("the pattern is invalid: {}", error.msg))
}
