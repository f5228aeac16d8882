//! The groups and hosts of a static inventory in INI or YAML.

mod ini;
mod precedence;
pub(super) mod sources;

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::rc::Rc;

use sources::Sources;

use super::doubt::{Doubt, DoubtCause};
use super::files::Files;
use crate::readers::draft::SpannedText;
use crate::readers::yaml::{Entry, Node};
use crate::text::Span;
use crate::text::hash::HashMap;

/// The limit for groups within groups, which can form a cycle.
const MAX_DEPTH: usize = 32;

#[derive(Default)]
pub(super) struct Inventory {
    /// The folders with its `group_vars` and `host_vars`.
    folders: Vec<PathBuf>,
    groups: BTreeMap<String, Group>,
    host_variables: BTreeMap<String, Vec<Entry>>,
    /// The first mention of each host.
    pub(super) host_spans: HashMap<String, Span>,
    /// A part of the inventory that was not read.
    unread: Option<Rc<Doubt>>,
    /// The inventory that results if Ansible gets the whole folder, and one of the further files.
    with_siblings: Option<(Box<Self>, Rc<Doubt>)>,
}

#[derive(Default)]
struct Group {
    hosts: Vec<String>,
    children: Vec<String>,
    variables: Vec<Entry>,
    /// The length of the longest path from a group without parents.
    depth: usize,
}

impl Inventory {
    pub(super) fn read(files: &mut Files<'_>, sources: &Sources<'_>) -> Self {
        let mut inventory = Self::from_files(files, &sources.files);
        inventory.folders.clone_from(&sources.folders);
        if let Some(first) = sources.siblings.first() {
            let mut all = [&sources.files[..], &sources.siblings].concat();
            all.sort_unstable();
            let mut whole = Self::from_files(files, &all);
            whole.folders.clone_from(&sources.folders);
            inventory.unread.clone_from(&whole.unread);
            let doubt = Doubt::new(first.display(), DoubtCause::MayApply);
            inventory.with_siblings = Some((Box::new(whole), doubt));
        }
        inventory
    }

    fn from_files(files: &mut Files<'_>, paths: &[&Path]) -> Self {
        let mut inventory = Self::default();
        for path in paths {
            if let Err(cause) = inventory.read_file(files, path) {
                inventory.unread = Some(Doubt::new(path.display(), cause));
            }
        }
        inventory.find_ungrouped_hosts();
        inventory.compute_depths();
        inventory
    }

    /// Returns whether the repository has no inventory for the playbook.
    pub(super) fn is_missing(&self) -> bool {
        self.host_variables.is_empty() && self.unread.is_none()
    }

    /// Returns whether a play for this group certainly has no hosts.
    pub(super) fn lacks(&self, group: &str) -> bool {
        self.unread.is_none()
            && !self.is_missing()
            && is_name(group)
            && group != "localhost"
            && self.members(group).is_empty()
    }

    fn read_file(&mut self, files: &mut Files<'_>, path: &Path) -> Result<(), DoubtCause> {
        let is_ini = path.extension().is_none_or(|extension| extension == "ini");
        if sources::is_script(path) {
            return Err(DoubtCause::Dynamic);
        }
        match files.yaml(path) {
            Ok(root) if root.get("plugin").is_some() => Err(DoubtCause::Dynamic),
            Ok(root) if !is_ini || !root.entries().is_empty() => {
                self.read_groups(root.entries());
                Ok(())
            }
            Err(cause) if !is_ini || cause == DoubtCause::Encrypted => Err(cause),
            _ => ini::read(&files.append(path)?, self).ok_or(DoubtCause::Invalid),
        }
    }

    fn group(&mut self, name: &str) -> &mut Group {
        self.groups.entry(name.to_owned()).or_default()
    }

    fn add_host(&mut self, group: &str, name: &SpannedText, variables: &[Entry]) {
        let pattern = name.text();
        let pattern = match pattern.rsplit_once(':') {
            Some((host, port)) if port.parse::<u16>().is_ok() => host,
            _ => pattern,
        };
        for host in expand_range(pattern).unwrap_or_else(|| vec![pattern.to_owned()]) {
            self.host_spans.entry(host.clone()).or_insert(name.span());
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
                self.add_host(key.as_str(), &host.key.text(), host.value.entries());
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

    fn find_ungrouped_hosts(&mut self) {
        let grouped: BTreeSet<_> = self
            .named_groups()
            .flat_map(|(_, own)| &own.hosts)
            .collect();
        let mut hosts = self.members("all");
        hosts.retain(|host| !grouped.contains(host));
        self.group("ungrouped").hosts = hosts;
    }

    /// Returns the groups except `all` and `ungrouped`.
    fn named_groups(&self) -> impl Iterator<Item = (&String, &Group)> {
        let groups = self.groups.iter();
        groups.filter(|(name, _)| !matches!(name.as_str(), "all" | "ungrouped"))
    }

    fn compute_depths(&mut self) {
        let mut level: BTreeSet<_> = self.named_groups().map(|(name, _)| name.clone()).collect();
        for depth in 0..MAX_DEPTH {
            for name in std::mem::take(&mut level) {
                let group = self.group(&name);
                group.depth = depth;
                level.extend(group.children.iter().cloned());
            }
        }
        // The depth decides which group's variable wins.
        if !level.is_empty() {
            self.unread = Some(Doubt::limit(MAX_DEPTH, "nested groups"));
        }
    }

    /// Returns a group and all groups in it.
    fn descendants<'i>(&'i self, group: &'i str) -> Vec<&'i str> {
        let mut found = vec![group];
        let mut next = 0;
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
        let mut seen = BTreeSet::new();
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

        (!hosts.is_empty() && hosts.iter().all(|host| is_name(host))).then_some(hosts)
    }
}

fn is_name(word: &str) -> bool {
    word.chars()
        .all(|c| c.is_alphanumeric() || "._-".contains(c))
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
