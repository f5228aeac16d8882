//! Finds the secrets in XML that only the agent or the other parameters of their resource reveal.

use std::ops::Range;

use memchr::memmem;

use super::tag::Tag;
use super::{chunk_at, misnamed, range_to_mask, separate_options};
use crate::text::hash::HashMap;

/// A primitive or template.
struct Resource<'t> {
    id: &'t str,
    /// The full name of the agent, if the element has a type.
    agent: Option<String>,
    template: &'t str,
    body: Range<usize>,
}

/// Returns the ranges of these secrets.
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
        let name = resource.agent.as_ref().or_else(inherited);
        // Fast path: few resources have a value with options.
        let body = &text[resource.body.clone()];
        if body.contains(" -") || body.contains("\"-") || body.contains("'-") {
            let parameters = parameters(text, resource.body.clone());
            found.extend(separate_options::passwords(
                text,
                name.map(String::as_str),
                &parameters,
            ));
        }

        let Some(name) = name else {
            continue;
        };
        if let Some(agent) = agents
            .entry(name)
            .or_insert_with(|| misnamed::agent_with_secret(name))
        {
            let values = misnamed::values(agent, &parameters(text, resource.body.clone()));
            found.extend(values.into_iter().map(|value| range_to_mask(text, value)));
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
