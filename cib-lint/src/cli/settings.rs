//! The settings file `cib-lint.toml`. `docs/cib-lint/settings.md` describes it.

mod apply;
mod drill;
pub(super) mod scope;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{fs, io};

pub(super) use apply::apply;
use cib_model::input::SourceError;
use cib_model::{SourceFile, Span};
use cib_rules::Severity;
use clap::ValueEnum as _;
use glob::Pattern;
use serde::Deserialize;
use toml::Spanned;

use super::args::{FailOn, SettingsArgs, Tool};
use crate::linter::selector::RuleSelector;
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
    corosync_version: Option<Spanned<String>>,
    schema: Option<Spanned<String>>,
    profile: Vec<Spanned<String>>,
    agents: Vec<PathBuf>,
    baseline: Option<PathBuf>,
    drill: drill::DrillTable,
    allow: Vec<AllowTable>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct AllowTable {
    rule: Spanned<String>,
    subject: Spanned<String>,
    reason: Spanned<String>,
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

fn find_nearest(start: &Path) -> Option<PathBuf> {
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
        let name = path.display().to_string();
        let shown = || plain(&name).into_owned();
        let bytes = fs::File::open(path).and_then(cib_model::input::read_limited);
        let bytes = bytes.map_err(|reason| SettingsError::Unreadable {
            name: shown(),
            reason,
        })?;
        let source = decode(&name, bytes).map_err(|reason| SettingsError::NotText {
            name: shown(),
            reason,
        })?;
        let file: File = toml::from_str(source.text()).map_err(|error| {
            let span = error.span().unwrap_or_default();
            invalid_setting(&source, &span, &use_toml_terms(error.message()))
        })?;
        Ok(Self {
            allows: read_allows(&file.allow, &source)?,
            folder: path.parent().unwrap_or(Path::new("")).to_owned(),
            file,
            source,
        })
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
fn read_allows(tables: &[AllowTable], source: &SourceFile) -> Result<Vec<Allow>, SettingsError> {
    let (mut allows, mut errors) = (Vec::new(), Vec::new());
    for table in tables {
        match table.read(source) {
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
    fn read(&self, source: &SourceFile) -> Result<Allow, SettingsError> {
        let invalid_setting =
            |text: &Spanned<String>, message: &str| invalid_setting(source, &text.span(), message);
        let choice: RuleSelector = (self.rule.get_ref().parse()).map_err(
            |error: crate::linter::selector::UnknownChoice| {
                invalid_setting(&self.rule, &error.to_string())
            },
        )?;
        let RuleSelector::Rule(rule) = choice else {
            let message = "name one rule; `ignore` is for categories and areas";
            return Err(invalid_setting(&self.rule, message));
        };
        let subject = Pattern::new(self.subject.get_ref()).map_err(|error| {
            invalid_setting(
                &self.subject,
                &format!("the pattern is invalid: {}", error.msg),
            )
        })?;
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

/// Replaces serde's terms in an error message with those of TOML.
fn use_toml_terms(message: &str) -> String {
    message
        .replace("invalid type: map", "invalid type: table")
        .replace("expected a map", "expected a table")
        .replace("expected a sequence", "expected an array")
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
