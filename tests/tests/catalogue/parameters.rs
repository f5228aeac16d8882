//! Every parameter of the common fence agents was reviewed. A newly imported one fails here until it has an answer.

use std::collections::{BTreeMap, BTreeSet};

use cib_model::facts;

/// The answers that are not rules.
const WITHOUT_RULE: [&str; 3] = ["monitor", "harmless", "unknown"];

/// The actions that the fencer never runs on a configured device.
const UNUSED_ACTIONS: [&str; 3] = ["metadata", "validate-all", "list-status"];

/// Returns the reviewed parameters of each agent, and checks that the rules exist.
fn reviewed() -> BTreeMap<&'static str, BTreeSet<&'static str>> {
    let mut reviewed: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
    for line in include_str!("parameters.txt").lines() {
        if line.is_empty() || line.starts_with('#') {
            continue;
        }
        let [agent, answer, names] = line.split(" | ").collect::<Vec<_>>().try_into().unwrap();
        for id in answer.split(' ') {
            assert!(
                WITHOUT_RULE.contains(&id) || cib_rules::find(id).is_some(),
                "{id}"
            );
        }
        reviewed.entry(agent).or_default().extend(names.split(' '));
    }
    reviewed
}

#[test]
fn every_parameter_has_an_answer() {
    let mut reviewed = reviewed();
    let (shared, of_fencer) = (
        reviewed.remove("*").unwrap(),
        reviewed.remove("pacemaker").unwrap(),
    );
    let mut missing = Vec::new();
    for (name, own) in &reviewed {
        let agent = facts::agent(&format!("stonith:{name}")).unwrap();
        for parameter in agent
            .parameters
            .iter()
            .filter(|parameter| !parameter.deprecated)
        {
            let written = parameter.name.replace('-', "_");
            if !own.contains(&*written) && !shared.contains(&*written) {
                missing.push(format!("{name} {}", parameter.name));
            }
        }
    }
    for name in facts::fence_parameters() {
        if !of_fencer.contains(name) && !UNUSED_ACTIONS.iter().any(|action| name.contains(action)) {
            missing.push((*name).to_owned());
        }
    }
    assert!(missing.is_empty(), "{missing:#?}");
    assert!(reviewed.len() >= 12);
}
