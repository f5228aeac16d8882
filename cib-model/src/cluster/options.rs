//! Resolves cluster options, including their old and new names.

mod names;
pub(super) mod values;

use super::fencing::logic::any;
use super::index::references::References;
use super::rules::evaluate::{Environment, Subject};
use super::settings::{LayeredSets, SettingsByName};
use super::{Cluster, read};
use crate::cib::{AttributeSet, Cib, NvPair, Setting};
use crate::facts::{self, ClusterOption};
use crate::text::hash::HashMap;
use crate::text::sort::StableSort as _;
use crate::value::{Boolean, DateTime, Duration, Scalar as _, Score, Version};

/// The id of the property set that takes precedence over all others (`lib/common/nvpair.c`).
pub const BOOTSTRAP_OPTIONS: &str = "cib-bootstrap-options";
/// The default of `fencing-timeout`, which also applies if its value is invalid (`lib/common/options.c`).
pub const DEFAULT_FENCING_TIMEOUT: Duration = Duration::from_seconds(60);

/// The `no-quorum-policy`: the behavior of a partition without quorum.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NoQuorumPolicy {
    /// Stops all resources.
    Stop,
    /// Keeps running resources, but starts no others.
    Freeze,
    /// Continues as if it had quorum.
    Ignore,
    /// Demotes promoted instances and stops everything else.
    Demote,
    /// Fences its own nodes; `suicide` is the old name.
    Fence,
}

/// The time after which a node that relies on watchdog fencing is assumed to be down.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WatchdogTimeout {
    /// An explicit timeout.
    Fixed(Duration),
    /// Twice the `SBD_WATCHDOG_TIMEOUT` of the waiting node. A negative or invalid value has this effect.
    Automatic,
}

/// One occurrence of a cluster option in a property set.
#[derive(Debug, Clone, Copy)]
pub struct OptionSetting<'c> {
    /// The definition of the option, under the name that this occurrence uses.
    pub option: &'static ClusterOption,
    /// The property set that contains the value.
    pub set: &'c AttributeSet<'c>,
    /// The value.
    pub setting: Setting<'c>,
    /// The value that always overrides this one, with its set. It comes earlier in the same set, is in a set with
    /// higher precedence, or uses the option's new name.
    pub hidden_by: Option<(Setting<'c>, &'c AttributeSet<'c>)>,
}

/// Returns the name under which a value of an option takes effect in this cluster, given any of its names.
///
/// Pacemaker 3.0.2 ignores `stonith-timeout` beside `fencing-timeout`. An option that is not set gets its new name only if
/// the cluster already uses such names, because all releases read the old one.
pub fn effective_option_name<'n>(cluster: &Cluster<'n>, name: &'n str) -> &'n str {
    if let Some(setting) = cluster.option(name) {
        return setting.name;
    }

    let names: Vec<_> = facts::spellings(name, cluster.version)
        .map(|it| it.name)
        .collect();
    let uses_new_names = || {
        let mut new_names = facts::cluster_options()
            .iter()
            .filter_map(|it| it.renamed_to);
        new_names.any(|new| cluster.option(new).is_some_and(|it| it.name == new))
    };
    match names[..] {
        [] => name,
        [new, _] if uses_new_names() => new,
        [.., old] => old,
    }
}

/// # Cluster options
impl<'c> Cluster<'c> {
    /// Returns the configured `no-quorum-policy` with its setting.
    ///
    /// Returns `None` if it is unset, or if this release does not know the value and falls back to
    /// [`NoQuorumPolicy::Stop`].
    pub fn no_quorum_policy(&self) -> Option<(NoQuorumPolicy, Setting<'c>)> {
        self.no_quorum_policy_at(None)
    }

    /// Returns the policy like [`Cluster::no_quorum_policy`], but evaluates rules with dates at the time `now`.
    pub fn no_quorum_policy_at(
        &self,
        now: Option<DateTime>,
    ) -> Option<(NoQuorumPolicy, Setting<'c>)> {
        let option = facts::cluster_option("no-quorum-policy")?;
        let setting = self.option_at(option.name, now)?;
        let known = option
            .values
            .iter()
            .filter(|value| value.since <= self.version);
        let mut named =
            known.filter(|value| value.name.eq_ignore_ascii_case(setting.value.as_str()));
        let policy = match named.next()?.name {
            "stop" => NoQuorumPolicy::Stop,
            "freeze" => NoQuorumPolicy::Freeze,
            "ignore" => NoQuorumPolicy::Ignore,
            "demote" => NoQuorumPolicy::Demote,
            "fence" | "suicide" => NoQuorumPolicy::Fence,
            _ => return None,
        };
        Some((policy, setting))
    }

    /// Returns the effective value of a cluster option, or `None` if it is unset. Aliases and set precedence are
    /// resolved as in this release.
    pub fn option(&self, name: &str) -> Option<Setting<'c>> {
        self.options_by_alias.get(name).copied()
    }

    /// Returns a cluster option like [`Cluster::option`], but evaluates rules with dates at the time `now`.
    pub fn option_at(&self, name: &str, now: Option<DateTime>) -> Option<Setting<'c>> {
        self.option_with_clock(name, now.map(|now| (now, 0)))
    }

    /// Like [`Cluster::option_at`], with the offset of the time zone in seconds.
    pub(crate) fn option_with_clock(
        &self,
        name: &str,
        clock: Option<(DateTime, i64)>,
    ) -> Option<Setting<'c>> {
        if clock.is_none() || self.cib.property_sets().all(|set| set.rules.is_empty()) {
            return self.option(name);
        }
        let values = self.option_values_at(clock);
        facts::spellings(name, self.version).find_map(|option| values.get(option.name))
    }

    /// Returns the value of each property at a time. A value stays conditional if the time does not decide its rule.
    pub(super) fn option_values_at(&self, clock: Option<(DateTime, i64)>) -> SettingsByName<'c> {
        let environment = Environment {
            clock,
            subject: Subject::Resource(None),
        };
        let holds = |rule| self.evaluate(self.resolved_rule(rule), environment).ok();

        let mut in_force = Vec::new();
        for (set, mut setting) in self.options.settings(&self.references) {
            if setting.conditional {
                match any(set.rules.iter().map(holds)) {
                    Some(false) => continue,
                    Some(true) => setting.conditional = false,
                    None => {}
                }
            }
            in_force.push(setting);
        }
        SettingsByName::first_of(in_force.into_iter())
    }

    /// Looks up any property by its exact name, such as one in which an agent stores its state.
    pub fn private_option(&self, name: &str) -> Option<Setting<'c>> {
        self.option_values.get(name)
    }

    /// Returns a value of the cluster option that has no effect, because it uses a name from a later release.
    pub fn unread_option(&self, name: &str) -> Option<Setting<'c>> {
        let mut spellings = facts::spellings(name, facts::newest_release());
        spellings.find_map(|option| {
            let unread = !option.is_known_to(self.version);
            unread.then(|| self.option_values.get(option.name))?
        })
    }

    /// Returns every occurrence of the cluster options that this release reads, in order of precedence for each option,
    /// with the value that overrides it.
    pub fn option_settings(&self) -> Vec<OptionSetting<'c>> {
        let mut of_option: HashMap<&str, usize> = HashMap::default();
        let mut all: Vec<Vec<OptionSetting<'c>>> = Vec::new();
        for (set, setting) in self.options.settings(&self.references) {
            let Some(option) = self.known_option(setting.name) else {
                continue;
            };

            let name = option.renamed_to.filter(|new| self.reads_option(new));
            let at = *of_option
                .entry(name.unwrap_or(option.name))
                .or_insert_with(|| {
                    all.push(Vec::new());
                    all.len() - 1
                });
            if let Some(values) = all.get_mut(at) {
                values.push(OptionSetting {
                    option,
                    set,
                    setting,
                    hidden_by: None,
                });
            }
        }

        for values in &mut all {
            // Pacemaker searches all sets for the new name before it tries the old one (`lib/common/options.c`).
            let reads = |name: &str| self.reads_option(name);
            values.stable_sort_by_key(|value| value.option.renamed_to.is_some_and(reads));
            mark_overridden(values);
        }
        all.into_iter().flatten().collect()
    }

    /// Returns the definition of a cluster option if this release reads it.
    pub fn known_option(&self, name: &str) -> Option<&'static ClusterOption> {
        let retired = facts::retired_option(name, "").and_then(|retired| retired.removed);
        let is_gone = retired.is_some_and(|removed| removed <= self.version);
        facts::cluster_option(name).filter(|option| option.is_known_to(self.version) && !is_gone)
    }

    fn reads_option(&self, name: &str) -> bool {
        self.known_option(name).is_some()
    }

    /// Returns the `cib-bootstrap-options` set, which takes precedence over all others.
    pub fn bootstrap_options(&self) -> Option<&'c AttributeSet<'c>> {
        let mut sets = self.cib.property_sets();
        sets.find(|set| {
            set.id
                .as_ref()
                .is_some_and(|id| id.as_str() == BOOTSTRAP_OPTIONS)
        })
    }

    /// Returns the effective `cluster-recheck-interval`, or `None` if it is unknown. Zero disables the periodic
    /// recheck.
    pub fn recheck_interval(&self) -> Option<Duration> {
        const NAME: &str = "cluster-recheck-interval";
        let set = self.option(NAME);
        let default = facts::cluster_option(NAME);
        let default = default.and_then(|option| option.default_in(self.version));
        match set {
            Some(set) if set.conditional || set.is_hidden() => None,
            Some(set) => Duration::read(set.value.as_str()).ok(),
            None if self.knows_options() => Duration::read(default?).ok(),
            None => None,
        }
    }

    /// Returns whether fencing is enabled, or `None` if the options are unknown or the value depends on a rule. An
    /// invalid value means the default, true.
    pub fn fencing_enabled(&self) -> Option<bool> {
        self.boolean_option("fencing-enabled", true)
    }

    /// Returns whether `cluster-infrastructure` is openais, cman or heartbeat.
    ///
    /// These lack the `two_node` option of corosync 2, so two nodes need `no-quorum-policy=ignore` to survive the loss
    /// of one.
    pub fn is_before_corosync_2(&self) -> bool {
        let layer = self.option("cluster-infrastructure");
        let layer = layer.map_or("", |setting| setting.value.as_str());
        // Match substrings, because Pacemaker 1.1 also writes "classic openais (with plugin)".
        ["openais", "cman", "heartbeat"]
            .iter()
            .any(|old| layer.contains(old))
    }

    /// Returns the effective `symmetric-cluster`: whether resources may run on any node by default. `None` if the
    /// options are unknown or the value depends on a rule.
    pub fn is_symmetric(&self) -> Option<bool> {
        let read = || self.boolean_option("symmetric-cluster", true);
        *self.is_symmetric.get_or_init(read)
    }

    /// Returns whether SBD is running, so that resources start even without a fence device.
    ///
    /// The cluster records this in `have-watchdog`. For a configuration that no cluster has run yet, a watchdog timeout
    /// implies SBD.
    pub fn has_watchdog(&self) -> bool {
        match read::<Boolean>(self.option("have-watchdog")) {
            Some(has) => has,
            None => self.option("dc-version").is_none() && self.sets_watchdog_timeout(),
        }
    }

    /// Returns whether the scheduler starts no resources, because fencing is enabled but there is neither a fence
    /// device nor a watchdog.
    pub fn lacks_fencing(&self) -> bool {
        self.fencing_enabled() == Some(true)
            && self.fence_devices().is_empty()
            && !self.node_files.is_filtered
            && !self.has_watchdog()
    }

    /// Returns whether watchdog fencing is active: SBD is running, and the watchdog timeout is set once, and not zero. An
    /// automatic timeout is zero on a node without `SBD_WATCHDOG_TIMEOUT`.
    pub fn has_watchdog_fencing(&self) -> bool {
        let is_zero =
            |timeout| timeout == WatchdogTimeout::Automatic && self.node_files.lacks_sbd_timeout;
        self.has_watchdog()
            && self.watchdog_timeout().is_some_and(|it| !is_zero(it.0))
            && repeated_watchdog_timeout(self).is_none()
    }

    /// Returns whether `stonith-watchdog-timeout` is positive or automatic, so that the cluster relies on watchdogs.
    pub fn sets_watchdog_timeout(&self) -> bool {
        self.watchdog_timeout().is_some()
    }

    /// Returns the time that a node has to fence itself (`fencing-watchdog-timeout`), with its setting.
    ///
    /// Returns `None` if the option is unset or zero, which disables watchdog fencing.
    pub fn watchdog_timeout(&self) -> Option<(WatchdogTimeout, Setting<'c>)> {
        let setting = self.option("fencing-watchdog-timeout")?;
        let text = setting.value.as_str();
        // As in `lib/common/watchdog.c`, an invalid duration counts as -1.
        let timeout = match Duration::read(text) {
            Ok(Duration::ZERO) => return None,
            Ok(timeout) => WatchdogTimeout::Fixed(timeout),
            Err(_) => WatchdogTimeout::Automatic,
        };
        Some((timeout, setting))
    }

    /// Returns the effective `fencing-timeout`, which applies unless a device overrides it. `None` if it depends on a
    /// rule or the options are unknown.
    pub fn fencing_timeout(&self) -> Option<Duration> {
        let Some(setting) = self.option("fencing-timeout") else {
            return self.knows_options().then_some(DEFAULT_FENCING_TIMEOUT);
        };
        let timeout = Duration::read(setting.value.as_str()).unwrap_or(DEFAULT_FENCING_TIMEOUT);
        (!setting.conditional).then_some(timeout)
    }

    /// Returns the setting of a boolean option if it is unconditionally true.
    pub fn switched_on(&self, name: &str) -> Option<Setting<'c>> {
        self.option_set_to(name, true)
    }

    /// Returns the setting of a boolean option if it is unconditionally false.
    pub fn switched_off(&self, name: &str) -> Option<Setting<'c>> {
        self.option_set_to(name, false)
    }

    fn option_set_to(&self, name: &str, to: bool) -> Option<Setting<'c>> {
        let setting = self.option(name).filter(|setting| !setting.conditional)?;
        (Boolean::read(setting.value.as_str()) == Ok(to)).then_some(setting)
    }

    pub(super) fn boolean_option(&self, name: &str, default: bool) -> Option<bool> {
        match self.option(name) {
            Some(setting) if setting.conditional => None,
            Some(setting) => Some(Boolean::read(setting.value.as_str()).unwrap_or(default)),
            None if self.knows_options() => Some(default),
            None => None,
        }
    }

    /// Returns the `priority-fencing-delay`: the extra delay before the node with the higher resource priority is
    /// fenced.
    pub fn priority_fencing_delay(&self) -> Duration {
        read::<Duration>(self.option("priority-fencing-delay")).unwrap_or(Duration::ZERO)
    }

    /// Returns whether `startup-fencing` is known to be enabled, so that the cluster fences nodes that it has not seen
    /// since it started.
    pub fn fences_unseen(&self) -> bool {
        self.boolean_option("startup-fencing", true) == Some(true)
    }

    /// Returns the default score of every node: zero, or `-INFINITY` in an opt-in cluster.
    pub(crate) fn default_node_score(&self) -> Option<Score> {
        let symmetric = self
            .is_symmetric()
            .or((!self.knows_options()).then_some(true))?;
        Some(if symmetric {
            Score::ZERO
        } else {
            Score::MINUS_INFINITY
        })
    }
}

/// Sets `hidden_by` for the values of one option. `values` must be in Pacemaker's lookup order.
fn mark_overridden(values: &mut [OptionSetting<'_>]) {
    let mut decided = None;
    let mut before: Option<OptionSetting<'_>> = None;
    for value in values {
        let is_repeated = |before: &OptionSetting<'_>| {
            std::ptr::eq(before.set, value.set) && before.setting.name == value.setting.name
        };
        let repeated = before.filter(is_repeated);
        let winner = decided.or_else(|| repeated.map(|first| (first.setting, first.set)));
        value.hidden_by = winner;
        if winner.is_none() {
            before = Some(*value);
            if !value.setting.conditional {
                decided = Some((value.setting, value.set));
            }
        }
    }
}

/// Maps every name of each cluster option to the value that this release uses.
pub(crate) fn index_by_alias<'c>(
    values: &SettingsByName<'c>,
    version: Version,
) -> HashMap<&'static str, Setting<'c>> {
    // `stonith-enabled=false` also gives `fencing-enabled` a value, and the other way round.
    let mut names = Vec::new();
    for option in facts::cluster_options() {
        let aliases = std::iter::once(option.name).chain(option.renamed_to);
        if aliases.clone().any(|name| values.get(name).is_some()) {
            names.extend(aliases);
        }
    }

    let values = names.into_iter().filter_map(|name| {
        let mut spellings = facts::spellings(name, version);
        let value = spellings.find_map(|option| values.get(option.name))?;
        Some((name, value))
    });
    values.collect()
}

/// Returns the property sets in order of precedence.
pub(crate) fn ordered_property_sets<'c>(
    cib: &'c Cib<'c>,
    references: &References<'c>,
) -> LayeredSets<'c> {
    LayeredSets::new(cib.property_sets(), Some(BOOTSTRAP_OPTIONS), references)
}

/// Returns a second pair with the name of the watchdog timeout. The fencer then reads neither, whatever their rules and
/// scores: it searches the CIB for a single match (`fenced_cib.c`).
pub fn repeated_watchdog_timeout<'c>(cluster: &Cluster<'c>) -> Option<&'c NvPair<'c>> {
    let (_, setting) = cluster.watchdog_timeout()?;
    let mut pairs = cluster.cib.property_sets().flat_map(|set| &set.pairs);
    pairs.find(|pair| pair.is_named(setting.name) && !std::ptr::eq(*pair, setting.pair))
}
