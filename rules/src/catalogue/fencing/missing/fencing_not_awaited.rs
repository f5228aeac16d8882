//! `fencing-not-awaited`: a resource can start before a lost node is fenced

use cib_model::cib::{Attr, Resource};
use cib_model::cluster::ResolvedPrimitive;
use foldhash::HashSet;

use crate::prelude::*;
use crate::shared::single_node::is_single_node;
use crate::shared::storage::is_storage;

pub(crate) const RULE: Rule = Rule {
    id: "fencing-not-awaited",
    area: Area::Fencing,
    category: Category::Safety,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A resource can start before a lost node is fenced",
    why: "With `requires=nothing` or `requires=quorum`, Pacemaker starts a resource on another node while the \
          lost node may still run it. An address then answers from two nodes, and a virtual machine writes to \
          its disk twice. As a resource default, the setting applies to every resource.",
    remedy: "Remove `requires`. Set it only on resources that can safely run twice, such as fence devices and \
          clones without data.",
    references: &[references::RESOURCES],
    bad: &[Example::new(
        "A default for all resources",
        r#"<configuration>
  <resources><primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"/></resources>
  <rsc_defaults>
    <meta_attributes id="defaults"><nvpair id="requires" name="requires" value="«quorum»"/></meta_attributes>
  </rsc_defaults>
</configuration>
"#,
    )],
    good: &[Example::new(
        "Resources wait for fencing",
        r#"<configuration>
  <resources><primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"/></resources>
  <rsc_defaults>
    <meta_attributes id="defaults"><nvpair id="requires" name="requires" value="fencing"/></meta_attributes>
  </rsc_defaults>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::None)
};

/// Agents whose resources do harm when they run twice.
const SINGLE_INSTANCE: [&str; 7] = [
    "IPaddr",
    "IPaddr2",
    "IPv6addr",
    "VirtualDomain",
    "Xen",
    "lxc",
    "lxd-container",
];

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    if cluster.fencing_enabled() == Some(false) || is_single_node(cx) {
        return;
    }

    let not_waiting = cluster.primitives().iter().filter_map(|primitive| {
        let setting = cluster.meta(primitive, "requires")?;
        let skips_fencing = matches!(setting.value.as_str(), "nothing" | "quorum");
        (skips_fencing && !setting.conditional).then_some((primitive, setting))
    });
    // `storage-used-before-fencing` reports the settings that affect storage.
    let storage = not_waiting
        .clone()
        .filter(|(primitive, _)| is_storage(cluster, primitive));

    let reported: HashSet<_> = storage.map(|(_, setting)| setting.value.span()).collect();
    let mut findings = Vec::new();
    for (primitive, setting) in not_waiting {
        let is_own = {
            let mut sets = primitive.primitive.meta_attributes.iter();
            sets.any(|set| {
                set.pairs
                    .iter()
                    .any(|pair| std::ptr::eq(pair, setting.pair))
            })
        };
        if !must_run_once(primitive, is_own) || reported.contains(&setting.value.span()) {
            continue;
        }

        let message = format!(
            "{} has `requires` set to {}, so it can start elsewhere while it is still running on a lost node",
            quote_value(primitive.id()),
            quote_value(setting.value.as_str())
        );
        let subject = Subject::new("primitive", primitive.id());
        let help = "remove `requires`";
        let finding = Finding::new(subject, setting.value.span(), message).help(help);
        findings.push(finding.fix_by_removing(cluster, setting.pair, Safety::Unsafe));
    }
    cx.report_once_per_value(findings);
}

/// Returns whether two running copies of the resource would do harm. A `requires` on the primitive itself is
/// deliberate, so then only the agents in [`SINGLE_INSTANCE`] count.
fn must_run_once(primitive: &ResolvedPrimitive<'_>, is_own_setting: bool) -> bool {
    let agent = primitive.agent().map_or("", Attr::as_str);
    let is_service = primitive.class() != "stonith" && agent != "remote";
    let is_cloned = primitive
        .container
        .is_some_and(|it| !matches!(it, Resource::Group(_)));
    !is_cloned && (SINGLE_INSTANCE.contains(&agent) || (is_service && !is_own_setting))
}
