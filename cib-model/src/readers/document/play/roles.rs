//! Visits roles, and decides which tasks see their variables.

use std::path::{Path, PathBuf};
use std::rc::Rc;

use super::doubt::{Doubt, DoubtCause};
use super::repository::OF_ROLE;
use super::runner::{Context, Runner};
use super::variables::{Level, Variables};
use crate::readers::ansible::module;
use crate::readers::draft::values::is_listed;
use crate::readers::yaml::Node;

/// A role that a play imports, and the task that does so.
type Import = (PathBuf, Rc<Node>);

impl Runner<'_> {
    /// Shows the variables of the listed and imported roles to the whole play, as Ansible does when it parses the play.
    pub(super) fn export_roles(&mut self, play: &Node, context: &Context) {
        let mut imports = Vec::new();
        for call in play.list("roles") {
            if let Some(role) = self.find_role(call, context) {
                let variables = self.visible_variables(&role, call, context);
                self.export(&variables);
                self.find_imports_of_role(&role, "main", context, &mut imports);
            } else if !self.is_system_role(call, context) {
                self.assume_no_variables(role_name(call));
            }
        }

        for section in ["pre_tasks", "tasks", "post_tasks"] {
            self.find_imports(play.list(section), context, &mut imports);
        }

        let mut imported = Variables::default();
        self.imported_roles.clear();
        for (role, task) in imports {
            let doubt = Doubt::new(role.display(), DoubtCause::Precedence);
            if self.imported_roles.insert(role.clone()) {
                imported.extend_unordered(&self.visible_variables(&role, &task, context), &doubt);
            } else {
                imported.extend(&call_variables(&task).doubted(&doubt));
            }
        }
        self.export(&imported);
    }

    fn export(&mut self, variables: &Variables) {
        match &self.settings.hides_role_variables {
            Some(doubt) => self.role_variables.extend(&variables.doubted(doubt)),
            None => self.role_variables.extend(variables),
        }
    }

    fn find_imports(&mut self, tasks: &[Rc<Node>], context: &Context, found: &mut Vec<Import>) {
        for task in tasks {
            for section in ["block", "rescue", "always"] {
                self.find_imports(task.list(section), context, found);
            }
            if let Some(file) = module(task, "import_tasks")
                && let Some(path) = self.included_file(file, "tasks", context)
            {
                self.find_imports_of_file(path, context.clone(), found);
            } else if let Some(call) = module(task, "import_role")
                && let Some(role) = self.find_role(call, context)
            {
                found.push((role.clone(), Rc::clone(task)));
                self.find_imports_of_role(&role, tasks_from(call), context, found);
            }
        }
    }

    fn find_imports_of_role(
        &mut self,
        role: &Path,
        tasks: &str,
        outer: &Context,
        found: &mut Vec<Import>,
    ) {
        let mut context = outer.clone();
        context.folders.push(role.to_owned());
        for path in self.repository.named(&role.join("meta/main"), OF_ROLE) {
            self.within(path, |runner| {
                for call in runner.scanned_files.yaml(path).ok()?.list("dependencies") {
                    if let Some(other) = runner.find_role(call, &context) {
                        runner.find_imports_of_role(&other, "main", &context, found);
                    }
                }
                Some(())
            });
        }

        for path in self
            .repository
            .named(&role.join("tasks").join(tasks), OF_ROLE)
        {
            self.find_imports_of_file(path, context.clone(), found);
        }
    }

    fn find_imports_of_file(&mut self, path: &Path, mut context: Context, found: &mut Vec<Import>) {
        context.folders.extend(path.parent().map(Path::to_owned));
        self.within(path, |runner| {
            let tasks = runner.scanned_files.yaml(path).ok()?;
            runner.find_imports(tasks.items(), &context, found);
            Some(())
        });
    }

    /// Returns what other roles see of a role. Before Ansible 2.15, that includes the `vars` of its call.
    fn visible_variables(&mut self, role: &Path, call: &Node, context: &Context) -> Variables {
        let mut variables = self.dependency_variables(role, context);
        variables.extend(&self.own_variables(role));
        let doubt = Doubt::new(role.display(), DoubtCause::Precedence);
        variables.extend(&call_variables(call).doubted(&doubt));
        variables
    }

    fn dependency_variables(&mut self, role: &Path, context: &Context) -> Variables {
        let mut variables = Variables::default();
        for path in self.repository.named(&role.join("meta/main"), OF_ROLE) {
            self.within(path, |runner| {
                for call in runner.files.yaml(path).ok()?.list("dependencies") {
                    if let Some(other) = runner.find_role(call, context) {
                        variables.extend(&runner.visible_variables(&other, call, context));
                    }
                }
                Some(())
            });
        }
        variables
    }

    fn own_variables(&mut self, role: &Path) -> Variables {
        let mut variables = Variables::default();
        for (name, level) in [
            ("defaults/main", Level::RoleDefault),
            ("vars/main", Level::Role),
        ] {
            for path in self.repository.named(&role.join(name), OF_ROLE) {
                variables.extend(&self.files.variables(level, path));
            }
        }
        variables
    }

    /// Runs the `roles` of a play, or the `dependencies` of a role.
    pub(super) fn run_listed_roles(&mut self, calls: &[Rc<Node>], outer: &Context) {
        for call in calls {
            let mut context = outer.clone();
            let parameters: Vec<_> = call
                .entries()
                .iter()
                .filter(|entry| !is_listed("role name vars when tags", entry.key.as_str()))
                .cloned()
                .collect();
            context.variables.add(Level::RoleParameter, &parameters);
            self.apply_conditions(call, &mut context);
            if self.call_system_role(call, &context) {
                continue;
            }
            if self
                .find_role(call, &context)
                .and_then(|role| self.run_role(&role, "main", &call_variables(call), context))
                .is_none()
            {
                self.give_up(call, role_name(call));
            }
        }
    }

    /// Runs `import_role` or `include_role`, whose arguments are `call`.
    pub(super) fn include_role(
        &mut self,
        task: &Node,
        call: &Node,
        context: Context,
    ) -> Option<()> {
        if call.has_unknown(Some("name")) || module(call, "vars_from defaults_from").is_some() {
            return None;
        }

        let role = self.find_role(call, &context)?;
        // Otherwise the variables end with the role.
        let is_public = call.given("public").is_some()
            || (module(task, "import_role").is_some() && !self.imported_roles.contains(&role));
        if is_public && !context.hosts.is_empty() {
            let mut variables = self.visible_variables(&role, task, &context);
            if !context.is_certain() {
                variables = variables.doubted(&Doubt::new(role.display(), DoubtCause::MayApply));
            }
            self.export(&variables);
        }
        self.run_role(&role, tasks_from(call), &Variables::default(), context)
    }

    /// Returns the folder of a role whose tasks are followed.
    fn find_role(&self, call: &Node, context: &Context) -> Option<PathBuf> {
        self.role_folder(call, context)
            .filter(|_| !self.is_system_role(call, context))
    }

    pub(super) fn role_folder(&self, call: &Node, context: &Context) -> Option<PathBuf> {
        let name = self.fill(role_name(call).literal()?, context);
        // A role of a collection has the name `namespace.collection.role`.
        let name = name
            .splitn(3, '.')
            .nth(2)
            .filter(|last| !last.contains('/'))
            .unwrap_or(name.trim_start_matches("./"));
        // Ansible's order, and then the folders from which it is often run.
        let above = self
            .folder
            .ancestors()
            .flat_map(|folder| [folder.join("roles"), folder.to_owned()]);
        let folders = [self.folder.join("roles")]
            .into_iter()
            .chain(self.settings.role_folders.clone())
            .chain(above);
        folders.map(|folder| folder.join(name)).find(|role| {
            ["tasks", "meta", "defaults", "vars"]
                .iter()
                .any(|part| self.repository.below(&role.join(part)).next().is_some())
        })
    }

    /// Runs a task file of a role. `given` are the `vars` of its entry in `roles` or `dependencies`.
    pub(super) fn run_role(
        &mut self,
        role: &Path,
        tasks: &str,
        given: &Variables,
        mut context: Context,
    ) -> Option<()> {
        self.within(&role.join(tasks), |runner| {
            runner.enter_role(role, given, &mut context);
            let named = |name: &Path| runner.repository.named(&role.join(name), OF_ROLE);
            let meta = named("meta/main".as_ref());
            let handlers = named("handlers/main".as_ref());
            let tasks = named(&Path::new("tasks").join(tasks));

            for path in meta {
                let meta = runner.files.yaml(path).ok()?;
                runner.run_listed_roles(meta.list("dependencies"), &context);
            }

            for path in tasks {
                runner.run_file(path, context.clone())?;
            }

            for path in handlers {
                let handlers = runner.files.yaml(path).ok()?;
                runner.add_handlers(handlers.items(), &context);
            }
            Some(())
        })
    }

    fn enter_role(&mut self, role: &Path, given: &Variables, context: &mut Context) {
        let mut own = self.own_variables(role);
        own.extend_unordered(given, &Doubt::new(role.display(), DoubtCause::Precedence));
        // The roles that have led here override the defaults of the dependencies, but not their `vars`.
        let dependencies = self.dependency_variables(role, context);
        context.role = dependencies.clone();
        context.role.extend(&context.outer_roles);
        context.role.extend(&dependencies.at(Level::Role));
        context.role.extend(&own);
        context.outer_roles.extend(&own);
        context.folders.push(role.to_owned());
    }
}

pub(super) fn role_name(call: &Node) -> &Node {
    call.get("role").or(call.get("name")).unwrap_or(call)
}

fn tasks_from(call: &Node) -> &str {
    call.get("tasks_from").map_or("main", Node::as_str)
}

pub(super) fn call_variables(call: &Node) -> Variables {
    let mut variables = Variables::default();
    variables.add_own(Level::Role, call);
    variables
}
