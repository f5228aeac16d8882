//! Finds the values of unknown parameters for which a rule would suggest the name of a secret.

use std::ops::Range;

use crate::facts::{self, Agent};

/// Returns the agent with this name, if it has a secret parameter.
pub(super) fn agent_with_secret(name: &str) -> Option<&'static Agent> {
    let agent: &Agent = facts::shared_agent(name).or_else(|| facts::original_agent(name))?;
    let mut parameters = agent.parameters.iter();
    parameters
        .any(|parameter| facts::is_secret(&parameter.name))
        .then_some(agent)
}

/// Returns the values under a misspelling of a secret's name, or under any unknown name while a required secret is missing.
pub(super) fn values(agent: &Agent, parameters: &[(&str, Range<usize>)]) -> Vec<Range<usize>> {
    let lacks_secret = || {
        let missing = agent.missing(parameters.iter().map(|(name, _)| *name));
        missing
            .iter()
            .any(|names| matches!(names[..], [name] if facts::is_secret(name)))
    };

    let mut found = Vec::new();
    for (name, value) in parameters {
        if agent.parameter_for(name).is_some() || facts::looks_like_fence_parameter(name) {
            continue;
        }
        let is_secret = match agent.meant_by(name) {
            Some(meant) => facts::is_secret(meant),
            None => facts::meta_attribute(name).is_none() && lacks_secret(),
        };
        if is_secret {
            found.push(value.clone());
        }
    }
    found
}
