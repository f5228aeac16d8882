//! `foreign-operation-default`: the operation defaults contain a resource or cluster setting

use cib_model::cib::{Scope, SetKind};
use cib_model::facts;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "foreign-operation-default",
    area: Area::Operations,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The operation defaults contain a setting of resources or of the cluster",
    why: "From `op_defaults`, Pacemaker reads only options of operations, such as `timeout` and \
          `on-fail`. `resource-stickiness` or `no-quorum-policy` has no effect there, and \
          Pacemaker logs nothing: the value that is set elsewhere applies, or the default.",
    remedy: "Move the setting: meta-attributes of resources to `rsc_defaults`, cluster options to \
             `crm_config`.",
    references: &[
        references::OPERATIONS,
        references::RESOURCES,
        references::CLUSTER_OPTIONS,
    ],
    bad: &[
        Example::new(
            "A meta-attribute of resources",
            r#"<op_defaults>
  <meta_attributes id="op-options">
    <nvpair id="op-options-stickiness" name="«resource-stickiness»" value="100"/>
  </meta_attributes>
</op_defaults>
"#,
        ),
        Example::new(
            "A cluster option",
            r#"<op_defaults>
  <meta_attributes id="op-options">
    <nvpair id="op-options-policy" name="«no-quorum-policy»" value="freeze"/>
  </meta_attributes>
</op_defaults>
"#,
        ),
    ],
    good: &[Example::new(
        "Options of operations",
        r#"<op_defaults>
  <meta_attributes id="op-options">
    <nvpair id="op-options-timeout" name="timeout" value="60s"/>
    <nvpair id="op-options-pending" name="record-pending" value="true"/>
  </meta_attributes>
</op_defaults>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    for held in cx.cluster.scoped_sets() {
        if !matches!(held.holder, Scope::OpDefaults) || held.kind != SetKind::Meta {
            continue;
        }

        for pair in &held.set.pairs {
            let Some(name) = &pair.name else { continue };
            let word = name.as_str();
            let is_own = facts::operation_option(word).is_some()
                || facts::old_meta(facts::MetaOf::Operation, word).is_some();
            let (kind, section) = if is_own {
                continue;
            } else if facts::meta_attribute(word).is_some() {
                ("a meta-attribute of resources", "rsc_defaults")
            } else if facts::cluster_option(word).is_some() {
                ("a cluster option", "crm_config")
            } else {
                continue;
            };
            let message = format!(
                "{} has no effect in the operation defaults: it is {kind}",
                quote_value(word)
            );
            cx.report(
                Finding::for_pair_name(held, pair, message)
                    .help(format!("move the setting to `{section}`")),
            );
        }
    }
}
