//! Gives each cluster the settings of its nearest `cib-lint.toml`.

use std::error::Error;
use std::path::{Path, PathBuf};

use cib_model::SourceFile;
use cib_model::input::FileKind;
use foldhash::HashSet;

use super::hidden;
use crate::cli::args::{Format, LintArgs, SettingsArgs, Target};
use crate::cli::input::InputFile;
use crate::cli::output::{Stream, overwrite};
use crate::cli::{agents, select, settings};
use crate::drill::known_case::KnownCase;
use crate::linter::config::system_time;
use crate::linter::{Config, Detail, Linter};
use crate::report::not_checked::NotChecked;
use crate::run::Job;
use crate::settings::Settings;
use crate::settings::values::conflicting_profiles;
use crate::system::privacy;

/// The options for the clusters that share a settings file.
pub(in crate::cli) struct SettingsScope {
    /// The arguments, with the settings added.
    pub(in crate::cli) args: LintArgs,
    pub(in crate::cli) settings: Option<SourceFile>,
    pub(in crate::cli) linter: Linter,
    /// The results of the drill that the settings accept.
    pub(in crate::cli) known_cases: Vec<KnownCase>,
    /// The files that `extend` and `checks` name.
    included: Vec<PathBuf>,
    /// The record that the settings file hides the checks of another.
    pub(in crate::cli) hidden: Option<NotChecked>,
}

/// The scopes, at least one, and the clusters in their order.
type ScopesAndJobs = (Vec<SettingsScope>, Vec<Job<InputFile>>);

/// Reads the settings of each cluster.
pub(in crate::cli) fn assign(
    args: &LintArgs,
    clusters: Vec<Vec<InputFile>>,
) -> Result<ScopesAndJobs, Box<dyn Error>> {
    let mut paths = Vec::new();
    let mut jobs = Vec::new();
    for (path, files) in clusters
        .into_iter()
        .flat_map(|it| group_by_settings(&args.settings, it))
    {
        let scope = paths.iter().position(|it| *it == path).unwrap_or_else(|| {
            paths.push(path);
            paths.len() - 1
        });
        jobs.push(Job { scope, files });
    }

    if paths.is_empty() {
        let first = args.paths.first();
        paths.push(settings::find(
            &args.settings,
            first.map_or(Path::new("."), PathBuf::as_path),
        ));
    }
    let scopes = paths.iter().enumerate().map(|(at, path)| {
        let files = jobs
            .iter()
            .filter(|job| job.scope == at)
            .flat_map(|job| job.files.iter().map(|file| &file.source));
        SettingsScope::new(args.clone(), path.as_deref(), files, jobs.len() == 1)
    });
    let scopes = scopes.collect::<Result<Vec<_>, _>>()?;
    // A flag may name a check that only some of the clusters have.
    let checks: Vec<_> = scopes
        .iter()
        .flat_map(|it| &it.linter.config().checks)
        .cloned()
        .collect();

    let severities = args.severity.iter().map(|(selector, _)| selector);
    for selector in args.select.iter().chain(&args.ignore).chain(severities) {
        settings::selector(&selector.to_string(), &checks)?;
    }

    let scopes = scopes.into_iter().map(SettingsScope::with_rules);
    Ok((scopes.collect::<Result<_, _>>()?, jobs))
}

/// Returns the settings file for the files of one cluster: that of its CIB, or else that of its first file.
pub(in crate::cli) fn settings_path(args: &SettingsArgs, files: &[InputFile]) -> Option<PathBuf> {
    let cib = files.iter().find(|it| is_cib(it));
    cib.into_iter()
        .chain(files.first())
        .find_map(|it| settings::find(args, &it.origin))
}

fn is_cib(file: &InputFile) -> bool {
    FileKind::is_read_as_cib(&file.source)
}

/// Finds the settings for files that were named together. If several of them are CIBs, each file has its own.
fn group_by_settings(
    args: &SettingsArgs,
    files: Vec<InputFile>,
) -> Vec<(Option<PathBuf>, Vec<InputFile>)> {
    if files.iter().filter(|it| is_cib(it)).nth(1).is_none() {
        return vec![(settings_path(args, &files), files)];
    }
    let mut groups: Vec<(Option<PathBuf>, Vec<InputFile>)> = Vec::new();
    for file in files {
        let path = settings::find(args, &file.origin);
        match groups.iter_mut().find(|(known, _)| *known == path) {
            Some((_, group)) => group.push(file),
            None => groups.push((path, vec![file])),
        }
    }
    groups
}

impl SettingsScope {
    /// Reads the settings for a subcommand, which has none of the options that only the lint has.
    pub(in crate::cli) fn for_report<'r>(
        settings: &SettingsArgs,
        path: Option<&Path>,
        files: impl Iterator<Item = &'r SourceFile>,
    ) -> Result<Self, Box<dyn Error>> {
        let args = LintArgs::with_settings(settings);
        Self::new(args, path, files, true)
    }

    /// Fails if no rule is selected, for commands that report findings.
    pub(in crate::cli) fn with_rules(self) -> Result<Self, Box<dyn Error>> {
        if self.linter.config().rules.is_empty() {
            return Err("nothing to check: the options and settings leave no rule".into());
        }
        Ok(self)
    }

    fn new<'r>(
        mut args: LintArgs,
        path: Option<&Path>,
        files: impl Iterator<Item = &'r SourceFile>,
        is_alone: bool,
    ) -> Result<Self, Box<dyn Error>> {
        match path {
            Some(path) => log::debug!("settings: {}", path.display()),
            None => log::debug!("settings: no file"),
        }

        if let Some(path) = path {
            privacy::record_file(path);
        }
        let settings = path
            .map(|path| Settings::read_cached(path, &args.settings.cache))
            .transpose()?;
        if let Some(settings) = &settings {
            settings::apply(settings, &mut args);
        }
        overwrite::check(&args, path)?;

        for included in settings.iter().flat_map(|it| &it.included) {
            log::debug!("settings: {} is included", included.display());
            privacy::record_file(included);
            overwrite::check(&args, Some(included))?;
        }

        let hidden = match &settings {
            Some(settings) if args.settings.config.is_none() => {
                hidden::entry(settings, &args.settings.cache, args.strict)
            }
            _ => None,
        };
        let (of_file, known_cases, included, settings) = match settings {
            Some(it) => (it.config, it.known_cases, it.included, Some(it.source)),
            None => Default::default(),
        };
        let mut linter = Linter::new(with_flags(of_file, &args, files)?);
        if is_alone {
            linter = linter.with_all_processors();
        }
        Ok(Self {
            args,
            settings,
            linter,
            known_cases,
            included,
            hidden,
        })
    }

    /// Returns how much the chosen formats show of each finding.
    pub(in crate::cli) fn detail(&self) -> Detail {
        let args = &self.args;
        let has_only =
            |formats: &[Format]| args.formats(Stream::Stdout).all(|it| formats.contains(&it));
        // The statistics count the fixes, and a baseline compares fingerprints.
        let needs_details =
            args.fixes.fix || args.fixes.diff || args.statistics || args.baseline.is_some();

        if has_only(&[Format::Concise]) && !needs_details {
            Detail::Brief
        } else if has_only(&[Format::Concise, Format::Checkstyle])
            && !(args.statistics && args.fixes.fix)
        {
            Detail::Advice
        } else if has_only(&[Format::Concise, Format::Fancy]) && !args.verbose {
            Detail::Terminal
        } else {
            Detail::All
        }
    }
}

/// Returns for each scope whether another one inherits its settings.
pub(in crate::cli) fn are_inherited(scopes: &[SettingsScope]) -> Vec<bool> {
    let included = scopes.iter().flat_map(|scope| &scope.included);
    let included: HashSet<_> = included
        .filter_map(|path| path.canonicalize().ok())
        .collect();
    let is_inherited = |scope: &SettingsScope| {
        let file = scope
            .settings
            .as_ref()
            .map(|file| Path::new(file.name()).canonicalize());
        file.is_some_and(|path| path.is_ok_and(|path| included.contains(&path)))
    };
    scopes.iter().map(is_inherited).collect()
}

/// Lets the flags override the settings of a file.
fn with_flags<'r>(
    config: Config,
    args: &LintArgs,
    files: impl Iterator<Item = &'r SourceFile>,
) -> Result<Config, Box<dyn Error>> {
    let (target, platform) = match args.target {
        None => (None, None),
        Some(Target::Release(release)) => (Some(release), None),
        Some(Target::Platform(platform)) => (None, Some(platform)),
    };
    let profiles = if args.profile.is_empty() {
        config.profiles
    } else {
        args.profile.clone()
    };
    if let Some(conflict) = conflicting_profiles(&profiles) {
        return Err(conflict.into());
    }

    Ok(Config {
        pacemaker: args.settings.pacemaker.or(config.pacemaker),
        corosync: args.corosync_version.or(config.corosync),
        schema: args.schema.or(config.schema),
        target,
        platform,
        now: Some(args.settings.now.unwrap_or_else(system_time)),
        profiles,
        commands: args.commands.map(Into::into).or(config.commands),
        agents: agents::load(&args.settings.agents, files)?,
        shipped_agents: args.settings.agents.shipped.clone(),
        drill: args.drill,
        is_live: args.live,
        fencer: args.settings.fencer.clone(),
        filtered_cib: args.settings.filtered_cib.clone(),
        rules: select::rules(args, &config.checks),
        selected: args.select.clone(),
        severities: [config.severities, args.severity.clone()].concat(),
        ..config
    }
    .running_on(args.settings.platform.or(config.current_platform)))
}
