//! Writes the pcs command that a task with one of Ansible's modules for Pacemaker runs.
//!
//! Sources: the modules `pacemaker_*` of community.general 11.3, and `pcs_*` of `OndrejHome/ansible.pcs-modules-2`.

use crate::readers::calls::Program;
use crate::readers::draft::values::is_listed;
use crate::readers::draft::{SpannedText, values};
use crate::readers::shell::words;
use crate::readers::skipped::{Reason, SkippedCall};
use crate::readers::yaml::{Entry, Node};
use crate::text::Span;

/// What follows `pacemaker_` or `pcs_` in the name of a module that changes the CIB, in any collection.
const SUBJECTS: &str = "cluster colocation constraint constraint_colocation constraint_location constraint_order group \
    location order property resource resource_defaults stonith stonith_level";

/// The arguments that are followed or harmless, without `resource_` or `stonith_` before, and without `s` at the end.
const ARGUMENTS: &str = "agent_validation argument child_name cib_file cla clone_id clone_meta constraint_id defaults_type device \
    discovery force_resource_update ignored_meta_attribute influence kind level meta module name node node_name operation \
    option resource resource1 resource1_action resource1_role resource2 resource2_action resource2_role rule score state \
    symmetrical type value wait";

/// The states of Salt's module `pcs` that change the CIB.
const SALT_STATES: &str = "constraint_present prop_has_value resource_defaults_to resource_op_defaults_to resource_present stonith_present";

/// Returns the command for the entry of a task, if that is such a module. Reports one whose arguments are not known.
pub(super) fn command(
    entry: &Entry,
    parent: &Node,
    skipped: &mut Vec<SkippedCall>,
) -> Option<SpannedText> {
    let is_action = matches!(entry.key.as_str(), "action" | "local_action");
    let named = if is_action {
        entry.value.get("module").unwrap_or(&entry.value)
    } else {
        &entry.key
    };
    let name = named.as_str().split(' ').next()?;
    let mut report = || {
        skipped.push(SkippedCall {
            program: Program::Pcs,
            reason: Reason::Module,
            error: Reason::Module.error(name, Program::Pcs, entry.key.span),
            command: entry.key.span,
        });
    };
    if name
        .strip_prefix("pcs.")
        .is_some_and(|it| is_listed(SALT_STATES, it))
    {
        report();
        return None;
    }

    let module = name.rsplit('.').next()?;
    let (_, subject) = module
        .split_once('_')
        .filter(|(prefix, _)| matches!(*prefix, "pacemaker" | "pcs"))?;
    let mut task = Task::new(entry, parent.get("args")).filter(|_| is_listed(SUBJECTS, subject))?;
    if task
        .get("cib_file")
        .is_some_and(|file| !file.text().contains("omit"))
    {
        task.word("-f").optional("cib_file");
    }
    if subject != "cluster" && task.has_unknown_argument() {
        report();
    }
    let state = task
        .get("state")
        .filter(|it| !values::is_unknown(it.text()));
    let state = state.as_ref().map_or("present", SpannedText::text);
    let written = match (module, state) {
        ("pacemaker_cluster", "maintenance") => {
            Some(task.word("property set maintenance-mode=true"))
        }
        ("pacemaker_cluster", "online" | "restart" | "unmaintenance") => {
            Some(task.word("property set maintenance-mode=false"))
        }
        ("pcs_cluster", "present") => task.word("cluster setup cluster").required("node_list"),
        _ if subject == "cluster" || state == "cleanup" => return None,
        ("pacemaker_resource" | "pacemaker_stonith", _) => task.community_resource(subject, state),
        ("pcs_resource", "present") => task.pcs_resource(),
        ("pcs_resource", "absent") => task.word("resource delete").required("name"),
        ("pcs_property" | "pcs_resource_defaults", _) => task.setting(subject, state),
        (_, "present") => task.constraint(module),
        _ => None,
    };
    if written.is_none() {
        report();
    }
    written.map(|task| SpannedText::join(&task.words))
}

/// Puts a text into quotes, so that it is one word.
pub(super) fn quoted(text: &SpannedText) -> SpannedText {
    let quote = if text.text().contains('\'') {
        "\""
    } else {
        "'"
    };
    let end = text.text().len();
    let mut word = SpannedText::replaced(quote, text.slice(0..0).span());
    word.push(text);
    word.push(&SpannedText::replaced(quote, text.slice(end..end).span()));
    word
}

/// The arguments of a module, and the command so far. A method returns `None` if a required argument is missing.
struct Task<'n> {
    arguments: &'n Node,
    /// The arguments in the form `name=value name=value`.
    pairs: Vec<(SpannedText, SpannedText)>,
    /// The span of the module's name, to which the keywords map.
    span: Span,
    words: Vec<SpannedText>,
}

impl<'n> Task<'n> {
    /// Returns `None` for a variable with the name of a module.
    fn new(entry: &'n Entry, further: Option<&'n Node>) -> Option<Self> {
        let free_form = entry.value.literal().and_then(|it| words::split(it).ok());
        let pairs = free_form
            .iter()
            .flatten()
            .filter_map(|it| it.split_once('='));
        let task = Self {
            arguments: if entry.value.entries().is_empty() {
                further.unwrap_or(&entry.value)
            } else {
                &entry.value
            },
            pairs: pairs.collect(),
            span: entry.key.span,
            words: vec![SpannedText::replaced("pcs", entry.key.span)],
        };
        (!task.pairs.is_empty() || !task.arguments.entries().is_empty()).then_some(task)
    }

    fn has_unknown_argument(&self) -> bool {
        let mut names = self.pairs.iter().map(|(name, _)| name.text()).chain(
            self.arguments
                .entries()
                .iter()
                .map(|entry| entry.key.as_str()),
        );
        names.any(|name| {
            !is_listed(
                ARGUMENTS,
                name.trim_start_matches("stonith_")
                    .trim_start_matches("resource_")
                    .trim_end_matches('s'),
            )
        })
    }

    fn get(&self, name: &str) -> Option<SpannedText> {
        let pair = self.pairs.iter().find(|(key, _)| key.text() == name);
        let value = pair.map(|(_, value)| value);
        value
            .or_else(|| self.arguments.get(name)?.literal())
            .cloned()
    }

    fn word(&mut self, text: &str) -> &mut Self {
        self.words.push(SpannedText::replaced(text, self.span));
        self
    }

    /// Adds an argument, which the `pcs_*` modules split into words. They start no shell, so `;` and `&` are text.
    fn optional(&mut self, name: &str) -> &mut Self {
        let Some(value) = self.get(name).map(|value| value.replace("\n", " ")) else {
            return self;
        };
        match words::split(&value) {
            Ok(words) if value.text().contains([';', '&']) => {
                self.words.extend(words.iter().map(quoted));
            }
            _ => self.words.push(value),
        }
        self
    }

    fn required(&mut self, name: &str) -> Option<&mut Self> {
        self.get(name).map(|_| self.optional(name))
    }

    fn pair(&mut self, mut name: SpannedText, value: Option<SpannedText>) -> &mut Self {
        if let Some(value) = value {
            name.push(&SpannedText::replaced("=", name.span()));
            name.push(&value);
            self.words.push(name);
        }
        self
    }

    fn option(&mut self, option: &str, name: &str) -> &mut Self {
        let value = self.get(name);
        let span = value.as_ref().map_or(self.span, SpannedText::span);
        self.pair(SpannedText::replaced(option, span), value)
    }

    /// Adds a keyword and the items of a list, if there are any. The list has a singular and a plural name.
    fn list(&mut self, keyword: &str, parent: &Node, name: &str) -> &mut Self {
        let list = parent.get(name).or_else(|| parent.get(&format!("{name}s")));
        let items: Vec<_> = list
            .into_iter()
            .flat_map(list_items)
            .map(|item| quoted(&item))
            .collect();
        if !items.is_empty() {
            self.word(keyword).words.extend(items);
        }
        self
    }

    fn community_resource(&mut self, subject: &str, state: &str) -> Option<&mut Self> {
        let verb = match state {
            "present" => "create",
            "absent" => "delete",
            "cloned" => "clone",
            state => state.strip_suffix('d')?,
        };
        self.word(subject).word(verb).required("name")?;
        let arguments = self.arguments;
        if verb != "create" {
            self.list("", arguments, "resource_clone_id");
            return Some(self.list("meta", arguments, "resource_clone_meta"));
        }

        let kind = arguments.get(&format!("{subject}_type"))?;
        let parts = ["resource_standard", "resource_provider", "resource_name"];
        let parts = parts.iter().filter_map(|it| kind.get(it)).chain([kind]);
        let mut agent = SpannedText::default();
        for part in parts.filter_map(Node::literal) {
            if !agent.is_empty() {
                agent.push(&SpannedText::replaced(":", part.span()));
            }
            agent.push(part);
        }

        self.words.push(agent);
        self.list("", arguments, &format!("{subject}_option"));
        let operations = ["resource_operation", "stonith_operations"].map(|it| arguments.list(it));
        for operation in operations.into_iter().flatten() {
            self.list("op", operation, "operation_action")
                .list("", operation, "operation_option");
        }

        self.list("meta", arguments, &format!("{subject}_meta"));
        if let Some(argument) = arguments.get(&format!("{subject}_argument")) {
            let action = argument.get("argument_action")?.as_str();
            let is_option = is_listed("group before after", action);
            self.word(&format!("{}{action}", if is_option { "--" } else { "" }))
                .list("", argument, "argument_option");
        }
        self.list("clone", arguments, "resource_clone_id").list(
            "meta",
            arguments,
            "resource_clone_meta",
        );
        Some(self)
    }

    fn pcs_resource(&mut self) -> Option<&mut Self> {
        let mut id = self.get("name")?;
        match self.get("resource_class").as_ref().map(SpannedText::text) {
            Some("stonith") => self.word("stonith create"),
            // `name` is the id of the clone.
            Some("master" | "promotable") => {
                id.push(&SpannedText::replaced("-child", id.span()));
                id = self.get("child_name").unwrap_or(id);
                self.word("resource create")
            }
            _ => self.word("resource create"),
        };
        self.words.push(id);
        self.required("resource_type")?.optional("options");
        if self
            .get("resource_class")
            .is_some_and(|class| class.text() == "promotable")
        {
            let name = self.get("name")?;
            let options = self.words.pop()?;
            let end = options.text().find("promotable")? + "promotable".len();
            self.words.extend([
                options.slice(0..end),
                name,
                options.slice(end..options.text().len()),
            ]);
        }
        Some(self)
    }

    fn setting(&mut self, subject: &str, state: &str) -> Option<&mut Self> {
        let value = match state {
            "absent" => SpannedText::default(),
            _ => self.get("value")?,
        };
        let name = self.get("name")?;
        if subject == "resource_defaults" {
            let is_op = self
                .get("defaults_type")
                .is_some_and(|it| it.text() == "op");
            self.word(if is_op {
                "resource op defaults"
            } else {
                "resource defaults"
            });
        } else if self.get("node").is_some() {
            self.word("node attribute").optional("node");
        } else {
            self.word("property set");
        }
        Some(self.pair(name, Some(value)))
    }

    fn constraint(&mut self, module: &str) -> Option<&mut Self> {
        Some(match module {
            "pcs_constraint_colocation" => self
                .word("constraint colocation add")
                .optional("resource1_role")
                .required("resource1")?
                .word("with")
                .optional("resource2_role")
                .required("resource2")?
                .option("score", "score")
                .option("influence", "influence"),
            "pcs_constraint_order" => self
                .word("constraint order")
                .optional("resource1_action")
                .required("resource1")?
                .word("then")
                .optional("resource2_action")
                .required("resource2")?
                .option("kind", "kind")
                .option("symmetrical", "symmetrical"),
            "pcs_constraint_location" if self.get("rule").is_some() => self
                .word("constraint location")
                .required("resource")?
                .word("rule")
                .option("resource-discovery", "resource_discovery")
                .option("constraint-id", "constraint_id")
                .option("score", "score")
                .optional("rule"),
            "pcs_constraint_location" => {
                let node = self.get("node_name")?;
                let score = self.get("score");
                let score = score.unwrap_or_else(|| SpannedText::replaced("INFINITY", node.span()));
                if self.get("resource_discovery").is_some() {
                    self.word("constraint location add")
                        .required("constraint_id")?
                        .required("resource")?
                        .words
                        .extend([node, score]);
                    return Some(self.option("resource-discovery", "resource_discovery"));
                }

                self.word("constraint location")
                    .required("resource")?
                    .word("prefers")
                    .pair(node, Some(score))
            }
            "pcs_stonith_level" => self
                .word("stonith level add")
                .required("level")?
                .required("node_name")?
                .required("stonith_device")?,
            _ => return None,
        })
    }
}

/// Returns the items of a list, which can also be one text with commas.
fn list_items(list: &Node) -> Vec<SpannedText> {
    let mut items: Vec<_> = list.literals().cloned().collect();
    while list.items().is_empty()
        && !list.is_unknown()
        && let Some(parts) = items.last().and_then(|last| last.split_once(','))
    {
        items.pop();
        items.extend(<[_; 2]>::from(parts));
    }
    items
}
