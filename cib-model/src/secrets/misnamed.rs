//! Finds the values of unknown parameters for which a rule would suggest the name of a secret.

use std::ops::Range;

use memchr::memmem;

use super::tag::Tag;
use super::{chunk_at, range_to_mask};
use crate::facts::{self, Agent};
use crate::text::hash::HashMap;

/// A primitive or template.
struct Resource<'t> {
    id: &'t str,
    /// The full name of the agent, if the element has a type.
    agent: Option<String>,
    template: &'t str,
    body: Range<usize>,
}

/// Returns the ranges of these values in XML.
pub(super) fn secrets(text: &str) -> Vec<Range<usize>> {
    let templates = resources(text, "template");
    let agents_of_templates: HashMap<_, _> = templates
        .iter()
        .filter_map(|template| Some((template.id, template.agent.as_ref()?)))
        .collect();

    let mut agents = HashMap::default();
    let mut found = Vec::new();
    let primitives = resources(text, "primitive");
    for resource in primitives.iter().chain(&templates) {
        let inherited = || agents_of_templates.get(resource.template).copied();
        let Some(name) = resource.agent.as_ref().or_else(inherited) else {
            continue;
        };
        if let Some(agent) = agents
            .entry(name)
            .or_insert_with(|| agent_with_secret(name))
        {
            let values = misnamed_values(agent, &parameters(text, resource.body.clone()));
            found.extend(values.into_iter().map(|value| range_to_mask(text, value)));
        }
    }
    found
}

fn agent_with_secret(name: &str) -> Option<Agent> {
    let agent = facts::agent(name).or_else(|| facts::original_agent(name))?;
    let mut parameters = agent.parameters.iter();
    parameters
        .any(|parameter| facts::is_secret(&parameter.name))
        .then_some(agent)
}

/// Returns the values under a misspelling of a secret's name, or under any unknown name while a required secret is missing.
fn misnamed_values(agent: &Agent, parameters: &[(&str, Range<usize>)]) -> Vec<Range<usize>> {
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

/// Returns the elements with this tag, each up to its end tag or the next one.
fn resources<'t>(text: &'t str, tag: &str) -> Vec<Resource<'t>> {
    let starts: Vec<_> = memmem::find_iter(text.as_bytes(), &format!("<{tag}")).collect();
    let end_tag = format!("</{tag}");
    let end_tag = memmem::Finder::new(&end_tag);

    let mut resources = Vec::new();
    for (index, &start) in starts.iter().enumerate() {
        let tag = Tag::read(text, chunk_at(text, start));
        let attribute = |name| tag.value(text, name).map_or("", |range| &text[range]);
        let agent = match ["class", "provider", "type"].map(attribute) {
            [_, _, ""] => None,
            ["ocf", provider, kind] => Some(format!("ocf:{provider}:{kind}")),
            [class, _, kind] => Some(format!("{class}:{kind}")),
        };
        let next = starts.get(index + 1).copied().unwrap_or(text.len());
        let end = if text[..tag.end].ends_with("/>") {
            Some(0)
        } else {
            end_tag.find(&text.as_bytes()[start..next])
        };
        resources.push(Resource {
            id: attribute("id"),
            agent,
            template: attribute("template"),
            body: start..end.map_or(next, |end| start + end),
        });
    }
    resources
}

/// Returns the name, and the range of the value, of each nvpair in the `instance_attributes` of a resource.
fn parameters(text: &str, body: Range<usize>) -> Vec<(&str, Range<usize>)> {
    let mut parameters = Vec::new();
    let mut is_in_set = false;
    let mut start = body.start;
    while start < body.end {
        let chunk = chunk_at(text, start);
        start = chunk.end;
        let written = &text[chunk.clone()];
        if written.starts_with("<nvpair") {
            let tag = Tag::read(text, chunk);
            if is_in_set
                && let (Some(name), Some(value)) =
                    (tag.value(text, "name"), tag.value(text, "value"))
            {
                parameters.push((&text[name], value));
            }
        } else if written.starts_with("<instance_attributes") {
            is_in_set = true;
        } else if written.starts_with("</instance_attributes")
            || written.starts_with("<meta_attributes")
        {
            is_in_set = false;
        }
    }
    parameters
}
