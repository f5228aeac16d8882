//! `parameter-empty`: a parameter with an empty value

use cib_model::Cluster;
use cib_model::cib::{Attr, NvPair, SetKind, Setting};
use cib_model::internal::{is_needed, plug_names};
use foldhash::{HashSet, HashSetExt as _};

use crate::finding::{Finding, describe_scope};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "parameter-empty",
    area: Area::Primitives,
    category: Category::Style,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A parameter of an agent has an empty value",
    why: "The agent receives an empty value. Some agents treat it as not set and use the default; \
          others use it as it is, and fail or work without the setting. A shell agent that \
          requires the parameter refuses to start. Often the administrator wanted to remove the \
          parameter.",
    remedy: "Remove the parameter, or give it a value.",
    references: &[references::RESOURCES],
    bad: &[
        Example::new(
            "An empty value",
            r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <instance_attributes id="db-params">
      <nvpair id="db-params-1" name="«config»" value=""/>
    </instance_attributes>
  </primitive>
</resources>
"#,
        ),
        Example::new(
            "An empty value for a required parameter",
            r#"<resources>
  <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
    <instance_attributes id="vip-params">
      <nvpair id="vip-ip" name="«ip»" value=""/>
    </instance_attributes>
  </primitive>
</resources>
"#,
        ),
    ],
    good: &[Example::new(
        "A value",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <instance_attributes id="db-params">
      <nvpair id="db-params-1" name="config" value="/etc/db.conf"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Error],
    uses_agent_metadata: true,
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let mut needed = None;
    let plugs = rejected_plugs(cx);
    for held in cx.cluster.scoped_sets() {
        if held.kind != SetKind::Instance || held.holder.meta_kind().is_none() {
            continue;
        }

        for pair in &held.set.pairs {
            let is_empty = pair
                .value
                .as_ref()
                .is_some_and(|value| value.as_str().is_empty());
            let name = pair.name.as_ref().map_or("", Attr::as_str);
            if !is_empty || name.is_empty() {
                continue;
            }

            let [needed, of_devices] = needed.get_or_insert_with(|| {
                ["ocf", "stonith"].map(|class| empty_required_pairs(cx.cluster, class))
            });
            // `fence-parameter-rejected` and `hypervisor-uri-malformed` report these.
            if of_devices.contains(&std::ptr::from_ref(pair))
                || plugs.contains(&std::ptr::from_ref(pair))
            {
                continue;
            }

            let is_needed = needed.contains(&std::ptr::from_ref(pair));
            let quoted = quote_value(name);
            let (effect, severity, help) = if is_needed {
                (
                    ": its agent requires a value",
                    Severity::Error,
                    format!("give {quoted} a value"),
                )
            } else {
                (
                    "",
                    Severity::Info,
                    format!("remove {quoted}, or give it a value"),
                )
            };
            let message = format!(
                "the parameter {quoted} of {} is empty{effect}",
                describe_scope(held.holder)
            );
            let finding = Finding::for_pair_name(held, pair, message)
                .severity(severity)
                .help(help);
            cx.report(if is_needed {
                finding
            } else {
                finding.fix_by_removing(cx.cluster, pair, Safety::Unsafe)
            });
        }
    }
}

/// Returns the plugs with a defect. To remove one would be to guess that the machine has the name of its node.
fn rejected_plugs<'c>(cx: &Context<'c>) -> HashSet<*const NvPair<'c>> {
    let mut plugs = HashSet::new();
    for (device, setting, _) in cx.connection_defects().iter() {
        if plug_names(device.agent()).contains(&setting.name) {
            plugs.insert(std::ptr::from_ref(setting.pair));
        }
    }
    plugs
}

/// Returns the empty pairs that an agent of this class requires, and does not get under another name.
fn empty_required_pairs<'c>(cluster: &Cluster<'c>, class: &str) -> HashSet<*const NvPair<'c>> {
    let mut needed = HashSet::new();
    let primitives = cluster.primitives().iter();
    for primitive in primitives.filter(|primitive| primitive.class() == class) {
        let Some(agent) = primitive.known_agent() else {
            continue;
        };

        let settings = primitive.parameters();
        let is_empty = |setting: &&Setting<'_>| setting.value.as_str().is_empty();
        let full = settings.iter().filter(|setting| !is_empty(setting));
        let filled: Vec<_> = full.map(|setting| setting.name).collect();
        let needs = |setting: &&Setting<'_>| is_needed(agent, setting.name, &filled);
        let empty = settings.iter().filter(is_empty).filter(needs);
        needed.extend(empty.map(|setting| std::ptr::from_ref(setting.pair)));
    }
    needed
}
