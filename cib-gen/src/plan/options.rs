//! Plans cluster options, using the names that the target release supports.

pub(super) mod fencing;
pub(super) mod quorum;
pub(super) mod timeout;

use cib_model::cib::{Attr, AttributeSet, NvPair, Setting};
use cib_model::cluster::BOOTSTRAP_OPTIONS;
use cib_model::{Cluster, Version, facts};

use crate::base::Base;
use crate::diagnostic::error::{Error, Input, Problem};

/// A cluster option and its planned value.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ClusterOption {
    /// The option's name in the target release.
    pub name: &'static str,
    /// The planned value.
    pub value: String,
}

/// Returns the option's name in a release, preferring the new name. `None` if the release lacks the option.
pub(crate) fn option_name(name: &str, version: Version) -> Option<&'static str> {
    let mut spellings = facts::spellings(name, version);
    spellings.next().map(|option| option.name)
}

/// Returns whether cib-gen can set the option with this name.
#[cfg(feature = "cli")]
pub(crate) fn is_planned_option(name: &str) -> bool {
    matches!(
        &*name.replace("stonith-", "fencing-"),
        "fencing-enabled"
            | "fencing-timeout"
            | "fencing-watchdog-timeout"
            | "no-quorum-policy"
            | "priority-fencing-delay"
    )
}

/// Returns the settings needed to give an option this value. Empty if it is already set or the release lacks it.
///
/// # Errors
///
/// [`Problem::ConditionalOptions`] if a rule controls the set that would be changed.
pub(crate) fn plan_option(
    base: Option<&Base<'_>>,
    version: Version,
    name: &str,
    value: &str,
) -> Result<Vec<ClusterOption>, Error> {
    let option = |name| ClusterOption {
        name,
        value: value.to_owned(),
    };
    let Some(base) = base else {
        return Ok(option_name(name, version).map(option).into_iter().collect());
    };

    let is_already_set = |setting: &Setting<'_>| {
        let known = facts::cluster_option(setting.name);
        let read = |text| known.and_then(|known| known.read(text, version));
        !setting.conditional && read(setting.value.as_str()) == read(value)
    };
    let names = names_to_write(base, name, is_already_set)?;
    Ok(names.into_iter().map(option).collect())
}

/// Returns the names under which an option must be written.
///
/// Keeps the base's spelling, because the cluster may run a release that reads only the old name. If the release is
/// unknown, a conflicting value under the new name is corrected too.
pub(super) fn names_to_write(
    base: &Base<'_>,
    name: &str,
    mut is_already_set: impl FnMut(&Setting<'_>) -> bool,
) -> Result<Vec<&'static str>, Error> {
    let cluster = &base.cluster;
    let read = cluster.option(name);
    let newer = cluster.unread_option(name);
    let newer = newer.filter(|_| !base.version_is_known);
    let mut names = Vec::new();
    if read.is_none() {
        names.extend(option_name(name, cluster.version));
    }

    for setting in [read, newer].into_iter().flatten() {
        if !is_already_set(&setting) {
            names.extend(facts::cluster_option(setting.name).map(|option| option.name));
        }
    }

    if !names.is_empty() {
        check_unconditional(cluster)?;
    }
    Ok(names)
}

/// Returns the base's setting with exactly this name, even if the target release ignores it.
pub(crate) fn existing_option_setting<'c>(
    cluster: &Cluster<'c>,
    name: &str,
) -> Option<Setting<'c>> {
    let settings = [cluster.option(name), cluster.unread_option(name)];
    let mut settings = settings.into_iter().flatten();
    settings.find(|setting| setting.name == name)
}

/// Fails if `cib-bootstrap-options` has a rule, because values written there might not apply.
fn check_unconditional(cluster: &Cluster<'_>) -> Result<(), Error> {
    match cluster.bootstrap_options() {
        Some(set) if !set.rules.is_empty() => {
            let place = set.id.as_ref().map_or(set.place.tag, Attr::span);
            let problem = Problem::ConditionalOptions(BOOTSTRAP_OPTIONS.to_owned());
            Err(problem.at(Input::Base, place))
        }
        _ => Ok(()),
    }
}

/// Returns the id of the option set that contains the setting.
pub(super) fn set_id<'c>(cluster: &Cluster<'c>, setting: &Setting<'_>) -> &'c str {
    let mut sets = cluster.cib.property_sets();
    let set = sets.find(|set| contains(set, setting.pair));
    let id = set.and_then(|set| set.id.as_ref());
    id.map_or("", Attr::as_str)
}

/// Whether the pair is defined directly in this set.
pub(crate) fn contains(set: &AttributeSet<'_>, pair: &NvPair<'_>) -> bool {
    set.pairs
        .iter()
        .any(|own| own.place.whole == pair.place.whole)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn option_names_follow_release() {
        let name = |name, release: &str| option_name(name, release.parse().unwrap());
        for (old, new) in [
            ("stonith-enabled", "fencing-enabled"),
            ("stonith-timeout", "fencing-timeout"),
            ("stonith-watchdog-timeout", "fencing-watchdog-timeout"),
            ("stonith-max-attempts", "fencing-max-attempts"),
        ] {
            for asked in [old, new] {
                assert_eq!(name(asked, "3.0.2"), Some(new));
                assert_eq!(name(asked, "3.0.1"), Some(old));
                assert_eq!(name(asked, "2.1.5"), Some(old));
            }
        }

        assert_eq!(name("priority-fencing-delay", "2.0.3"), None);
        assert_eq!(
            name("priority-fencing-delay", "2.1.5"),
            Some("priority-fencing-delay")
        );
        assert_eq!(name("no-quorum-policy", "1.1.8"), Some("no-quorum-policy"));
    }
}
