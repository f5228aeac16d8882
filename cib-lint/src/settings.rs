//! The settings file `cib-lint.toml`. `docs/cib-lint/settings.md` describes it.

pub(crate) mod agents;
mod allows;
mod cache;
mod checks;
mod config;
mod drill;
mod error;
pub(crate) mod files;
mod keys;
pub(crate) mod values;
#[cfg(feature = "cli")]
pub(crate) mod weakening;

use std::path::{Path, PathBuf};

use cache::FileCache;
use checks::Standard;
use cib_model::SourceFile;
use cib_model::internal::StableSort as _;
use cib_rules::{Rule, Severity};
pub use error::SettingsError;
use files::{ChainedFile, SettingsFile};
pub(crate) use values::{exclusion, selector, severity};

use crate::drill::known_case::KnownCase;
use crate::linter::Config;
use crate::linter::checks::Check;
use crate::linter::config::system_time;
use crate::linter::selector::RuleSelection;
use crate::linter::selector::{OWN, RuleSelector};
use crate::report::gate::Gate;

/// A `cib-lint.toml`, with the files that it extends, and the own checks that they define or name.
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
    pub(crate) exclude: Exclusions,
    pub(crate) fail_on: Option<Severity>,
    pub(crate) strict: bool,
    pub(crate) baseline: Option<PathBuf>,
    pub(crate) known_cases: Vec<KnownCase>,
    /// The files that `extend` and `checks` name.
    pub(crate) included: Vec<PathBuf>,
    /// A hash of each check, which is equal for its copies in other files.
    pub(crate) check_hashes: Vec<u64>,
    /// This file, and those that it extends.
    pub(crate) chain: Vec<ChainedFile>,
}

/// The patterns of `exclude`, and the folder that they are relative to.
#[derive(Debug, Default)]
#[cfg_attr(
    not(feature = "cli"),
    expect(dead_code, reason = "only the command searches folders")
)]
pub(crate) struct Exclusions {
    pub(crate) folder: PathBuf,
    pub(crate) patterns: Vec<String>,
}

/// The files that were parsed so far. Clones share them.
#[derive(Debug, Clone, Default)]
pub(crate) struct SettingsCache {
    files: FileCache<SettingsFile>,
    checks: FileCache<Standard>,
}

impl Settings {
    /// Reads and validates a settings file, with those that it extends. Read it once: the texts of its checks stay in memory
    /// until the program ends.
    pub fn read(path: impl AsRef<Path>) -> Result<Self, SettingsError> {
        Self::read_cached(path.as_ref(), &SettingsCache::default())
    }

    /// Like [`read`](Self::read), but parses no file that is in the cache.
    pub(crate) fn read_cached(path: &Path, cache: &SettingsCache) -> Result<Self, SettingsError> {
        let own = cache.files.get_or_read(path, || SettingsFile::read(path))?;
        let bases = own.bases(&cache.files)?;
        let files: Vec<_> = bases
            .iter()
            .rev()
            .chain([&own])
            .map(AsRef::as_ref)
            .collect();

        let mut standard = Standard::read(&files, &cache.checks)?;
        let mut included = std::mem::take(&mut standard.included);
        included.extend(bases.iter().map(|base| base.path.clone()));
        let mut settings = Self {
            config: Config {
                checks: standard.checks.clone(),
                overrides: std::mem::take(&mut standard.overrides),
                ..Config::default()
            },
            included,
            check_hashes: std::mem::take(&mut standard.hashes),
            chain: files.iter().rev().map(|file| file.as_chained()).collect(),
            ..Self::empty(checks::masked(&own.source, standard.checks_in(&own.path)))
        };

        for (file, added_checks) in files.iter().zip(standard.checks_by_settings_file()) {
            // An inherited `select` cannot name the checks that this file adds.
            if !settings.select.is_empty() {
                let rules = added_checks.iter().map(|check| check.rule);
                settings.select.extend(rules.map(RuleSelector::Rule));
            }
            file.apply_to_config(&mut settings.config, file.path != own.path)?;
            settings.apply(file)?;
        }

        // Severities of single rules go last, so that they win regardless of the order of the keys and files.
        let severities = &mut settings.config.severities;
        severities.stable_sort_by_key(|(choice, _)| matches!(choice, RuleSelector::Rule(_)));
        Ok(settings)
    }

    /// Returns the settings of a file without keys.
    pub(crate) fn empty(source: SourceFile) -> Self {
        Self {
            source,
            config: Config::default(),
            select: Vec::new(),
            ignore: Vec::new(),
            agents: Vec::new(),
            exclude: Exclusions::default(),
            fail_on: None,
            strict: false,
            baseline: None,
            known_cases: Vec::new(),
            included: Vec::new(),
            check_hashes: Vec::new(),
            chain: Vec::new(),
        }
    }

    /// Applies the keys of a file that are not part of the [`Config`].
    fn apply(&mut self, file: &SettingsFile) -> Result<(), SettingsError> {
        let (keys, folder) = (&file.keys, file.folder());
        let checks = &self.config.checks;
        if let Some(names) = &keys.select {
            self.select = with_checks(file.list(names, |name| selector(name, checks))?, checks);
        }
        if let Some(names) = &keys.ignore {
            self.ignore = file.list(names, |name| selector(name, checks))?;
        }
        if let Some(paths) = &keys.agents {
            self.agents = paths.iter().map(|path| folder.join(path)).collect();
        }
        if let Some(patterns) = &keys.exclude {
            self.exclude = Exclusions {
                folder: folder.to_owned(),
                patterns: file.list(patterns, exclusion)?,
            };
        }
        if let Some(path) = &keys.baseline {
            self.baseline = Some(baseline_in(folder, path.as_ref()));
        }
        self.strict = keys.strict.unwrap_or(self.strict);
        file.replace(&mut self.fail_on, keys.fail_on.as_ref(), severity)?;
        self.known_cases.extend(file.known_cases()?);
        Ok(())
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

    /// Returns the path of the [`Baseline`](crate::linter::suppress::baseline::Baseline) that the command applies, or its git revision.
    pub fn baseline(&self) -> Option<&Path> {
        self.baseline.as_deref()
    }
}

/// Returns the value of `baseline` as the flag takes it. A path is relative to the folder of the settings, and a revision is not.
fn baseline_in(folder: &Path, value: &Path) -> PathBuf {
    let path = folder.join(value);
    if path.exists()
        || value
            .extension()
            .is_some_and(|extension| extension == "json")
    {
        return path;
    }
    match value.to_str().and_then(|value| value.split_once(':')) {
        // Without such a file here, git looks for the path from the root of the repository.
        Some((revision, file)) if folder.join(file).exists() => {
            format!("{revision}:{}", folder.join(file).display()).into()
        }
        _ => value.to_owned(),
    }
}

/// Adds all checks to a `select` that names only built-in rules.
fn with_checks(mut select: Vec<RuleSelector>, checks: &[Check]) -> Vec<RuleSelector> {
    let names_check = select
        .iter()
        .any(|selector| checks.iter().any(|check| selector.covers(check.rule)));
    if !select.is_empty() && !names_check {
        select.extend(RuleSelector::own(OWN));
    }
    select
}
