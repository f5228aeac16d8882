//! `default-among-options`: a resource or operation default among the cluster options

use cib_model::Cluster;
use cib_model::change::{Change, ChangeTarget};
use cib_model::facts::{self, MetaKind};

use crate::prelude::*;
use crate::shared::move_meta::suspends;

pub(crate) const RULE: Rule = Rule {
    id: "default-among-options",
    area: Area::ClusterOptions,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A default for resources or operations is set as a cluster option",
    why: "Pacemaker reads `resource-stickiness`, `migration-threshold` and other meta-attributes \
          only from resources and `rsc_defaults`, and options such as `timeout` only from \
          operations and `op_defaults`. Among the cluster options it silently ignores them: \
          resources move back after a failure, or the cluster retries them on the same node \
          forever.",
    remedy: "Set it in `rsc_defaults`: `pcs resource defaults update NAME=VALUE`, or `crm configure \
          rsc_defaults NAME=VALUE`. Set options of operations in `op_defaults`.",
    references: &[references::CLUSTER_OPTIONS, references::RESOURCES],
    bad: &[
        Example::new(
            "`resource-stickiness` as a cluster option",
            r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-stickiness" name="«resource-stickiness»" value="100"/>
  </cluster_property_set>
</crm_config>
"#,
        ),
        Example::new(
            "A misspelt `migration-threshold`",
            r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-threshold" name="«migration_threshold»" value="3"/>
  </cluster_property_set>
</crm_config>
"#,
        ),
    ],
    good: &[Example::new(
        "The default timeout in `op_defaults`",
        r#"<op_defaults>
  <meta_attributes id="op-options">
    <nvpair id="op-options-timeout" name="timeout" value="60s"/>
  </meta_attributes>
</op_defaults>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for pair in cluster.cib.property_sets().flat_map(|set| &set.pairs) {
        let Some(name) = &pair.name else { continue };
        let Some(default) = misplaced_default(cluster, name.as_str()) else {
            continue;
        };

        let message = format!(
            "{} is not a cluster option: {}",
            quote_value(name.as_str()),
            default.effect
        );
        let subject = Subject::new("option", name.as_str());
        let help = format!("set `{}` in `{}`", default.name, default.section);
        let mut finding = Finding::new(subject, name.span(), message).help(help);
        if let Some(value) = pair.value.as_ref().filter(|_| !default.is_set) {
            let removal = Change::unset(ChangeTarget::ClusterOptions, name.as_str());
            let change = Change::set(default.among, default.name, value.as_str());
            finding = finding
                .fix_if(!suspends(default.name), change)
                .change(removal);
        }
        cx.report(finding);
    }
}

/// The default that a cluster option was meant to be.
struct MisplacedDefault {
    name: &'static str,
    section: &'static str,
    among: ChangeTarget,
    /// Whether the section has this default already.
    is_set: bool,
    /// What applies instead.
    effect: String,
}

fn misplaced_default(cluster: &Cluster<'_>, name: &str) -> Option<MisplacedDefault> {
    if let Some(meta) = cluster.suggest_resource_default(name) {
        let set = cluster.default_meta(meta.name);
        let value = match set.filter(|set| !set.is_hidden()) {
            Some(set) => Some(set.value.as_str()),
            None => meta.default_of(MetaKind::Defaults),
        };
        return Some(MisplacedDefault {
            name: meta.name,
            section: "rsc_defaults",
            among: ChangeTarget::ResourceDefaults,
            is_set: set.is_some(),
            effect: match value {
                Some(value) => format!("`{}` stays {}", meta.name, quote_value(value)),
                None => "it changes no resource".to_owned(),
            },
        });
    }

    // The remaining operation attributes identify an operation, and cannot have defaults.
    let option = facts::operation_option(name).filter(|option| !option.only_attribute)?;
    Some(MisplacedDefault {
        name: option.name,
        section: "op_defaults",
        among: ChangeTarget::OperationDefaults,
        is_set: cluster.default_operation_meta(option.name).is_some(),
        effect: option.unset.unwrap_or("it changes no operation").to_owned(),
    })
}
