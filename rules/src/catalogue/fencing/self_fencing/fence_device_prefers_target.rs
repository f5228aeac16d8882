//! `fence-device-prefers-target`: a fence device prefers or is limited to the node it fences

use cib_model::Span;
use cib_model::change::Change;
use cib_model::cib::Location;
use cib_model::cluster::{FenceDevice, OnOwnTarget, Target};
use cib_model::facts::FenceAgent;

use crate::host_lists::intent::copy_help;
use crate::prelude::*;
use crate::shared::device_access::Exclusions;
use crate::shared::device_bans::{BanObstacles, ban_to_correct};
use crate::shared::quorum_advice::lacks_delay;

pub(crate) const RULE: Rule = Rule {
    id: "fence-device-prefers-target",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A fence device prefers or is limited to the node it fences",
    why: "A failed node cannot fence itself. A device with a positive score for its target is monitored from \
          there, so a broken login on another node goes unnoticed until that node must fence. If the device can run \
          only on its target, no other node can use it, and the target is not fenced.",
    remedy: "Check that the device switches this node and no other. Then ban it from its target with the score -INFINITY, \
          and allow it on all other nodes. Reverse the constraint only if it applies to nothing but the device. If a \
          service is grouped or colocated with the device, or ordered after it, separate them first.",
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
    fact: Some(Fact::OfDevices(
        "prefers its own target",
        "prefer their own targets",
    )),
    has_fix: true,
    ..Traits::core(CoreCheck::SelfFencing, FencingEffect::None)
};

fn check(cx: &mut Context<'_>) {
    let mut obstacles = None;
    for (device, target, relation) in cx.single_target_devices() {
        let (OnOwnTarget::Preferred(location) | OnOwnTarget::Confined(location)) = relation else {
            continue;
        };
        if cx.has_broken_list(device) {
            cx.skip(
                "the targets of a fence device are wrong",
                "correct its host list first",
            );
            continue;
        }

        let mut finding = finding(device, &target, location, relation);
        if let Some(help) = copy_help(cx.cluster, device) {
            cx.report(finding.help(help));
            continue;
        }

        let id = quote_value(device.id());
        let name = quote_value(target.name);
        let mut help = format!("ban {id} from {name} with a score of -INFINITY");
        // Beside the new ban, the preference would be a contradiction.
        if let (OnOwnTarget::Preferred(_), Some(constraint)) = (relation, &location.id) {
            let constraint = quote_value(constraint.as_str());
            help = format!("{help}, replacing constraint {constraint}");
        }
        let exclusions = Exclusions::find(cx.cluster, device, Some(target.name));
        if let Some((ban, wrong)) = ban_to_correct(cx.cluster, device, target.name) {
            let [ban, wrong] = [ban.id(), wrong.as_str()].map(quote_value);
            help = format!("change constraint {ban} to ban {id} from {name} instead of {wrong}");
        } else if let Some(exclusions) = &exclusions {
            help = format!("{help}, and {}", exclusions.help());
        }

        let obstacles = obstacles.get_or_insert_with(|| BanObstacles::new(cx));
        let mut preparations = obstacles.preparations(device);

        // Reversing a constraint on a tag, set or pattern would ban its other resources too.
        let names_device = location
            .rsc
            .as_ref()
            .is_some_and(|rsc| rsc.as_str() == device.id());
        if !names_device && device.resource.container.is_none() {
            preparations.push(format!(
                "give {id} its own location constraint instead of the shared one"
            ));
        }
        if !preparations.is_empty() {
            help = format!("{}, then {help}", preparations.join(", "));
        }

        // With `ip=bmc2 pcmk_host_list=node1`, the constraint may be right and the host list wrong. A ban would then make
        // `node2` switch itself off, so there is no command.
        if may_switch_other_machine(cx, device, target.name) {
            cx.report(finding.help(format!(
                "check that {id} controls {name} and no other machine; if so, {help}; otherwise correct its target"
            )));
            continue;
        }

        if matches!(relation, OnOwnTarget::Confined(_)) && lacks_delay(cx.cluster) {
            help += "; once each node can fence the other, one device also needs a fencing delay";
        }
        finding = finding.help(help);
        if preparations.is_empty()
            && let Some(ban) = turn_into_ban(location, target.name, relation)
        {
            let is_evident = match relation {
                OnOwnTarget::Preferred(_) => exclusions.is_none(),
                _ => ban_to_correct(cx.cluster, device, target.name)
                    .is_some_and(|(_, wrong)| !keeps_swapped_ban(cx, wrong.as_str())),
            };
            finding = finding.fix_if(is_evident, ban);

            // The ban that moves to the target is not removed.
            let moved = location.id.as_ref().map(cib_model::cib::Attr::as_str);
            for change in exclusions.iter().flat_map(Exclusions::changes) {
                if !matches!(&change, Change::RemoveConstraint { id } if moved == Some(id)) {
                    finding = finding.change(change);
                }
            }
        }
        cx.report(finding);
    }
}

fn may_switch_other_machine(cx: &Context<'_>, device: &FenceDevice<'_>, target: &str) -> bool {
    device.known.is_some_and(FenceAgent::is_onboard) || cx.cluster.plug(device, target).is_some()
}

/// Returns whether the device of this node has the other one of two swapped bans, and no fix corrects that.
fn keeps_swapped_ban(cx: &Context<'_>, node: &str) -> bool {
    cx.single_target_devices()
        .any(|(device, target, relation)| {
            target.is(node)
                && matches!(relation, OnOwnTarget::Confined(_))
                && (may_switch_other_machine(cx, device, target.name)
                    || ban_to_correct(cx.cluster, device, target.name).is_none())
        })
}

fn finding(
    device: &FenceDevice<'_>,
    target: &Target<'_>,
    location: &Location<'_>,
    relation: OnOwnTarget<'_>,
) -> Finding {
    let id = quote_value(device.id());
    let name = quote_value(target.name);
    let (span, problem) = match relation {
        OnOwnTarget::Preferred(_) => (
            score_span(location),
            format!(
                "prefers {name}, the node it fences: its monitor does not test access from the other nodes"
            ),
        ),
        _ => (
            node_span(location),
            format!("can run only on {name}, the node it fences: no other node can use it"),
        ),
    };

    let finding = Finding::for_device(device, span, format!("{id} {problem}"))
        .involves([target.name])
        .related(target.span, "its only target");
    match &location.node {
        // The ban is on the wrong node.
        Some(node) if !target.is(node.as_str()) => finding.corrected_by(node.span(), target.name),
        _ => finding.corrected_by(location.place.whole, ""),
    }
}

/// Returns the change that turns a constraint into a ban of the device from its target.
fn turn_into_ban(
    location: &Location<'_>,
    target: &str,
    relation: OnOwnTarget<'_>,
) -> Option<Change> {
    // A rule can cover several nodes.
    let node = location.node.as_ref()?;

    let mut attributes = Vec::new();
    if matches!(relation, OnOwnTarget::Confined(_)) {
        // In an opt-in cluster, this constraint is the only one that lets the device run.
        if node.as_str().eq_ignore_ascii_case(target) {
            return None;
        }
        attributes.push(("node", target.to_owned()));
    }
    if location.score.as_ref()?.as_str() != "-INFINITY" {
        attributes.push(("score", "-INFINITY".to_owned()));
    }

    Some(Change::Attributes {
        tag: "rsc_location",
        id: location.id.as_ref()?.as_str().to_owned(),
        attributes,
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
