//! `setting-in-wrong-set`: a resource setting is in the wrong place

mod devices;
mod operations;

use cib_model::change::{Change, ChangeTarget};
use cib_model::cib::{NvPair, ScopedSet, SetKind};
use cib_model::{Version, facts};

use crate::finding::{Finding, describe_scope};
use crate::prelude::*;
use crate::shared::move_meta::suspends;

/// The first release that does not read meta-attributes from the parameters (`lib/pengine/complex.c`).
const SEPARATE_SETS_SINCE: Version = Version::new(1, 1, 13);

pub(crate) const RULE: Rule = Rule {
    id: "setting-in-wrong-set",
    area: Area::Primitives,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A resource setting is in the wrong place",
    why: "Pacemaker reads meta-attributes only from `<meta_attributes>`. Among the parameters they \
          go to the agent, which does not know them: `target-role`, for example, does not stop the \
          resource. Pacemaker also ignores options of operations and of the cluster among the \
          meta-attributes of a resource. A parameter of a fence device has no effect anywhere but among \
          its parameters. `crm` stores every name that follows `op` in that operation. No tool reports this, and the default applies.",
    remedy: "Move the setting: meta-attributes to `<meta_attributes>`, options of operations to \
             the `<op>`, cluster options to `<crm_config>`. In `crm`, write `params` or `meta` before \
             the setting.",
    references: &[
        references::RESOURCES,
        references::OPERATIONS,
        references::CLUSTER_OPTIONS,
    ],
    bad: &[Example::new(
        "A meta-attribute among the parameters",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <instance_attributes id="db-params">
      <nvpair id="db-params-1" name="«target-role»" value="Stopped"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "Valid parameters of an agent",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <instance_attributes id="db-params">
      <nvpair id="db-params-1" name="timeout" value="60"/>
      <nvpair id="db-params-2" name="priority" value="high"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    has_uncertain_warnings: true,
    has_fix: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::DeviceFails)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for held in cluster.scoped_sets() {
        for pair in &held.set.pairs {
            cx.report_if(devices::check_pair(cluster, held, pair));
            if held.holder.meta_kind().is_some() {
                cx.report_if(finding(held, pair, cluster.version).map(Finding::not_core));
            }
        }
    }
    operations::check(cx);
}

fn finding(held: ScopedSet<'_>, pair: &NvPair<'_>, release: Version) -> Option<Finding> {
    let name = pair.name.as_ref()?.as_str();
    let (kind, place, target) = match held.kind {
        SetKind::Instance if facts::is_meta_attribute_alone(name) => {
            ("a meta-attribute", "a parameter", "to the meta-attributes")
        }
        SetKind::Meta if facts::meta_attribute(name).is_some() => return None,
        SetKind::Meta if facts::is_option_of_operations(name) => (
            "an operation option",
            "a meta-attribute",
            "to the operation it is meant for or to `op_defaults`",
        ),
        SetKind::Meta if facts::cluster_option(name).is_some() => (
            "a cluster option",
            "a meta-attribute",
            "to the cluster options",
        ),
        _ => return None,
    };
    let (severity, when) = if held.kind == SetKind::Instance && release < SEPARATE_SETS_SINCE {
        (Severity::Info, " in Pacemaker 1.1.13 and later")
    } else {
        (Severity::Warning, "")
    };
    let message = format!(
        "{} has no effect as {place} of {}{when}: it is {kind}",
        quote_value(name),
        describe_scope(held.holder)
    );
    let finding = Finding::for_pair_name(held, pair, message)
        .severity(severity)
        .help(format!(
            "move {} {target}, or remove it if you do not want it to apply",
            quote_value(name)
        ));
    let (Some(ChangeTarget::Parameters(id)), Some(value)) = (ChangeTarget::of(held), &pair.value)
    else {
        return Some(finding);
    };

    let goes = Change::unset(ChangeTarget::Parameters(id.clone()), name);
    let comes = Change::set(ChangeTarget::MetaAttributes(id), name, value.as_str());
    Some(finding.change(goes).fix_if(!suspends(name), comes))
}
