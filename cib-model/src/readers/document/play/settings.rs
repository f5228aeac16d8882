//! Reads the settings of `ansible.cfg` that affect variables.

use crate::readers::draft::values::is_listed;
use std::path::{Path, PathBuf};
use std::rc::Rc;

use super::doubt::{Doubt, DoubtCause};
use super::repository::Repository;

#[derive(Default)]
pub(super) struct Settings {
    /// The files and folders of the default inventory.
    pub(super) inventory: Vec<PathBuf>,
    /// The folders of `roles_path`.
    pub(super) role_folders: Vec<PathBuf>,
    /// Set if a mapping is merged into an earlier one of the same name.
    pub(super) merges_mappings: Option<Rc<Doubt>>,
    /// Set if the variables of a role are hidden from the rest of the play.
    pub(super) hides_role_variables: Option<Rc<Doubt>>,
    /// Set if `group_vars` and `host_vars` are loaded in another way, or further sources are.
    pub(super) changes_inventory: Option<Rc<Doubt>>,
}

impl Settings {
    /// Reads the nearest `ansible.cfg` in or above a folder.
    pub(super) fn read(repository: &Repository, folder: &Path) -> Self {
        let mut settings = Self::default();
        let mut plugins = repository.below(&folder.join("vars_plugins"));
        settings.changes_inventory = plugins
            .find(|path| path.extension().is_some_and(|extension| extension == "py"))
            .map(|path| Doubt::new(path.display(), DoubtCause::Dynamic));
        let mut folders = folder.ancestors();
        let Some(path) = folders.find_map(|folder| repository.file(&folder.join("ansible.cfg")))
        else {
            return settings;
        };

        let text = repository.source(path).map_or("", |source| source.text());
        for line in text.lines() {
            let line = line.split(" ;").next().unwrap_or_default();
            if let Some((name, value)) = line.split_once(['=', ':']) {
                settings.apply(name.trim(), value.trim(), path.parent().unwrap_or(path));
            }
        }
        settings
    }

    fn apply(&mut self, name: &str, value: &str, folder: &Path) {
        let doubt = Some(Doubt::new(name, DoubtCause::Setting));
        let paths = |separator| {
            let paths = value
                .split(separator)
                .map(str::trim)
                .filter(|path| !path.is_empty());
            paths
                .map(|path| folder.join(path.trim_start_matches("./")))
                .collect()
        };
        match name {
            "inventory" => self.inventory = paths(','),
            "roles_path" => self.role_folders = paths(':'),
            "hash_behaviour" if value.starts_with("merge") => self.merges_mappings = doubt,
            "private_role_vars" if is_listed("1 on t true y yes", &value.to_lowercase()) => {
                self.hides_role_variables = doubt;
            }
            "playbook_vars_root" if value == "top" => {}
            "vars_plugins_enabled" if value.split(',').all(is_usual_plugin) => {}
            "playbook_vars_root"
            | "precedence"
            | "vars_plugins_enabled"
            | "yaml_valid_extensions" => self.changes_inventory = doubt,
            _ => {}
        }
    }
}

/// The plugin for SOPS only decrypts files in `group_vars` and `host_vars`.
fn is_usual_plugin(name: &str) -> bool {
    name.trim().ends_with("host_group_vars") || name.trim().ends_with("sops")
}
