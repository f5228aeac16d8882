//! The warnings and errors of the lint about each fence device, which the report shows as weak points.

use std::collections::{BTreeMap, BTreeSet};

use cib_model::Cluster;
use cib_model::input::{Companions, HostFiles};
use cib_model::schema::ValidationReport;
use cib_rules::{Area, Category, Context, Rule, Severity};

use super::doubts::Doubts;

/// The maximum number of findings shown for one device. The lint reports all of them.
const MAX_PER_DEVICE: usize = 5;

/// Rules outside the fencing area that find a device that cannot start, or leaves its target running.
const OTHER_RULES: [&str; 5] = [
    "fencing-level-incomplete",
    "fencing-level-device-repeated",
    "agent-misspelt",
    "parameter-missing",
    "parameter-value-invalid",
];

/// Returns the messages about each fence device, by its id. Each ends with the id of its rule.
/// Also returns the doubts that these findings raise.
pub(super) fn by_device<'c>(
    cluster: &'c Cluster<'c>,
    companions: &'c Companions<'c>,
    hosts: &'c HostFiles<'c>,
) -> (BTreeMap<String, Vec<String>>, Doubts) {
    let mut doubts = Doubts::new(cluster);
    let validation = ValidationReport::new(cluster.parsed(), None, None);
    let mut context = Context::new(cluster, &validation, companions);
    context.hosts = hosts;
    let secrets = cluster.secrets();
    let mut messages: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for rule in cib_rules::ALL
        .iter()
        .filter(|rule| can_prevent_fencing(rule))
    {
        (rule.check)(&mut context);
        for mut finding in context.take_findings() {
            if finding.severity.unwrap_or(rule.severity) == Severity::Info {
                continue;
            }
            let mut devices = BTreeSet::from_iter(doubts.add(rule, &finding));
            let subject = finding.subject;
            if subject.kind == "primitive" && cluster.fence_device(&subject.id).is_some() {
                devices.insert(subject.id);
            } else if rule.id == "fencing-level-incomplete" {
                // The finding is about a node, and points to the name of a device.
                devices.insert(
                    cluster
                        .parsed()
                        .source
                        .slice(finding.primary.span)
                        .to_owned(),
                );
            }
            secrets.hide_in_message(&mut finding.message);
            for device in devices {
                let of_device = messages.entry(device).or_default();
                if of_device.len() < MAX_PER_DEVICE {
                    of_device.push(format!("{} ({})", finding.message, rule.id));
                }
            }
        }
    }
    (messages, doubts)
}

fn can_prevent_fencing(rule: &Rule) -> bool {
    if rule.id == "watchdog-fencing-without-tie-breaker" {
        return true;
    }
    let is_harmful = matches!(
        rule.category,
        Category::Safety | Category::Availability | Category::Correctness
    );
    rule.area == Area::Fencing && is_harmful || OTHER_RULES.contains(&rule.id)
}
