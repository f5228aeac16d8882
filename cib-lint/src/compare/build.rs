//! Loads both sides, has the model compare them, and builds the report, with line numbers and without secrets.

use std::cell::Cell;
use std::collections::BTreeMap;

use cib_model::diff::{self, Diff};
use cib_model::input::Translation;
use cib_model::internal::{
    CrmContext, NewStatus, Phase, Play, apply_new_status, outage_preconditions, predictions,
    translate_in_context, verify_causes,
};
use cib_model::secrets::Secrets;
use cib_model::{SourceFile, Span};

use super::consequences::findings::raise_severities;
use super::consequences::gates::ChangeGate;
use super::consequences::{Evidence, regressions, unstarted};
use super::files::changed_files;
use super::notes::Notes;
use super::obstacle::Obstacle;
use super::script::ScriptStep;
use super::services::Services;
use super::side::{ComparisonMode, Side};
use super::{
    Action, Cause, Change, ChangeKind, CompareError, DeferredActions, DiffReport, NodeAction,
    NodeActionKind, Object, Property, Start, Trap, damage, outdated, script, unmodelled,
};
use crate::linter::Linter;
use crate::linter::analysis::LoadedFile;
use crate::linter::project::{Loader, Project, cibs, ensure_comparable};
use crate::linter::whole;

impl DiffReport {
    /// Compares two configurations. Each is a CIB in any supported form, optionally with related files such as `corosync.conf`.
    /// If `new` is a script of crm or pcs commands, it is applied to `old`, unless that is a script with the same file name.
    ///
    /// The linter supplies the findings, the Pacemaker release, the agents and the time.
    pub fn new(
        old: &[SourceFile],
        new: &[SourceFile],
        linter: &Linter,
    ) -> Result<Self, CompareError> {
        let [old, new] = [old, new].map(|side| whole::joined(side, linter.config()));
        Self::between([&old, &new], None, ComparisonMode::Change, linter)
    }

    /// `loaded` is the old XML file, if an earlier step has read it with the same files and settings.
    pub(super) fn between(
        sides: [&[SourceFile]; 2],
        loaded: Option<&LoadedFile>,
        kind: ComparisonMode,
        linter: &Linter,
    ) -> Result<Self, CompareError> {
        load_reusing(sides, [loaded, None], kind, linter, |old, new| {
            let options = old.with_files(new, linter.config().diff_options());
            let mut diff = old.compare(new, &options)?;
            verify_causes(
                &mut diff,
                old.project.cluster.parsed(),
                new.project.cluster.parsed(),
                &options,
            );

            let (before, after) = (old.project.cluster, new.project.cluster);
            let mut new_status = NewStatus::default();
            let mut preconditions = BTreeMap::new();
            if kind == ComparisonMode::Reviewed {
                new_status = apply_new_status(&mut diff, before, after, &options);
                preconditions = outage_preconditions(&diff, before, after, &options);
            }

            unstarted::remove_running(&mut diff, after);
            let services = Services::new(&diff, &preconditions, before, new.project);
            let mut report = Self::of_diff(old, new, &diff, services, None, linter);
            report.obstacle = Obstacle::of(&report, new.project);
            report.add_new_status(new_status, &new.project.secrets);
            if let Some(swap) = report.swap.as_ref().filter(|swap| swap.excuse.is_none()) {
                report.notes.push(swap.help.clone());
            }
            // A review shows the findings of its own lint.
            if kind != ComparisonMode::Reviewed {
                raise_severities(&mut report.consequences, || new.review(old, linter));
                raise_severities(&mut report.better, || old.review(new, linter));
            }
            Ok(report)
        })
    }

    fn add_new_status(&mut self, mut status: NewStatus, secrets: &Secrets<'_>) {
        for id in status.running.iter_mut().chain(&mut status.down) {
            secrets.hide_in_value(id);
        }
        self.services.down_in_new_export = status.down;

        let has_caveat = self
            .services
            .outages
            .iter()
            .any(|outage| outage.caveat.is_some());
        let note = if !status.running.is_empty() {
            format!(
                "the old status predicts an outage of {}, which the status of the new export rules out",
                self.services.list(&status.running)
            )
        } else if status.may_be_older && has_caveat {
            "the status of the new export is not used, because its operations do not show that it is newer".to_owned()
        } else {
            return;
        };
        self.remarks.push(note.clone());
        self.notes.push(note);
    }

    /// `writer` is the gate of a program that is about to write the change.
    pub(crate) fn of_diff(
        old: &Side<'_, '_>,
        new: &Side<'_, '_>,
        diff: &Diff,
        services: Services,
        writer: Option<ChangeGate>,
        linter: &Linter,
    ) -> Self {
        let regressions = regressions::find(old, new, diff, linter);
        let files = changed_files(old, new);
        let (old, new) = (old.project, new.project);
        let warnings = damage::warnings(old, new);
        let notes = Notes::new(new, diff, &regressions, &files, &warnings);
        let (changes, state) = diff
            .changes
            .split_at(diff.changes.partition_point(|it| !it.is_state));
        let (unfollowed, skipped) = script::programs(new);
        let builder = Builder {
            old,
            new,
            changes: changes.len(),
        };
        // The consequences still have the harm that the simulation has found.
        let reason = match &diff.effects {
            Ok(_) => unmodelled::unknown_actions(diff),
            Err(unknown) => Some(unknown.reason.clone()),
        };
        let effects = diff.effects.as_ref().ok().filter(|_| reason.is_none());

        let mut report = Self {
            pacemaker: new.cluster.version.to_string(),
            outdated: if changes.is_empty() {
                None
            } else {
                outdated::note(old.cluster.cib, new.cluster.cib)
            },
            is_damaged: !warnings.is_empty(),
            warnings,
            known: effects.is_some(),
            reason: reason.map(|it| builder.redact_message(&it)),
            start: effects.map(starting_state),
            state: state.iter().map(|it| builder.change(it)).collect(),
            is_script: new.cluster.parsed().is_script,
            changes: changes
                .iter()
                .map(|it| builder.change(it))
                .chain(files)
                .collect(),
            actions: effects
                .iter()
                .flat_map(|it| &it.actions)
                .map(|it| builder.action(it))
                .collect(),
            fencing: effects.map_or_default(|it| builder.node_actions(it)),
            steps: effects.map_or_default(|it| builder.steps(it)),
            after_maintenance: builder.deferred_actions(diff),
            traps: builder.traps(diff),
            unknown_fencing: regressions.unknown_nodes.clone(),
            notes: notes.all,
            remarks: notes.remarks,
            has_assumptions: !diff.assumptions.is_empty(),
            not_checked: [&old.unread[..], &new.unread, &skipped, &notes.not_checked].concat(),
            unfollowed,
            services,
            ..Self::empty(old.source.name(), new.source.name())
        };
        report.record_missing_prediction();
        report.add_consequences(Evidence {
            old,
            new,
            diff,
            regressions,
            linter,
            writer,
        });
        report
    }
}

/// Loads both sides.
pub(crate) fn load<T>(
    old: &[SourceFile],
    new: &[SourceFile],
    kind: ComparisonMode,
    linter: &Linter,
    read: impl FnOnce(&Side<'_, '_>, &Side<'_, '_>) -> Result<T, CompareError>,
) -> Result<T, CompareError> {
    load_reusing([old, new], [None, None], kind, linter, read)
}

/// Like [`load`]. `kept` has the XML file of each side that an earlier step has read with the same files and settings.
pub(crate) fn load_reusing<T>(
    [old, new]: [&[SourceFile]; 2],
    kept: [Option<&LoadedFile>; 2],
    kind: ComparisonMode,
    linter: &Linter,
    read: impl FnOnce(&Side<'_, '_>, &Side<'_, '_>) -> Result<T, CompareError>,
) -> Result<T, CompareError> {
    ensure_comparable(old)?;
    ensure_comparable(new)?;

    let loader = |sources, others, file| {
        let mut loader = Loader::new(sources, linter.config());
        (loader.others, loader.loaded) = (others, file);
        loader
    };
    // An export has the attributes of its nodes, which would seem to be missing from the nodes of `corosync.conf`.
    let has_export = cibs(old)
        .chain(cibs(new))
        .any(|cib| !Translation::reads(cib));
    let read_alone = |source: &SourceFile, context: &CrmContext| {
        let mut context = context.clone();
        context.nodes.retain(|_| !has_export);
        translate_in_context(source, &context)
    };
    let report = loader(old, new, kept[0]).load(read_alone, |old_project| {
        let is_script = Cell::new(false);
        let refusal = Cell::new(None);
        let translate = |source: &SourceFile, context: &CrmContext| {
            if kind != ComparisonMode::Change || is_other_version(source, old_project) {
                return read_alone(source, context);
            }

            let mut options = linter.config().diff_options();
            options.use_files_of(old_project.cluster, old_project.cluster);
            let applied = script::apply(source, old_project.cluster.parsed(), &options);
            is_script.set(applied.is_some());
            let secrets = Secrets::of(new.iter().chain(old));
            refusal.set(
                applied
                    .as_ref()
                    .and_then(|it| script::refusal(source, it, &secrets)),
            );
            applied.or_else(|| read_alone(source, context))
        };
        let report = loader(new, old, kept[1]).load(translate, |new_project| {
            let old = Side::new(old_project, old, false, kind);
            read(&old, &Side::new(new_project, new, is_script.get(), kind))
        });
        report.map_err(|error| {
            refusal
                .take()
                .unwrap_or_else(|| CompareError::of_side("new", &error))
        })?
    });
    report.map_err(|error| CompareError::of_side("old", &error))?
}

/// Returns whether a file is another version of the text that defines the old cluster, as `setup.sh` is of `main:setup.sh`.
/// Two playbooks always are, and the role `ha_cluster` replaces any configuration.
fn is_other_version(source: &SourceFile, old: &Project<'_>) -> bool {
    let [new_name, old_name] =
        [source, old.source].map(|file| file.name().rsplit(['/', ':', '!']).next());
    let is_play = Play::of_ansible(source)
        .is_some_and(|play| play.calls_role() || Play::of_ansible(old.source).is_some());
    is_play || (old.translation.is_some() && new_name == old_name)
}

struct Builder<'b, 'o, 'n> {
    old: &'b Project<'o>,
    new: &'b Project<'n>,
    /// The number of changes that are not state.
    changes: usize,
}

impl Builder<'_, '_, '_> {
    fn redact(&self, text: &str) -> String {
        let mut text = text.to_owned();
        self.new.secrets.hide_in_value(&mut text);
        text
    }

    /// Masks only what a message quotes, and none of its own words.
    fn redact_message(&self, message: &str) -> String {
        let mut message = message.to_owned();
        self.new.secrets.hide_in_message(&mut message);
        message
    }

    fn redact_optional(&self, text: Option<&String>) -> Option<String> {
        text.map(|text| self.redact(text))
    }

    /// Returns the line of a change: in the old configuration for a removal, otherwise in the new one.
    fn line(&self, kind: diff::ChangeKind, span: Span) -> Option<u32> {
        if kind == diff::ChangeKind::Removed {
            self.old.line(span)
        } else {
            self.new.line(span)
        }
    }

    fn traps(&self, diff: &Diff) -> Vec<Trap> {
        diff.traps
            .iter()
            .filter(|trap| trap.change < self.changes)
            .map(|trap| Trap {
                kind: trap.kind,
                change: trap.change,
                message: self.redact_message(&trap.message),
                help: self.redact_message(&trap.help),
                node: self.redact_optional(trap.node.as_ref()),
            })
            .collect()
    }

    fn deferred_actions(&self, diff: &Diff) -> Option<DeferredActions> {
        let prediction =
            predictions(diff).find(|prediction| prediction.phase == Phase::AfterMaintenance)?;
        Some(match prediction.effects {
            Ok(effects) => DeferredActions {
                reason: None,
                actions: effects
                    .actions
                    .iter()
                    .map(|action| self.action(action))
                    .collect(),
                fencing: self.node_actions(effects),
            },
            Err(unknown) => DeferredActions {
                reason: Some(self.redact_message(&unknown.reason)),
                actions: Vec::new(),
                fencing: Vec::new(),
            },
        })
    }

    fn steps(&self, effects: &diff::Effects) -> Vec<ScriptStep> {
        let mut steps: Vec<ScriptStep> = Vec::new();
        for step in &effects.steps {
            let mut stopped = step.stopped.clone();
            stopped.retain(|node| effects.stopped.contains(node));
            let step = ScriptStep {
                line: self.script_line(step.span),
                command: self.redact(&step.command),
                actions: step.actions.clone(),
                node_actions: self.actions_on_nodes(&step.fenced, &stopped, &step.unfenced),
            };
            match steps.last_mut() {
                // A restart is one command with two steps.
                Some(last) if (last.line, &last.command) == (step.line, &step.command) => {
                    last.actions.end = step.actions.end;
                    last.node_actions.extend(step.node_actions);
                }
                _ => steps.push(step),
            }
        }
        steps
    }

    fn script_line(&self, span: Span) -> Option<u32> {
        (!span.is_none()).then(|| self.new.source.position(span.start()).line)
    }

    fn node_actions(&self, effects: &diff::Effects) -> Vec<NodeAction> {
        self.actions_on_nodes(&effects.fenced, &effects.stopped, &effects.unfenced)
    }

    fn actions_on_nodes(
        &self,
        fenced: &[String],
        stopped: &[String],
        unfenced: &[diff::Unfencing],
    ) -> Vec<NodeAction> {
        let new = |node: &str, action, device: &str| NodeAction {
            node: self.redact(node),
            action,
            device: self.redact(device),
        };
        let fenced = fenced
            .iter()
            .map(|node| new(node, NodeActionKind::Fence, ""));
        let stopped = stopped
            .iter()
            .map(|node| new(node, NodeActionKind::Stop, ""));
        let unfenced = unfenced
            .iter()
            .map(|it| new(&it.node, NodeActionKind::Unfence, &it.device));
        fenced.chain(stopped).chain(unfenced).collect()
    }

    fn change(&self, change: &diff::Change) -> Change {
        Change {
            change: change_kind(change.kind),
            object: Object::InCib(change.object),
            id: self.redact(&change.id),
            old_id: self.redact_optional(change.old_id.as_ref()),
            summary: self.redact(&change.summary),
            line: self.line(change.kind, change.span),
            properties: change
                .properties
                .iter()
                .map(|it| self.property(it))
                .collect(),
        }
    }

    fn property(&self, property: &diff::PropertyChange) -> Property {
        let value = |value: &Option<String>| {
            self.redact_optional(value.as_ref().filter(|_| !property.is_secret))
        };
        Property {
            change: change_kind(property.kind),
            kind: property.property,
            name: self.redact(&property.name),
            old: value(&property.old),
            new: value(&property.new),
            secret: property.is_secret,
            line: self.line(property.kind, property.span),
        }
    }

    fn action(&self, action: &diff::Action) -> Action {
        let causes = action
            .causes
            .iter()
            .filter(|cause| cause.change < self.changes)
            .map(|cause| Cause {
                change: cause.change,
                property: cause.property,
            });
        Action {
            resource: self.redact(&action.resource),
            instance: action.instance,
            action: action.kind,
            from: self.redact_optional(action.from.as_ref()),
            to: self.redact_optional(action.to.as_ref()),
            disruptive: action.kind.is_disruptive(),
            direct: action.is_direct,
            reason: self.redact(&action.reason),
            chain: action.chain.iter().map(|it| self.redact(it)).collect(),
            causes: causes.collect(),
            sequence: action.sequence,
            step: action.step.and_then(|span| self.script_line(span)),
        }
    }
}

fn starting_state(effects: &diff::Effects) -> Start {
    if effects.is_from_status {
        Start::Status
    } else {
        Start::ColdStart
    }
}

fn change_kind(kind: diff::ChangeKind) -> ChangeKind {
    match kind {
        diff::ChangeKind::Added => ChangeKind::Added,
        diff::ChangeKind::Removed => ChangeKind::Removed,
        diff::ChangeKind::Renamed => ChangeKind::Renamed,
        _ => ChangeKind::Modified,
    }
}
