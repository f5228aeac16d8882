//! `fence-device-prefers-target`: a fence device prefers its own target, or can run only there

use cib_model::Span;
use cib_model::change::Change;
use cib_model::cib::Location;
use cib_model::cluster::OnOwnTarget;
use cib_model::facts::FenceAgent;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-device-prefers-target",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A fence device prefers its own target, or can run only there",
    why: "A failed node cannot fence itself. A device with a positive score for its target is monitored from \
          there, and starts elsewhere only while the target is already being fenced. If the device can run \
          only on its target, no other node can use it, and the target is not fenced.",
    remedy: "Reverse the constraint: ban the device from its target with the score -INFINITY, and allow it on all \
          other nodes.",
    references: &[references::FENCING, references::CONSTRAINTS],
    bad: &[Example::new(
        "`fence-node1` runs on `node1`",
        r#"<configuration>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="fence-node1" class="stonith" type="fence_xvm">
      <instance_attributes id="fence-node1-params">
        <nvpair id="fence-node1-pcmk_host_list" name="pcmk_host_list" value="node1"/>
      </instance_attributes>
    </primitive>
  </resources>
  <constraints>
    <rsc_location id="on-node1" rsc="fence-node1" node="node1" score="«INFINITY»"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "`fence-node1` is banned from `node1`",
        r#"<configuration>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="fence-node1" class="stonith" type="fence_xvm">
      <instance_attributes id="fence-node1-params">
        <nvpair id="fence-node1-pcmk_host_list" name="pcmk_host_list" value="node1"/>
      </instance_attributes>
    </primitive>
  </resources>
  <constraints>
    <rsc_location id="ban-node1" rsc="fence-node1" node="node1" score="-INFINITY"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::core(CoreCheck::SelfFencing, FencingEffect::None)
};

fn check(cx: &mut Context<'_>) {
    for (device, target, relation) in cx.single_target_devices() {
        let (location, place, verb, effect) = match relation {
            OnOwnTarget::Preferred(location) => (
                location,
                score_span(location),
                "prefers",
                "a failed node cannot fence itself",
            ),
            OnOwnTarget::Confined(location) => (
                location,
                node_span(location),
                "can run only on",
                "no other node can use it",
            ),
            OnOwnTarget::Forbidden | OnOwnTarget::Free | OnOwnTarget::Undecided => continue,
        };
        if cx.has_broken_list(device) {
            cx.skip(
                "the targets of a fence device are wrong",
                "correct its host list first",
            );
            continue;
        }

        let id = quote_value(device.id());
        let name = quote_value(target.name);
        let message = format!("the fence device {id} {verb} its own target {name}: {effect}");
        let mut help =
            format!("ban {id} from {name} with the score -INFINITY, and allow it on other nodes");
        // If the host list is the mistake, other constraints make each node switch itself off.
        let is_guess = device.known.is_some_and(FenceAgent::is_onboard)
            || cx.cluster.plug(device, target.name).is_some();
        if is_guess {
            help = format!("check that {id} switches {name} and no other machine; if so, {help}");
        }

        let mut finding = Finding::for_device(device, place, message)
            .related(target.span, "its only target")
            .corrected_by(location.place.whole, "")
            .help(help);
        if !is_guess && let Some(ban) = turn_into_ban(location, device.id(), target.name, relation)
        {
            // A ban from the other node may be right, and the host list wrong.
            finding = finding.fix_if(matches!(relation, OnOwnTarget::Preferred(_)), ban);
        }
        cx.report(finding);
    }
}

/// Returns the change that turns a constraint into a ban of the device from its target.
fn turn_into_ban(
    location: &Location<'_>,
    device: &str,
    target: &str,
    relation: OnOwnTarget<'_>,
) -> Option<Change> {
    // A rule or a group covers more than this device on one node.
    let node = location.node.as_ref()?;
    if location.rsc.as_ref()?.as_str() != device {
        return None;
    }

    let attribute = match relation {
        OnOwnTarget::Preferred(_) => ("score", "-INFINITY".to_owned()),
        // In an opt-in cluster, this constraint is the only one that lets the device run.
        _ if node.as_str().eq_ignore_ascii_case(target) => return None,
        _ => ("node", target.to_owned()),
    };
    Some(Change::Attributes {
        tag: "rsc_location",
        id: location.id.as_ref()?.as_str().to_owned(),
        attributes: vec![attribute],
    })
}

/// Returns the span of the score that makes the device prefer its target.
fn score_span(location: &Location<'_>) -> Span {
    let rule = || location.rules.iter().find_map(|rule| rule.score.as_ref());
    let score = location.score.as_ref().or_else(rule);
    score.map_or(location.place.tag, cib_model::cib::Attr::span)
}

fn node_span(location: &Location<'_>) -> Span {
    location
        .node
        .as_ref()
        .map_or(location.place.tag, cib_model::cib::Attr::span)
}
