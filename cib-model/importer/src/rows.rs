//! Updates the rows of a catalogue file. Identical rows from different package versions are stored once.

use std::cmp::Ordering;
use std::collections::BTreeSet;

use cib_model::facts::{Agent, AgentAction, AgentParameter, ParameterKind, ReloadMetadata};

use crate::Release;
use crate::format::{ActionRow, AgentRow, Package, ParameterRow};

/// A row that lists the package versions to which it applies.
trait Versioned: Clone + PartialEq {
    fn versions(&mut self) -> &mut Vec<String>;

    /// Returns the sort key of the row.
    fn key(&self) -> (String, String);
}

impl Versioned for ParameterRow {
    fn versions(&mut self) -> &mut Vec<String> {
        &mut self.versions
    }

    fn key(&self) -> (String, String) {
        (self.name.clone(), String::new())
    }
}

impl Versioned for ActionRow {
    fn versions(&mut self) -> &mut Vec<String> {
        &mut self.versions
    }

    fn key(&self) -> (String, String) {
        let further = format!("{:?} {:?}", self.role, self.depth);
        (self.name.clone(), further)
    }
}

/// Removes the existing data for the agents in `release`, for that version only.
pub(super) fn remove(package: &mut Package, release: &Release) {
    expand_versions(package);
    let version = &release.version;
    package.agent.retain_mut(|row| {
        if release
            .agents
            .iter()
            .any(|agent| agent.metadata.name == row.name)
        {
            row.versions.retain(|known| known != version);
            remove_rows(&mut row.parameters, version);
            remove_rows(&mut row.actions, version);
        }
        !row.versions.is_empty()
    });
    compact_versions(package);
}

fn remove_rows<R: Versioned>(rows: &mut Vec<R>, version: &str) {
    rows.retain_mut(|row| {
        row.versions().retain(|known| known != version);
        !row.versions().is_empty()
    });
}

/// Adds the agents of a release. Any earlier data for them in that version must be removed first.
pub(super) fn add(package: &mut Package, release: &Release) {
    expand_versions(package);
    package.versions.push(release.version.clone());
    package.versions.sort_by(|a, b| compare_versions(a, b));
    package.versions.dedup();
    for packaged in &release.agents {
        let (binary, agent, reload) = (&packaged.package, &packaged.metadata, &packaged.reload);
        let mut known = package.agent.iter();
        let at = known.position(|row| row.name == agent.name);
        let at = at.unwrap_or_else(|| {
            package.agent.push(AgentRow {
                name: agent.name.clone().into_owned(),
                ..AgentRow::default()
            });
            package.agent.len() - 1
        });
        let row = &mut package.agent[at];
        if !row.packages.contains(binary) {
            row.packages.push(binary.clone());
            row.packages.sort();
        }
        row.versions.push(release.version.clone());
        add_rows(
            &mut row.parameters,
            parameter_rows(agent, reload),
            &release.version,
        );
        let actions = agent
            .actions
            .iter()
            .map(|action| action_row(action, reload));
        add_rows(&mut row.actions, actions.collect(), &release.version);
    }
    package.agent.sort_by(|a, b| a.name.cmp(&b.name));
    compact_versions(package);
}

fn add_rows<R: Versioned>(rows: &mut Vec<R>, new: Vec<R>, version: &str) {
    for mut row in new {
        let is_same_row = |known: &&mut R| {
            let mut known = R::clone(known);
            known.versions().clear();
            known == row
        };
        if let Some(known) = rows.iter_mut().find(is_same_row) {
            known.versions().push(version.to_owned());
        } else {
            row.versions().push(version.to_owned());
            rows.push(row);
        }
    }
}

/// Replaces each empty version list, which means all versions, with the explicit list.
fn expand_versions(package: &mut Package) {
    for agent in &mut package.agent {
        if agent.versions.is_empty() {
            agent.versions.clone_from(&package.versions);
        }
        let parameters = agent.parameters.iter_mut().map(Versioned::versions);
        for versions in parameters.chain(agent.actions.iter_mut().map(Versioned::versions)) {
            if versions.is_empty() {
                versions.clone_from(&agent.versions);
            }
        }
    }
}

/// Clears the version lists that cover all versions, and sorts the rows.
fn compact_versions(package: &mut Package) {
    for agent in &mut package.agent {
        compact_rows(&mut agent.parameters, &agent.versions);
        compact_rows(&mut agent.actions, &agent.versions);
        compact_version_list(&mut agent.versions, &package.versions);
    }
}

fn compact_rows<R: Versioned>(rows: &mut [R], all: &[String]) {
    for row in &mut *rows {
        compact_version_list(row.versions(), all);
    }
    rows.sort_by_cached_key(|row| {
        let versions = row.clone().versions().clone();
        (row.key(), versions)
    });
}

fn compact_version_list(versions: &mut Vec<String>, all: &[String]) {
    versions.sort_by(|a, b| compare_versions(a, b));
    versions.dedup();
    let all: BTreeSet<_> = all.iter().collect();
    if versions.iter().collect::<BTreeSet<_>>() == all {
        versions.clear();
    }
}

fn parameter_rows(agent: &Agent, reload: &ReloadMetadata) -> Vec<ParameterRow> {
    let row = |parameter: &AgentParameter| {
        let group = agent
            .unique
            .iter()
            .find(|group| group.contains(&parameter.name));
        let others = group
            .into_iter()
            .flatten()
            .filter(|name| **name != parameter.name);
        let words = |words: &[std::borrow::Cow<'static, str>]| -> Vec<String> {
            words.iter().map(|word| word.clone().into_owned()).collect()
        };
        let (kind, values) = match &parameter.kind {
            ParameterKind::String => ("", Vec::new()),
            ParameterKind::Integer => ("integer", Vec::new()),
            ParameterKind::Boolean => ("boolean", Vec::new()),
            ParameterKind::Seconds => ("seconds", Vec::new()),
            ParameterKind::Values(values) => ("", words(values)),
        };
        ParameterRow {
            name: parameter.name.clone().into_owned(),
            kind: kind.to_owned(),
            values,
            default: parameter.default.clone().map(std::borrow::Cow::into_owned),
            required: parameter.required,
            unique: group.is_some(),
            unique_with: others.map(|name| name.clone().into_owned()).collect(),
            reloadable: reload.reloadable.iter().any(|name| *name == parameter.name),
            deprecated: parameter.deprecated,
            replaced_by: words(&parameter.replaced_by),
            versions: Vec::new(),
        }
    };
    agent.parameters.iter().map(row).collect()
}

fn action_row(action: &AgentAction, reload: &ReloadMetadata) -> ActionRow {
    let is_reload = matches!(&*action.name, "reload" | "reload-agent");
    ActionRow {
        name: action.name.clone().into_owned(),
        role: action.role.clone().map(std::borrow::Cow::into_owned),
        depth: action.depth.clone().map(std::borrow::Cow::into_owned),
        timeout: action.timeout.map(|time| time.to_string()),
        interval: action.interval.map(|time| time.to_string()),
        on_target: action.on_target,
        automatic: action.automatic,
        ocf_version: reload.ocf_version.clone().filter(|_| is_reload),
        versions: Vec::new(),
    }
}

/// Compares two package versions, treating runs of digits as numbers.
fn compare_versions(a: &str, b: &str) -> Ordering {
    let parts = |version: &str| -> Vec<(u64, String)> {
        let mut parts = Vec::new();
        for part in version.split_inclusive(|c: char| !c.is_ascii_digit()) {
            let digits = part.trim_end_matches(|c: char| !c.is_ascii_digit());
            parts.push((
                digits.parse().unwrap_or_default(),
                part[digits.len()..].to_owned(),
            ));
        }
        parts
    };
    parts(a).cmp(&parts(b)).then_with(|| a.cmp(b))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn compares_versions_numerically() {
        assert_eq!(
            compare_versions("1:4.12.0-2", "1:4.7.0-1"),
            Ordering::Greater
        );
        assert_eq!(compare_versions("4.12.1-1", "4.16.0-3"), Ordering::Less);
        assert_eq!(
            compare_versions("2.1.5-1+deb12u1", "3.0.0-2"),
            Ordering::Less
        );
    }
}
