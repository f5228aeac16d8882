//! Finds the values that a command replaces only if it runs.
//!
//! A command certainly replaces the value of an earlier one if it has no condition that the earlier one lacks. Otherwise
//! the cluster can keep the earlier value, so that configuration is checked too.

use super::{Contents, Part};
use crate::facts::command_forms::ToolReleases;
use crate::readers::calls::Call;
use crate::readers::corosync_setup::Runs;
use crate::readers::draft::values::is_listed;
use crate::readers::draft::{RunTimeChange, SpannedText};
use crate::readers::shell::Jump;
use crate::text::hash::{HashMap, HashSet};

/// The subcommands that change or remove what exists.
const REPLACING: &str = "property defaults rsc_defaults op_defaults set update meta param utilization attribute enable \
    manage start online ready unstandby unmaintenance maintenance clear unmove unmigrate unban delete remove rm erase";
/// The subcommands that add something. Their arguments can be words of [`REPLACING`].
const ADDING: &str = "create add primitive order colocation location";

/// Something that must be true for a command to run.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(in crate::readers) enum Condition {
    /// The branch that starts at this offset is taken.
    Branch(u32),
    /// This jump is not taken.
    NoJump(Jump),
    /// An expression or host, which means the same wherever it is written.
    Named(String),
    /// An expression about the host or a registered result, which only a run of the playbook decides.
    RunTime {
        code: String,
        /// The other conditions of the tasks that register those results.
        needs: Vec<Self>,
    },
    /// The play is for these hosts.
    Hosts(String),
    /// Someone runs the text at this offset, which is only printed or saved.
    Quoted(u32),
    /// Someone loads this copy of the CIB into the cluster.
    Pushed(String),
    /// The push of an older copy of the CIB does not undo the command.
    NotOverwritten,
}

impl Condition {
    /// Returns whether only the hosts or their facts decide the condition, so that it stays the same during a play.
    pub(super) fn is_constant(&self) -> bool {
        match self {
            Self::Hosts(_) => true,
            Self::Named(code) | Self::RunTime { code, .. } => {
                code.starts_with("ansible_") || code.starts_with("inventory_hostname")
            }
            _ => false,
        }
    }

    /// Returns whether only the host or the result of a task can make the condition false, if those `given` are true.
    fn is_left_to_run_time(&self, given: &[Self]) -> bool {
        given.contains(self) || matches!(self, Self::RunTime { needs, .. } if implies(given, needs))
    }
}

/// The parts that take effect if some changes do not run.
pub(in crate::readers) struct Remainder<'c> {
    pub(in crate::readers) parts: Vec<&'c Part>,
    /// The omitted changes that depend only on the host or on a registered result.
    pub(in crate::readers) run_time_changes: Vec<RunTimeChange>,
}

impl Contents {
    /// Gives these conditions to the parts that have none yet.
    pub(super) fn record_conditions(&mut self, conditions: &[Condition]) {
        for part in &self.parts[self.conditions.len()..] {
            if let Some(Condition::Pushed(copy)) = conditions.last() {
                let changes = self.unpushed.entry(copy.clone()).or_default();
                changes.push(self.conditions.len());
                self.used_copies.remove(copy);
            }
            // A script saves definitions in order to load them.
            let applies = |condition: &&Condition| {
                matches!(part, Part::Call(_)) || !matches!(condition, Condition::Quoted(_))
            };
            self.conditions
                .push(conditions.iter().filter(applies).cloned().collect());
        }
    }

    /// Makes the earlier changes to a copy of the CIB depend on the conditions of the command that pushes it.
    /// With a `scope`, only that section is pushed.
    pub(super) fn record_push(&mut self, copy: &str, scope: Option<&str>, of_push: &[Condition]) {
        let Some(changes) = self.unpushed.remove(copy) else {
            return;
        };

        // The copy lacks what has changed in the cluster meanwhile.
        for conditions in &mut self.conditions[changes[0]..] {
            if !matches!(
                conditions.last(),
                Some(Condition::Pushed(_) | Condition::NotOverwritten)
            ) {
                conditions.push(Condition::NotOverwritten);
            }
        }

        for index in changes {
            if !self.parts[index].is_in_scope(scope) {
                self.unpushed
                    .entry(copy.to_owned())
                    .or_default()
                    .push(index);
                continue;
            }

            let conditions = &mut self.conditions[index];
            conditions.retain(|it| !matches!(it, Condition::Pushed(_)));
            conditions.extend_from_slice(of_push);
        }
    }

    /// Gives each call the releases of pcs that the set-up needs, if that runs whenever the call does. A set-up for pcs
    /// 0.9 among commands for later releases is the mistake itself.
    pub(in crate::readers) fn assign_pcs_releases(&mut self) {
        let mut setups = self
            .required_calls
            .iter()
            .filter_map(|(index, conditions)| {
                Some((self.call_texts[*index].releases_of_setup()?, conditions))
            });
        let Some((tools, of_setup)) = setups.next() else {
            return;
        };
        // A guide for a new release also shows the commands of old ones.
        if setups.any(|(other, _)| other != tools)
            || (self.is_guide && tools != ToolReleases::of_pcs(9, 9))
        {
            return;
        }

        let is_overruled = tools == ToolReleases::of_pcs(9, 9) && self.favors_new_pcs(of_setup);
        let tools = if is_overruled {
            ToolReleases::of_pcs(10, u16::MAX)
        } else {
            tools
        };
        for (index, own) in &self.required_calls {
            let call = &mut self.call_texts[*index];
            call.implied_tools = implies(own, of_setup).then_some(tools);
            call.is_setup_overruled = is_overruled;
        }
    }

    /// Returns whether pcs 0.9 rejects at least as much of what runs with the set-up as later releases do.
    fn favors_new_pcs(&self, of_setup: &[Condition]) -> bool {
        // A loop repeats a call, but not its spans.
        let (mut new_forms, mut old_forms) = (HashSet::default(), HashSet::default());
        for (index, own) in &self.required_calls {
            if !implies(own, of_setup) {
                continue;
            }

            let rejected_by = |tools| {
                let errors = self.call_texts[*index].rejected_by(tools, |_| None);
                errors.into_iter().map(|error| error.span)
            };
            old_forms.extend(rejected_by(ToolReleases::of_pcs(10, u16::MAX)));
            // A call with a further condition may be meant for other nodes.
            if implies(of_setup, own) {
                new_forms.extend(rejected_by(ToolReleases::of_pcs(9, 9)));
            }
        }
        !old_forms.is_empty() && new_forms.len() >= old_forms.len()
    }

    /// Returns the calls that change `corosync.conf`, each with whether it runs whenever the first one does.
    pub(in crate::readers) fn corosync_changes(&self) -> impl Iterator<Item = (&Call, Runs)> {
        let first = self.corosync_calls.first();
        let given = first.map_or(&[][..], |first| &first.conditions);
        let calls = self.corosync_calls.iter();
        let steps = calls.filter(|own| !self.is_example(own.call.span));
        steps.map(move |own| {
            let runs = if implies(given, &own.conditions) {
                Runs::Certainly
            } else {
                Runs::Possibly
            };
            (&own.call, runs)
        })
    }

    /// Returns the calls that change the configuration, each with whether it runs whenever the script does.
    pub(in crate::readers) fn changes(&self) -> impl Iterator<Item = (&Call, Runs)> {
        let parts = self.parts.iter().zip(&self.conditions);
        parts.filter_map(|(part, conditions)| {
            let Part::Call(call) = part else {
                return None;
            };

            let is_certain = !self.is_guide && !call.is_optional && conditions.is_empty();
            Some((
                call,
                if is_certain {
                    Runs::Certainly
                } else {
                    Runs::Possibly
                },
            ))
        })
    }

    /// Returns whether a script can configure the cluster, and yet skip the creation of a fence device.
    pub(in crate::readers) fn may_skip_fence_device(&self) -> bool {
        let (devices, others): (Vec<_>, Vec<_>) = self
            .parts
            .iter()
            .zip(&self.conditions)
            .partition(|(part, _)| part.creates_fence_device());
        // A condition of all other commands, such as their host, says nothing about fencing.
        let first = others
            .first()
            .map(|(_, own)| *own)
            .or(self.corosync_calls.first().map(|setup| &setup.conditions));
        let mut common = first.cloned().unwrap_or_default();
        // Neither do the hosts of a play that has no other command.
        if let (None, Some((_, own))) = (first, devices.first()) {
            let hosts = own.iter().filter(|it| matches!(it, Condition::Hosts(_)));
            common.extend(hosts.cloned());
        }
        common.retain(|condition| others.iter().all(|(_, own)| own.contains(condition)));
        !self.is_guide && devices.iter().any(|(_, own)| !implies(&common, own))
    }

    /// Returns, for each branch with a value that need not be replaced, the parts without the uncertain replacements.
    /// See [`Self::remainders`].
    pub(in crate::readers) fn without_uncertain_changes(
        &self,
    ) -> impl Iterator<Item = Vec<Remainder<'_>>> {
        let parts = move || self.parts.iter().zip(&self.conditions);
        let mut branches: Vec<&[Condition]> = Vec::new();
        let mut listed = HashSet::default();
        // For each id and option: the conditions of the parts that have named it since the last uncertain change.
        let mut earlier: HashMap<&str, Vec<&[Condition]>> = HashMap::default();
        let is_relevant = parts().any(|(part, own)| !own.is_empty() && part.replaces());
        for (part, own) in parts().filter(|_| is_relevant) {
            let replaces = part.replaces();
            let names = part.names();
            for name in names.iter().filter(|_| replaces) {
                let known = earlier.get_mut(name).into_iter();
                let uncertain = known.flat_map(|it| it.extract_if(.., |it| !implies(it, own)));
                branches.extend(uncertain.filter(|it| listed.insert(*it)));
            }

            // `erase` removes everything.
            for name in names.into_iter().chain(["erase"]) {
                let known = earlier.entry(name).or_default();
                known.extend(Some(&own[..]).filter(|it| known.last() != Some(it)));
            }
        }

        branches.into_iter().map(|branch| self.remainders(branch))
    }

    /// Returns the parts without the replacements that need not run in a branch. If some of these depend only on the host
    /// or on a registered result, a first remainder keeps them, and a second one does not.
    fn remainders(&self, branch: &[Condition]) -> Vec<Remainder<'_>> {
        let (mut certain, mut possible) = (Vec::new(), Vec::new());
        let mut run_time_changes = Vec::new();
        for (part, own) in self.parts.iter().zip(&self.conditions) {
            if implies(branch, own) || !part.replaces() {
                certain.push(part);
                possible.push(part);
            } else if own.iter().all(|it| it.is_left_to_run_time(branch)) {
                possible.push(part);
                run_time_changes.push(RunTimeChange {
                    span: part.span(),
                    names: part.names().into_iter().map(str::to_owned).collect(),
                });
            }
        }

        let mut remainders = vec![Remainder {
            parts: possible,
            run_time_changes: Vec::new(),
        }];
        if !run_time_changes.is_empty() {
            remainders.push(Remainder {
                parts: certain,
                run_time_changes,
            });
        }
        remainders
    }
}

pub(super) fn implies(given: &[Condition], others: &[Condition]) -> bool {
    others.iter().all(|it| given.contains(it))
}

impl Part {
    /// Returns whether a push with this `scope=` replaces what the part changes.
    pub(super) fn is_in_scope(&self, scope: Option<&str>) -> bool {
        scope.is_none_or(|scope| scope == "configuration" || scope == self.section())
    }

    fn texts(&self) -> impl Iterator<Item = &str> {
        let texts = match self {
            Self::Call(call) => &call.arguments[..],
            Self::Crm(text) => &text.lines,
            Self::PcsOutput(lines) => lines,
        };
        texts.iter().map(SpannedText::text)
    }

    /// Returns the section of the CIB that a call of pcs changes.
    fn section(&self) -> &'static str {
        let Self::Call(call) = self else {
            return "configuration";
        };
        match call.subcommands()[..] {
            ["property", ..] => "crm_config",
            ["constraint", ..] => "constraints",
            [_, "defaults", ..] => "rsc_defaults",
            [_, "op", "defaults"] => "op_defaults",
            ["resource" | "stonith", verb, ..] if verb != "level" => "resources",
            _ => "configuration",
        }
    }

    fn creates_fence_device(&self) -> bool {
        matches!(self, Self::Call(call) if call.subcommands().starts_with(&["stonith", "create"]))
            || self.texts().any(|text| text.contains("stonith:"))
    }

    fn replaces(&self) -> bool {
        let replaces = |words: &[&str]| {
            let has = |list| words.iter().any(|it| is_listed(list, it));
            has("delete remove") || (has(REPLACING) && !has(ADDING))
        };
        match self {
            Self::Call(call) => replaces(&call.subcommands()),
            Self::Crm(_) => self
                .texts()
                .any(|line| replaces(&line.split_whitespace().take(2).collect::<Vec<_>>())),
            Self::PcsOutput(_) => false,
        }
    }

    /// Returns the words that can be ids or the names of options.
    fn names(&self) -> Vec<&str> {
        let words = self.texts().flat_map(str::split_whitespace);
        let names = words.filter_map(|it| it.split('=').next());
        let is_keyword = |word: &str| {
            (word != "erase" && is_listed(REPLACING, word))
                || is_listed("configure resource stonith node \\", word)
        };
        names.filter(|it| !is_keyword(it)).collect()
    }
}
