//! Loads the files of `vars_files` and `include_vars`.

use super::doubt::{Doubt, DoubtCause};
use super::facts::arguments;
use super::runner::{Context, Runner};
use super::variables::{Binding, Level, Variables};
use crate::readers::draft::SpannedText;
use crate::readers::yaml::Node;

impl Runner<'_> {
    /// Adds the `vars_files` of a play.
    pub(super) fn load_variable_files(&mut self, play: &Node, context: &mut Context) {
        let Some(files) = play.get("vars_files") else {
            return;
        };

        for item in files
            .items()
            .iter()
            .map(|item| &**item)
            .chain(files.literal().map(|_| files))
        {
            // Of a list, Ansible loads the first file that exists.
            let mut variables = Variables::default();
            let mut names = item.literals().peekable();
            let mut doubt = None;
            while let Some(name) = names.next() {
                let exists = self.find_file(name, "vars", context).is_some();
                if exists || names.peek().is_none() {
                    variables.extend(&self.file_variables(Level::Play, name, context));
                    break;
                }
                if !self.possible_files(name, "vars", context).is_empty() {
                    variables.extend(&self.file_variables(Level::Play, name, context));
                    doubt = Some(Doubt::new(name.text(), DoubtCause::MayApply));
                }
            }

            if let Some(doubt) = doubt {
                variables = variables.doubted(&doubt);
            }
            context.variables.extend(&variables);
        }
    }

    pub(super) fn include_variables(&mut self, task: &Node, file: &Node, context: &Context) {
        let entries = arguments(task, file);
        let argument = |key| entries.iter().find(|entry| entry.key.as_str() == key);
        let path = argument("file").or(argument("dir"));
        let Some(path) = path.map_or(file, |entry| &entry.value).literal() else {
            return;
        };

        for host in &context.hosts {
            let own = Context {
                hosts: vec![host.clone()],
                ..context.clone()
            };
            let mut variables = Variables::default();
            if let Some(name) = argument("name") {
                variables.set(Level::IncludedFile, name.value.as_str(), Binding::Unknown);
            } else {
                variables = self.file_variables(Level::IncludedFile, path, &own);
            }
            if argument("hash_behaviour").is_some() {
                variables = variables.doubted(&Doubt::new(path.text(), DoubtCause::Dynamic));
            }
            self.add_facts(context.receivers(host), &variables);
        }
    }

    /// Returns the variables of a file of `vars_files` or `include_vars`.
    pub(super) fn file_variables(
        &mut self,
        level: Level,
        name: &SpannedText,
        context: &Context,
    ) -> Variables {
        let possible = match self.find_file(name, "vars", context) {
            Some(path) if context.is_certain() => return self.files.variables(level, path),
            Some(path) => vec![path],
            None => self.possible_files(name, "vars", context),
        };
        let mut variables = Variables::default();
        variables.is_open = true;
        // With `first_found`, it is usual that no file exists.
        let is_search = name.text().contains("first_found") || name.text().contains("item");
        if possible.is_empty() && !is_search {
            variables.add_unread(level, Doubt::new(name.text(), DoubtCause::Missing));
        }

        for path in possible {
            variables.extend(&self.files.possible_variables(level, path));
        }
        variables
    }
}
