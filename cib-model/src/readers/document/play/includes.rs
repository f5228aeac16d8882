//! Finds the files of tasks and variables that a task names.

use std::path::{Path, PathBuf};

use super::repository::is_loaded;
use super::runner::{Context, Runner};
use crate::readers::draft::SpannedText;
use crate::readers::yaml::Node;
use crate::text::sort::StableSort as _;

impl<'r> Runner<'r> {
    pub(super) fn included_file(
        &self,
        arguments: &Node,
        subfolder: &str,
        context: &Context,
    ) -> Option<&'r Path> {
        self.find_file(included_name(arguments)?, subfolder, context)
    }

    pub(super) fn find_file(
        &self,
        name: &SpannedText,
        subfolder: &str,
        context: &Context,
    ) -> Option<&'r Path> {
        let (paths, _) = self.search_paths(name, subfolder, context);
        paths.iter().find_map(|path| self.repository.file(path))
    }

    /// Returns the files that a folder has, or that a name such as `os/{{ ansible_os_family }}.yml` can stand for.
    pub(super) fn possible_files(
        &self,
        name: &SpannedText,
        subfolder: &str,
        context: &Context,
    ) -> Vec<&'r Path> {
        let (paths, name) = self.search_paths(name, subfolder, context);
        let mut found = Vec::new();
        for path in paths {
            let path = path.to_string_lossy();
            let start = path.split_once("{{").map(|(start, _)| start);
            let (folder, prefix) = match start {
                Some(start) => start.rsplit_once('/').unwrap_or(("", start)),
                None => (&*path, ""),
            };
            // The other folders have files of all kinds.
            if name.starts_with("{{") && !Path::new(folder).ends_with(subfolder) {
                continue;
            }

            found.extend(self.repository.below(Path::new(folder)).filter(|file| {
                let inner = file.strip_prefix(folder).unwrap_or(file);
                inner.to_string_lossy().starts_with(prefix)
                    && file
                        .file_name()
                        .is_some_and(|name| is_loaded(name.as_ref()))
                    && (start.is_none() || inner != Path::new("main.yml"))
            }));
        }

        found.stable_sort();
        found.dedup();
        found
    }

    /// Returns the paths at which Ansible looks for a file, in order, and the name with its variables filled in.
    fn search_paths(
        &self,
        name: &SpannedText,
        subfolder: &str,
        context: &Context,
    ) -> (Vec<PathBuf>, String) {
        let name = self.fill(name, context);
        let (variable, rest) = name.split_once("}}/").unwrap_or_default();
        let name = match variable.trim_start_matches("{{").trim() {
            "playbook_dir" => return (vec![self.folder.join(rest)], rest.to_owned()),
            // The search covers this folder anyway.
            "role_path" => rest,
            _ => name.trim_start_matches("./"),
        };
        let folders = context.folders.iter().rev();
        // `vars/Debian.yml` of a role comes before `tasks/Debian.yml`.
        let (late, early): (Vec<_>, Vec<_>) =
            folders.partition(|folder| subfolder == "vars" && is_task_folder(folder, &self.folder));
        let paths = early
            .into_iter()
            .chain(late)
            .flat_map(|folder| [folder.join(subfolder).join(name), folder.join(name)]);
        (paths.collect(), name.to_owned())
    }
}

/// Returns the name in `include_tasks: NAME` or `include_tasks: {file: NAME}`.
pub(super) fn included_name(arguments: &Node) -> Option<&SpannedText> {
    arguments.get("file").unwrap_or(arguments).literal()
}

fn is_task_folder(folder: &Path, playbook_folder: &Path) -> bool {
    let inner = folder.strip_prefix(playbook_folder).unwrap_or(folder);
    inner.iter().any(|part| part == "tasks")
}
