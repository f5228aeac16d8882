//! The settings file `cib-lint.toml`. `docs/cib-lint/settings.md` describes it.

pub(crate) mod agents;
mod checks;
mod drill;
pub(crate) mod values;

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use checks::Standard;
use cib_model::input::SourceError;
use cib_model::internal::{StableSort as _, special_space_in_toml};
use cib_model::{SourceFile, Span};
use cib_rules::{Rule, Severity};
use serde::Deserialize;
use serde::de::IgnoredAny;
use toml::Spanned;
use toml::de::DeTable;
use values::pattern;
pub(crate) use values::{exclusion, selector, severity};

use crate::drill::known_case::KnownCase;
use crate::linter::Config;
use crate::linter::allow::Allow;
use crate::linter::checks::Check;
use crate::linter::config::system_time;
use crate::linter::selector::RuleSelection;
use crate::linter::selector::{OWN, RuleSelector};
use crate::report::gate::Gate;
use crate::text::sanitize::plain;

/// A `cib-lint.toml`, with the own checks that it defines or names.
///
/// ```no_run
/// use cib_lint::{Linter, Settings};
///
/// let linter = Linter::new(Settings::read("cib-lint.toml")?.config()?);
/// # Ok::<(), cib_lint::SettingsError>(())
/// ```
#[derive(Debug)]
#[cfg_attr(
    not(feature = "cli"),
    expect(dead_code, reason = "some settings concern only the command")
)]
pub struct Settings {
    pub(crate) source: SourceFile,
    /// Without the selection of rules and the agents, which flags can replace.
    pub(crate) config: Config,
    pub(crate) select: Vec<RuleSelector>,
    pub(crate) ignore: Vec<RuleSelector>,
    pub(crate) agents: Vec<PathBuf>,
    pub(crate) exclude: Vec<String>,
    pub(crate) fail_on: Option<Severity>,
    pub(crate) strict: bool,
    pub(crate) baseline: Option<PathBuf>,
    pub(crate) known_cases: Vec<KnownCase>,
    /// The files that `checks` names.
    pub(crate) included: Vec<PathBuf>,
}

/// The raw contents of the file. Keep it in sync with `docs/reference/schemas/settings.schema.json`.
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default, rename_all = "kebab-case")]
struct File {
    select: Vec<Spanned<String>>,
    ignore: Vec<Spanned<String>>,
    exclude: Vec<Spanned<String>>,
    severity: BTreeMap<Spanned<String>, Spanned<String>>,
    commands: Option<Spanned<String>>,
    fail_on: Option<Spanned<String>>,
    strict: bool,
    whole_cluster: bool,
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
    subject: Option<Spanned<String>>,
    reason: Spanned<String>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
struct DiffTable {
    ignore: Vec<Spanned<String>>,
}

/// An error in a settings file, or in a file that it names. An invalid setting is printed as `file:line:column: message`.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub struct SettingsError(String);

impl Settings {
    /// Reads and validates a settings file. Read it once: the texts of its checks stay in memory until the program ends.
    pub fn read(path: impl AsRef<Path>) -> Result<Self, SettingsError> {
        let path = path.as_ref();
        let source = read_source(path)?;
        let file: File =
            toml::from_str(source.text()).map_err(|error| toml_error(&source, &error))?;
        let folder = path.parent().unwrap_or(Path::new("")).to_owned();

        let mut standard = Standard::default();
        let mut included = Vec::new();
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
        let reader = Reader { source: &source };
        let config = reader.config(&file, standard)?;
        let choice = |name: &str| selector(name, &config.checks);
        let mut select = reader.list(&file.select, choice)?;
        // The checks of a file run even if its `select` names only built-in rules.
        let names_check = select.iter().any(|selector| {
            config
                .checks
                .iter()
                .any(|check| selector.covers(check.rule))
        });
        if !select.is_empty() && !names_check {
            select.extend(RuleSelector::own(OWN));
        }
        Ok(Self {
            select,
            ignore: reader.list(&file.ignore, choice)?,
            agents: file.agents.iter().map(|path| folder.join(path)).collect(),
            exclude: reader.list(&file.exclude, exclusion)?,
            strict: file.strict,
            fail_on: reader.optional(file.fail_on.as_ref(), severity)?,
            baseline: file.baseline.map(|path| folder.join(path)),
            known_cases: reader.known_cases(&file.drill)?,
            included,
            config,
            source,
        })
    }

    /// Returns the settings of a linter, and reads the folders of `agents` for that. `fail-on` and `strict` are in the
    /// [gate](Self::gate). `exclude`, `baseline` and `[drill]` concern only the command.
    pub fn config(&self) -> Result<Config, SettingsError> {
        self.config_with(&[])
    }

    /// Like [`config`](Self::config), with further rules of the caller. The file can name those whose id starts with `ext/`.
    pub fn config_with(&self, rules: &[&'static Rule]) -> Result<Config, SettingsError> {
        if let Some(conflict) = values::conflicting_profiles(&self.config.profiles) {
            return Err(SettingsError(conflict));
        }

        let selection = RuleSelection {
            select: &self.select,
            ignore: &self.ignore,
            external: rules,
            ..RuleSelection::default()
        };
        let agents =
            agents::load_folders(&self.agents).map_err(|error| SettingsError(error.to_string()))?;
        Ok(Config {
            rules: selection.rules(&self.config.checks),
            selected: self.select.clone(),
            agents: agents.into_values().collect(),
            now: Some(system_time()),
            ..self.config.clone()
        }
        .running_on(self.config.current_platform))
    }

    /// Returns the gate that `fail-on` and `strict` specify.
    pub fn gate(&self) -> Gate {
        Gate {
            fail_on: self.fail_on.or(Gate::default().fail_on),
            strict: self.strict,
        }
    }

    /// Returns the path of the [`Baseline`](crate::linter::suppress::baseline::Baseline) that the command applies.
    pub fn baseline(&self) -> Option<&Path> {
        self.baseline.as_deref()
    }
}

/// Validates the values of a file.
struct Reader<'r> {
    source: &'r SourceFile,
}

impl Reader<'_> {
    fn config(&self, file: &File, standard: Standard) -> Result<Config, SettingsError> {
        let mut severities = Vec::new();
        for (rules, level) in &file.severity {
            severities.push((
                self.value(rules, |name| selector(name, &standard.checks))?,
                self.value(level, severity)?,
            ));
        }

        // Severities of single rules go last, so that they win regardless of the alphabetical order of the keys.
        severities.stable_sort_by_key(|(choice, _)| matches!(choice, RuleSelector::Rule(_)));
        Ok(Config {
            allows: read_allows(&file.allow, self.source, &standard.checks)?,
            commands: self.optional(file.commands.as_ref(), values::tool)?,
            pacemaker: self.optional(file.pacemaker.as_ref(), values::release)?,
            current_platform: self.optional(file.platform.as_ref(), values::platform)?,
            corosync: self.optional(file.corosync_version.as_ref(), values::release)?,
            schema: self.optional(file.schema.as_ref(), values::schema)?,
            profiles: self.list(&file.profile, values::profile)?,
            ignored_values: self.list(&file.diff.ignore, |text| Ok(pattern(text)?.to_string()))?,
            has_whole_crm_files: file.whole_cluster,
            severities,
            checks: standard.checks,
            overrides: standard.overrides,
            ..Config::default()
        })
    }

    fn optional<T>(
        &self,
        text: Option<&Spanned<String>>,
        read: fn(&str) -> Result<T, String>,
    ) -> Result<Option<T>, SettingsError> {
        text.map(|text| self.value(text, read)).transpose()
    }

    fn list<T>(
        &self,
        texts: &[Spanned<String>],
        read: impl Fn(&str) -> Result<T, String>,
    ) -> Result<Vec<T>, SettingsError> {
        texts.iter().map(|text| self.value(text, &read)).collect()
    }

    /// Parses a setting with `read`, and adds its location to any error.
    fn value<T>(
        &self,
        text: &Spanned<String>,
        read: impl FnOnce(&str) -> Result<T, String>,
    ) -> Result<T, SettingsError> {
        read(text.get_ref()).map_err(|message| invalid_setting(self.source, &text.span(), &message))
    }
}

fn read_source(path: &Path) -> Result<SourceFile, SettingsError> {
    let name = path.display().to_string();
    let shown = || plain(&name).into_owned();
    let bytes = fs::File::open(path).and_then(cib_model::input::read_limited);
    let bytes =
        bytes.map_err(|reason| SettingsError(format!("cannot read {}: {reason}", shown())))?;
    match SourceFile::from_bytes(&*name, bytes) {
        Err(SourceError::Empty) => Ok(SourceFile::new(name, "")),
        source => source.map_err(|reason| SettingsError(format!("{} {reason}", shown()))),
    }
}

/// Validates all `[[allow]]` entries, so that one run names every reason that is missing after `init`.
fn read_allows(
    tables: &[AllowTable],
    source: &SourceFile,
    checks: &[Check],
) -> Result<Vec<Allow>, SettingsError> {
    let mut allows = Vec::new();
    let mut errors = Vec::new();
    for table in tables {
        match table.read(source, checks) {
            Ok(allow) => allows.push(allow),
            Err(error) => errors.push(error),
        }
    }

    if errors.len() > 1 {
        let lines: Vec<_> = errors.into_iter().map(|error| error.0).collect();
        return Err(SettingsError(format!(
            "{} `[[allow]]` entries are invalid:\n  {}",
            lines.len(),
            lines.join("\n  ")
        )));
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
        let Some(subject) = &self.subject else {
            let message = "this `[[allow]]` has no `subject`: add the id of the resource, constraint, node or option in the finding, or `*` for all";
            return Err(invalid_setting(&self.rule, message));
        };

        let subject =
            pattern(subject.get_ref()).map_err(|error| invalid_setting(subject, &error))?;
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
    let range = error.span().unwrap_or_default();
    if let Some(message) = special_space_in_toml(source.text(), range.start)
        && DeTable::parse(source.text()).is_err()
    {
        return invalid_setting(source, &range, &message);
    }

    let message = error
        .message()
        .replace("invalid type: map", "invalid type: table")
        .replace("expected a map", "expected a table")
        .replace("expected a sequence", "expected an array");
    invalid_setting(source, &range, &message)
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
    SettingsError(format!(
        "{}:{}:{}: {}",
        plain(source.name()),
        start.line,
        start.column,
        plain(message.trim_end())
    ))
}
