//! Mistakes in parameters.

#![expect(clippy::unnecessary_wraps, reason = "one signature for all mistakes")]

use cib_model::facts::{Agent, AgentParameter, ParameterKind};

use crate::crmsh::issue::{Issue, Kind};
use crate::crmsh::primitive::{Frame, Primitive};

pub(super) fn unknown_parameter(primitive: &mut Primitive<'_>, _: usize) -> Option<Vec<Issue>> {
    Some(vec![add_unknown_parameter(primitive, "colour")])
}

pub(super) fn unknown_in_template(primitive: &mut Primitive<'_>, _: usize) -> Option<Vec<Issue>> {
    primitive.frame = Frame::Template;
    Some(vec![add_unknown_parameter(primitive, "shape")])
}

pub(super) fn misspelt_parameter(primitive: &mut Primitive<'_>, pick: usize) -> Option<Vec<Issue>> {
    let long = |name: &str| name.len() > 4;
    misname_parameter(primitive, pick, |name| {
        long(name).then(|| format!("{}{}", &name[..2], &name[3..]))
    })
}

pub(super) fn parameter_in_other_case(
    primitive: &mut Primitive<'_>,
    pick: usize,
) -> Option<Vec<Issue>> {
    misname_parameter(primitive, pick, |name| Some(name.to_uppercase()))
}

pub(super) fn hyphen_in_parameter(
    primitive: &mut Primitive<'_>,
    pick: usize,
) -> Option<Vec<Issue>> {
    let required = required_names(primitive);
    misname_parameter(primitive, pick, |name| {
        let is_optional = !required.iter().any(|required| required == name);
        is_optional.then(|| name.replace('_', "-"))
    })
}

pub(super) fn missing_parameter(primitive: &mut Primitive<'_>, pick: usize) -> Option<Vec<Issue>> {
    let names = required_names(primitive);
    let name = names.get(pick % names.len().max(1))?;
    primitive.parameters.retain(|(known, _)| known != name);
    Some(vec![Issue::new(Kind::ParameterMissing, name)])
}

pub(super) fn missing_in_template(
    primitive: &mut Primitive<'_>,
    pick: usize,
) -> Option<Vec<Issue>> {
    primitive.frame = Frame::Template;
    missing_parameter(primitive, pick)
}

pub(super) fn wrong_value(primitive: &mut Primitive<'_>, pick: usize) -> Option<Vec<Issue>> {
    set_invalid_value(primitive, pick, |kind| match kind {
        ParameterKind::Boolean => Some("perhaps"),
        ParameterKind::Integer => Some("many"),
        ParameterKind::Seconds => Some("soon"),
        ParameterKind::String | ParameterKind::Values(_) => None,
    })
}

pub(super) fn wrong_value_of_choice(
    primitive: &mut Primitive<'_>,
    pick: usize,
) -> Option<Vec<Issue>> {
    set_invalid_value(primitive, pick, |kind| {
        matches!(kind, ParameterKind::Values(_)).then_some("whatever")
    })
}

pub(super) fn deprecated_parameter(
    primitive: &mut Primitive<'_>,
    pick: usize,
) -> Option<Vec<Issue>> {
    let (old, new) = pick_deprecated(primitive.agent, pick)?;
    primitive.parameters.retain(|(name, _)| *name != *new);
    primitive.set(old);
    Some(vec![Issue::new(Kind::ParameterDeprecated, &old.name)])
}

pub(super) fn given_twice(primitive: &mut Primitive<'_>, pick: usize) -> Option<Vec<Issue>> {
    let (old, new) = pick_deprecated(primitive.agent, pick)?;
    let new = primitive.agent.parameter(&new)?;
    primitive.set(old);
    primitive.set(new);
    Some(vec![Issue::new(Kind::GivenTwice, &old.name)])
}

/// Creates two primitives with identical parameters, at least one of which must be unique.
pub(super) fn shared_value(primitive: &mut Primitive<'_>, pick: usize) -> Option<Vec<Issue>> {
    let agent = primitive.agent;
    let unique = &agent.unique;
    let name = unique.get(pick % unique.len().max(1))?.first()?;
    primitive.set(agent.parameter(name)?);
    primitive.frame = Frame::Twins;
    let groups = unique.iter().chain(&primitive.corrected.unique);
    let names = groups.filter_map(|group| group.iter().find(|name| primitive.has_parameter(name)));
    Some(
        names
            .map(|name| Issue::new(Kind::ValueShared, name))
            .collect(),
    )
}

/// Sets a parameter that no metadata lists, but that Pacemaker or the shared agent library reads.
pub(super) fn implicit_parameter(primitive: &mut Primitive<'_>, pick: usize) -> Option<Vec<Issue>> {
    let known: &[_] = match primitive.agent.class() {
        "ocf" => &["trace_ra", "trace_file", "trace_dir"],
        _ => &["pcmk_off_timeout", "pcmk_monitor_retries", "pcmk_delay_max"],
    };
    let name = known[pick % known.len()];
    primitive.parameters.push((name.to_owned(), "1".to_owned()));
    Some(Vec::new())
}

/// Returns the names of the agent's required parameters.
fn required_names(primitive: &Primitive<'_>) -> Vec<String> {
    let parameters = primitive.corrected.parameters.iter();
    let required = parameters.filter(|parameter| parameter.required && !parameter.deprecated);
    required
        .map(|parameter| parameter.name.clone().into_owned())
        .collect()
}

/// Picks a deprecated parameter and its replacement, if they differ by more than hyphens.
fn pick_deprecated(agent: &Agent, pick: usize) -> Option<(&AgentParameter, String)> {
    let old = agent.parameters.iter().filter_map(|parameter| {
        let new = parameter.replaced_by.first()?;
        let is_other = parameter.name.replace('-', "_") != *new;
        is_other.then(|| (parameter, new.clone().into_owned()))
    });
    let old: Vec<_> = old.collect();
    old.get(pick % old.len().max(1)).cloned()
}

fn add_unknown_parameter(primitive: &mut Primitive<'_>, name: &str) -> Issue {
    let pair = (name.to_owned(), "blue".to_owned());
    primitive.parameters.push(pair);
    Issue::new(Kind::ParameterUnknown, name)
}

/// Sets a parameter under a wrong name, which `slip` derives from the real one.
fn misname_parameter(
    primitive: &mut Primitive<'_>,
    pick: usize,
    slip: impl Fn(&str) -> Option<String>,
) -> Option<Vec<Issue>> {
    let agent = primitive.agent;
    let slips = |parameter: &AgentParameter| {
        let name = slip(&parameter.name)?;
        let is_new = agent.parameter(&name).is_none() && !parameter.deprecated;
        is_new.then(|| (parameter.name.clone().into_owned(), name))
    };
    let slips: Vec<_> = agent.parameters.iter().filter_map(slips).collect();
    let (name, slip) = slips.get(pick % slips.len().max(1))?;
    primitive.set(agent.parameter(name)?);
    let mut set = primitive.parameters.iter_mut();
    set.find(|(known, _)| known == name)?.0.clone_from(slip);
    let mut issue = vec![Issue::new(Kind::ParameterUnknown, slip)];
    if required_names(primitive).contains(name) {
        issue.push(Issue::new(Kind::ParameterMissing, name));
    }
    Some(issue)
}

fn set_invalid_value(
    primitive: &mut Primitive<'_>,
    pick: usize,
    wrong: impl Fn(&ParameterKind) -> Option<&'static str>,
) -> Option<Vec<Issue>> {
    let parameters = primitive.agent.parameters.iter();
    let found: Vec<_> = parameters
        .filter(|parameter| !parameter.deprecated)
        .filter_map(|parameter| Some((parameter, wrong(&parameter.kind)?)))
        .collect();
    let (parameter, value) = found.get(pick % found.len().max(1))?;
    primitive.set(parameter);
    let mut set = primitive.parameters.iter_mut();
    let (_, set) = set.find(|(name, _)| *name == parameter.name)?;
    (*value).clone_into(set);
    Some(vec![Issue::new(Kind::ValueInvalid, &parameter.name)])
}
