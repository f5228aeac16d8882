//! Replays the calls of pcs in a file.
//!
//! Branches and guides can define a resource in several ways. Each further definition goes to another [`DraftBuilder`], and so
//! do the commands that change it.

use std::ops::Range;

use super::validation::check_arguments;
use super::{apply_command, not_created_error, roles};
use crate::readers::calls::pcs_arguments::Arguments;
use crate::readers::calls::{Call, CallText};
use crate::readers::draft::values::is_listed;
use crate::readers::draft::{SpannedText, values};
use crate::readers::parts::Outline;
use crate::readers::pcs::builder::DraftBuilder;
use crate::text::hash::{HashMap, HashSet};
use crate::text::{Span, SyntaxError, quote_value, suggest};

/// The limit for the definitions of one id.
const MAX_ALTERNATIVES: usize = 100;

/// Applies the calls in order. Returns no state if there are none.
pub(in crate::readers::pcs) fn replay(calls: &[&Call], file: &Outline<'_>) -> Vec<DraftBuilder> {
    let needs =
        |check: fn(&CallText) -> bool| !calls.is_empty() && file.call_texts.iter().any(check);
    let mut replay = Replay {
        is_guide: file.is_guide,
        is_for_old_pcs: needs(CallText::needs_old_pcs),
        is_for_new_pcs: needs(CallText::needs_new_pcs),
        ..Replay::default()
    };
    for call in calls {
        replay.read(call);
    }
    replay.states
}

#[derive(Default)]
struct Replay {
    states: Vec<DraftBuilder>,
    is_guide: bool,
    /// Whether the commands need pcs 0.9, which skips the words of a constraint that it does not understand.
    is_for_old_pcs: bool,
    /// Whether the commands need pcs 0.10 or later.
    is_for_new_pcs: bool,
    /// For each created resource: the state with its latest definition, and whether that call always runs.
    created: HashMap<String, (usize, bool)>,
    /// The commands that have added something since the last removal.
    additions: HashSet<String>,
}

impl Replay {
    fn read(&mut self, call: &Call) {
        let mut arguments = Arguments::new(&call.arguments);
        self.skip_params_keyword(&mut arguments.words);
        let open = take_open_words(&mut arguments.words);
        name_unknown_score(&mut arguments.words);
        let synopsis = arguments
            .words
            .iter()
            .find(|word| self.is_guide && is_of_synopsis(word.text()));
        let words: Vec<_> = arguments.words.iter().map(SpannedText::text).collect();
        let is_removal = words
            .iter()
            .take(3)
            .any(|it| matches!(*it, "delete" | "remove" | "clear" | "ungroup" | "unclone"));
        if is_removal && !self.is_guide {
            self.additions.clear();
        }
        let is_addition = words.iter().take(3).any(|word| {
            matches!(
                *word,
                "create" | "add" | "constraint" | "clone" | "master" | "promotable"
            )
        });
        // Commands that always run are applied as pcs does, even if they add a duplicate.
        let is_addition =
            is_addition && (call.is_optional || self.is_guide || words.get(1) == Some(&"create"));
        let is_repeated = is_addition && !is_removal && !self.additions.insert(words.join(" "));
        let index = match words[..] {
            _ if is_repeated || synopsis.is_some() => None,
            // A guide shows how to delete a resource, but the command that creates it still needs to be checked.
            ["resource" | "stonith", "delete" | "remove", ..] if self.is_guide => None,
            ["resource" | "stonith", "create", _, _, ..] => {
                self.state_for_new(&arguments.words[2], call)
            }
            _ => Some(self.state_for_change(&arguments)),
        };
        let state = state_at(&mut self.states, index.unwrap_or_default());
        state.commands.push(call.span);
        if index.is_none() {
            state
                .ignored
                .extend(synopsis.map(|it| values::open_word_note(it.span())));
            return;
        }

        let known_errors = state.unread.len();
        let is_known = apply_command(&arguments, state);
        // Further errors in a command follow from the first.
        let error = state.unread.drain(known_errors..).next();
        let error = error.or_else(|| check_arguments(&arguments).err().filter(|_| open.is_none()));
        let error = error.or_else(|| {
            (!is_known).then(|| misspelt_keyword(call).unwrap_or_else(|| call.unknown_form_error()))
        });
        if let ["resource" | "stonith", "create" | "update", id, ..] = words[..]
            && (open.is_some() || error.is_some())
            && let Some(resource) = state.store.resource(id)
        {
            resource.mark_settings_unknown();
        }
        let is_at = |error: &SyntaxError, word: &SpannedText| {
            !is_known || error.span.union(word.span()) == error.span
        };
        let mut unknown = arguments
            .words
            .iter()
            .filter(|it| values::is_open(it.text()));
        let cause = error
            .as_ref()
            .and_then(|error| unknown.find(|it| is_at(error, it)));
        match (open.or(cause.map(SpannedText::span)), error) {
            (Some(span), _) => state.ignored.push(values::open_word_note(span)),
            (None, Some(error)) if call.is_in_prose => state.ignored.push(error),
            (None, Some(error)) if is_known && self.is_for_old_pcs && words[0] == "constraint" => {
                state.ignored.push(SyntaxError::new(
                    error.span,
                    "only pcs 0.9 may accept this argument: the constraint is not checked",
                    error.help,
                ));
            }
            (None, error) => state.unread.extend(error),
        }
    }

    /// Removes the keyword of crm from `resource create ID AGENT params ...`, if the text may be for a pcs that skips it.
    fn skip_params_keyword(&mut self, words: &mut Vec<SpannedText>) {
        let has_keyword = words.get(1).is_some_and(|verb| verb.text() == "create")
            && words.get(4).is_some_and(|word| word.text() == "params");
        if !has_keyword || (self.is_for_new_pcs && !self.is_for_old_pcs) {
            return;
        }
        let keyword = words.remove(4);
        if !self.is_for_old_pcs {
            state_at(&mut self.states, 0).ignored.push(SyntaxError::new(
                keyword.span(),
                "only early releases of pcs 0.9 accept `params`: later ones reject the command",
                "remove `params`",
            ));
        }
    }

    /// Returns the first state that does not have a resource yet, or reports why the call cannot create it.
    fn state_for_new(&mut self, id: &SpannedText, call: &Call) -> Option<usize> {
        let is_certain = !call.is_optional && !self.is_guide && !values::is_unknown(id.text());
        let index = self
            .states
            .iter()
            .take_while(|it| it.store.has(id.text()))
            .count();
        let was_certain = self
            .created
            .get(id.text())
            .is_some_and(|(_, is_certain)| *is_certain);
        if (index > 0 && is_certain && was_certain) || index > MAX_ALTERNATIVES {
            state_at(&mut self.states, 0).unread.push(SyntaxError::new(
                id.span(),
                format!(
                    "pcs rejects this command: an earlier one creates {}, too",
                    quote_value(id.text())
                ),
                "remove one of the two commands, or give one resource another name",
            ));
            return None;
        }

        self.created
            .insert(id.text().to_owned(), (index, is_certain));
        Some(index)
    }

    /// Returns the state with the resource that a command changes. Notes a resource that no command has created.
    fn state_for_change(&mut self, arguments: &Arguments) -> usize {
        let words: Vec<_> = arguments.words.iter().map(SpannedText::text).collect();
        let ids = arguments.words.get(changed_ids(&words)).unwrap_or_default();
        let latest = ids.first().and_then(|id| self.created.get(id.text()));
        let index = latest.map_or(0, |(index, _)| *index);
        let unknown = ids
            .iter()
            .find(|id| !self.states.iter().any(|it| it.store.has(id.text())));
        let state = state_at(&mut self.states, index);
        state.ignored.extend(unknown.map(not_created_error));
        state.unknown_ids.extend(unknown.cloned());
        index
    }
}

/// Returns whether a word shows that a command only describes a syntax: `[options]`, `...` or `resource_id`.
fn is_of_synopsis(word: &str) -> bool {
    let name = word.split('(').next().unwrap_or_default();
    word.starts_with('[')
        || word.starts_with("...")
        || is_listed(
            "clone_id constraint_id group_id resource_id stonith_id",
            name,
        )
}

/// Returns the error for a call that is valid once its third or fourth word is corrected.
fn misspelt_keyword(call: &Call) -> Option<SyntaxError> {
    const KEYWORDS: &str = "add avoids create defaults delete prefers remove rule set update";
    (2..4).find_map(|at| {
        let mut arguments = Arguments::new(&call.arguments);
        let word = arguments.words.get(at)?.clone();
        let keyword = suggest(word.text(), KEYWORDS.split(' '))?;
        arguments.words[at] = SpannedText::replaced(keyword, word.span());
        apply_command(&arguments, &mut DraftBuilder::default()).then(|| {
            SyntaxError::new(
                word.span(),
                format!(
                    "pcs rejects {}; did you mean `{keyword}`?",
                    quote_value(word.text())
                ),
                format!("write `{keyword}`"),
            )
        })
    })
}

fn state_at(states: &mut Vec<DraftBuilder>, index: usize) -> &mut DraftBuilder {
    states.resize_with(states.len().max(index + 1), DraftBuilder::default);
    &mut states[index]
}

/// Returns the positions of the resources that a command changes.
fn changed_ids(words: &[&str]) -> Range<usize> {
    match words {
        // In pcs 0.9, the id of the new clone comes before the resource.
        ["resource", "master", _, id, ..] if !id.contains('=') && *id != "meta" => 3..4,
        [
            "resource" | "stonith",
            "update" | "meta" | "utilization" | "clone" | "promotable" | "master",
            ..,
        ] => 2..3,
        ["resource" | "stonith", "op", "add", ..] | ["resource", "bundle", "update", ..] => 3..4,
        ["resource" | "stonith", "disable" | "unmanage", ..]
        | ["stonith", "delete" | "remove", ..] => 2..words.len(),
        ["resource", "group", "add", ..] => 4..words.len(),
        _ => 0..0,
    }
}

/// Turns the placeholder in `colocation add A with B {{ score }}` into `score={{ score }}`, because it is not the
/// resource after a role.
fn name_unknown_score(words: &mut [SpannedText]) {
    let end = words
        .iter()
        .position(|it| it.text().contains('='))
        .unwrap_or(words.len());
    let with = words[..end].iter().position(|it| it.text() == "with");
    if let Some([.., before, last]) = with.and_then(|at| words.get_mut(at + 1..end))
        && values::is_unknown(last.text())
        && !roles::is_role(before.text())
    {
        *last = SpannedText::replaced(format!("score={}", last.text()), last.span());
    }
}

/// Removes the words that can stand for any settings, and returns the span of the first. Also returns the span of an
/// agent that is a placeholder.
fn take_open_words(words: &mut Vec<SpannedText>) -> Option<Span> {
    const BEFORE_NAME: [&str; 7] = [
        "group",
        "before",
        "after",
        "bundle",
        "clone",
        "promotable",
        "master",
    ];
    let texts: Vec<_> = words.iter().map(SpannedText::text).take(4).collect();
    let (first_setting, mut span) = match texts[..] {
        ["resource" | "stonith", "create", _, agent] => {
            (4, values::is_open_agent(agent).then(|| words[3].span()))
        }
        ["resource" | "stonith", "update" | "meta", ..] => (3, None),
        ["property", "set", ..] | ["resource", "defaults", ..] => (2, None),
        _ => return None,
    };
    let mut at = 0;
    let mut is_name = false;
    let mut is_unowned = false;
    words.retain(|word| {
        at += 1;
        let is_open = at > first_setting
            && values::is_open(word.text())
            && (!is_name || word.text().contains('='));
        is_name = BEFORE_NAME.contains(&word.text());
        span = span.or(is_open.then(|| word.span()));
        // The placeholder can be `clone`, which changes the owner of the meta-attributes after it.
        is_unowned =
            (span.is_some() && word.text() == "meta") || (is_unowned && word.text().contains('='));
        !is_open && !is_unowned
    });
    span
}
