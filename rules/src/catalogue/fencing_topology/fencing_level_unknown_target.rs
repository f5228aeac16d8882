//! `fencing-level-unknown-target`: a fencing level matches no node

use cib_model::cib::{Attr, FencingLevel};
use cib_model::internal::suggest_name;

use crate::node_names::same_host;
use crate::prelude::*;
use crate::shared::suggestions::SuggestionBudget;

pub(crate) const RULE: Rule = Rule {
    id: "fencing-level-unknown-target",
    area: Area::FencingTopology,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A fencing level matches no node",
    why: "Pacemaker uses a level if its `target` is the name of the node, or if its pattern or \
          attribute matches the node. A level that matches no node is never used. The intended \
          node then has no topology: any single device that can fence it is enough.",
    remedy: "Write the name as in `<node uname=\"...\">`, a pattern that matches it, or an \
          attribute that the nodes have.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "A node that does not exist",
        r#"<configuration>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources/>
  <fencing-topology>
    <fencing-level id="l1" target="«node3»" index="1" devices="pdu"/>
  </fencing-topology>
</configuration>
"#,
    )],
    good: &[Example::new(
        "An existing node",
        r#"<configuration>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources/>
  <fencing-topology>
    <fencing-level id="l1" target="node2" index="1" devices="pdu"/>
  </fencing-topology>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Fencing, FencingEffect::None);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let Some(nodes) = cluster.nodes() else {
        return;
    };

    let mut suggestions = SuggestionBudget::new();
    for level in cluster.cib.fencing_levels() {
        let meant = cluster.meant_by(level);
        if meant.as_ref().is_some_and(|nodes| !nodes.is_empty()) {
            continue;
        }
        let Some((place, words)) = describe_unmatched_target(level) else {
            continue;
        };

        let id = level.id();
        let message = match meant {
            Some(_) => {
                format!("fencing level {} is never used: {words}", quote_value(id))
            }
            None if !is_balanced(place.as_str()) => format!(
                "fencing level {} is ignored: {} is not a valid regular expression",
                quote_value(id),
                quote_value(place.as_str())
            ),
            None => continue,
        };
        let subject = Subject::new("fencing-level", id);
        let names = nodes.iter().map(|node| node.name.as_ref());
        let written = level.target.as_ref();
        let similar = |name| same_host(nodes, name).or_else(|| suggest_name(name, names));
        let finding = Finding::new(subject, place.span(), message);
        cx.report(
            match written.and_then(|it| suggestions.find(|| similar(it.as_str()))) {
                Some(meant) => finding.did_you_mean(meant),
                None => finding.help(format!(
                    "point fencing level {} at an existing node, by name, pattern or attribute",
                    quote_value(id)
                )),
            },
        );
    }
}

/// Returns the attribute that selects the level's nodes, and a phrase that explains why no node matches.
fn describe_unmatched_target<'c>(level: &'c FencingLevel<'c>) -> Option<(&'c Attr<'c>, String)> {
    if let Some(name) = &level.target {
        let words = format!("it targets unknown node {}", quote_value(name.as_str()));
        return Some((name, words));
    }
    if let Some(pattern) = &level.target_pattern {
        let words = format!("no node name matches {}", quote_value(pattern.as_str()));
        return Some((pattern, words));
    }
    let name = level.target_attribute.as_ref()?;
    let value = level.target_value.as_ref()?;
    let words = format!(
        "no node has attribute {} set to {}",
        quote_value(name.as_str()),
        quote_value(value.as_str())
    );
    Some((value, words))
}

/// Returns whether all parentheses and brackets in a regular expression are closed, as every implementation requires.
fn is_balanced(pattern: &str) -> bool {
    let mut open = 0_usize;
    let mut characters = pattern.chars();
    while let Some(c) = characters.next() {
        match c {
            '\\' => {
                characters.next();
            }
            '[' => {
                // A `]` directly after `[` or `[^` is a literal character.
                let mut rest = characters.as_str();
                rest = rest.strip_prefix('^').unwrap_or(rest);
                rest = rest.strip_prefix(']').unwrap_or(rest);
                let Some(end) = rest.find(']') else {
                    return false;
                };
                characters = rest[end + 1..].chars();
            }
            '(' => open += 1,
            ')' if open == 0 => return true,
            ')' => open -= 1,
            _ => {}
        }
    }
    open == 0
}
