//! Reads a static inventory in INI or YAML, with its `group_vars` and `host_vars`.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use minijinja::Value;

use super::files::Files;
use super::variables::{Binding, Level, Variables};
use crate::input::calls::is_listed;
use crate::input::draft::SpannedText;
use crate::input::paste;
use crate::input::shell::words;
use crate::input::yaml::{self, Entry, Node};
use crate::text::SourceFile;

/// With more inventories, or more hosts in a play, the hosts count as unknown.
const MAX_INVENTORIES: usize = 8;
const MAX_HOSTS: usize = 32;

#[derive(Default)]
pub(super) struct Inventory {
    folder: Option<PathBuf>,
    groups: BTreeMap<String, Group>,
    host_variables: BTreeMap<String, Vec<Entry>>,
}

#[derive(Default)]
struct Group {
    hosts: Vec<String>,
    children: Vec<String>,
    variables: Vec<Entry>,
}

/// Returns the inventories beside a playbook or one folder up, or else one `None`.
pub(super) fn candidates<'r>(
    repository: &'r BTreeMap<PathBuf, SourceFile>,
    playbook: &Path,
) -> Vec<Option<&'r Path>> {
    for folder in playbook.ancestors().skip(1).take(2) {
        let is_inventory = |path: &&Path| {
            let name = path.strip_prefix(folder).unwrap_or(path).to_string_lossy();
            let first = name.split(['/', '.', '-', '_']).next().unwrap_or_default();
            is_listed("hosts inventory inventories production staging", first)
                && !name.contains("_vars/")
                && !super::may_be_playbook(&repository[*path])
        };
        let found: Vec<_> = Files::new(repository)
            .below(folder)
            .filter(is_inventory)
            .map(Some)
            .collect();
        if (1..=MAX_INVENTORIES).contains(&found.len()) {
            return found;
        }
    }
    vec![None]
}

impl Inventory {
    pub(super) fn read(files: &mut Files<'_>, path: Option<&Path>) -> Self {
        let mut inventory = Self::default();
        let Some(path) = path else { return inventory };
        inventory.folder = path.parent().map(Path::to_owned);
        if let Some(root) = files.yaml(path) {
            inventory.read_groups(root.entries());
        } else if let Some(text) = files.append(path) {
            inventory.read_ini(&text);
        }
        inventory
    }

    fn group(&mut self, name: &str) -> &mut Group {
        self.groups.entry(name.to_owned()).or_default()
    }

    fn add_host(&mut self, group: &str, pattern: &str, variables: &[Entry]) {
        for host in expand_range(pattern).unwrap_or_else(|| vec![pattern.to_owned()]) {
            self.group(group).hosts.push(host.clone());
            self.group("all").hosts.push(host.clone());
            self.host_variables
                .entry(host)
                .or_default()
                .extend_from_slice(variables);
        }
    }

    fn read_groups(&mut self, groups: &[Entry]) {
        for Entry { key, value, .. } in groups {
            let part = |name| value.get(name).map_or(&[][..], Node::entries);
            for host in part("hosts") {
                self.add_host(key.as_str(), host.key.as_str(), host.value.entries());
            }
            let group = self.group(key.as_str());
            group.variables.extend_from_slice(part("vars"));
            group.children.extend(
                part("children")
                    .iter()
                    .map(|child| child.key.as_str().to_owned()),
            );
            self.read_groups(part("children"));
        }
    }

    fn read_ini(&mut self, text: &SpannedText) {
        let mut section = "all".to_owned();
        for line in paste::lines(text).map(|line| line.trimmed()) {
            if line.is_empty() || line.text().starts_with(['#', ';']) {
                continue;
            }
            if let Some((heading, _)) = line
                .text()
                .strip_prefix('[')
                .and_then(|rest| rest.split_once(']'))
            {
                heading.clone_into(&mut section);
            } else if let Some(group) = section.strip_suffix(":vars") {
                self.group(group).variables.extend(assignment(&line));
            } else if let Ok([name, pairs @ ..]) = words::split(&line).as_deref() {
                match section.strip_suffix(":children") {
                    Some(group) => self.group(group).children.push(name.text().to_owned()),
                    None => self.add_host(
                        &section,
                        name.text(),
                        &pairs.iter().filter_map(assignment).collect::<Vec<_>>(),
                    ),
                }
            }
        }
    }

    /// Returns a group and all groups in it.
    fn descendants<'i>(&'i self, group: &'i str) -> Vec<&'i str> {
        let (mut found, mut next) = (vec![group], 0);
        while let Some(&name) = found.get(next) {
            for child in self
                .groups
                .get(name)
                .into_iter()
                .flat_map(|group| &group.children)
            {
                if !found.contains(&child.as_str()) {
                    found.push(child);
                }
            }
            next += 1;
        }
        found
    }

    fn members(&self, name: &str) -> Vec<String> {
        let groups = self
            .descendants(name)
            .into_iter()
            .filter_map(|name| self.groups.get(name));
        let mut seen = std::collections::BTreeSet::new();
        let host = self
            .host_variables
            .get_key_value(name)
            .map(|(host, _)| host);
        groups
            .flat_map(|group| &group.hosts)
            .chain(host)
            .filter(|host| seen.insert(*host))
            .cloned()
            .collect()
    }

    /// Returns the hosts for a pattern such as `web`, `web[0]` or `web:db:!old`. `None` if they are not known.
    pub(super) fn select(&self, pattern: &str) -> Option<Vec<String>> {
        let mut hosts: Vec<String> = Vec::new();
        for term in pattern.split([',', ':']).map(str::trim) {
            let name = term.trim_start_matches(['!', '&']);
            let members = match name.strip_suffix(']').and_then(|name| name.split_once('[')) {
                Some((group, index)) => vec![
                    self.members(group)
                        .get(index.parse::<usize>().ok()?)?
                        .clone(),
                ],
                None => Some(self.members(name)).filter(|members| !members.is_empty())?,
            };
            hosts.retain(|host| members.contains(host) == term.starts_with('&'));
            if name == term {
                hosts.extend(members);
            }
        }
        let is_name = |host: &String| {
            host.chars()
                .all(|c| c.is_alphanumeric() || "._-".contains(c))
        };
        ((1..=MAX_HOSTS).contains(&hosts.len()) && hosts.iter().all(is_name)).then_some(hosts)
    }

    /// Returns the variables of a host. `folder` is that of the playbook.
    pub(super) fn variables(&self, host: &str, folder: &Path, files: &mut Files<'_>) -> Variables {
        let mut groups: Vec<_> = self
            .groups
            .keys()
            .filter(|group| self.members(group).iter().any(|member| member == host))
            .collect();
        // A child overrides its parents.
        groups.sort_by_cached_key(|group| {
            (
                *group != "all",
                self.groups
                    .keys()
                    .filter(|parent| {
                        *parent != "all" && self.descendants(parent).contains(&group.as_str())
                    })
                    .count(),
            )
        });
        let mut variables = Variables::default();
        for group in &groups {
            variables.add(Level::Inventory, &self.groups[*group].variables);
        }
        for group in &groups {
            self.add_files(
                &format!("group_vars/{group}"),
                folder,
                files,
                &mut variables,
            );
        }
        variables.add(Level::Inventory, &self.host_variables[host]);
        self.add_files(&format!("host_vars/{host}"), folder, files, &mut variables);
        for (name, value) in [
            ("inventory_hostname", Value::from(host)),
            (
                "inventory_hostname_short",
                Value::from(host.split('.').next()),
            ),
            ("group_names", groups.into_iter().skip(1).collect()),
            (
                "groups",
                Value::from_pairs(
                    self.groups
                        .keys()
                        .map(|group| (group, Value::from_iter(self.members(group)))),
                ),
            ),
        ] {
            variables.set(Level::Special, name, Binding::Evaluated(value));
        }
        variables
    }

    /// Returns the variables of an unknown host of a group. What other groups or single hosts define is unknown.
    pub(super) fn group_variables(
        &self,
        group: &str,
        folder: &Path,
        files: &mut Files<'_>,
    ) -> Variables {
        let mut variables = Variables::default();
        variables.is_open = true;
        let mut own = self.add_files("group_vars/all", folder, files, &mut variables);
        if !group.is_empty() {
            own.extend(self.add_files(
                &format!("group_vars/{group}"),
                folder,
                files,
                &mut variables,
            ));
        }
        for path in files.below(folder.parent().unwrap_or(folder)) {
            if path
                .iter()
                .any(|part| part == "group_vars" || part == "host_vars")
                && !own.contains(&path)
                && let Some(root) = files.yaml(path)
            {
                for entry in root.entries() {
                    variables.set(Level::Inventory, entry.key.as_str(), Binding::Unknown);
                }
            }
        }
        variables
    }

    fn add_files<'r>(
        &self,
        name: &str,
        folder: &Path,
        files: &mut Files<'r>,
        variables: &mut Variables,
    ) -> Vec<&'r Path> {
        let paths: Vec<_> = self
            .folder
            .as_deref()
            .into_iter()
            .chain([folder])
            .flat_map(|folder| files.named(&folder.join(name)))
            .collect();
        for path in &paths {
            variables.add_file(Level::Inventory, files.yaml(path));
        }
        paths
    }
}

/// Parses `name=value`.
pub(super) fn assignment(text: &SpannedText) -> Option<Entry> {
    let (name, value) = text.split_once('=')?;
    let value = value.trimmed();
    // Ansible reads Python literals here, so `false` is a text.
    let is_literal =
        value.text().starts_with(['"', '\'', '[']) || is_listed("True False", value.text());
    let parsed = if is_literal {
        yaml::parse(&value).ok().and_then(|mut roots| roots.pop())
    } else {
        None
    };
    Some(Entry {
        key: Node::from_text(name.trimmed()),
        value: parsed.unwrap_or_else(|| Node::from_text(value)),
        replaces: None,
    })
}

/// Expands `web[01:03]`.
fn expand_range(pattern: &str) -> Option<Vec<String>> {
    let (before, rest) = pattern.split_once('[')?;
    let (range, after) = rest.split_once(']')?;
    let (first, last) = range.split_once(':')?;
    let width = first.len().min(8);
    Some(
        (first.parse::<u8>().ok()?..=last.parse().ok()?)
            .map(|number| format!("{before}{number:0width$}{after}"))
            .collect(),
    )
}
