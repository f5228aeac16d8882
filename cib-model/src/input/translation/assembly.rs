//! Runs the readers on the contents of a file, and combines their results.

use super::Translation;
use crate::cib::gap::Gap;
use crate::facts;
use crate::input::calls::Program;
use crate::input::document::{Contents, Part};
use crate::input::draft::{Draft, Repair, Repairs};
use crate::input::skipped::{Reason, SkippedCall};
use crate::input::store::{resources_in, tree};
use crate::input::{ansible, crmsh, embedded, pcs};
use crate::text::hash::HashSet;
use crate::text::{Language, SourceFile, Span, SyntaxError};

/// The limit for the configurations of one file, each of which is linted separately.
const MAX_CONFIGURATIONS: usize = 100;
/// The number of errors at which a block can count as unreadable.
const MIN_BLOCK_ERRORS: usize = 3;

/// Translates all variants of a file. The first configuration is the main one, and has all diagnostics.
pub(super) fn translate(source: &SourceFile, variants: Vec<Contents>) -> Translation {
    let mut notes = Draft::empty();
    let (mut drafts, mut blocks, mut branches) = (Vec::new(), Vec::new(), Vec::new());
    let (mut corosync, mut secrets) = (Vec::new(), Vec::new());
    let is_template = variants.len() > 1;
    let (mut call_texts, mut operations, mut has_commands) = (Vec::new(), Vec::new(), false);
    for mut contents in variants {
        drafts.extend(read(source, &mut contents, &mut notes));
        secrets.extend(secret_values(&contents));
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
    notes.output.extend(
        crate::input::Play::of(source)
            .into_iter()
            .flat_map(|play| &play.definitions)
            .map(|(_, definition)| *definition),
    );
    let mut known = HashSet::default();
    let translations = drafts
        .into_iter()
        .map(|(language, draft)| Translation::new(source, language, draft));
    let mut translations = translations.filter(|it| known.insert(it.source.text().to_owned()));
    let main = translations.next();
    let alternatives: Vec<_> = translations.by_ref().take(MAX_CONFIGURATIONS - 1).collect();
    if translations.next().is_some() {
        notes.unread.push(limit_error());
    }
    let mut notes = Translation::new(source, Language::Pcs, notes);
    for errors in [&mut notes.unread, &mut notes.ignored] {
        errors.dedup_by_key(|it| it.span);
    }
    notes.statements.dedup();
    branches.sort_unstable();
    blocks.sort_unstable();
    blocks.dedup();
    for block in blocks {
        summarize_errors(block, &mut notes);
    }
    if let Some(main) = main {
        (notes.source, notes.source_map) = (main.source, main.source_map);
        (notes.gaps, notes.language) = (main.gaps, main.language);
    }
    Translation {
        alternatives,
        branches,
        corosync,
        secrets,
        call_texts,
        operations,
        has_commands,
        ..notes
    }
}

fn limit_error() -> SyntaxError {
    SyntaxError {
        message: format!(
            "the file has more than {MAX_CONFIGURATIONS} alternatives: the remaining ones are not checked"
        ),
        help: "split the file".to_owned(),
        span: Span::new(0, 0),
    }
}

/// Returns the configurations in one variant of a file, and adds its diagnostics to `notes`.
fn read(source: &SourceFile, contents: &mut Contents, notes: &mut Draft) -> Vec<(Language, Draft)> {
    let mut repairs = std::mem::take(&mut contents.repairs);
    let (language, mut drafts) =
        read_parts(contents.parts.iter().collect(), contents, &mut repairs);
    for text in &contents.role_variables {
        drafts.extend(ansible::read_example(text).map(|it| (Language::Pcs, it)));
    }
    drafts.extend(
        contents
            .xml
            .iter()
            .filter_map(|it| Some((language, embedded::cib_fragment(it, notes)?))),
    );
    if drafts.len() > 1 {
        for (_, draft) in &mut drafts {
            draft.gaps.extend(Gap::OF_EXCERPT);
        }
    }
    // Guides print the file that they load, and scripts build it with `pcs -f`.
    let shows_file = |skipped: &SkippedCall| match skipped.program {
        Program::Crm => contents.parts.iter().any(|it| matches!(it, Part::Crm(_))),
        Program::Pcs => contents
            .calls()
            .any(|call| call.arguments.iter().any(|it| it.text() == "-f")),
    };
    let mut is_all_read = contents.errors.is_empty();
    for skipped in contents
        .skipped
        .iter()
        .filter(|it| it.reason != Reason::File || !shows_file(it))
    {
        is_all_read &= skipped.reason == Reason::Unsupported;
        notes.commands.push(skipped.command);
        let errors = if skipped.reason.is_error() {
            &mut notes.unread
        } else {
            &mut notes.ignored
        };
        errors.push(skipped.error.clone());
    }
    if let [(_, draft)] = &mut drafts[..]
        && is_all_read
        && contents.has_calls
        && has_own_constraints(draft)
    {
        draft.gaps.retain(|gap| *gap != Gap::Constraints);
    }
    if let [(_, draft)] = &mut drafts[..]
        && is_all_read
        && contents
            .skipped
            .iter()
            .all(|call| call.reason == Reason::File && call.program == Program::Pcs)
    {
        super::setup::complete(source, contents, draft);
    }
    for (count, parts) in contents.without_uncertain_changes().enumerate() {
        if count == MAX_CONFIGURATIONS {
            notes.unread.push(limit_error());
            break;
        }
        let (_, others) = read_parts(parts, contents, &mut Repairs::default());
        // The first reading has all diagnostics.
        let bare = |(language, draft): (Language, Draft)| {
            let configuration = draft.configuration;
            (
                language,
                Draft {
                    configuration,
                    ..Draft::empty()
                },
            )
        };
        drafts.extend(others.into_iter().map(bare));
    }
    notes.unread.append(&mut contents.errors);
    if contents.is_structured || contents.calls().next().is_some() {
        repairs.forget(Repair::Skipped);
    }
    if contents.is_structured {
        repairs.forget(Repair::Marks);
    }
    let save = match language {
        Language::Crm => "crm configure show > cluster.crm",
        _ => "pcs config > cluster.txt",
    };
    notes.damage = notes.damage.take().or_else(|| repairs.into_error(save));
    drafts
}

/// Runs the crm and pcs readers. Returns the language of most parts, and the configurations, starting with the main one.
fn read_parts(
    parts: Vec<&Part>,
    contents: &Contents,
    repairs: &mut Repairs,
) -> (Language, Vec<(Language, Draft)>) {
    let is_crm = |part: &&Part| match part {
        Part::Call(call) => call.program == Program::Crm,
        Part::Crm(_) => true,
        Part::PcsOutput(_) => false,
    };
    let (crm, pcs): (Vec<_>, Vec<_>) = parts.into_iter().partition(is_crm);
    let mut tools = [
        (Language::Crm, crmsh::read(&crm, contents, repairs)),
        (Language::Pcs, pcs::read(&pcs, contents, repairs)),
    ];
    tools.sort_by_key(|(_, drafts)| {
        std::cmp::Reverse(drafts.first().map(|it| it.commands.len() + it.output.len()))
    });
    let language = tools[0].0;
    let drafts = tools
        .into_iter()
        .flat_map(|(language, all)| all.into_iter().map(move |it| (language, it)));
    (language, drafts.collect())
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
    let pairs = words.filter_map(|word| word.split_once('='));
    let pairs = pairs.filter(|(name, _)| facts::is_secret(name.text()));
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
