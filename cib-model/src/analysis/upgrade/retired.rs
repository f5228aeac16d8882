//! Finds the deprecated, removed and rewritten settings that an upgrade affects.

use super::Upgrade;
use crate::cib::gap::Gap;
use crate::cib::{Attr, AttributeSet, NvPair};
use crate::cluster::Cluster;
use crate::cluster::release::known_release;
use crate::facts::{self, Retired};
use crate::value::Version;
use crate::xml::Root;

/// The effect of an upgrade on a retired setting.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum UpgradeEffect {
    /// The transformation to this schema rewrites the setting: in memory at every start, and permanently with `cibadmin
    /// --upgrade`.
    Rewritten(Version),
    /// The setting stays in the document, but this release and later ones ignore it.
    Unread(Version),
    /// The setting still works, but this release and later ones log a warning.
    Deprecated(Version),
}

/// A cluster option that an upgrade deprecates, ignores or rewrites.
#[derive(Debug, Clone, Copy)]
pub struct RetiredOption<'c> {
    /// The property set that contains the option.
    pub set: &'c AttributeSet<'c>,
    /// The option's `<nvpair>`.
    pub pair: &'c NvPair<'c>,
    /// The option's `name` attribute.
    pub name: &'c Attr<'c>,
    /// The facts about the retirement, including any replacement.
    pub retired: &'static Retired,
    /// The effect of the upgrade on the option.
    pub fate: UpgradeEffect,
}

impl Upgrade {
    /// Returns the effect of the upgrade on a retired setting, or `None` if the target release predates its retirement.
    pub fn fate(self, retired: &Retired) -> Option<UpgradeEffect> {
        let reached = |release: &Version| self.reaches(*release);
        let rewritten = retired.schema.filter(|schema| self.transforms(*schema));
        rewritten
            .map(UpgradeEffect::Rewritten)
            .or_else(|| retired.removed.filter(reached).map(UpgradeEffect::Unread))
            .or_else(|| {
                retired
                    .deprecated
                    .filter(reached)
                    .map(UpgradeEffect::Deprecated)
            })
    }
}

/// Returns the final effect on a cluster option. An option that is first renamed and later removed counts as removed.
fn final_effect_on_option(
    name: &str,
    value: &str,
    fate: impl Fn(&Retired) -> Option<UpgradeEffect>,
) -> Option<(&'static Retired, UpgradeEffect)> {
    let retired = facts::retired_option(name, value)?;
    let first = fate(retired)?;
    let renamed = retired.to.filter(|_| retired.section.is_none());
    let dropped = renamed.and_then(|new| {
        let then = facts::retired_option(new, value).filter(|then| then.to.is_none())?;
        match fate(then)? {
            UpgradeEffect::Deprecated(_) => None,
            fate => Some((then, fate)),
        }
    });
    Some(dropped.unwrap_or((retired, first)))
}

/// Returns how the cluster's current release treats a retired setting, or `None` if that release is unknown.
///
/// A setting that the release rewrites in memory still takes effect, so it also gives `None`.
pub fn current_effect(cluster: &Cluster<'_>, retired: &Retired) -> Option<UpgradeEffect> {
    let running = cluster.known_version?;
    let newest = facts::newest_schema(running);
    let named = cluster.cib.validate_with.as_ref();
    let parsed = cluster.parsed();
    // crm and pcs show no schema. It is assumed to be the newest one of the release in `dc-version`, or else the current one.
    let own = if parsed.has_gap(Gap::Schema) {
        known_release(cluster.cib, None).and_then(|(writer, _)| facts::newest_schema(writer))
    } else {
        named.and_then(|name| facts::schema(name.as_str()))
    };
    let may_be_older = parsed.root == Root::Section && !parsed.has_gap(Gap::Schema);
    let is_rewritten = retired.schema.is_some_and(|schema| {
        let is_older = own.is_some_and(|own| own.version < schema);
        (is_older || may_be_older) && newest.is_some_and(|newest| newest.version >= schema)
    });
    if is_rewritten {
        return None;
    }

    let reached = |release: &Version| *release <= running;
    let unread = retired.removed.filter(reached).map(UpgradeEffect::Unread);
    unread.or_else(|| {
        retired
            .deprecated
            .filter(reached)
            .map(UpgradeEffect::Deprecated)
    })
}

/// Returns the cluster options that the upgrade affects or, without an upgrade, those that the current release
/// already deprecates or ignores. For crm or pcs text without a release, returns those that Pacemaker 2.0 ignores.
pub fn retired_options<'c>(
    cluster: &Cluster<'c>,
    upgrade: Option<Upgrade>,
) -> Vec<RetiredOption<'c>> {
    let fate = |retired: &Retired| match upgrade {
        Some(upgrade) => upgrade.fate(retired),
        // In XML, the schema would show that the release is 2.0 or later.
        None if cluster.known_version.is_none() && cluster.parsed().has_gap(Gap::Schema) => {
            let removed = retired
                .removed
                .filter(|release| *release <= Version::new(2, 0, 0));
            removed.map(UpgradeEffect::Unread)
        }
        None => current_effect(cluster, retired),
    };
    let pairs = cluster
        .cib
        .property_sets()
        .flat_map(|set| set.pairs.iter().map(move |pair| (set, pair)));
    let retired = pairs.filter_map(|(set, pair)| {
        let name = pair.name.as_ref()?;
        let value = pair.value.as_ref().map_or("", Attr::as_str);
        let (retired, fate) = final_effect_on_option(name.as_str(), value, fate)?;
        Some(RetiredOption {
            set,
            pair,
            name,
            retired,
            fate,
        })
    });
    retired.collect()
}
