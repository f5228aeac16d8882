//! The warnings and errors of the lint about fencing, which the report shows as weak points.

use std::collections::{BTreeMap, BTreeSet};

use cib_model::Cluster;
use cib_model::cluster::NodeFencing;
use cib_model::input::{Companions, HostFiles};
use cib_model::schema::ValidationReport;
use cib_rules::internal::{FencingEffect, traits};
use cib_rules::{Area, Category, Context, Rule, Severity};

use super::doubts::{Disputed, Doubts};

/// The maximum number of findings shown for one device, level or node. The lint reports all of them.
const MAX_PER_OBJECT: usize = 5;

/// The findings about the fencing of a cluster.
pub(super) struct FencingFindings {
    /// Each message ends with the id of its rule.
    messages: BTreeMap<Disputed, Vec<String>>,
    pub(super) doubts: Doubts,
}

impl FencingFindings {
    pub(super) fn new<'c>(
        cluster: &'c Cluster<'c>,
        companions: &'c Companions<'c>,
        hosts: &'c HostFiles<'c>,
    ) -> Self {
        let mut doubts = Doubts::new(cluster);
        let validation = ValidationReport::new(cluster.parsed(), None, None);
        let mut context = Context::new(cluster, &validation, companions);
        context.hosts = hosts;
        let secrets = cluster.secrets();
        let mut messages: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for rule in cib_rules::ALL {
            if !finds_weak_points(rule) && traits(rule).effect == FencingEffect::None {
                continue;
            }
            (rule.check)(&mut context);
            for mut finding in context.take_findings() {
                if finding.severity.unwrap_or(rule.severity) == Severity::Info {
                    continue;
                }
                let mut objects = BTreeSet::from_iter(doubts.add(cluster, rule, &finding));
                let subject = finding.subject;
                if finds_weak_points(rule)
                    && subject.kind == "primitive"
                    && cluster.fence_device(&subject.id).is_some()
                {
                    objects.insert(Disputed::Device(subject.id));
                }
                secrets.hide_in_message(&mut finding.message);
                for object in objects {
                    let known = messages.entry(object).or_default();
                    if known.len() < MAX_PER_OBJECT {
                        known.push(format!("{} ({})", finding.message, rule.id));
                    }
                }
            }
        }
        Self { messages, doubts }
    }

    /// Returns the messages about a node and about what its fencing depends on. `fencing` has the verdict of the model.
    pub(super) fn of_node(&self, fencing: &NodeFencing<'_, '_>) -> Vec<&String> {
        let mut objects = Disputed::for_node(fencing);
        // The verdict of the model says why the node cannot be fenced. Only the devices add something.
        if fencing.verdict.can_be_fenced() == Some(false) {
            objects.retain(|object| matches!(object, Disputed::Device(_)));
        }
        let mut seen = BTreeSet::new();
        let messages = objects
            .iter()
            .filter_map(|object| self.messages.get(object));
        messages
            .flatten()
            .filter(|message| seen.insert(*message))
            .collect()
    }
}

/// Returns whether the report shows the findings of a rule about a device even if they do not change the verdict.
fn finds_weak_points(rule: &Rule) -> bool {
    let is_harmful = matches!(
        rule.category,
        Category::Safety | Category::Availability | Category::Correctness
    );
    (rule.area == Area::Fencing && is_harmful) || traits(rule).checks_any_resource
}
