//! Merges the metadata of all imported versions of an agent into one description.
//!
//! A CIB does not record which agent version is installed, so a finding must be valid for all of them. A parameter is
//! therefore known if any version has it, and required only if all versions require it.

use std::collections::{BTreeMap, BTreeSet};
use std::error::Error;

use super::format::{ActionRow, AgentRow, Package, ParameterRow};

/// The metadata of an agent, merged across all versions.
pub(super) struct Agent {
    pub(super) name: String,
    pub(super) packages: Vec<String>,
    pub(super) parameters: Vec<Parameter>,
    pub(super) unique: Vec<Vec<String>>,
    pub(super) actions: Vec<Action>,
}

pub(super) struct Parameter {
    pub(super) name: String,
    pub(super) kind: String,
    pub(super) values: Vec<String>,
    pub(super) default: Option<String>,
    pub(super) required: bool,
    pub(super) deprecated: bool,
    pub(super) replaced_by: Vec<String>,
}

/// An agent action, merged across all versions. Times are in milliseconds.
pub(super) struct Action {
    pub(super) name: String,
    pub(super) role: Option<String>,
    pub(super) depth: Option<String>,
    pub(super) timeout: Option<u32>,
    pub(super) interval: Option<u32>,
    pub(super) listed_interval: Option<u32>,
    pub(super) on_target: bool,
    pub(super) automatic: bool,
}

/// An agent version: the index of its package, and the index of the version in that package (oldest first).
type Version = (usize, usize);

/// All metadata rows of one agent, each with the versions to which it applies.
#[derive(Default)]
struct VersionedRows<'p> {
    versions: BTreeSet<Version>,
    packages: BTreeSet<&'p str>,
    parameters: BTreeMap<&'p str, Vec<(BTreeSet<Version>, &'p ParameterRow)>>,
    actions: BTreeMap<ActionKey<'p>, Vec<(BTreeSet<Version>, &'p ActionRow)>>,
}

/// Identifies an action by its name, role and depth.
type ActionKey<'p> = (&'p str, Option<&'p str>, Option<&'p str>);

/// Returns the merged agents of all packages, sorted by name.
pub(super) fn merge_agents(packages: &[Package]) -> Result<Vec<Agent>, Box<dyn Error>> {
    let mut by_agent: BTreeMap<&str, VersionedRows<'_>> = BTreeMap::new();
    for (number, package) in packages.iter().enumerate() {
        for row in &package.agent {
            by_agent
                .entry(&row.name)
                .or_default()
                .add(row, number, package)?;
        }
    }
    by_agent
        .into_iter()
        .map(|(name, rows)| rows.merge(name))
        .collect()
}

impl<'p> VersionedRows<'p> {
    fn add(
        &mut self,
        row: &'p AgentRow,
        number: usize,
        package: &'p Package,
    ) -> Result<(), Box<dyn Error>> {
        let known = |versions: &[String], all: &BTreeSet<Version>| -> Result<_, Box<dyn Error>> {
            if versions.is_empty() {
                return Ok(all.clone());
            }
            let place = |version| package.versions.iter().position(|known| known == version);
            let place = |version| Some((number, place(version)?));
            let numbers: Option<BTreeSet<_>> = versions.iter().map(place).collect();
            numbers.ok_or_else(|| format!("{}: {versions:?} is not read", row.name).into())
        };
        let every = (0..package.versions.len()).map(|version| (number, version));
        let all = known(&row.versions, &every.collect())?;
        for parameter in &row.parameters {
            let rows = self.parameters.entry(&parameter.name).or_default();
            rows.push((known(&parameter.versions, &all)?, parameter));
        }
        for action in &row.actions {
            let key = (
                action.name.as_str(),
                action.role.as_deref(),
                action.depth.as_deref(),
            );
            let rows = self.actions.entry(key).or_default();
            rows.push((known(&action.versions, &all)?, action));
        }
        self.packages
            .extend(row.packages.iter().map(String::as_str));
        self.versions.extend(all);
        Ok(())
    }

    fn merge(self, name: &str) -> Result<Agent, Box<dyn Error>> {
        let parameters = self.parameters.values();
        let parameters: Vec<_> = parameters.map(|rows| self.merge_parameter(rows)).collect();
        let actions = self.actions.iter();
        let actions: Result<_, _> = actions
            .map(|(key, rows)| self.merge_action(*key, rows))
            .collect();
        Ok(Agent {
            name: name.to_owned(),
            packages: self.packages.iter().map(|&name| name.to_owned()).collect(),
            unique: self.unique_groups(),
            actions: actions?,
            parameters,
        })
    }

    /// Returns whether the rows together cover every version of the agent.
    fn covers_all_versions<T>(&self, rows: &[(BTreeSet<Version>, T)]) -> bool {
        let mut versions = self.versions.iter();
        versions.all(|version| rows.iter().any(|(of, _)| of.contains(version)))
    }

    fn merge_parameter(&self, rows: &[(BTreeSet<Version>, &ParameterRow)]) -> Parameter {
        let newest = newest_row(rows);
        let first = rows
            .first()
            .map(|(_, row)| (&row.kind, row.values.is_empty()));
        let is_same = |row: &ParameterRow| Some((&row.kind, row.values.is_empty())) == first;
        let same = rows.iter().all(|(_, row)| is_same(row));
        let values = rows.iter().flat_map(|(_, row)| row.values.iter().cloned());
        let values: BTreeSet<_> = values.filter(|_| same).collect();
        let is_known = |name: &&String| {
            self.parameters
                .get(name.as_str())
                .is_some_and(|rows| self.covers_all_versions(rows))
        };
        let replaced_by: Vec<_> = newest
            .replaced_by
            .iter()
            .filter(is_known)
            .cloned()
            .collect();
        Parameter {
            name: newest.name.clone(),
            kind: if same {
                newest.kind.clone()
            } else {
                String::new()
            },
            values: values.into_iter().collect(),
            default: newest.default.clone(),
            required: self.covers_all_versions(rows) && rows.iter().all(|(_, row)| row.required),
            // If some versions lack the new name, the old one may be the only name that the installed version reads.
            deprecated: newest.deprecated
                && (newest.replaced_by.is_empty() || !replaced_by.is_empty()),
            replaced_by,
        }
    }

    fn unique_groups(&self) -> Vec<Vec<String>> {
        let mut groups = BTreeSet::new();
        for rows in self.parameters.values() {
            if rows.iter().all(|(_, row)| row.unique) {
                let newest = newest_row(rows);
                let mut group = newest.unique_with.clone();
                group.push(newest.name.clone());
                group.sort();
                groups.insert(group);
            }
        }
        groups.into_iter().collect()
    }

    fn merge_action(
        &self,
        key: ActionKey<'p>,
        rows: &[(BTreeSet<Version>, &ActionRow)],
    ) -> Result<Action, Box<dyn Error>> {
        let newest = newest_row(rows);
        // Use the lowest value that any version recommends.
        let least = |time: fn(&ActionRow) -> Option<&str>| {
            let versions = self.versions.iter();
            let asked = versions.flat_map(|version| self.advertised(*version, key));
            let times = asked.map(|row| time(row).map(parse_milliseconds).transpose());
            let times: Result<Vec<_>, _> = times.collect();
            times.map(|times| times.into_iter().min().flatten())
        };
        let listed = rows
            .iter()
            .map(|(_, row)| row.interval.as_deref().map(parse_milliseconds).transpose());
        let listed: Vec<_> = listed.collect::<Result<_, _>>()?;
        Ok(Action {
            listed_interval: listed.into_iter().min().flatten(),
            name: newest.name.clone(),
            role: newest.role.clone(),
            depth: newest.depth.clone(),
            timeout: least(|row| row.timeout.as_deref())?,
            interval: least(|row| row.interval.as_deref())?,
            on_target: newest.on_target,
            automatic: newest.automatic,
        })
    }

    /// Returns the rows of one version that apply to an action. Without a row for the role, falls back to those for any
    /// role; without one for the depth, to all depths. This mirrors `Agent::advertised` in the library.
    fn advertised(&self, version: Version, (name, role, depth): ActionKey<'p>) -> Vec<&ActionRow> {
        let rows = self.actions.iter().filter(|(key, _)| key.0 == name);
        let rows = rows.flat_map(|(_, rows)| rows);
        let rows = rows.filter(|(versions, _)| versions.contains(&version));
        let all: Vec<_> = rows.map(|(_, row)| *row).collect();
        let is_for =
            |wanted| move |row: &ActionRow| current_role_name(row.role.as_deref()) == wanted;
        let depth_of = |depth: Option<&str>| depth.unwrap_or("0").to_owned();
        let of_role = filter_or_all(all, is_for(current_role_name(role)));
        let of_role = of_role.or_else(|all| filter_or_all(all, is_for(None)));
        let of_role = of_role.unwrap_or_else(|all| all);
        let of_depth = filter_or_all(of_role, |row| {
            depth_of(row.depth.as_deref()) == depth_of(depth)
        });
        of_depth.unwrap_or_else(|all| all)
    }
}

/// Returns the rows that match the predicate. If none does, returns all rows as `Err`.
fn filter_or_all(
    all: Vec<&ActionRow>,
    is: impl Fn(&ActionRow) -> bool,
) -> Result<Vec<&ActionRow>, Vec<&ActionRow>> {
    let those: Vec<_> = all.iter().copied().filter(|row| is(row)).collect();
    if those.is_empty() {
        Err(all)
    } else {
        Ok(those)
    }
}

/// Maps the legacy role names `Master` and `Slave` to `Promoted` and `Unpromoted`.
fn current_role_name(role: Option<&str>) -> Option<&str> {
    role.map(|role| match role {
        "Master" => "Promoted",
        "Slave" => "Unpromoted",
        other => other,
    })
}

/// Returns the row of the newest version. `rows` must not be empty.
fn newest_row<'r, R>(rows: &[(BTreeSet<Version>, &'r R)]) -> &'r R {
    let newest = rows.iter().max_by_key(|(versions, _)| versions.last());
    newest.map_or_else(
        || unreachable!("a row is there for every name"),
        |(_, row)| *row,
    )
}

fn parse_milliseconds(text: &str) -> Result<u32, Box<dyn Error>> {
    let (number, factor) = match text.strip_suffix("ms") {
        Some(number) => (number, 1),
        None => (text.strip_suffix('s').ok_or("a time without a unit")?, 1000),
    };
    let number: u32 = number.parse()?;
    Ok(number.checked_mul(factor).ok_or("too long")?)
}
