//! `parameter-missing`: a resource is missing a required parameter

use cib_model::change::{Change, ChangeTarget};

use crate::assumptions::lower_for_copy;
use crate::prelude::*;
use crate::shared::sibling_agents::{self, Equivalent};
use crate::shared::{agents, parameters};

pub(crate) const RULE: Rule = Rule {
    id: "parameter-missing",
    area: Area::Primitives,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A resource is missing a required parameter",
    why: "Pacemaker accepts the resource, but the agent refuses to work without the parameter. The \
          resource does not start on any node, and a fence device cannot fence.",
    remedy: "Add the parameter. `crm_resource --show-metadata AGENT` describes it. If your agent \
             works without it, pass its metadata with `--agents`.",
    references: &[
        references::RESOURCES,
        references::FENCING,
        references::AGENT_API,
    ],
    bad: &[Example::new(
        "No IP address",
        r#"<resources>
  <primitive id="«vip»" class="ocf" provider="heartbeat" type="IPaddr2">
    <instance_attributes id="vip-params">
      <nvpair id="vip-nic" name="nic" value="eth0"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "The parameter is set on the clone",
        r#"<resources>
  <clone id="fencing">
    <instance_attributes id="fencing-params">
      <nvpair id="fencing-uri" name="hypervisor_uri" value="lxc+ssh://root@192.168.122.1/"/>
    </instance_attributes>
    <primitive id="fence-node1" class="stonith" type="external/libvirt">
      <instance_attributes id="fence-node1-params">
        <nvpair id="fence-node1-hostlist" name="hostlist" value="node1"/>
      </instance_attributes>
    </primitive>
  </clone>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    checks_any_resource: true,
    uses_agent_metadata: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::DeviceFails)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for primitive in cluster.primitives() {
        let Some(agent) = primitive.checked_agent() else {
            continue;
        };

        let missing = cluster.missing_parameters(primitive);
        if missing.is_empty() {
            continue;
        }

        let settings = primitive.parameters();
        let mut intended_names = Vec::new();
        for setting in settings {
            if primitive.reads(setting.name) == Some(false) {
                let equivalent = sibling_agents::equivalent(cluster, primitive, setting);
                let translated = equivalent.as_ref().and_then(Equivalent::name);
                intended_names.extend(translated.or_else(|| agent.meant_by(setting.name)));
            }
        }

        // `parameter-unknown` reports a misspelt parameter, and one of a similar agent.
        let is_absent =
            |group: &&Vec<&str>| !group.iter().any(|name| intended_names.contains(name));
        let absent: Vec<_> = missing.iter().filter(is_absent).collect();
        if absent.is_empty() || parameters::misnamed_required_parameter(cx, primitive).is_some() {
            continue;
        }

        let id = quote_value(primitive.id());
        let names = describe_missing(&absent);
        let is_one = absent.len() == 1 || common_alternative(&absent).is_some();
        let them = if is_one { "it" } else { "them" };
        let message = format!(
            "{} is missing {names}: its agent {} cannot work without {them}",
            agents::describe_resource(primitive),
            quote_value(&primitive.agent_name())
        );
        let subject = Subject::new("primitive", primitive.id());
        let help = format!("set {names} on {id}");
        let finding = Finding::new(subject, primitive.span(), message)
            .affects_all(
                "parameter",
                absent.iter().filter_map(|names| names.first().copied()),
            )
            .help(help);
        if let Some(login) = cluster.possible_login(primitive) {
            let login = quote_value(login);
            let mut finding = finding.severity(Severity::Warning).uncertain().help(format!(
                "check with `cib-lint --installed-agents` on a node that the agent supports {login}; otherwise set {names} on {id}"
            ));
            finding.message = format!(
                "{}, unless a newer version accepts {login}",
                finding.message
            );
            cx.report(parameters::mark_missing(cluster, &["password"], finding));
            continue;
        }

        let mut finding = lower_for_copy(finding, primitive, RULE.severity);
        let needed: Vec<_> = match common_alternative(&absent) {
            Some(common) => vec![common],
            None => absent
                .iter()
                .filter_map(|group| group.first().copied())
                .collect(),
        };
        if primitive.class() == "stonith" {
            let mut edits = cluster.edits();
            let pair = |name| format!(r#"<nvpair name="{name}" value="****"/>"#);
            let pairs: String = needed.iter().map(pair).collect();
            let set = format!("<instance_attributes>{pairs}</instance_attributes>");
            edits.append(primitive.primitive.place, set);
            finding.correction = edits.finish();
            finding = parameters::mark_missing(cluster, &needed, finding);
        }
        cx.report(needed.into_iter().fold(finding, |finding, name| {
            let parameters = ChangeTarget::Parameters(primitive.id().to_owned());
            finding.change(Change::fill(parameters, name))
        }));
    }
}

/// Returns a parameter that alone satisfies all these groups, each of which has other alternatives too.
fn common_alternative<'n>(groups: &[&Vec<&'n str>]) -> Option<&'n str> {
    let (first, others) = groups.split_first()?;
    let is_in_all = |name: &&&str| others.iter().all(|group| group.contains(*name));
    let common = *first.iter().find(is_in_all)?;
    let is_another_way = !others.is_empty() && groups.iter().all(|group| group.len() > 1);
    is_another_way.then_some(common)
}

fn describe_missing(groups: &[&Vec<&str>]) -> String {
    if let Some(common) = common_alternative(groups) {
        return quote_value(common);
    }
    let groups: Vec<_> = groups
        .iter()
        .map(|group| describe_missing_group(group))
        .collect();
    join_with_and(&groups)
}

fn join_with_and(parts: &[String]) -> String {
    match parts {
        [] => String::new(),
        [only] => only.clone(),
        [first, last] => format!("{first} and {last}"),
        [most @ .., last] => format!("{}, and {last}", most.join(", ")),
    }
}

/// Describes a missing group of alternative parameters: "`a`" or "`a` (or `b`)".
fn describe_missing_group(names: &[&str]) -> String {
    match names {
        [] => String::new(),
        [only] => quote_value(only),
        [first, others @ ..] => format!(
            "{} (or {})",
            quote_value(first),
            join_quoted(others, " or ")
        ),
    }
}

fn join_quoted(names: &[&str], between: &str) -> String {
    let names: Vec<_> = names.iter().map(|name| quote_value(name)).collect();
    names.join(between)
}
