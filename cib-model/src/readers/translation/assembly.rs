//! Runs the readers on the contents of a file, and combines their results.

use super::{Translation, early_references, remarks, setup};
use crate::cib::gap::Gap;
use crate::facts;
use crate::readers::calls::Program;
use crate::readers::document::{Branches, Contents, Part};
use crate::readers::draft::{Alteration, Draft, DraftKind, Mistake, Repair, Repairs};
use crate::readers::parts::Outline;
use crate::readers::skipped::Reason;
use crate::readers::store::{resources_in, tree};
use crate::readers::{ansible, crmsh, embedded, pcs};
use crate::text::hash::HashSet;
use crate::text::sort::StableSort as _;
use crate::text::syntax_error::ErrorKind;
use crate::text::{Language, SourceFile, Span, SyntaxError};
use crate::value::Version;

/// The limit for the configurations of one file, each of which is linted separately.
const MAX_CONFIGURATIONS: usize = 100;
/// The number of errors at which a block can count as unreadable.
const MIN_BLOCK_ERRORS: usize = 3;

/// Only pcs 0.9 accepts `pcs cluster setup --name`, and it works only up to this release of Pacemaker.
const LAST_WITH_PCS_0_9: Version = Version::new(1, 1, 24);

/// Translates all variants of a file. The first configuration is the main one, and has all diagnostics.
pub(super) fn translate(source: &SourceFile, variants: Vec<Contents>) -> Translation {
    let mut notes = Draft::empty();
    let mut drafts = Vec::new();
    let mut blocks = Vec::new();
    let mut branches = Branches::default();
    let mut corosync = Vec::new();
    let mut secrets = Vec::new();
    let is_template = variants.len() > 1;
    let mut call_texts = Vec::new();

    let mut operations = Vec::new();
    let mut has_commands = false;
    let mut has_setup = false;
    let mut include = None;
    let mut needs_old_pcs = true;
    for mut contents in variants {
        contents.assign_pcs_releases();
        contents.branches.sort();
        secrets.extend(secret_values(&contents));
        drafts.extend(read(source, &mut contents, &mut notes));
        notes
            .output
            .extend(contents.play.iter().flat_map(|play| &play.definitions));
        needs_old_pcs &= contents.setups().all(|call| {
            call.program == Program::Pcs
                && call
                    .arguments
                    .iter()
                    .any(|word| word.text().starts_with("--name"))
        });
        // A role for several releases has the commands of each.
        needs_old_pcs &= !contents.call_texts.iter().any(|call| {
            call.is_setup_overruled || (call.implied_tools.is_none() && call.needs_new_pcs())
        });
        has_setup |= contents.setups().next().is_some();
        if has_setup && contents.play.is_none() {
            include = include.or_else(|| setup::first_include(source, &contents));
        }
        has_commands |= contents.has_calls || contents.is_structured;
        call_texts.append(&mut contents.call_texts);
        operations.append(&mut contents.operations);
        branches.append(&mut contents.branches);
        blocks.append(&mut contents.blocks);
        corosync.append(&mut contents.corosync);
    }

    let corosync = embedded::corosync_files(source, corosync, is_template, &mut notes);
    for (_, draft) in &mut drafts {
        notes.take_notes(draft);
    }

    // Of equal findings, the first is reported, which should be the one that assumes least.
    drafts.stable_sort_by_key(|(_, draft)| !draft.omitted_changes.is_empty());

    let implied_release = (has_setup && needs_old_pcs).then_some(LAST_WITH_PCS_0_9);
    let mut known = HashSet::default();
    let mut translations = drafts
        .into_iter()
        .map(|(language, draft)| Translation {
            implied_release,
            ..Translation::new(source, language, draft)
        })
        .filter(|it| known.insert(it.source.text().to_owned()));
    let main = translations.next();
    let alternatives: Vec<_> = translations.by_ref().take(MAX_CONFIGURATIONS - 1).collect();
    if translations.next().is_some() {
        notes.unread.push(limit_error());
    }

    let mut notes = Translation::new(source, Language::Pcs, notes);
    for errors in [&mut notes.unread, &mut notes.ignored] {
        errors.dedup_by_key(|it| it.span);
    }

    notes.mistakes.stable_sort_by_key(|(_, error)| error.span);
    notes.mistakes.dedup_by_key(|(_, error)| error.span);
    notes.statements.dedup();
    branches.sort();
    blocks.sort_unstable();
    blocks.dedup();

    for block in blocks {
        summarize_errors(block, &mut notes);
    }

    if let Some(main) = main {
        (notes.source, notes.source_map) = (main.source, main.source_map);
        (notes.gaps, notes.language) = (main.gaps, main.language);
        notes.generated = main.generated;
    }
    Translation {
        alternatives,
        branches,
        corosync,
        secrets,
        call_texts,
        operations,
        has_commands,
        has_setup,
        include,
        implied_release,
        ..notes
    }
}

fn limit_error() -> SyntaxError {
    SyntaxError::new(
        Span::new(0, 0),
        format!(
            "the file has more than {MAX_CONFIGURATIONS} alternatives: the remaining ones are not checked"
        ),
        "split the file",
    )
}

/// Returns the configurations in one variant of a file, and adds its diagnostics to `notes`.
fn read(source: &SourceFile, contents: &mut Contents, notes: &mut Draft) -> Vec<(Language, Draft)> {
    let mut repairs = std::mem::take(&mut contents.repairs);
    note_skipped_calls(contents, notes);
    let unpushed = if setup::is_followed(source, contents) {
        contents.unpushed_copies(source)
    } else {
        Vec::new()
    };
    let stale = contents.take_stale_pushes();
    let errors = stale.iter().flat_map(|push| contents.mistakes_of(push));
    notes.mistakes.extend(errors);
    // The cluster keeps neither examples nor what is never pushed or overwritten, but their mistakes are reported too.
    let unapplied = contents.unapplied_parts(&unpushed, &stale);
    let mut examples = Vec::new();
    if !unapplied.is_empty() {
        examples = read_configurations(source, contents, &[], &mut repairs, notes);
        for (_, draft) in &mut examples {
            draft.kind = DraftKind::Example;
            // An example need not use the names of this cluster.
            draft.mistakes.clear();
        }
        contents.remove_parts(&unapplied);
    }
    let mut drafts = read_configurations(source, contents, &examples, &mut repairs, notes);
    if let Some((_, main)) = drafts.first_mut()
        && ((unapplied.is_empty() && !unpushed.is_empty())
            || stale
                .iter()
                .any(|push| unapplied.is_empty() || !push.is_forced))
    {
        main.gaps.push(Gap::FenceDevices);
    }
    let errors = unpushed.into_iter().map(|copy| copy.error);
    notes
        .mistakes
        .extend(errors.map(|error| (Mistake::NeverPushed, error)));
    let language = drafts
        .first()
        .map_or(Language::Crm, |(language, _)| *language);
    drafts.extend(read_earlier_values(contents, notes));
    drafts.extend(examples);
    if contents.is_guide {
        remarks::excuse(source, notes);
        for (_, draft) in &mut drafts {
            remarks::excuse(source, draft);
        }
    }
    notes.unread.append(&mut contents.errors);
    if contents.is_structured || contents.calls().next().is_some() {
        repairs.forget(Repair::Skipped);
    }
    if contents.is_structured {
        repairs.forget(Repair::Marks);
    }
    // In the markup of a guide, entities are the way to write these characters.
    if contents.is_structured && contents.is_guide {
        repairs.forget_alteration(Alteration::Entity);
    }
    let save = match language {
        Language::Crm => "crm configure show > cluster.crm",
        _ => "pcs config > cluster.txt",
    };
    notes.has_guessed_lines |= repairs.has_guessed_lines();
    // An alteration in any variant comes before the harmless repairs of an earlier one.
    let all = notes
        .damage
        .take()
        .into_iter()
        .chain(repairs.into_error(save));
    notes.damage = all.min_by_key(|error| error.kind != ErrorKind::Alteration);
    drafts
}

fn note_skipped_calls(contents: &Contents, notes: &mut Draft) {
    for skipped in contents.unread_calls() {
        notes.commands.push(skipped.command);
        let errors = if skipped.reason.is_error() {
            &mut notes.unread
        } else {
            &mut notes.ignored
        };
        errors.push(skipped.error.clone());
    }
}

/// Reads all parts and fragments, and decides what each configuration may lack. The main one comes first.
fn read_configurations(
    source: &SourceFile,
    contents: &Contents,
    examples: &[(Language, Draft)],
    repairs: &mut Repairs,
    notes: &mut Draft,
) -> Vec<(Language, Draft)> {
    let mut drafts = read_parts(contents.parts.iter().collect(), contents, repairs);
    if drafts.is_empty()
        && let Some(call) = contents.corosync_calls.first()
    {
        let language = match call.call.program {
            Program::Crm => Language::Crm,
            Program::Pcs => Language::Pcs,
        };
        drafts.push((language, Draft::empty()));
    }
    let language = drafts
        .first()
        .map_or(Language::Crm, |(language, _)| *language);

    for text in &contents.role_variables {
        drafts.extend(ansible::read_example(text).map(|draft| (Language::Pcs, draft)));
    }
    for xml in &contents.xml {
        drafts.extend(embedded::cib_fragment(xml, notes).map(|draft| (language, draft)));
    }

    let Some(((_, main), others)) = drafts.split_first_mut() else {
        return drafts;
    };

    for (_, other) in others
        .iter_mut()
        .filter(|(_, it)| it.kind != DraftKind::Dump)
    {
        other.gaps.extend(Gap::OF_EXCERPT);
        other.gaps.push(Gap::Alternative);
        if main.kind == DraftKind::Dump {
            other.kind = DraftKind::Example;
        }
    }

    if main.kind != DraftKind::Dump && !others.is_empty() {
        main.gaps.extend(Gap::OF_EXCERPT);
    }
    let mut reasons = contents.unread_calls().map(|skipped| skipped.reason);
    let is_all_read = contents.errors.is_empty() && reasons.all(|it| it == Reason::Unsupported);
    if others.is_empty() && is_all_read && contents.has_calls && has_own_constraints(main) {
        main.gaps.retain(|gap| *gap != Gap::Constraints);
    }
    if contents.may_skip_fence_device() {
        main.gaps.push(Gap::FenceDevices);
    }
    let rest = setup::Rest {
        alternatives: others.iter().map(|(_, draft)| draft).collect(),
        examples: examples.iter().map(|(_, draft)| draft).collect(),
    };
    early_references::report(source, contents, main);
    super::clone_members::report(contents, main);
    setup::complete(source, contents, main, &rest);
    drafts
}

/// Returns the configurations that remain if the commands that may not run leave earlier values in place.
fn read_earlier_values(contents: &Contents, notes: &mut Draft) -> Vec<(Language, Draft)> {
    let mut drafts = Vec::new();
    let mut gaps = Draft::empty().gaps;
    gaps.push(Gap::Alternative);
    gaps.extend(contents.is_guide.then_some(Gap::Steps));
    gaps.extend(
        contents
            .may_skip_fence_device()
            .then_some(Gap::FenceDevices),
    );

    for (count, remainders) in contents.without_uncertain_changes().enumerate() {
        if count == MAX_CONFIGURATIONS {
            notes.unread.push(limit_error());
            break;
        }

        for remainder in remainders {
            for (language, draft) in read_parts(remainder.parts, contents, &mut Repairs::default())
            {
                // The first reading has all diagnostics.
                let bare = Draft {
                    configuration: draft.configuration,
                    gaps: gaps.clone(),
                    omitted_changes: remainder.run_time_changes.clone(),
                    ..Draft::empty()
                };
                drafts.push((language, bare));
            }
        }
    }
    drafts
}

/// Runs the crm and pcs readers. Returns the configurations, starting with a whole output, or else with that of the tool
/// that has most statements.
fn read_parts(
    parts: Vec<&Part>,
    contents: &Contents,
    repairs: &mut Repairs,
) -> Vec<(Language, Draft)> {
    let is_crm = |part: &&Part| match part {
        Part::Call(call) => call.program == Program::Crm,
        Part::Crm(_) => true,
        Part::PcsOutput(_) => false,
    };
    let has_later_steps = contents.is_structured && matches!(parts.last(), Some(Part::Call(_)));
    let (crm, pcs): (Vec<_>, Vec<_>) = parts.into_iter().partition(is_crm);
    let file = Outline {
        context: &contents.context,
        is_guide: contents.is_guide,
        is_structured: contents.is_structured,
        call_texts: &contents.call_texts,
        may_exclude: &|one, other| contents.branches.may_exclude(one, other),
    };
    let mut tools = [
        (Language::Crm, crmsh::read(&crm, &file, repairs)),
        (Language::Pcs, pcs::read(&pcs, &file, repairs)),
    ];
    tools.stable_sort_by_key(|(_, drafts)| {
        let rank = |main: &Draft| {
            (
                main.kind == DraftKind::Dump,
                main.commands.len() + main.output.len(),
            )
        };
        std::cmp::Reverse(drafts.first().map(rank))
    });

    let mut drafts = Vec::new();
    for (language, of_tool) in tools {
        for mut draft in of_tool {
            // A whole output, or any output of pcs in a terminal session, shows a real state.
            let is_state = (draft.kind == DraftKind::Dump && !has_later_steps)
                || (!contents.is_structured && draft.commands.is_empty());
            if contents.is_guide && !is_state {
                draft.gaps.push(Gap::Steps);
            }
            drafts.push((language, draft));
        }
    }
    drafts
}

/// Returns whether a script has the constraints of its resources: it orders or colocates some of them, and no others.
/// Otherwise another file may add them.
fn has_own_constraints(draft: &Draft) -> bool {
    let all = tree::walk(&draft.configuration);
    let resources = all.iter().filter(|it| tree::is_resource(it));
    let ids: HashSet<_> = resources.map(|it| it.effective_id()).collect();
    let mut relations = all
        .iter()
        .filter(|it| matches!(it.tag(), "rsc_order" | "rsc_colocation"))
        .peekable();
    draft.unread.is_empty()
        && draft.ignored.is_empty()
        && relations.peek().is_some()
        && relations.all(|it| resources_in(it).all(|id| ids.contains(id)))
}

/// Returns the spans of the secret values in calls, including those that a later call replaces.
fn secret_values(contents: &Contents) -> impl Iterator<Item = Span> {
    let words = contents.calls().flat_map(|call| &call.arguments);
    let pairs = words
        .filter_map(|word| word.split_once('='))
        .filter(|(name, _)| facts::is_secret(name.text()));
    let variables = contents
        .role_variables
        .iter()
        .flat_map(ansible::secret_values);
    pairs.map(|(_, value)| value.span()).chain(variables)
}

/// Replaces the errors in a block with a single one, if most of its statements have errors.
fn summarize_errors(block: Span, translation: &mut Translation) {
    let Translation {
        unread, statements, ..
    } = translation;
    let [first, end] =
        [block.start(), block.end()].map(|at| unread.partition_point(|it| it.span.start() < at));
    let [from, to] =
        [block.start(), block.end()].map(|at| statements.partition_point(|it| it.start() < at));
    let count = end - first;
    if count < MIN_BLOCK_ERRORS || count * 2 <= to - from {
        return;
    }

    // The first error remains the example. The other statements are no longer shown, because only an error makes
    // the masking of their secrets cautious enough.
    let others: Vec<_> = unread
        .drain(first + 1..end)
        .map(|it| it.span.start())
        .collect();
    let example = unread[first].span.start();
    let is_shown = |statement: &Span| {
        let next = others.get(others.partition_point(|at| *at < statement.start()));
        statement.start() <= example || next.is_none_or(|at| *at > statement.end())
    };
    let shown: Vec<_> = statements[from..to]
        .iter()
        .copied()
        .filter(is_shown)
        .collect();
    statements.splice(from..to, shown);
    unread[first].message = format!(
        "{count} statements of this block are unreadable; the first: {}",
        unread[first].message
    );
}
