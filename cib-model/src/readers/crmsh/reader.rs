//! Applies the crm commands of a file in order.

use super::builder::{ConfigBuilder, Conflict};
use super::edit::{self, Level};
use super::lex::commands::{Commands, split_commands};
use super::parse::options::Delivery;
use super::{AclSyntax, Context, CrmText, Cursor, Section, Trust, is_prose, parse, parse_monitor};
use super::{clone_defaults, references};
use crate::cib::gap::Gap;
use crate::facts::command_forms::ToolReleases;
use crate::readers::calls::reason::Reason;
use crate::readers::calls::{Call, Program, is_configure, is_reset};
use crate::readers::draft::{
    Draft, DraftKind, Element, Repair, Repairs, SpannedText, unapplied, values,
};
use crate::readers::parts::{CrmContext, Outline, Part};
use crate::readers::paste::lacks_backslash;
use crate::readers::shell::{typography, words};
use crate::text::{Span, SyntaxError, quote_value};

/// Reads the crm parts of a file. The first draft has the last definition of each object, and the others have the
/// definitions that it replaces.
pub(in crate::readers) fn read(
    parts: &[&Part],
    file: &Outline<'_>,
    repairs: &mut Repairs,
) -> Vec<Draft> {
    let texts = || {
        parts.iter().filter_map(|part| match part {
            Part::Crm(text) => Some(text),
            _ => None,
        })
    };
    if parts.is_empty() {
        return Vec::new();
    }

    let has_calls = texts().count() < parts.len() || texts().any(|it| it.trust == Trust::Input);
    let is_output = texts().any(CrmText::is_output);
    let is_old = |line: &SpannedText| {
        line.text().trim_start().starts_with("user ") && !is_prose(line.text())
    };
    let mut reader = Reader {
        builder: ConfigBuilder::new(parts.len() > 1 || file.is_structured),
        draft: Draft::empty(),
        repairs,
        syntax: if texts().flat_map(|it| &it.lines).any(is_old) {
            AclSyntax::Old
        } else {
            AclSyntax::New
        },
        origin: match (has_calls || file.is_structured, file.is_guide) {
            (true, true) => Origin::Guide,
            (false, _) if is_output => Origin::Dump,
            _ => Origin::Other,
        },
        has_complete_options: false,
        may_join_files: file.context.is_whole && !has_calls,
        is_typed: false,
        tools: file.context.tools,
        doubts: Vec::new(),
    };

    for part in parts {
        reader.is_typed = !matches!(part, Part::Crm(text) if !text.is_typed);
        match part {
            Part::Call(call) => reader.read_call(call),
            Part::Crm(text) => reader.read_text(text),
            Part::PcsOutput(_) => {}
        }
    }

    let is_excerpt = if file.is_structured {
        !is_output || (parts.len() > 1 && !texts().any(CrmText::is_dump))
    } else {
        has_calls && !is_output
    };

    if !file.is_structured && !has_calls {
        reader.complete(file.context);
    }

    let mut alternatives = reader.builder.alternatives.take();
    let mut drafts = vec![reader.finish(is_excerpt, file)];
    while let Some(mut builder) = alternatives {
        alternatives = builder.alternatives.take();
        drafts[0].unread.extend(builder.limit_error.take());
        let mut configuration = builder.finish().0;
        references::resolve(&mut configuration);
        drafts.push(Draft {
            configuration,
            ..Draft::empty()
        });
    }
    drafts
}

#[derive(PartialEq, Eq)]
enum Origin {
    /// The commands are examples, which can be alternatives or undo each other.
    Guide,
    /// crm has printed the file, so no shell expands its variables.
    Dump,
    Other,
}

struct Reader<'r> {
    builder: ConfigBuilder,
    /// The diagnostics and statements so far.
    draft: Draft,
    repairs: &'r mut Repairs,
    origin: Origin,
    syntax: AclSyntax,
    /// Whether the text has a cluster option set with an id. crm prints sets that way, so it contains all options.
    has_complete_options: bool,
    /// Whether the text can consist of several files, each of which can end with `quit`.
    may_join_files: bool,
    /// Whether crm runs the current part command by command. A file that it loads is taken as it is.
    is_typed: bool,
    tools: Option<ToolReleases>,
    /// The parts of the configuration that may be incomplete, because a statement was not applied.
    doubts: Vec<Gap>,
}

impl Reader<'_> {
    fn read_text(&mut self, text: &CrmText) {
        let commands = split_commands(text, self.repairs);
        for error in &commands.unread {
            self.doubt_line(text, error);
        }

        // A guide prints the files that it loads.
        if self.origin != Origin::Guide {
            self.note_unfollowed(&commands);
        }
        self.draft.commands.extend(commands.rejected);
        self.draft.output.extend(commands.actions);
        let is_in_prose = text.trust == Trust::Prose;

        for (at, command) in commands.all.iter().enumerate() {
            // In a guide, a command that a missing backslash cuts short is not a second error.
            let next = commands
                .unread
                .partition_point(|it| it.span < command.span());
            let is_cut = commands.unread.get(next).is_some_and(|error| {
                lacks_backslash(error)
                    && commands
                        .all
                        .get(at + 1)
                        .is_none_or(|it| error.span < it.span())
            });
            self.read_command(command, is_in_prose || (is_cut && !text.may_be_truncated));
        }

        let errors = if is_in_prose {
            &mut self.draft.ignored
        } else {
            &mut self.draft.unread
        };
        errors.extend(commands.unread);
        // A truncated `property` command is still usable: the options before the cut are valid.
        if let Some(cut) = commands
            .cut
            .filter(|cut| cut.text().starts_with("property "))
        {
            self.read_command(&cut, false);
            self.has_complete_options = false;
        }
    }

    /// Notes the commands that can change anything, and a `quit` before the last definition.
    fn note_unfollowed(&mut self, commands: &Commands) {
        for command in &commands.unfollowed {
            let keyword = command
                .text()
                .split_whitespace()
                .find(|word| !is_configure(word));
            let keyword = keyword.unwrap_or_default();
            let reason = if keyword == "load" {
                Reason::File
            } else {
                Reason::Unsupported
            };
            self.draft
                .ignored
                .push(reason.error(keyword, Program::Crm, command.span()));
            self.draft.commands.push(command.span());
            self.doubts.extend(unapplied::ANYTHING);
        }

        if let Some(quit) = &commands.quit
            && !self.may_join_files
            && commands
                .all
                .last()
                .is_some_and(|last| last.span() > quit.span())
        {
            self.draft.ignored.push(Reason::EarlyExit.error(
                quit.text(),
                Program::Crm,
                quit.span(),
            ));
            self.doubts.extend(unapplied::ANYTHING);
        }
    }

    /// Records what a line that is no command can have been meant for.
    fn doubt_line(&mut self, text: &CrmText, error: &SyntaxError) {
        let lines = &text.lines;
        let after = lines.partition_point(|line| line.span().start() <= error.span.start());
        match lines[..after].last() {
            Some(line) if !lacks_backslash(error) && !line.text().trim_end().ends_with('\\') => {
                self.doubt(line);
            }
            // The line is only a part of its statement.
            _ => self.doubts.extend([Gap::Resources, Gap::Constraints]),
        }
    }

    fn doubt(&mut self, statement: &SpannedText) {
        self.doubts.extend(unapplied::gaps_of(statement.text()));
    }

    fn read_call(&mut self, call: &Call) {
        let mut arguments = call.arguments.clone();
        // crm splits a command that is quoted as a whole.
        if let [] | [_] | [_, _] = &arguments[..] {
            let whole = SpannedText::join(&arguments);
            self.repairs.note_alteration(typography::find(&whole));
            arguments = words::split(&whole).unwrap_or(arguments);
        }
        let level = arguments
            .iter()
            .position(|it| Level::named(it.text()).is_some());
        let start = level.map_or(0, |at| at + usize::from(is_configure(arguments[at].text())));
        let words = &arguments[start..];
        let command = SpannedText::join(words);
        if let Err(error) = self.apply_command(&command, Some(words), call.is_optional) {
            self.reject(&command, error, call.is_in_prose);
        }
        self.draft.commands.push(call.span);
    }

    /// Reads a command. With `is_doubtful`, an invalid one is noted as not checked, instead of as a mistake.
    fn read_command(&mut self, command: &SpannedText, is_doubtful: bool) {
        match self.apply_command(command, None, false) {
            Ok(()) => {}
            // An ordinary sentence can begin with a crm keyword.
            Err(_) if is_prose(command.text()) => {
                return self.repairs.note(Repair::Skipped, command.span());
            }
            Err(error) => self.reject(command, error, is_doubtful),
        }
        if !is_prose(command.text()) {
            self.repairs.note_alteration(typography::find(command));
        }
        self.draft.commands.push(command.span());
    }

    /// Applies a command. `words` are its words, if a shell has already split it.
    fn apply_command(
        &mut self,
        command: &SpannedText,
        words: Option<&[SpannedText]>,
        is_optional: bool,
    ) -> Result<(), SyntaxError> {
        let text = command.text();
        let keyword = text.split_whitespace().next().unwrap_or_default();
        if keyword.eq_ignore_ascii_case("xml") {
            let raw = parse::raw::parse(command.slice(keyword.len()..text.len()))?;
            self.has_complete_options |= raw.section == Section::Options;
            self.builder.add_raw(raw, command);
            return Ok(());
        }

        let delivery = match (words, &self.origin) {
            (Some(_), _) => Delivery::Command,
            (None, Origin::Dump) => Delivery::Dump,
            (None, Origin::Guide | Origin::Other) => Delivery::File,
        };
        let mut words = match words {
            Some(words) => words.to_vec(),
            None => words::split(command)?,
        };
        let open = take_open_words(&mut words);
        self.draft.ignored.extend(open.map(values::open_word_note));
        if open.is_some() {
            self.doubt(command);
        }
        match self.apply_words(
            &words,
            (command, delivery),
            open.is_some(),
            !is_optional && self.origin != Origin::Guide,
        ) {
            Err(_) if open.is_some() => Ok(()),
            result => result,
        }
    }

    fn apply_words(
        &mut self,
        words: &[SpannedText],
        (command, delivery): (&SpannedText, Delivery),
        is_open: bool,
        is_certain: bool,
    ) -> Result<(), SyntaxError> {
        let mut cursor = Cursor::new(words);
        let Some(first) = cursor.next() else {
            return Ok(());
        };

        let span = first.span();
        let keyword = first.text().to_ascii_lowercase();
        let context = Context {
            syntax: self.syntax,
            store: &self.builder.store,
            nodes: match &*keyword {
                "fencing_topology" | "fencing-topology" => {
                    let nodes = self.builder.store.node_names(first);
                    nodes.iter().map(|it| it.text().to_owned()).collect()
                }
                _ => Vec::new(),
            },
        };
        if !is_other_level(words)
            && let Some(definition) =
                parse::definitions::parse(&keyword, &mut cursor, span, &context)
        {
            let mut definition = definition?;
            if definition.section.has_nvsets() {
                parse::options::check_pairs(&definition, delivery)?;
            }
            if self.origin == Origin::Dump {
                let is_fence_device = definition.element.text("class") == Some("stonith");
                let is_literal = if is_fence_device {
                    values::is_stored_literally
                } else {
                    values::has_only_dollars
                };
                restore_values(&mut definition.element, words, is_literal);
            }
            if is_open {
                definition.element.mark_settings_unknown();
            }
            let is_options = definition.section == Section::Options;
            self.has_complete_options |= definition.is_complete && is_options;
            if self.is_typed
                && let Err(error) = edit::move_constraints(
                    &mut self.builder.store,
                    &definition.element,
                    &definition.members,
                )
            {
                self.draft.ignored.push(error);
                self.doubts.push(Gap::Constraints);
            }
            self.builder.add(definition, command);
            if self.is_typed && self.tools.is_some_and(ToolReleases::completes_clones) {
                clone_defaults::add(&mut self.builder.store, words);
            }
            return Ok(());
        }

        match &*keyword {
            "monitor" => {
                let (resource, operation) = parse_monitor(&mut cursor, span)?;
                if let Ok(resource) = self.builder.store.find_mut(&resource) {
                    resource.push_into("operations", operation);
                }
            }
            "erase" if self.origin == Origin::Guide => {}
            "erase" => self.builder.clear(),
            "delete" | "rm" if !is_certain => self.builder.set_aside(&words[1..]),
            // Scripts first delete what an earlier run has left, which need not be defined here.
            "delete" | "rm" => {
                for id in &words[1..] {
                    self.builder
                        .edit(Level::Configure, &[first.clone(), id.clone()])
                        .ok();
                }
            }
            _ => self.edit(words, is_certain),
        }
        Ok(())
    }

    /// Applies a command that changes an object. Notes one that may not run, or whose object is defined elsewhere.
    fn edit(&mut self, words: &[SpannedText], is_certain: bool) {
        let (level, command) = match Level::named(words[0].text()) {
            Some(level) => (level, &words[1..]),
            None => (Level::Configure, words),
        };
        let is_reset = is_reset(Program::Crm, words);
        let is_applied = (is_reset || is_certain) && self.builder.edit(level, command).is_ok();
        if is_applied || is_reset {
            return;
        }

        self.doubt(&SpannedText::join(words));
        self.draft.ignored.push(SyntaxError::new(
            words[0].span(),
            format!(
                "cib-lint ignores the command {}: it checks the configuration without this change",
                quote_value(
                    SpannedText::join(
                        &words[..words.len().min(1 + usize::from(level != Level::Configure))]
                    )
                    .text()
                )
            ),
            "run the command, then check the output of `crm configure show`",
        ));
    }

    fn reject(&mut self, command: &SpannedText, mut error: SyntaxError, is_doubtful: bool) {
        self.doubt(command);
        if is_at_open_word(command, error.span) {
            return self.draft.ignored.push(values::open_word_note(error.span));
        }
        let mut words = command.text().split_whitespace();
        let name = [words.next(), words.next()].into_iter().flatten();
        let name = quote_value(&name.collect::<Vec<_>>().join(" "));
        error.message = format!("crm rejects {name}: {}", error.message);
        let errors = if is_doubtful {
            &mut self.draft.ignored
        } else {
            &mut self.draft.unread
        };
        errors.push(error);
    }

    /// Adds what the context says about a configuration file. All of it stands at the start of the file.
    fn complete(&mut self, context: &CrmContext) {
        let start = Span::new(0, 0);
        if !self.builder.has(Section::Nodes) {
            for name in &context.nodes {
                let node = Element::new("node", start)
                    .with("id", SpannedText::synthetic(name))
                    .with("uname", SpannedText::replaced(name, start));
                self.builder.store.add_to_section("nodes", node);
            }
        }

        self.has_complete_options |= context.is_whole;
    }

    fn finish(mut self, is_excerpt: bool, file: &Outline<'_>) -> Draft {
        self.has_complete_options &= !is_excerpt;
        let has_nodes = self.builder.has(Section::Nodes);
        let absent: Vec<_> = [Section::Options, Section::Resources, Section::Constraints]
            .into_iter()
            .filter(|it| !self.builder.has(*it))
            .collect();
        let (mut configuration, [mut errors, undefined], conflicts) = self.builder.finish();
        for Conflict {
            member,
            parent,
            earlier,
        } in conflicts
        {
            let [name, parent] = [member.text(), &parent].map(quote_value);
            if self.origin != Origin::Guide && (file.may_exclude)(member.span(), earlier) {
                self.doubts.extend([Gap::Services, Gap::Constraints]);
                continue;
            }
            errors.push(SyntaxError::new(
                member.span(),
                format!("{name} is already in another resource: crm rejects {parent}"),
                format!("remove {name} from one of the two"),
            ));
        }
        if references::resolve(&mut configuration) {
            self.doubts.extend([Gap::Resources, Gap::Constraints]);
        }
        // crm prints nodes first and options after resources and constraints, so a text with both is a complete dump.
        if self.has_complete_options && has_nodes {
            self.draft.kind = DraftKind::Dump;
            for section in absent {
                configuration.child_or_new(section.tag(), configuration.span());
            }
        }
        if self.has_complete_options && self.doubts.is_empty() {
            errors.extend(undefined);
        }

        let mut gaps = vec![Gap::Ids, Gap::Schema];
        for gap in self.doubts {
            if !gaps.contains(&gap) {
                gaps.push(gap);
            }
        }

        if !self.has_complete_options {
            gaps.extend(unapplied::ANYTHING);
        }
        if is_excerpt {
            gaps.push(Gap::Nodes);
        }
        // In a guide, a resource can be in one group here and in another one there.
        self.draft
            .unread
            .extend(errors.into_iter().filter(|_| self.origin != Origin::Guide));
        Draft {
            configuration,
            gaps,
            ..self.draft
        }
    }
}

/// Removes the words that can stand for any settings, and returns the span of the first. Also returns the span of an
/// agent that is a placeholder.
fn take_open_words(words: &mut Vec<SpannedText>) -> Option<Span> {
    let first_setting = match words.first()?.text() {
        "primitive" | "rsc_template" => 3,
        "property" | "rsc_defaults" | "op_defaults" => 1,
        "clone" | "ms" | "group" => words.iter().position(|it| it.text() == "meta")?,
        _ => return None,
    };
    let agent = words
        .get(2)
        .filter(|it| words[0].text() == "primitive" && values::is_open_agent(it.text()));
    let mut span = agent.map(SpannedText::span);
    let mut at = 0;
    let mut in_rule = false;
    words.retain(|word| {
        let text = word.text();
        at += 1;
        in_rule = text == "rule" || (in_rule && !text.contains('='));
        let is_open = at > first_setting
            && !in_rule
            && values::is_open(text)
            && !is_crm_variable(text)
            && !text.ends_with(':');
        span = span.or(is_open.then(|| word.span()));
        !is_open
    });
    span
}

/// Restores the values of a dump that were read as unknown. `words` are those of the command.
fn restore_values(element: &mut Element, words: &[SpannedText], is_literal: fn(&str) -> bool) {
    let start = element.span().start();
    if element.tag() == "nvpair"
        && let Ok(at) = words.binary_search_by_key(&start, |it| it.span().start())
        && let Some((name, value)) = words[at].split_once('=')
        && !name.text().starts_with('$')
        && is_literal(value.text())
    {
        element.set("value", value.span(), value);
    }
    for inner in element.elements_mut() {
        restore_values(inner, words, is_literal);
    }
}

/// Returns whether a word is crm syntax that looks like a shell variable: `$id=x`, `$role=Master`, `$x:name=value`.
fn is_crm_variable(word: &str) -> bool {
    let name = word
        .split_once('=')
        .and_then(|(name, _)| name.strip_prefix('$'));
    name.is_some_and(|it| matches!(it, "id" | "id-ref" | "role") || it.contains(':'))
}

/// Returns whether an error is at a word that can stand for any arguments.
fn is_at_open_word(command: &SpannedText, error: Span) -> bool {
    let words = words::split(command).unwrap_or_default();
    let mut words = words
        .iter()
        .filter(|it| values::is_open(it.text()) && !is_crm_variable(it.text()));
    words.any(|it| it.span().start() <= error.end() && error.start() <= it.span().end())
}

/// Returns whether a command belongs to the level `resource` or `node`, whose names are also those of definitions.
fn is_other_level(words: &[SpannedText]) -> bool {
    const VERBS: &str = "start stop restart status cleanup manage unmanage move migrate ban clear unmove unmigrate unban param meta standby online maintenance ready attribute utilization";
    match words {
        [level] => matches!(level.text(), "resource" | "node"),
        [level, verb, rest @ ..] => {
            let has_operand = rest
                .first()
                .is_some_and(|it| !matches!(it.text(), "attributes" | "utilization"));
            matches!(level.text(), "resource" | "node")
                && has_operand
                && VERBS.split(' ').any(|it| it == verb.text())
        }
        [] => false,
    }
}
