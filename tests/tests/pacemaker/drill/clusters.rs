//! Generates random clusters with two to eight nodes, and every kind of resource and constraint that the drill
//! supports.

use std::fmt::Write as _;

use cib_tests::random::Random;

/// An optional feature of a generated cluster, beyond primitives, nodes and options without fencing.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Feature {
    Locations,
    Stickiness,
    Groups,
    Clones,
    Promotables,
    Colocations,
    Sets,
    Rules,
    Orders,
    Priorities,
    Roles,
    Thresholds,
    /// Orders of two stops, asymmetrical ones, and sets with `require-all="false"`. Not in [`ALL`].
    RareOrders,
}

/// All common features.
pub(crate) const ALL: [Feature; 12] = [
    Feature::Locations,
    Feature::Stickiness,
    Feature::Groups,
    Feature::Clones,
    Feature::Promotables,
    Feature::Colocations,
    Feature::Sets,
    Feature::Rules,
    Feature::Orders,
    Feature::Priorities,
    Feature::Roles,
    Feature::Thresholds,
];

/// The features that need no clones, and so no scores from agents.
pub(super) const WITHOUT_AGENTS: [Feature; 9] = [
    Feature::Locations,
    Feature::Stickiness,
    Feature::Groups,
    Feature::Colocations,
    Feature::Sets,
    Feature::Rules,
    Feature::Orders,
    Feature::Priorities,
    Feature::Thresholds,
];

/// Returns a random constraint score.
fn score(random: &mut Random) -> String {
    match random.below(10) {
        0..=1 => "INFINITY".to_owned(),
        2..=3 => "-INFINITY".to_owned(),
        4 => format!("-{}", 1 + random.below(200)),
        5 => "100".to_owned(),
        6 => "0".to_owned(),
        _ => (1 + random.below(1000)).to_string(),
    }
}

/// Returns true with a probability of `percent`.
fn with_probability(random: &mut Random, percent: usize) -> bool {
    random.below(100) < percent
}

/// A resource that constraints can refer to.
#[derive(Debug, Clone)]
struct ResourceRef {
    id: String,
    is_promotable: bool,
}

/// A builder for a random cluster.
struct ClusterBuilder<'f> {
    random: Random,
    features: &'f [Feature],
    nodes: usize,
    named: Vec<ResourceRef>,
    resources: String,
    constraints: String,
    count: usize,
}

/// Generates a cluster. The same seed and features always give the same one.
pub(crate) fn cluster(seed: u64, features: &[Feature]) -> String {
    let mut random = Random::new(seed);
    let most = if with_probability(&mut random, 70) {
        4
    } else {
        8
    };
    let nodes = 2 + random.below(most - 1);
    let mut draft = ClusterBuilder {
        random,
        features,
        nodes,
        named: Vec::new(),
        resources: String::new(),
        constraints: String::new(),
        count: 0,
    };
    for _ in 0..2 + draft.random.below(6) {
        draft.add_resource();
    }
    draft.add_constraints();
    draft.finish()
}

/// Sets `on-fail` on the monitors of a cluster. `demote` is valid only for monitors of promoted instances.
pub(super) fn with_on_fail(cluster: &str, answer: &str) -> String {
    let monitor = r#"name="monitor" interval="10s""#;
    if answer != "demote" {
        return cluster.replace(monitor, &format!(r#"{monitor} on-fail="{answer}""#));
    }
    let mut parts = cluster.split(r#"type="Stateful""#);
    let mut changed = parts.next().unwrap_or_default().to_owned();
    for (number, part) in parts.enumerate() {
        let both = format!(
            r#"{monitor} role="Promoted" on-fail="demote"/><op id="u{number}" name="monitor" interval="11s" role="Unpromoted""#
        );
        changed += r#"type="Stateful""#;
        changed += &part.replacen(monitor, &both, 1);
    }
    changed
}

impl ClusterBuilder<'_> {
    fn maybe_use(&mut self, feature: Feature, often: usize) -> bool {
        self.features.contains(&feature) && with_probability(&mut self.random, often)
    }

    fn next_id(&mut self, prefix: &str) -> String {
        self.count += 1;
        format!("{prefix}{}", self.count)
    }

    fn meta(&mut self, pairs: &[(&str, String)]) -> String {
        if pairs.is_empty() {
            return String::new();
        }
        let id = self.next_id("m");
        let mut text = format!(r#"<meta_attributes id="{id}">"#);
        for (name, value) in pairs {
            let _ = write!(
                text,
                r#"<nvpair id="{id}-{name}" name="{name}" value="{value}"/>"#
            );
        }
        text + "</meta_attributes>"
    }

    /// Returns random meta-attributes that any resource may have.
    fn common_meta(&mut self) -> Vec<(&'static str, String)> {
        let mut pairs = Vec::new();
        if self.maybe_use(Feature::Stickiness, 20) {
            let value = self.random.pick(&["0", "1", "100", "1000", "INFINITY"]);
            pairs.push(("resource-stickiness", (*value).to_owned()));
        }
        if self.maybe_use(Feature::Priorities, 25) {
            pairs.push(("priority", self.random.below(20).to_string()));
        }
        if self.maybe_use(Feature::Priorities, 5) {
            pairs.push(("target-role", "Stopped".to_owned()));
        }
        if self.maybe_use(Feature::Thresholds, 25) {
            pairs.push((
                "migration-threshold",
                (1 + self.random.below(3)).to_string(),
            ));
        }
        pairs
    }

    fn primitive(&mut self, kind: &str, meta: &str) -> (String, String) {
        let id = self.next_id("p");
        let text = format!(
            r#"<primitive id="{id}" class="ocf" provider="pacemaker" type="{kind}">{meta}<operations><op id="{id}-m" name="monitor" interval="10s"/></operations></primitive>"#
        );
        (id, text)
    }

    fn group(&mut self, kind: &str, meta: &str) -> (String, String) {
        let id = self.next_id("g");
        let mut text = format!(r#"<group id="{id}">{meta}"#);
        for _ in 0..=self.random.below(4) {
            let pairs = if with_probability(&mut self.random, 30) {
                self.common_meta()
            } else {
                Vec::new()
            };
            let meta = self.meta(&pairs);
            text += &self.primitive(kind, &meta).1;
        }
        (id, text + "</group>")
    }

    fn add_resource(&mut self) {
        let promotable = self.maybe_use(Feature::Promotables, 20);
        let clone = promotable || self.maybe_use(Feature::Clones, 25);
        let kind = if promotable { "Stateful" } else { "Dummy" };
        let mut pairs = self.common_meta();
        let (id, text) = if clone {
            if promotable {
                pairs.push(("promotable", "true".to_owned()));
                if with_probability(&mut self.random, 20) {
                    pairs.push(("promoted-max", (1 + self.random.below(2)).to_string()));
                }
            }
            if with_probability(&mut self.random, 35) {
                pairs.push(("clone-max", (1 + self.random.below(self.nodes)).to_string()));
            }
            if with_probability(&mut self.random, 40) {
                pairs.push(("interleave", "true".to_owned()));
            }
            if !promotable && with_probability(&mut self.random, 15) {
                pairs.push(("globally-unique", "true".to_owned()));
                pairs.push(("clone-node-max", (1 + self.random.below(2)).to_string()));
            }
            let meta = self.meta(&pairs);
            let id = self.next_id("c");
            let is_group = self.maybe_use(Feature::Groups, 25);
            let inner = if is_group {
                self.group(kind, "")
            } else {
                self.primitive(kind, "")
            };
            (
                id.clone(),
                format!(r#"<clone id="{id}">{meta}{}</clone>"#, inner.1),
            )
        } else {
            let meta = self.meta(&pairs);
            if self.maybe_use(Feature::Groups, 40) {
                self.group(kind, &meta)
            } else {
                self.primitive(kind, &meta)
            }
        };
        self.resources += &text;
        self.named.push(ResourceRef {
            id,
            is_promotable: promotable,
        });
    }

    fn pick_one(&mut self) -> ResourceRef {
        let at = self.random.below(self.named.len());
        self.named[at].clone()
    }

    /// Picks two resources, or returns `None` if it picks the same one twice.
    fn pick_two(&mut self) -> Option<(ResourceRef, ResourceRef)> {
        let (one, other) = (self.pick_one(), self.pick_one());
        (one.id != other.id).then_some((one, other))
    }

    /// Returns a random role attribute if the resource is promotable, and otherwise an empty string.
    fn role(&mut self, name: &str, of: &ResourceRef) -> String {
        if of.is_promotable && self.maybe_use(Feature::Roles, 50) {
            let role = if with_probability(&mut self.random, 85) {
                "Promoted"
            } else {
                "Started"
            };
            format!(r#" {name}="{role}""#)
        } else {
            String::new()
        }
    }

    fn add_constraints(&mut self) {
        let some = 1 + self.named.len();
        if self.features.contains(&Feature::Locations) {
            for _ in 0..self.random.below(some) {
                self.add_location();
            }
        }
        if self.features.contains(&Feature::Colocations) {
            for _ in 0..self.random.below(some) {
                self.add_colocation();
            }
        }
        if self.maybe_use(Feature::Sets, 30) {
            self.add_set();
        }
        if self.features.contains(&Feature::Orders) {
            for _ in 0..self.random.below(some) {
                self.add_order();
            }
        }
    }

    fn add_location(&mut self) {
        let (id, of, score) = (self.next_id("l"), self.pick_one(), score(&mut self.random));
        let (role, of) = (self.role("role", &of), of.id);
        let node = 1 + self.random.below(self.nodes);
        let text = if self.maybe_use(Feature::Rules, 35) {
            let role = role.replace("Started", "Unpromoted").to_lowercase();
            let expression = match self.random.below(5) {
                0 => format!(r##"attribute="#uname" operation="ne" value="n{node}""##),
                1 => format!(r##"attribute="#uname" operation="eq" value="n{node}""##),
                2 => r#"attribute="rack" operation="eq" value="1""#.to_owned(),
                3 => r#"attribute="rack" operation="not_defined""#.to_owned(),
                _ => r#"attribute="size" operation="gt" type="number" value="2""#.to_owned(),
            };
            format!(
                r#"<rsc_location id="{id}" rsc="{of}"><rule id="{id}-r" score="{score}"{role}><expression id="{id}-e" {expression}/></rule></rsc_location>"#
            )
        } else {
            format!(r#"<rsc_location id="{id}" rsc="{of}" node="n{node}" score="{score}"{role}/>"#)
        };
        self.constraints += &text;
    }

    fn add_colocation(&mut self) {
        let Some((one, other)) = self.pick_two() else {
            return;
        };
        let (id, score) = (self.next_id("k"), score(&mut self.random));
        let roles = self.role("rsc-role", &one) + &self.role("with-rsc-role", &other);
        let influence = if with_probability(&mut self.random, 10) {
            r#" influence="false""#
        } else {
            ""
        };
        let attribute = if self.maybe_use(Feature::Rules, 10) {
            r#" node-attribute="rack""#
        } else {
            ""
        };
        let _ = write!(
            self.constraints,
            r#"<rsc_colocation id="{id}" rsc="{}" with-rsc="{}" score="{score}"{roles}{influence}{attribute}/>"#,
            one.id, other.id
        );
    }

    fn add_set(&mut self) {
        let mut left = self.named.clone();
        let (id, score) = (self.next_id("s"), score(&mut self.random));
        let mut text = format!(r#"<rsc_colocation id="{id}" score="{score}">"#);
        for number in 0..=self.random.below(2) {
            let sequential = if with_probability(&mut self.random, 40) {
                r#" sequential="false""#
            } else {
                ""
            };
            let _ = write!(text, r#"<resource_set id="{id}-{number}"{sequential}>"#);
            for _ in 0..=self.random.below(3) {
                if left.is_empty() {
                    return;
                }
                let at = self.random.below(left.len());
                let _ = write!(text, r#"<resource_ref id="{}"/>"#, left.remove(at).id);
            }
            text += "</resource_set>";
        }
        self.constraints += &(text + "</rsc_colocation>");
    }

    /// Adds an order from an earlier to a later resource, because the scheduler cannot handle loops.
    fn add_order(&mut self) {
        let (at, other) = (
            self.random.below(self.named.len()),
            self.random.below(self.named.len()),
        );
        if at == other {
            return;
        }
        let first = self.named[at.min(other)].clone();
        let then = self.named[at.max(other)].clone();
        let id = self.next_id("o");
        if self.maybe_use(Feature::RareOrders, 60) {
            let other = self.named[self.random.below(at.max(other))].id.clone();
            return self.add_rare_order(&id, [&first.id, &other], &then.id);
        }
        let action = if first.is_promotable && self.maybe_use(Feature::Roles, 50) {
            r#" first-action="promote" then-action="start""#
        } else {
            ""
        };
        let kind = if with_probability(&mut self.random, 25) {
            r#" kind="Optional""#
        } else {
            ""
        };
        let _ = write!(
            self.constraints,
            r#"<rsc_order id="{id}" first="{}" then="{}"{action}{kind}/>"#,
            first.id, then.id
        );
    }

    fn add_rare_order(&mut self, id: &str, [first, other]: [&str; 2], then: &str) {
        let text = match self.random.below(3) {
            0 => format!(
                r#"<rsc_order id="{id}" first="{first}" then="{then}" symmetrical="false"/>"#
            ),
            1 if first != other => format!(
                r#"<rsc_order id="{id}"><resource_set id="{id}-1" sequential="false" require-all="false"><resource_ref id="{first}"/><resource_ref id="{other}"/></resource_set><resource_set id="{id}-2"><resource_ref id="{then}"/></resource_set></rsc_order>"#
            ),
            _ => format!(
                r#"<rsc_order id="{id}" first="{then}" first-action="stop" then="{first}" then-action="stop"/>"#
            ),
        };
        self.constraints += &text;
    }

    fn finish(mut self) -> String {
        let mut nodes = String::new();
        for number in 1..=self.nodes {
            let mut attributes = String::new();
            if self.maybe_use(Feature::Rules, 80) {
                let rack = 1 + self.random.below(2);
                let size = 1 + self.random.below(5);
                let _ = write!(
                    attributes,
                    r#"<instance_attributes id="n{number}-a"><nvpair id="n{number}-rack" name="rack" value="{rack}"/><nvpair id="n{number}-size" name="size" value="{size}"/></instance_attributes>"#
                );
            }
            let _ = write!(
                nodes,
                r#"<node id="{number}" uname="n{number}">{attributes}</node>"#
            );
        }
        let mut defaults = String::new();
        if self.maybe_use(Feature::Stickiness, 50) {
            let value = self.random.pick(&["1", "100", "1000"]);
            defaults = format!(
                r#"<rsc_defaults><meta_attributes id="d"><nvpair id="d-s" name="resource-stickiness" value="{value}"/></meta_attributes></rsc_defaults>"#
            );
        }
        let asymmetric = if self.maybe_use(Feature::Rules, 4) {
            r#"<nvpair id="o2" name="symmetric-cluster" value="false"/>"#
        } else {
            ""
        };
        format!(
            r#"<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration>
<crm_config><cluster_property_set id="o"><nvpair id="o1" name="stonith-enabled" value="false"/>{asymmetric}</cluster_property_set></crm_config>
<nodes>{nodes}</nodes>
<resources>{}</resources>
<constraints>{}</constraints>
{defaults}</configuration></cib>
"#,
            self.resources.replace("><", ">\n<"),
            self.constraints.replace("><", ">\n<")
        )
    }
}
