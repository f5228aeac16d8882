//! Collects information about a CIB besides its findings.

use std::collections::BTreeSet;

use cib_model::input::Companions;
use cib_model::internal::{ReleaseOrigin, RollingUpgrade, in_key_order};
use cib_model::secrets::Secrets;
use cib_model::text::{Language, SyntaxError, prose_list, quote_value};
use cib_model::{Cluster, SourceFile, Span, Version};
use cib_rules::internal::{Skip, ids};
use cib_rules::{Area, Rule};
use foldhash::{HashMap, HashSet};

use super::core_checks::verdict::NodeVerdict;
use super::document::is_placeholder;
use super::review::Review;
use super::review::machines::ClusterMachines;
use super::{Config, Linter};
use crate::report::core_outcome::CoreOutcomes;
use crate::report::identity::Identity;
use crate::report::not_checked::{Cause, NotChecked, Topic, syntax, unjudged};
use crate::report::profile_hint::profile_hint;

/// The identity of a cluster, and the parts of its CIB that were not checked.
#[derive(Default)]
pub(super) struct CibSurvey {
    pub(super) identity: Identity,
    pub(super) machines: ClusterMachines,
    pub(super) release: Option<(Version, ReleaseOrigin)>,
    pub(super) profile_note: Option<String>,
    /// The tool whose syntax the CIB uses. `None` for XML.
    pub(super) language: Option<Language>,
    /// The value of `cib-last-written`.
    pub(super) last_written: Option<String>,
    pub(super) offline_nodes: BTreeSet<String>,
    /// Both ends of the upgrade that is checked, such as "from Pacemaker 2.1.5 to Pacemaker 3.0.0".
    pub(super) upgrade: Option<String>,
    pub(super) rolling_upgrade: Option<RollingUpgrade>,
    /// The results of the core checks, apart from the findings. `None` if they are not wanted.
    pub(super) core: Option<CoreOutcomes>,
    pub(super) verdicts: Vec<NodeVerdict>,
    /// The areas in which the cluster has something, and no rule gave up.
    pub(super) areas: Vec<Area>,
    /// The part of the budget that trials have used.
    pub(super) work: usize,
    unread: Vec<(Cause, Span, String)>,
    pub(super) unjudged: Vec<NotChecked>,
}

impl CibSurvey {
    /// Records text that could not be read.
    pub(super) fn add_unread(&mut self, cause: Cause, span: Span, message: &str) {
        self.unread.push((cause, span, message.to_owned()));
    }

    pub(super) fn add_syntax_errors<'f>(
        &mut self,
        cause: Cause,
        flaws: impl IntoIterator<Item = &'f SyntaxError>,
    ) {
        for flaw in flaws {
            self.unread.push((cause, flaw.span, flaw.message.clone()));
        }
    }

    /// Records the reasons why one of the team's own checks could not decide.
    pub(super) fn add_undecided(
        &mut self,
        rule: &Rule,
        reasons: &[String],
        cluster: &Cluster<'_>,
        companions: &Companions<'_>,
    ) {
        let more = match reasons.iter().collect::<HashSet<_>>().len() {
            0 => return,
            1 => String::new(),
            all => format!(" (and {} more)", all - 1),
        };
        // Without a CIB, the cluster is a placeholder that has no name.
        let sources = companions.corosync.iter().map(|conf| conf.source);
        let mut names = [cluster.parsed().source]
            .into_iter()
            .chain(sources)
            .map(SourceFile::name);
        if let Some(file) = names.find(|name| !name.is_empty()) {
            let message = format!("`{}`, because {}{more}", rule.id, reasons[0]);
            self.unjudged
                .push(NotChecked::new(Cause::Check, file, message));
        }
    }

    /// Records the identity of the cluster, and what the enabled rules cannot check in it.
    pub(super) fn inspect(
        &mut self,
        file: &str,
        cluster: &Cluster<'_>,
        companions: &Companions<'_>,
        linter: &Linter,
    ) {
        self.identity = Identity::from_cib(cluster.cib).with_name_from(companions);
        self.release = Some((cluster.version, linter.config.release_origin(cluster)));
        let profiles = linter
            .config
            .profiles
            .iter()
            .map(|profile| format!("`{}`", profile.name));
        self.profile_note = match profiles.len() {
            0 if linter.config.lacks_options => None,
            0 => profile_hint(cluster),
            _ => Some(format!(
                "checked with the recommendations of {}",
                prose_list(profiles, "and")
            )),
        };
        let written = cluster.cib.cib_last_written.as_ref();
        self.last_written = written.map(|time| time.as_str().to_owned());
        self.offline_nodes = unjudged::offline_nodes(cluster);
        self.upgrade = describe_upgrade(cluster, &linter.config);
        self.rolling_upgrade = linter
            .config
            .target_release()
            .map(|target| RollingUpgrade::of(cluster, companions, target, linter.config.platform));
        if let Some(platform) = linter.config.platform {
            self.unjudged
                .extend(unjudged::unlisted_agents(file, cluster, platform));
        }
        self.unjudged.extend(unjudged::variables(file, cluster));
        if !linter.is_enabled(ids::RESOURCE_FAILED) {
            let status = unjudged::status(file, cluster, linter.config.now);
            self.unjudged.extend(status);
        }
        if linter.is_enabled(ids::NODE_WITHOUT_FENCING) {
            self.unjudged.extend(unjudged::nodes(file, cluster));
        }
        self.unjudged.extend(unjudged::filtered(file, cluster));
        self.unjudged.extend(unjudged::assumed(file, cluster));
        self.unjudged.extend(unjudged::plug_order(file, cluster));
        self.unjudged.extend(unjudged::sbd_devices(file, cluster));
        self.unjudged.extend(unjudged::time_zone(file, cluster));
        self.unjudged.extend(unjudged::script(file, cluster));
        self.unjudged.extend(unjudged::constraints(file, cluster));
        self.unjudged.extend(unjudged::set_order(file, cluster));
        if linter.is_enabled(ids::PARAMETER_UNKNOWN) {
            let agents = unjudged::agents(file, cluster, &["ocf", "stonith"]);
            self.unjudged.extend(agents);
        }
    }

    /// Adds all that was collected about `source` to the review of the cluster with this main file.
    pub(super) fn add_to(
        self,
        review: &mut Review,
        main_file: usize,
        source: &SourceFile,
        secrets: &Secrets<'_>,
    ) {
        let Some(id) = review.report.files[main_file].cluster else {
            return;
        };
        for mut entry in self.entries(source, secrets) {
            entry.cluster = Some(id);
            review.not_checked.push(entry);
        }

        let has_cib = !is_placeholder(source);
        if has_cib || review.upgrades.is_empty() {
            review.upgrades.extend(self.upgrade);
            review.rolling_upgrades.extend(self.rolling_upgrade);
        }
        if has_cib {
            review.report.files[main_file].fingerprints.language = self.language;
        }

        let result = review.cluster_mut(id);

        if let Some(core) = self.core {
            result.preliminary_checks = Some(core.redacted(secrets));
            result.verdicts = self.verdicts;
            for verdict in &mut result.verdicts {
                verdict.redact(secrets);
            }
            result.areas = self.areas;
            result.work = self.work;
        }
        if has_cib {
            result.identity = self.identity.redacted(secrets).with_inventory_of(source);
            result.machines = self.machines.redacted(secrets);
            result.release = self.release;
            result.profile_note = self.profile_note;
            result.offline_nodes = self.offline_nodes;
            result.last_written = self.last_written;
            if let Some(time) = &mut result.last_written {
                secrets.hide_in_value(time);
            }
        }
    }

    /// Records the rules that gave up, with one entry for each reason.
    pub(super) fn add_skips(&mut self, file: &str, skips: &[(&'static Rule, Skip)]) {
        let mut by_reason: HashMap<_, BTreeSet<_>> = HashMap::default();
        for (rule, skip) in skips {
            // The reason can quote a value.
            log::debug!("{file}: the rule {} gave up", rule.id);
            self.areas.retain(|area| *area != rule.area);
            by_reason
                .entry((&skip.reason, skip.help, skip.is_limit))
                .or_default()
                .insert(rule.id);
        }

        for ((reason, help, is_limit), rules) in in_key_order(by_reason) {
            let mut entry = if rules.contains(ids::SCHEMA_UNKNOWN) {
                NotChecked::new(
                    Cause::Rule,
                    file,
                    format!("recent changes, because {reason}"),
                )
                .about(Topic::NewerRelease)
            } else {
                let rules = prose_list(rules.into_iter().map(quote_value), "and");
                NotChecked::new(Cause::Rule, file, format!("{rules}, because {reason}"))
            };
            if is_limit {
                entry.topic = Topic::Limit;
            }
            entry.help = Some(help.to_owned());
            entry.skip_reason = Some(reason.clone());
            self.unjudged.push(entry);
        }
    }

    /// Returns the `not_checked` entries, with secrets redacted.
    fn entries(&self, source: &SourceFile, secrets: &Secrets<'_>) -> Vec<NotChecked> {
        let unread = self.unread.iter().map(|(cause, span, message)| NotChecked {
            cause: *cause,
            ..syntax::entry_at(source, *span, message, secrets)
        });
        let unjudged = self
            .unjudged
            .iter()
            .cloned()
            .map(|entry| entry.redacted(secrets));
        unread.chain(unjudged).collect()
    }
}

/// Names the cluster's release and the target of its upgrade. `None` if no upgrade is checked.
fn describe_upgrade(cluster: &Cluster<'_>, config: &Config) -> Option<String> {
    let release = config.target_release()?;
    let target = match config.platform {
        Some(platform) => format!("{} (Pacemaker {release})", platform.title),
        None => format!("Pacemaker {release}"),
    };
    Some(if cluster.surely_runs(cluster.version) {
        format!("from Pacemaker {} to {target}", cluster.version)
    } else {
        format!("from an unknown release to {target}")
    })
}
