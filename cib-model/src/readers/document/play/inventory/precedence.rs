//! Combines the variables of an inventory with its `group_vars` and `host_vars`, in Ansible's order.

use std::path::Path;
use std::rc::Rc;

use minijinja::Value;

use super::{Inventory, sources};
use crate::readers::document::play::doubt::{Doubt, DoubtCause};
use crate::readers::document::play::expressions::unknown;
use crate::readers::document::play::files::Files;
use crate::readers::document::play::repository::{OF_INVENTORY, is_loaded};
use crate::readers::document::play::variables::{Binding, Level, Variables};
use crate::text::sort::StableSort as _;

impl Inventory {
    /// Returns the variables of a host. `folder` is that of the playbook.
    pub(in crate::readers::document::play) fn variables(
        &self,
        host: &str,
        folder: &Path,
        files: &mut Files<'_>,
    ) -> Variables {
        let mut variables = self.own_variables(host, folder, files);
        let mut group_names = Binding::Evaluated(self.group_names(host));
        if let Some((whole, doubt)) = &self.with_siblings {
            let others = whole.own_variables(host, folder, files);
            for (level, name) in others.names() {
                if !is_same_definition(variables.get(name), others.get(name)) {
                    variables.set(level, name, Binding::Doubted(Rc::clone(doubt)));
                }
            }
            if whole.group_names(host) != self.group_names(host) {
                group_names = Binding::Doubted(Rc::clone(doubt));
            }
        }
        variables.set(Level::Special, "group_names", group_names);

        let short = host.split('.').next();
        for (name, value) in [
            ("inventory_hostname", Value::from(host)),
            ("inventory_hostname_short", Value::from(short)),
            ("groups", self.all_members()),
        ] {
            variables.set(Level::Special, name, Binding::Evaluated(value));
        }
        variables
    }

    fn own_variables(&self, host: &str, folder: &Path, files: &mut Files<'_>) -> Variables {
        let groups = self.groups_of(host);
        let mut variables = self.group_variables(&groups, folder, files).0;
        let own = self.host_variables.get(host);
        variables.add(Level::Inventory, own.map_or(&[], Vec::as_slice));
        if let Some(doubt) = &self.unread {
            variables.add_unread(Level::Inventory, Rc::clone(doubt));
        }
        for path in self.files_of("host_vars", &[host], folder, files) {
            variables.extend(&files.variables(Level::Inventory, path));
        }
        variables
    }

    /// Returns the variables of `all` and of these groups, and the files that have them.
    fn group_variables<'r>(
        &self,
        groups: &[&str],
        folder: &Path,
        files: &mut Files<'r>,
    ) -> (Variables, Vec<&'r Path>) {
        let mut variables = Variables::default();
        let all = std::iter::once(&"all").chain(groups);
        for group in all.filter_map(|name| self.groups.get(*name)) {
            variables.add(Level::Inventory, &group.variables);
        }
        let mut paths = self.files_of("group_vars", &["all"], folder, files);
        paths.extend(self.files_of("group_vars", groups, folder, files));
        for path in &paths {
            variables.extend(&files.variables(Level::Inventory, path));
        }
        (variables, paths)
    }

    /// Returns the files for these groups or hosts. Each one beside the playbook overrides all beside the inventory.
    fn files_of<'r>(
        &self,
        kind: &str,
        names: &[&str],
        folder: &Path,
        files: &Files<'r>,
    ) -> Vec<&'r Path> {
        let mut paths = Vec::new();
        for folder in self.folders.iter().map(|own| &**own).chain([folder]) {
            for name in names {
                let path = folder.join(kind).join(name);
                paths.extend(files.repository.named(&path, OF_INVENTORY));
            }
        }
        paths
    }

    /// Returns the groups of a host except `all`. A later one overrides the earlier ones.
    fn groups_of(&self, host: &str) -> Vec<&str> {
        let mut groups = Vec::new();
        for (name, group) in &self.groups {
            if name == "all" || !self.members(name).iter().any(|member| member == host) {
                continue;
            }
            let mut entries = group.variables.iter();
            let priority = entries.rfind(|entry| entry.key.as_str() == "ansible_group_priority");
            let priority = priority.and_then(|entry| entry.value.as_str().parse::<i64>().ok());
            groups.push((group.depth, priority.unwrap_or(1), name.as_str()));
        }
        groups.stable_sort();
        groups.into_iter().map(|(.., name)| name).collect()
    }

    fn group_names(&self, host: &str) -> Value {
        let mut names = self.groups_of(host);
        names.sort_unstable();
        names.into_iter().collect()
    }

    /// Returns the value of `groups`.
    fn all_members(&self) -> Value {
        let whole = self.with_siblings.as_ref().map_or(self, |(whole, _)| whole);
        Value::from_pairs(whole.groups.keys().map(|group| {
            let members = self.members(group);
            if self.unread.is_none() && members == whole.members(group) {
                (group, Value::from_iter(members))
            } else {
                (group, unknown())
            }
        }))
    }

    /// Returns the variables of an unknown host of a group. What other groups or single hosts define is unknown.
    pub(in crate::readers::document::play) fn variables_of_any_host(
        &self,
        group: &str,
        folder: &Path,
        files: &mut Files<'_>,
    ) -> Variables {
        let groups = Vec::from_iter(Some(group).filter(|name| !matches!(*name, "" | "all")));
        let (mut variables, own) = self.group_variables(&groups, folder, files);
        variables.is_open = true;

        let repository = files.repository;
        let top = folder.parent().unwrap_or(folder);
        for path in sources::all_below(repository, top) {
            if !repository.is_of_other_playbook(path, folder) {
                let other = Self::from_files(&mut Files::new(repository), &[path]);
                let doubt = Doubt::new(path.display(), DoubtCause::MayApply);
                // The variables of its own `all` and group are known.
                let known = if files.has(path) {
                    &["all", group][..]
                } else {
                    &[]
                };

                let mut inline = other.inline_variables(known);
                for entries in other.host_variables.values() {
                    inline.add(Level::Inventory, entries);
                }
                variables.extend(&inline.doubted(&doubt));
            }
        }

        variables.extend(&possible_files(top, folder, &own, files));
        if let Some(doubt) = &self.unread {
            variables.add_unread(Level::Inventory, Rc::clone(doubt));
        }
        variables
    }

    /// Returns the variables that a host can get if a task adds it to a group. All of them are unknown.
    pub(in crate::readers::document::play) fn variables_of_other_groups(
        &self,
        host: &str,
        folder: &Path,
        files: &mut Files<'_>,
        doubt: &Rc<Doubt>,
    ) -> Variables {
        let mut own = self.groups_of(host);
        own.push("all");
        let mut variables = self.inline_variables(&own);
        let own = self.files_of("group_vars", &own, folder, files);
        for folder in self.folders.iter().map(|own| &**own).chain([folder]) {
            variables.extend(&possible_files(
                &folder.join("group_vars"),
                folder,
                &own,
                files,
            ));
        }

        for name in ["groups", "group_names"] {
            variables.set(Level::Special, name, Binding::Unknown);
        }
        variables.doubted(doubt)
    }

    /// Returns the variables of groups in the inventory itself, except for the `known` groups.
    fn inline_variables(&self, known: &[&str]) -> Variables {
        let mut variables = Variables::default();
        for (name, group) in &self.groups {
            if !known.contains(&name.as_str()) {
                variables.add(Level::Inventory, &group.variables);
            }
        }
        variables
    }
}

/// Returns the variables in the `group_vars` and `host_vars` below `top`, except for the files in `own`.
fn possible_files(top: &Path, folder: &Path, own: &[&Path], files: &mut Files<'_>) -> Variables {
    let repository = files.repository;
    let mut variables = Variables::default();
    let target = repository.resolve(top);

    for path in repository.below(top).filter(|path| !own.contains(path)) {
        // `top` can be a link to a folder with another name.
        let linked = top.join(path.strip_prefix(&target).unwrap_or(path));
        let mut parts = linked.iter();
        if !parts.any(|part| part == "group_vars" || part == "host_vars") {
            continue;
        }

        let name = parts.next().unwrap_or_default().to_string_lossy();
        if name.starts_with('.') || name.ends_with('~') || !is_loaded(parts.as_path()) {
            continue;
        }

        // `db1.example.com` can be a host, but an unreadable `README.md` is no reason to doubt all variables.
        let has_variables = parts.next().is_some() || is_loaded(Path::new(&*name));
        if files.yaml(path).is_ok()
            || (has_variables && !repository.is_of_other_playbook(path, folder))
        {
            variables.extend(&files.possible_variables(Level::Inventory, path));
        }
    }
    variables
}

fn is_same_definition(one: Option<(Level, &Binding)>, other: Option<(Level, &Binding)>) -> bool {
    match (one, other) {
        (Some((_, Binding::Defined(one))), Some((_, Binding::Defined(other)))) => {
            one.key.span == other.key.span
        }
        (Some((_, Binding::Doubted(_))), _) => true,
        _ => false,
    }
}
