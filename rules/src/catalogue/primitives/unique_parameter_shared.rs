//! `unique-parameter-shared`: two resources with the same value of a unique parameter

mod exports;

use std::borrow::Cow;
use std::collections::hash_map::Entry;

use cib_model::Span;
use cib_model::cib::Setting;
use cib_model::cluster::{ResolvedPrimitive, ResourceElement};
use cib_model::facts::Agent;
use foldhash::{HashMap, HashMapExt as _};

use crate::assumptions::lower_for_copy;
use crate::finding::{Finding, Subject, quote_masked};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "unique-parameter-shared",
    area: Area::Primitives,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Two resources share the value of a parameter that must be unique",
    why: "Only one resource can own an address, a volume group or a virtual machine. If there are \
          two, both nodes use it at the same time, or the probe of one resource finds what the \
          other has started. Stopping one resource then stops the other. The same applies to two resources for one \
          systemd unit or init script. NFS clients cannot tell two directories with the same `fsid` apart.",
    remedy: "Give each resource its own value, or remove one of them.",
    references: &[references::RESOURCES],
    bad: &[Example::new(
        "The same IP address",
        r#"<configuration>
  <resources>
    <primitive id="vip1" class="ocf" provider="heartbeat" type="IPaddr2">
      <instance_attributes id="vip1-params">
        <nvpair id="vip1-params-1" name="ip" value="192.0.2.1"/>
      </instance_attributes>
    </primitive>
    <primitive id="vip2" class="ocf" provider="heartbeat" type="IPaddr2">
      <instance_attributes id="vip2-params">
        <nvpair id="vip2-params-1" name="ip" value="«192.0.2.1»"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "Instances of one clone",
        r#"<resources>
  <clone id="vip-clone">
    <meta_attributes id="vip-clone-meta">
      <nvpair id="vip-clone-meta-1" name="globally-unique" value="true"/>
    </meta_attributes>
    <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
      <instance_attributes id="vip-params">
        <nvpair id="vip-params-1" name="ip" value="192.0.2.1"/>
      </instance_attributes>
    </primitive>
  </clone>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    uses_agent_metadata: true,
    reports_conflict: true,
    ..Traits::NOT_CORE
};

/// The first resource that uses a combination of unique parameter values.
struct FirstUser<'c> {
    id: &'c str,
    place: Span,
}

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    check_system_services(cx);
    exports::check(cx);
    let mut holders = HashMap::new();
    for resource in cluster.primitives() {
        // Fence devices may share a value if their targets differ.
        let agent = resource.checked_agent();
        let agent = agent.filter(|agent| agent.class() != "stonith");
        let Some(agent) = agent.filter(|_| cluster.is_stopped(resource).is_none()) else {
            continue;
        };

        for (number, group) in agent.unique.iter().enumerate() {
            let Some((values, setting)) = unique_group_values(resource, agent, group) else {
                continue;
            };

            let place = setting.value.span();
            let key = (agent.name.as_ref(), number, values.to_lowercase());
            match holders.entry(key) {
                Entry::Occupied(first) => {
                    let finding = finding(resource, group, setting, first.get());
                    cx.report(lower_for_copy(finding, resource, RULE.severity));
                }
                Entry::Vacant(free) => {
                    let id = resource.id();
                    free.insert(FirstUser { id, place });
                }
            }
        }
    }
}

/// Reports resources that can run the same system service on one node. Its name is all that identifies it.
fn check_system_services(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let mut users = HashMap::new();
    for resource in cluster.resources() {
        let is_bundled = matches!(
            cluster.outermost(resource).element,
            ResourceElement::Bundle(_)
        );
        let primitive = cluster
            .resolved(resource)
            .filter(|it| matches!(it.class(), "systemd" | "lsb" | "service"))
            .filter(|it| !is_bundled && cluster.is_stopped(it).is_none());
        let Some(unit) = primitive.and_then(ResolvedPrimitive::agent) else {
            continue;
        };

        let name = unit.as_str().trim_end_matches(".service");
        let first = *users.entry(name).or_insert(resource);
        let is_for_tests = name.to_lowercase().contains("dummy");
        if first.is(resource)
            || is_for_tests
            || !cluster.knows_constraints()
            || !cluster.share_allowed_node(first, resource)
        {
            continue;
        }

        let id = quote_value(resource.id());
        let unit = quote_value(name);
        let message = format!(
            "{} and {id} both manage the service {unit}: if they share a node, stopping one stops the other",
            quote_value(first.id())
        );
        cx.report(
            Finding::for_resource(resource, resource.span(), message)
                .affects_all("primitive", [first.id(), resource.id()])
                .related(first.span(), "the same service")
                .help(format!(
                    "use a clone, or give {id} its own instance of a template unit"
                )),
        );
    }
}

/// Returns the joined values of a unique group, and its first non-empty setting. Returns `None` if a value is
/// conditional or masked, or if none is set.
fn unique_group_values<'c>(
    resource: &ResolvedPrimitive<'c>,
    agent: &Agent,
    group: &[Cow<'static, str>],
) -> Option<(String, Setting<'c>)> {
    let mut first = None;
    let mut values = Vec::new();
    for name in group {
        let Some(setting) = resource.parameter(name) else {
            // A parameter that is not set has its default.
            let default = agent.parameter(name).and_then(|it| it.default.as_deref());
            values.push(default.unwrap_or_default());
            continue;
        };
        if setting.conditional || setting.is_hidden() {
            return None;
        }

        values.push(setting.value.as_str());
        first = first.or(Some(setting).filter(|setting| !setting.value.as_str().is_empty()));
    }
    Some((values.join("\n"), first?))
}

fn finding(
    resource: &ResolvedPrimitive<'_>,
    group: &[Cow<'static, str>],
    setting: Setting<'_>,
    first: &FirstUser<'_>,
) -> Finding {
    let id = quote_value(resource.id());
    let place = setting.value.span();
    let value = quote_masked(setting.name, setting.value.as_str());
    let others: Vec<_> = group
        .iter()
        .filter(|name| *name != setting.name)
        .map(|name| quote_value(name))
        .collect();
    let others = match &others[..] {
        [] => String::new(),
        others => format!(" (and the same {})", others.join(", ")),
    };
    let message = format!(
        "{} and {id} both have {} set to {value}{others}: only one of them can use it",
        quote_value(first.id),
        quote_value(setting.name),
    );
    let subject = Subject::new("primitive", resource.id());
    let finding = Finding::new(subject, place, message)
        .affects_all("primitive", [first.id, resource.id()])
        .help(format!(
            "give {id} a different {}, or remove {id} if it is a duplicate",
            quote_value(setting.name)
        ));
    if place == first.place {
        finding
    } else {
        finding.related(first.place, "the same value")
    }
}
