//! `fencing-level-device-repeated`: a fencing level uses the same device or outlet twice

use cib_model::Cluster;
use cib_model::cib::FencingLevel;
use cib_model::facts::Through;
use cib_model::internal::selectors;
use foldhash::HashMap;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fencing-level-device-repeated",
    area: Area::FencingTopology,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A fencing level uses the same device or outlet twice",
    why: "Each node uses every device of a level only once. For the second time, Pacemaker needs \
          another node that can use the device. A cluster of two nodes has none while one of them \
          is fenced: the level fails, although the device has switched the node off. \
          Two devices that switch the same outlet are reported too: the second power supply of the node stays on.",
    remedy: "Name each device once. `cib-lint --fix --unsafe-fixes` removes the second one.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "`pdu` is repeated",
        r#"<fencing-topology>
  <fencing-level id="l1" target="node1" index="1" devices="pdu,«pdu»"/>
</fencing-topology>
"#,
    )],
    good: &[Example::new(
        "Each device once",
        r#"<fencing-topology>
  <fencing-level id="l1" target="node1" index="1" devices="pdu1,pdu2"/>
</fencing-topology>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::LevelFails)
};

fn check(cx: &mut Context<'_>) {
    for level in cx.cluster.cib.fencing_levels() {
        cx.report_if(repeated_outlet(cx.cluster, level));
    }

    let cluster = cx.cluster;
    for level in cluster.cib.fencing_levels() {
        let names: Vec<_> = level.device_names().collect();
        for (at, (name, span)) in names.iter().enumerate() {
            let before = names.get(..at).unwrap_or_default();
            let Some((_, first)) = before.iter().find(|(other, _)| other == name) else {
                continue;
            };

            let id = level.id();
            let message = format!(
                "fencing level {} lists {} twice, so it will fail if only one node can use the device",
                quote_value(id),
                quote_value(name)
            );
            let subject = Subject::new("fencing-level", id);
            let finding = Finding::new(subject, *span, message)
                .related(*first, "first listed here")
                .help(format!(
                    "remove the duplicate {} from {}",
                    quote_value(name),
                    quote_value(id)
                ));
            cx.report(add_deduplication_fix(cluster, level, finding));
        }
    }
}

fn add_deduplication_fix(
    cluster: &Cluster<'_>,
    level: &FencingLevel<'_>,
    finding: Finding,
) -> Finding {
    let Some(devices) = &level.devices else {
        return finding;
    };
    let mut once: Vec<&str> = Vec::new();
    for name in devices.as_str().split(',') {
        if !once.contains(&name) {
            once.push(name);
        }
    }
    let mut edits = cluster.edits();
    edits.set(devices, &once.join(","));
    finding.fix(Fix::new(
        Safety::Unsafe,
        "remove the duplicate devices",
        edits,
    ))
}

/// Returns a finding if two devices of a level switch the same outlet, as when the copy for a second power supply keeps
/// the address of the first.
fn repeated_outlet<'c>(cluster: &Cluster<'c>, level: &'c FencingLevel<'c>) -> Option<Finding> {
    let node = level.target.as_ref()?.as_str();
    level.device_names().nth(1)?;
    let mut outlets = HashMap::default();
    for (name, span) in level.device_names() {
        let device = cluster.fence_device(name)?;
        let Some(switch) = cluster
            .endpoint(device)
            .filter(|endpoint| endpoint.through == Through::Switch)
        else {
            continue;
        };

        // Old guides have one device that switches an outlet off, and another that switches it on.
        let action = cluster.first_parameter(device, &["pcmk_reboot_action", "action"]);
        let plug = cluster.plug(device, node)?;
        let outlet = (
            switch.host.clone(),
            selectors(device),
            plug,
            action.map(|action| action.value.as_str()),
        );
        let Some(first) = outlets.insert(outlet, name).filter(|first| *first != name) else {
            continue;
        };

        let id = level.id();
        let message = format!(
            "{} and {} in fencing level {} control the same outlet, so a second power supply would stay on",
            quote_value(first),
            quote_value(name),
            quote_value(id)
        );
        let finding = Finding::new(Subject::new("fencing-level", id), span, message);
        return Some(
            finding
                .related(switch.span(), "the same power switch")
                .help(format!(
                    "give {} and {} each the address and outlet for a different power supply",
                    quote_value(first),
                    quote_value(name)
                )),
        );
    }
    None
}
