//! Collects the tasks that concern the cluster, once for each host that runs them.

use std::collections::BTreeSet;
use std::rc::Rc;

use super::conditions::Skip;
use super::doubt::Doubt;
use super::runner::{Context, Runner, group_of};
use super::substitution::Substitution;
use super::tasks::is_loop;
use crate::readers::ansible::{module, short_name};
use crate::readers::calls::mentions_program;
use crate::readers::document::template::MAX_VARIANTS;
use crate::readers::draft::SpannedText;
use crate::readers::draft::values::is_listed;
use crate::readers::shell::includes::runs_other_script;
use crate::readers::yaml::{self, Entry, Node};
use crate::text::Span;
use crate::text::hash::HashMap;

/// The keys of a task that are evaluated here, or only describe it.
const KEYWORDS: &str =
    "name when vars loop_control changed_when failed_when until notify tags debug assert fail";

/// What each task does on the first host that runs it. One play can configure several clusters.
#[derive(Default)]
pub(super) struct FirstRuns {
    by_offset: HashMap<u32, (String, BTreeSet<String>)>,
    has_several_clusters: bool,
}

impl FirstRuns {
    /// Returns whether the task may act on another cluster than on other hosts, and so cannot replace their values.
    fn differs(&mut self, task: &Node, host: &str, text: String) -> bool {
        let (first, texts) = self
            .by_offset
            .entry(task.span.start())
            .or_insert_with(|| (host.to_owned(), BTreeSet::new()));
        if first == host {
            texts.insert(text);
        } else if !texts.contains(&text) {
            self.has_several_clusters |= is_setup(&text);
            return true;
        }
        self.has_several_clusters
    }
}

impl Runner<'_> {
    /// Adds a task for each host, if it concerns the cluster.
    pub(super) fn add_task(&mut self, task: &Node, context: &Context, list: Option<&Entry>) {
        let is_own = |entry: &&Entry| !is_loop(entry) && !is_listed(KEYWORDS, short_name(entry));
        let own: Vec<_> = task
            .entries()
            .iter()
            .filter(is_own)
            .chain(list)
            .chain(task.entry("loop_control"))
            .cloned()
            .collect();
        let extent = own
            .iter()
            .map(|entry| entry.key.span)
            .fold(task.span, Span::union);
        if let Some(skip) = Skip::of(&flat_text(&own), context) {
            if self.may_concern_cluster(&own, context) {
                self.skip_task(extent, skip, context);
            }
            return;
        }

        for host in &context.hosts {
            let variables = self.variables(host, context);
            self.expressions.take_doubts();
            let mut substitution = Substitution::new(&self.expressions, &variables);
            let mut variants = Vec::new();
            while substitution.variant < substitution.variants.max(1) {
                variants.push(
                    own.iter()
                        .map(|entry| substitution.entry(entry))
                        .collect::<Vec<_>>(),
                );
                substitution.variant += 1;
            }

            let is_exact = substitution.variants == 0;
            let mut definitions = substitution.definitions;
            let doubts = self.expressions.take_doubts();
            // The only command for the cluster can be in a branch beyond the limit.
            if variants.len() == MAX_VARIANTS && concerns_cluster(&own) {
                self.add_doubts(&doubts);
                self.play.unfollowed.push(task.span);
            }

            for (index, mut entries) in variants.into_iter().enumerate() {
                let delegate = entries
                    .iter()
                    .find(|entry| entry.key.as_str() == "delegate_to");
                let is_own_node = self
                    .setups
                    .is_own_node(delegate.map_or(host, |entry| entry.value.as_str()));
                if !is_own_node.unwrap_or(!self.setups.is_other_play) {
                    self.play
                        .skipped_tasks
                        .extend(concerns_cluster(&entries).then_some(extent));
                    continue;
                }

                self.record_setup(task, &entries, context);
                // `register` and `meta` affect the conditions of later tasks.
                let is_relevant = concerns_cluster(&entries);
                entries
                    .retain(|entry| is_relevant || is_listed("register meta", short_name(entry)));
                if entries.is_empty() {
                    continue;
                }

                let mut context = context.clone();
                if is_own_node.is_some() {
                    // Whichever play has led here, the task acts on this cluster.
                    "all".clone_into(&mut context.host_group);
                    entries.retain(|entry| entry.key.as_str() != "delegate_to");
                }
                if is_relevant {
                    if self.first_runs.differs(task, host, flat_text(&entries)) {
                        context.add_condition(host);
                    }
                    self.add_doubts(doubts.iter().chain(&context.doubts));
                    self.play.definitions.append(&mut definitions);
                    self.active_tasks.insert(task.span.start());
                    self.cluster_groups
                        .insert(group_of(&self.pattern).to_owned());
                    if !is_exact {
                        context.add_condition(format!("{} {index}", task.span.start()));
                        self.play.unfollowed.push(task.span);
                    }
                }
                self.tasks.push(with_conditions(task, entries, &context));
            }
        }
    }

    fn skip_task(&mut self, task: Span, skip: Skip, context: &Context) {
        self.play.skipped_tasks.push(task);
        if self.setups.is_other_play {
            return;
        }
        self.add_doubts(&context.doubts);
        self.cluster_groups
            .insert(group_of(&self.pattern).to_owned());
        match skip {
            Skip::Idle => self.play.idle_tasks.push(task),
            Skip::Undecided => self.play.unfollowed.push(task),
        }
    }

    /// Returns whether a skipped task is one for the cluster. For `command: "{{ item }}"`, only its variables tell.
    fn may_concern_cluster(&self, entries: &[Entry], context: &Context) -> bool {
        if concerns_cluster(entries) {
            return true;
        }
        runs_variable(&flat_text(entries))
            && self.expressions.hosts.keys().any(|host| {
                let variables = self.variables(host, context);
                let mut substitution = Substitution::new(&self.expressions, &variables);
                concerns_cluster(
                    &entries
                        .iter()
                        .map(|entry| substitution.entry(entry))
                        .collect::<Vec<_>>(),
                )
            })
    }

    pub(super) fn add_doubts<'d>(&mut self, doubts: impl IntoIterator<Item = &'d Rc<Doubt>>) {
        let doubts = doubts.into_iter().map(|doubt| Doubt::clone(doubt));
        self.play.doubts.extend(doubts);
    }

    /// Records whether a task creates the cluster, or does something to it that cannot be seen.
    fn record_setup(&mut self, task: &Node, entries: &[Entry], context: &Context) {
        let text = flat_text(entries);
        let writes_corosync = module(task, "template copy").is_some()
            && text.contains("/corosync/corosync.conf")
            && !text.contains("remote_src");
        if writes_corosync {
            self.play.corosync_hosts = Some(
                context
                    .hosts
                    .iter()
                    .filter(|host| !host.is_empty())
                    .map(|host| SpannedText::replaced(host, task.span))
                    .collect(),
            );
        }
        if is_setup(&text) || text.contains("crm cluster init") {
            self.add_setup();
        }
        if (writes_corosync || is_setup(&text)) && !self.play.has_setup {
            // Nothing can configure a cluster that does not exist yet.
            self.play.unfollowed.clear();
            self.play.has_setup = true;
        }
        let command = module(task, "shell command raw").is_some();
        // For `{{ item }}` with a literal list, the text has all commands.
        let has_list = entries.iter().any(|entry| {
            is_loop(entry)
                && !entry.value.items().is_empty()
                && entry
                    .value
                    .literals()
                    .all(|item| !item.text().starts_with("{{"))
        });
        let is_open = runs_variable(&text)
            && !mentions_program(&text)
            && !(has_list && text.contains("{{ item }}"));
        if module(task, "script").is_some() || (command && (runs_other_script(&text) || is_open)) {
            self.play.unfollowed.push(task.span);
        }
    }
}

/// Returns whether the command of a task starts with a variable, and so can be any.
fn runs_variable(text: &str) -> bool {
    ["shell {{", "command {{", "cmd {{"]
        .iter()
        .any(|start| text.contains(start))
}

fn is_setup(text: &str) -> bool {
    text.contains("cluster setup") || text.contains("pcs_cluster ")
}

fn with_conditions(task: &Node, mut entries: Vec<Entry>, context: &Context) -> Rc<Node> {
    let node = |value| {
        Rc::new(Node {
            span: task.span,
            value,
        })
    };
    let group = [Node::from_text(SpannedText::synthetic(&context.host_group))];
    // With an inventory, a delegate is taken to be a node of the same cluster.
    entries.retain(|entry| entry.key.as_str() != "delegate_to" || context.hosts == [""]);

    for (key, conditions) in [("hosts", &group[..]), ("when", &context.unknown_conditions)] {
        if !conditions.is_empty() {
            let list = node(yaml::Value::List(conditions.to_vec()));
            entries.push(Entry::new(SpannedText::synthetic(key), list));
        }
    }
    node(yaml::Value::Map(entries))
}

fn concerns_cluster(entries: &[Entry]) -> bool {
    let text = flat_text(entries);
    let is_package = entries
        .iter()
        .any(|entry| is_listed("apt dnf package yum zypper", short_name(entry)));
    let has_module = entries.iter().any(|entry| {
        ["pcs_", "pacemaker", "action"]
            .iter()
            .any(|name| entry.key.as_str().contains(name))
    });
    !is_package
        && (has_module
            || mentions_program(&text)
            || [
                "primitive ",
                "property ",
                "resource ",
                "stonith",
                "constraint ",
                "totem",
                "<rsc_",
            ]
            .iter()
            .any(|word| text.contains(word)))
}

/// Returns all keys and values, separated by spaces.
pub(super) fn flat_text(entries: &[Entry]) -> String {
    let mut text = String::new();
    for Entry { key, value, .. } in entries {
        text.extend(
            key.literals()
                .chain(value.literals())
                .flat_map(|word| [word.text(), " "]),
        );
        text.extend(
            value
                .items()
                .iter()
                .chain([value])
                .map(|item| flat_text(item.entries())),
        );
    }
    text
}
