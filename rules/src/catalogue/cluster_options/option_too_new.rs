//! `option-too-new`: a cluster option needs a newer Pacemaker release

use cib_model::change::{Change, ChangeTarget};
use cib_model::cib::Attr;
use cib_model::facts::{self, ClusterOption};
use cib_model::{Cluster, Version};

use crate::finding::describe_replacement;
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "option-too-new",
    area: Area::ClusterOptions,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A cluster option needs a newer Pacemaker release",
    why: "Pacemaker silently ignores unknown options. `fencing-enabled=\"false\"` has no effect \
          before Pacemaker 3.0.2, where the option is called `stonith-enabled`. If the nodes run \
          different releases, the effect depends on which of them is the DC. A new name is \
          not reported if the value is in effect anyway.",
    remedy: "Use the name that the release supports, or upgrade all nodes first.",
    references: &[references::CLUSTER_OPTIONS, references::CHANGE_LOG],
    bad: &[
        Example::new(
            "A new name in an old release",
            r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-fencing-timeout" name="«fencing-timeout»" value="150s"/>
  </cluster_property_set>
</crm_config>
"#,
        )
        .for_pacemaker(Version::new(2, 1, 5)),
        Example::new(
            "A new option in an old release",
            r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-pending" name="«node-pending-timeout»" value="2h"/>
  </cluster_property_set>
</crm_config>
"#,
        )
        .for_pacemaker(Version::new(2, 1, 5)),
    ],
    good: &[Example::new(
        "The release supports the options",
        r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-pending" name="node-pending-timeout" value="2h"/>
    <nvpair id="opt-stonith-timeout" name="stonith-timeout" value="150s"/>
  </cluster_property_set>
</crm_config>
"#,
    )
    .for_pacemaker(Version::new(2, 1, 7))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for pair in cluster.cib.property_sets().flat_map(|set| &set.pairs) {
        let Some(name) = &pair.name else { continue };
        let option = facts::cluster_option(name.as_str());
        let Some(option) = option.filter(|option| !option.is_known_to(cluster.version)) else {
            continue;
        };

        let former = former_option(cluster, option);
        if former.is_none() && may_be_supported(option, cluster.version) {
            continue;
        }

        let set = former.and_then(|former| cluster.option(former.name));
        let value = pair.value.as_ref().map_or("", Attr::as_str);
        let is_unknown =
            cib_model::internal::is_hidden(value) || set.is_some_and(|set| set.is_hidden());
        if former.is_some_and(|former| is_unknown || is_in_effect(cluster, former, value)) {
            continue;
        }

        let effect = match former {
            Some(former) => {
                let current = match set {
                    Some(set) => quote_value(set.value.as_str()),
                    None => quote_value(former.default_in(cluster.version).unwrap_or_default()),
                };
                format!(": `{}` is still {current}", former.name)
            }
            None => String::new(),
        };
        let message = format!(
            "{} has no effect in Pacemaker {} (added in {}){effect}",
            quote_value(name.as_str()),
            cluster.version,
            option.since
        );
        // Distributions backport new options to older releases, but not the new names of existing ones.
        let severity = former.map_or(Severity::Info, |_| Severity::Warning);
        let subject = Subject::new("option", name.as_str());
        let mut finding = Finding::new(subject, name.span(), message)
            .severity(severity)
            .help(match former {
                Some(former) => format!("use `{}` instead of `{}`", former.name, option.name),
                None => format!(
                    "remove `{}`, or upgrade Pacemaker on all nodes",
                    option.name
                ),
            });
        if let (Some(former), None) = (former, set) {
            // Activating the ignored value could disable fencing or stop all resources, so the user must decide.
            let mut edits = cluster.edits();
            edits.set(name, former.name);
            let title = describe_replacement(name.as_str(), former.name);
            finding = finding.fix(Fix::new(Safety::Manual, title, edits));
        } else if former.is_none() {
            finding = finding.change(Change::unset(ChangeTarget::ClusterOptions, name.as_str()));
        }
        cx.report(finding);
    }
}

/// Returns whether the option already has this value, by its setting or by default.
fn is_in_effect(cluster: &Cluster<'_>, option: &ClusterOption, value: &str) -> bool {
    let read = |text| option.read(text, cluster.version);
    let current = cluster.option(option.name).map(|set| set.value.as_str());
    let current = current.or(option.default_in(cluster.version));
    current == Some(value) || (read(value).is_some() && read(value) == current.and_then(read))
}

/// Returns whether a cluster may support an option although its release is too old: Pacemaker wrote the option itself,
/// or the option is new in the next release (a build between two releases reports the earlier version).
fn may_be_supported(option: &ClusterOption, release: Version) -> bool {
    let patch = release.patch.saturating_add(1);
    option.by_cluster || option.since <= Version::new(release.major, release.minor, patch)
}

/// Returns the equivalent option under a name that the cluster's release supports.
fn former_option(cluster: &Cluster<'_>, option: &ClusterOption) -> Option<&'static ClusterOption> {
    facts::spellings(option.name, cluster.version).next()
}
