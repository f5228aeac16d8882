//! Merges the settings file into the command-line arguments.

use cib_model::value::Scalar as _;
use cib_model::{Version, facts};

use super::{Settings, SettingsError, fail_on, selector, severity, tool};
use crate::cli::args::{LintArgs, platform, schema};
use crate::linter::selector::{OWN, RuleSelector};
use crate::text::sanitize::plain;

/// Adds the settings to the arguments. A flag overrides the setting of the same name. Severities from flags are
/// appended to those from the file, so that they win.
pub(in crate::cli) fn apply(settings: &Settings, args: &mut LintArgs) -> Result<(), SettingsError> {
    let file = &settings.file;
    let choice = |name: &str| selector(name, &settings.standard.checks);
    let choices = |names: &[_]| {
        let choices = names.iter().map(|name| settings.value(name, choice));
        choices.collect::<Result<Vec<RuleSelector>, _>>()
    };
    let (mut select, ignore) = (choices(&file.select)?, choices(&file.ignore)?);
    // The checks of a file run even if its `select` names only built-in rules.
    let names_check = |selector: &RuleSelector| {
        settings
            .standard
            .checks
            .iter()
            .any(|check| selector.covers(check.rule))
    };
    if !select.is_empty() && !select.iter().any(names_check) {
        select.extend(RuleSelector::own(OWN));
    }
    // --category and --target also select rules.
    if args.select.is_empty() && args.category.is_empty() && args.target.is_none() {
        args.never.clone_from(&args.ignore);
        args.select = select;
    }
    if args.ignore.is_empty() {
        args.ignore = ignore;
    }
    let severities = file.severity.iter().map(|(rules, level)| {
        Ok((
            settings.value(rules, choice)?,
            settings.value(level, severity)?,
        ))
    });
    let mut severities = severities.collect::<Result<Vec<_>, SettingsError>>()?;
    // Severities of single rules go last, so that they win regardless of the alphabetical order of the keys.
    severities.sort_by_key(|(choice, _)| matches!(choice, RuleSelector::Rule(_)));
    severities.append(&mut args.severity);
    args.severity = severities;
    let fail_on = file.fail_on.as_ref().map(|it| settings.value(it, fail_on));
    args.fail_on = args.fail_on.or(fail_on.transpose()?);
    let commands = file.commands.as_ref().map(|it| settings.value(it, tool));
    args.commands = args.commands.or(commands.transpose()?);
    let release = |text: &str| Version::read(text).map_err(|error| error.to_string());
    let pacemaker = file
        .pacemaker
        .as_ref()
        .map(|it| settings.value(it, release));
    args.settings.pacemaker = args.settings.pacemaker.or(pacemaker.transpose()?);
    let stated = file
        .platform
        .as_ref()
        .map(|it| settings.value(it, platform));
    args.settings.platform = args.settings.platform.or(stated.transpose()?);
    let corosync = file
        .corosync_version
        .as_ref()
        .map(|it| settings.value(it, release));
    args.corosync_version = args.corosync_version.or(corosync.transpose()?);
    let wanted = file.schema.as_ref().map(|it| settings.value(it, schema));
    args.schema = args.schema.or(wanted.transpose()?);
    let profile = |name: &str| {
        let names = facts::profiles()
            .iter()
            .map(|profile| format!("`{}`", profile.name));
        facts::profile(name).ok_or_else(|| {
            let names: Vec<_> = names.collect();
            format!(
                "unknown profile `{}`; use one of {}",
                plain(name),
                names.join(", ")
            )
        })
    };
    let profiles = file.profile.iter().map(|it| settings.value(it, profile));
    let profiles = profiles.collect::<Result<Vec<_>, _>>()?;
    if args.profile.is_empty() {
        args.profile = profiles;
    }
    if args.settings.agents.folders.is_empty() {
        let folders = file
            .agents
            .iter()
            .map(|folder| settings.folder.join(folder));
        args.settings.agents.folders = folders.collect();
    }
    if args.baseline.is_none() {
        let baseline = file.baseline.as_ref();
        args.baseline = baseline.map(|path| settings.folder.join(path));
    }
    Ok(())
}
