//! The settings of a linter.

use std::time::SystemTime;

use super::checks;
use super::document::is_placeholder;
use crate::linter::allow::Allow;
use crate::linter::selector::RuleSelection;
use crate::linter::selector::RuleSelector;
use cib_model::cluster::FencingHistory;
use cib_model::diff::DiffOptions;
use cib_model::facts::{Agent, Platform, Profile, Schema};
use cib_model::input::Companions;
use cib_model::internal::{
    ReleaseOrigin, release_of, set_corosync_release, with_fencing_history, with_hidden_parts,
    with_votes,
};
use cib_model::text::Language;
use cib_model::value::DateTime;
use cib_model::{Cluster, Parsed, Version};
use cib_rules::{Area, ProfileOverride, Rule, Severity};

/// The settings of a [`Linter`](super::Linter): which rules run, and for which kind of cluster.
#[derive(Debug, Clone)]
#[non_exhaustive]
#[expect(
    clippy::struct_excessive_bools,
    reason = "the settings are independent"
)]
pub struct Config {
    /// The Pacemaker release to check for. `None` selects the release that wrote the document, else the newest known.
    pub pacemaker: Option<Version>,
    /// The corosync release to check for. `None` infers it from a package list, the CIB or `corosync.conf`.
    pub corosync: Option<Version>,
    /// The schema to validate against. `None` selects the one that the document names.
    pub schema: Option<&'static Schema>,
    /// The release that the cluster will be upgraded to. Most rules of the category `upgrade` report nothing without
    /// it.
    pub target: Option<Version>,
    /// The platform that the cluster will be upgraded to. Rules then check what it ships and supports. Its Pacemaker
    /// release is the default for [`target`](Self::target).
    pub platform: Option<&'static Platform>,
    /// The current time. `None` skips time-dependent checks, so that a report depends only on the files. An allow with
    /// `expires` then accepts nothing.
    pub now: Option<DateTime>,
    /// The profiles whose vendor recommendations are checked.
    pub profiles: Vec<&'static Profile>,
    /// Metadata of the agents installed on the cluster, which overrides the built-in metadata. If two have the same
    /// name, the first wins.
    pub agents: Vec<Agent>,
    /// The tool whose commands the help shows. `None` selects the tool that printed the configuration.
    pub commands: Option<Language>,
    /// Whether rules also simulate failures in large clusters, which can take seconds.
    pub drill: bool,
    /// The rules that run, in this order.
    pub rules: Vec<&'static Rule>,
    /// The rules that the user has asked for, like `--select`. The fix of an info may disturb a service only if one of
    /// these names its rule. This does not change which [`rules`](Self::rules) run.
    pub selected: Vec<RuleSelector>,
    /// Severity overrides. If several match a rule, the last wins.
    pub severities: Vec<(RuleSelector, Severity)>,
    /// The findings to accept instead of reporting them. If several cover a finding, the first gives the reason.
    pub allows: Vec<Allow>,
    /// Whether the user has no flags and no settings file, as on the web page. The advice then does not offer them.
    pub lacks_options: bool,
    /// The platform that the cluster runs on, if the user has stated it.
    pub(crate) current_platform: Option<&'static Platform>,
    /// The types of the agents that lie beside the configuration. What is known about an agent of that name does not apply.
    pub(crate) shipped_agents: Vec<String>,
    /// Whether the crm files of a folder are one whole cluster.
    pub(crate) has_whole_crm_files: bool,
    /// The node on which a script runs.
    pub(crate) local_node: Option<String>,
    /// Whether the CIB is that of the running cluster.
    pub(crate) is_live: bool,
    /// The phrase for the CIB, if `--live` has read a shadow, a file or another machine.
    pub(crate) other_cib: Option<String>,
    /// The name of the CIB from which ACLs may have removed parts.
    pub(crate) filtered_cib: Option<String>,
    /// What the fencer knows about the attempts to fence the nodes.
    pub(crate) fencer: FencerAnswer,
    /// The patterns of the values that a comparison treats as state.
    pub(crate) ignored_values: Vec<String>,
    /// The team's own checks. One runs if [`rules`](Self::rules) has its rule.
    pub(crate) checks: Vec<checks::Check>,
    /// The team's replacements for values of the profiles.
    pub(crate) overrides: Vec<ProfileOverride>,
}

/// The result of asking the fencer for its history.
#[derive(Debug, Clone, Default)]
#[cfg_attr(
    not(feature = "cli"),
    expect(dead_code, reason = "only the command asks the fencer")
)]
pub(crate) enum FencerAnswer {
    #[default]
    NotAsked,
    Unreadable,
    History(FencingHistory),
}

impl Default for Config {
    /// Returns settings with all rules and no time. [`Config::standard`] has those of the command.
    fn default() -> Self {
        Self {
            pacemaker: None,
            corosync: None,
            schema: None,
            target: None,
            platform: None,
            now: None,
            profiles: Vec::new(),
            agents: Vec::new(),
            commands: None,
            drill: false,
            rules: cib_rules::ALL.to_vec(),
            selected: Vec::new(),
            severities: Vec::new(),
            allows: Vec::new(),
            lacks_options: false,
            current_platform: None,
            has_whole_crm_files: false,
            local_node: None,
            is_live: false,
            other_cib: None,
            filtered_cib: None,
            fencer: FencerAnswer::NotAsked,
            shipped_agents: Vec::new(),
            ignored_values: Vec::new(),
            checks: Vec::new(),
            overrides: Vec::new(),
        }
    }
}

impl Config {
    /// Returns whether the status section counts. A saved one is stale, and counts only if its rules are selected.
    pub(crate) fn checks_status(&self) -> bool {
        self.is_live || self.rules.iter().any(|rule| rule.area == Area::Status)
    }

    /// Returns the settings that the command uses for a file: the current time, and all rules except those about the
    /// status section, which is outdated in a saved CIB.
    pub fn standard() -> Self {
        Self {
            now: Some(system_time()),
            ..Self::for_saved_cib(None)
        }
    }

    /// Returns the settings of `cib-lint --live`: the [standard](Self::standard) ones, and the rules about the status section.
    pub fn live() -> Self {
        Self {
            now: Some(system_time()),
            ..Self::default()
        }
    }

    /// Returns the default settings with a Pacemaker release.
    pub(crate) fn for_release(pacemaker: Option<Version>) -> Self {
        Self {
            pacemaker,
            ..Self::default()
        }
    }

    /// Like [`for_release`](Self::for_release), but the status section does not count.
    pub(crate) fn for_saved_cib(pacemaker: Option<Version>) -> Self {
        Self {
            rules: RuleSelection::default().rules(&[]),
            ..Self::for_release(pacemaker)
        }
    }

    /// States the platform that the cluster runs on. Its Pacemaker release is the default for [`pacemaker`](Self::pacemaker).
    #[must_use]
    pub fn running_on(mut self, platform: Option<&'static Platform>) -> Self {
        self.current_platform = platform;
        self.pacemaker = self.pacemaker.or(platform.map(|platform| platform.release));
        self
    }

    /// Returns the rules that run, and the team's checks that do not. An allow may also name the rest of the catalogue.
    pub(crate) fn known_rules(&self) -> Vec<&'static Rule> {
        let checks = self.checks.iter().map(|check| check.rule);
        self.rules.iter().copied().chain(checks).collect()
    }

    /// Returns the severity that these settings give to all findings of a rule.
    pub(crate) fn configured_severity(&self, rule: &Rule) -> Option<Severity> {
        let mut overrides = self.severities.iter().rev();
        Some(overrides.find(|(choice, _)| choice.covers(rule))?.1)
    }

    /// Returns the release of Pacemaker that the cluster will be upgraded to.
    pub(crate) fn target_release(&self) -> Option<Version> {
        self.target
            .or(self.platform.map(|platform| platform.release))
    }

    /// Interprets a CIB with these settings, and records which corosync release reads its `corosync.conf`.
    pub(crate) fn cluster<'c>(
        &self,
        parsed: &'c Parsed<'c>,
        companions: &Companions<'_>,
    ) -> Cluster<'c> {
        let mut cluster = Cluster::with_agents(parsed, self.pacemaker, &self.agents)
            .at(self.now)
            .with_platform(self.current_platform);
        if let FencerAnswer::History(history) = &self.fencer
            && self.checks_status()
        {
            cluster = with_fencing_history(cluster, history);
        }
        if self.filtered_cib.as_deref() == Some(parsed.source.name()) {
            cluster = with_hidden_parts(cluster);
        }
        for conf in &companions.corosync {
            set_corosync_release(conf, self.corosync, &cluster);
        }

        if !is_placeholder(parsed.source) {
            log::debug!(
                "{}: assuming Pacemaker {} (origin: {})",
                parsed.source.name(),
                cluster.version,
                self.release_origin(&cluster).name()
            );
        }
        with_votes(cluster, companions)
    }

    /// Returns the settings of a comparison.
    pub(crate) fn diff_options(&self) -> DiffOptions {
        let mut options = DiffOptions::default();
        options.pacemaker = self.pacemaker;
        options.local_node.clone_from(&self.local_node);
        options.ignored.clone_from(&self.ignored_values);
        options.now = self.now;
        options.agents.clone_from(&self.agents);
        options
    }

    /// Returns where the release of a cluster with these settings comes from.
    pub(super) fn release_origin(&self, cluster: &Cluster<'_>) -> ReleaseOrigin {
        if self
            .current_platform
            .is_some_and(|platform| self.pacemaker == Some(platform.release))
        {
            return ReleaseOrigin::Platform;
        }
        release_of(cluster.parsed(), self.pacemaker)
            .map_or(ReleaseOrigin::Default, |(_, origin)| origin)
    }
}

/// Returns the current system time.
pub(crate) fn system_time() -> DateTime {
    let epoch = SystemTime::UNIX_EPOCH;
    let seconds = match SystemTime::now().duration_since(epoch) {
        Ok(since) => i64::try_from(since.as_secs()),
        Err(before) => i64::try_from(before.duration().as_secs()).map(|seconds| -seconds),
    };
    DateTime::from_epoch_seconds(seconds.unwrap_or_default())
}
