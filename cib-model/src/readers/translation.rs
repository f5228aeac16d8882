//! Translates crm and pcs texts into CIB XML, with a source map back to the original text.
//!
//! The parser, cluster model, validator and rules only understand a CIB. A crm or pcs text is therefore translated into
//! an XML document, and findings in that document are mapped back to their spans in the text.
//!
//! # How to write a reader
//!
//! 1. Split the text into [`SpannedText`] values. [`SpannedText::verbatim`] copies a piece of the source,
//!    [`push`](SpannedText::push) concatenates pieces, and [`slice`](SpannedText::slice) and
//!    [`split_once`](SpannedText::split_once) split them. Use [`SpannedText::replaced`] for text that Pacemaker spells
//!    differently, and [`SpannedText::synthetic`] for assumed values, where findings are dropped.
//! 2. Build [`Element`]s in any order, and put them into a `<configuration>`. Omit any section that the text does not
//!    mention: an absent section is unknown, while an empty one is known to be empty.
//! 3. Use [`Element::with_default_id`] for an element without an id. Omit attributes that the text does not specify.
//!    Give a masked attribute the value [`HIDDEN`], which every rule treats as unknown.
//! 4. Report unreadable parts as a [`SyntaxError`] in [`Draft::unread`], and translate the rest. Summarize all repairs
//!    in [`Draft::damage`].
//! 5. Record a [`Gap`] for each section that is present but may be incomplete.
//! 6. List the spans that were read in [`Draft::commands`] and [`Draft::output`]. No other text is shown in excerpts.

mod assembly;
mod clone_members;
mod early_references;
pub(crate) mod generated;
pub(crate) mod literals;
mod placeholders;
mod remarks;
pub(crate) mod role;
mod sbd;
pub(super) mod setup;
mod unknown_ids;

use std::collections::BTreeSet;

use super::document::Branches;
pub use super::draft::Mistake;
use generated::GeneratedFiles;

use super::calls::CallText;
use super::draft::writer::SourceMap;
use super::draft::{Draft, DraftKind, Element, RunTimeChange};
use super::embedded::{EmbeddedCorosync, sibling_objects};
use super::parts::CrmContext;
use crate::cib::gap::Gap;
use crate::cib::{Parsed, parse};
use crate::facts::command_forms::ToolReleases;
use crate::readers::document::play::Play;
use crate::readers::{ansible, document, pcs, script};
use crate::text::sort::StableSort as _;
use crate::text::syntax_error::ErrorKind;
use crate::text::{Language, SourceFile, Span, SyntaxError};
use crate::value::Version;
use crate::xml::XmlError;

/// A crm or pcs text translated into CIB XML, with a source map back to the text.
#[derive(Debug)]
pub struct Translation {
    source: SourceFile,
    source_map: SourceMap,
    gaps: Vec<Gap>,
    unread: Vec<SyntaxError>,
    ignored: Vec<SyntaxError>,
    damage: Option<SyntaxError>,
    has_guessed_lines: bool,
    language: Language,
    /// The spans of the commands and output lines that were read or reported, in order.
    statements: Vec<Span>,
    alternatives: Vec<Self>,
    branches: Branches,
    corosync: Vec<EmbeddedCorosync>,
    /// The spans of the secret values in calls.
    secrets: Vec<Span>,
    call_texts: Vec<CallText>,
    /// The spans of the calls that act on the running cluster.
    operations: Vec<Span>,
    /// Whether the text is more than a configuration file, so that even its comments can contain secrets.
    has_commands: bool,
    /// Whether the text runs `pcs cluster setup`.
    has_setup: bool,
    /// The first line of such a text through which another file can add commands.
    include: Option<Span>,
    implied_release: Option<Version>,
    kind: DraftKind,
    omitted_changes: Vec<RunTimeChange>,
    mistakes: Vec<(Mistake, SyntaxError)>,
    generated: Option<Box<GeneratedFiles>>,
    role: Option<Box<role::RoleVariables>>,
    /// The steps of an applied script, and what they assume about the tools.
    pub(crate) steps: Vec<script::Step>,
    #[cfg_attr(
        not(feature = "simulation"),
        expect(dead_code, reason = "only that feature reads it")
    )]
    pub(crate) assumptions: Vec<&'static str>,
    unfollowed: Vec<script::Unfollowed>,
}

impl Translation {
    /// Translates a crm or pcs text, which may be embedded in other text. Returns `None` for any other input.
    ///
    /// ```
    /// use cib_model::SourceFile;
    /// use cib_model::input::Translation;
    ///
    /// let source = SourceFile::new("crm", "primitive vip IPaddr2 \\\n\tparams ip=192.0.2.1\n");
    /// let translation = Translation::of(&source).unwrap();
    /// let parsed = translation.parse()?;
    /// let vip = parsed.cib.primitives().next().unwrap();
    /// let ip = vip.instance_attributes[0].pairs[0].value.as_ref().unwrap();
    /// let span = translation.original(ip.span()).unwrap();
    /// assert_eq!(source.slice(span), "192.0.2.1");
    /// # Ok::<(), cib_model::XmlError>(())
    /// ```
    pub fn of(source: &SourceFile) -> Option<Self> {
        Self::in_context(source, &CrmContext::default())
    }

    pub(crate) fn in_context(source: &SourceFile, context: &CrmContext) -> Option<Self> {
        if let Some(play) = Play::of_ansible(source) {
            let mut tasks = vec![play.contents()];
            tasks[0].context.tools = context.tools;
            return Some(match &play.role {
                Some(role) => Self::of_role(source, role.clone(), tasks),
                None => assembly::translate(source, tasks),
            });
        }
        if source.is_translated().get() == Some(&false) {
            return None;
        }
        if ansible::is_role_file(source) {
            return Some(Self::of_role_file(source));
        }
        if pcs::is_json(source.content()) {
            return Some(Self::new(
                source,
                Language::Pcs,
                pcs::translate_json(source),
            ));
        }
        if let Some(draft) = sibling_objects(source) {
            return Some(Self::new(source, Language::Xml, draft));
        }
        let found = source.replace_commands(None);
        let mut variants = found.or_else(|| document::contents(source))?;
        for contents in &mut variants {
            contents.context = context.clone();
        }
        Some(assembly::translate(source, variants))
    }

    /// Applies a script of crm or pcs commands to an existing configuration. Returns `None` if `script` is not a script
    /// of commands (XML, `crm configure show` output, `pcs config` output).
    ///
    /// The result is the whole new configuration, without the status. A command that cannot be applied exactly changes
    /// nothing, and is listed in [`unread`](Self::unread). Content from `base` has no [`original`](Self::original) span.
    ///
    /// ```
    /// use cib_model::input::Translation;
    /// use cib_model::{SourceFile, parse};
    ///
    /// let xml = r#"<configuration><resources><primitive id="vip"/></resources></configuration>"#;
    /// let base = SourceFile::new("cib.xml", xml);
    /// let script = SourceFile::new("change.sh", "pcs resource disable vip\n");
    /// let new = Translation::applied(&script, &parse(&base)?).unwrap();
    /// assert!(new.unread().is_empty());
    /// assert!(new.source().text().contains(r#"name="target-role" value="Stopped""#));
    /// # Ok::<(), cib_model::XmlError>(())
    /// ```
    pub fn applied(script: &SourceFile, base: &Parsed<'_>) -> Option<Self> {
        Self::applied_with(script, base, script::Environment::default(), &|_, _| None)
    }

    /// Like [`applied`](Self::applied), and also applies the moves that depend on where a resource runs.
    pub(crate) fn applied_with(
        script: &SourceFile,
        base: &Parsed<'_>,
        environment: script::Environment<'_>,
        locate: script::Locate<'_>,
    ) -> Option<Self> {
        let of = |root: Element| Self {
            gaps: base.gaps.clone(),
            has_commands: true,
            ..Self::written(script, Language::Pcs, &root)
        };
        let applied = script::apply(script, base, environment, locate)?;
        Some(Self {
            steps: applied.steps,
            language: applied.language,
            unread: applied.unread,
            statements: applied.statements,
            assumptions: applied.assumptions,
            unfollowed: applied.unfollowed,
            ..of(applied.root)
        })
    }

    /// Returns whether a file is a shell script that [`applied`](Self::applied) accepts, even if it defines nothing.
    pub fn is_shell_script(source: &SourceFile) -> bool {
        script::is_shell_script(source)
    }

    /// Returns whether a file is a [shell script](Self::is_shell_script) that calls pcs, crm or a tool of Pacemaker.
    #[doc(hidden)]
    pub fn calls_cluster_tool(source: &SourceFile) -> bool {
        script::calls_cluster_tool(source)
    }

    /// Returns whether a text is in crm or pcs syntax, and so can be translated.
    pub fn reads(source: &SourceFile) -> bool {
        *source.is_translated().get_or_init(|| {
            if Play::of_ansible(source).is_some()
                || ansible::is_role_file(source)
                || pcs::is_json(source.content())
                || sibling_objects(source).is_some()
            {
                return true;
            }
            let contents = document::contents(source);
            let has_contents = contents.is_some();
            source.replace_commands(contents);
            has_contents
        })
    }

    pub(crate) fn new(original: &SourceFile, language: Language, mut draft: Draft) -> Self {
        placeholders::mark_unknown_nodes(&mut draft);
        let mut unread = draft.unread;
        let mut ignored = draft.ignored;
        let mut statements = draft.commands;
        statements.extend(draft.output);
        statements.retain(|span| !span.is_none());
        statements.sort_unstable();
        unread.stable_sort_by_key(|error| error.span);
        ignored.stable_sort_by_key(|error| error.span);
        let generated = draft
            .corosync
            .map(|setup| GeneratedFiles::new(Some(setup.write()), None));
        Self {
            gaps: draft.gaps,
            unread,
            ignored,
            statements,
            damage: draft.damage,
            has_guessed_lines: draft.has_guessed_lines,
            kind: draft.kind,
            omitted_changes: draft.omitted_changes,
            mistakes: draft.mistakes,
            generated: generated.map(Box::new),
            ..Self::written(original, language, &draft.configuration)
        }
    }

    /// Creates a translation that has only its XML.
    fn written(original: &SourceFile, language: Language, root: &Element) -> Self {
        let written = super::draft::writer::write(root);
        Self {
            source: SourceFile::new(original.name(), written.text),
            source_map: written.source_map,
            gaps: Vec::new(),
            unread: Vec::new(),
            ignored: Vec::new(),
            damage: None,
            has_guessed_lines: false,
            language,
            statements: Vec::new(),
            alternatives: Vec::new(),
            branches: Branches::default(),
            corosync: Vec::new(),
            secrets: Vec::new(),
            call_texts: Vec::new(),
            operations: Vec::new(),
            has_commands: false,
            has_setup: false,
            include: None,
            implied_release: None,
            kind: DraftKind::Possible,
            omitted_changes: Vec::new(),
            mistakes: Vec::new(),
            generated: None,
            role: None,
            steps: Vec::new(),
            assumptions: Vec::new(),
            unfollowed: Vec::new(),
        }
    }

    /// Returns the language of the original text.
    pub fn language(&self) -> Language {
        self.language
    }

    /// Returns the generated XML.
    pub fn source(&self) -> &SourceFile {
        &self.source
    }

    /// Parses the generated XML, and records which parts of the configuration the text may omit.
    ///
    /// # Errors
    ///
    /// Returns an [`XmlError`] if the generated XML is not well-formed, which would be a bug.
    pub fn parse(&self) -> Result<Parsed<'_>, XmlError> {
        self.parse_xml(&self.source)
    }

    /// Like [`parse`](Self::parse), for a clone of [`source`](Self::source) that can outlive the translation.
    #[doc(hidden)]
    pub fn parse_xml<'x>(&self, xml: &'x SourceFile) -> Result<Parsed<'x>, XmlError> {
        let mut parsed = parse(xml)?;
        parsed.gaps.clone_from(&self.gaps);
        parsed.is_script = self.has_commands;
        parsed.implied_release = self.implied_release;
        Ok(parsed)
    }

    /// Maps a span of the [XML](Self::source) to the original text. Returns `None` for content that the text only
    /// implies, where findings should be dropped.
    pub fn original(&self, span: Span) -> Option<Span> {
        if span.is_none() {
            return None;
        }
        self.source_map.original(span)
    }

    /// Returns the errors for the parts of the text that could not be read, in source order. The rest was translated.
    pub fn unread(&self) -> &[SyntaxError] {
        &self.unread
    }

    /// Returns the first of the [unread](Self::unread) parts that is a whole file of invalid YAML.
    #[doc(hidden)]
    pub fn invalid_yaml(&self) -> Option<&SyntaxError> {
        self.unread
            .iter()
            .find(|error| error.kind == ErrorKind::InvalidYaml)
    }

    /// Returns the diagnostics for valid commands that change the configuration but were not applied.
    pub fn ignored(&self) -> &[SyntaxError] {
        &self.ignored
    }

    /// Returns the spans of the commands and output lines that were read or reported, in order.
    pub(crate) fn statements(&self) -> &[Span] {
        &self.statements
    }

    /// Returns the other configurations in the text: the other branches of a template, further definitions of a resource,
    /// the commands of the other tool, and fragments of XML. Their errors are in [`unread`](Self::unread) of `self`.
    ///
    /// ```
    /// use cib_model::SourceFile;
    /// use cib_model::input::Translation;
    ///
    /// let text = "{% if a %}\nprimitive vip IPaddr2\n{% else %}\nprimitive vip IPaddr\n{% endif %}\n";
    /// let translation = Translation::of(&SourceFile::new("vip.crm.j2", text)).unwrap();
    /// assert_eq!(translation.alternatives().len(), 1);
    /// ```
    pub fn alternatives(&self) -> &[Self] {
        &self.alternatives
    }

    /// Returns whether two spans of the original text are in different examples or conditional commands, so that they
    /// may never apply to the same cluster.
    pub fn may_exclude(&self, one: Span, other: Span) -> bool {
        self.branches.may_exclude(one, other)
    }

    /// Returns whether variables or the host choose between the tasks at two spans of the original text.
    pub fn differ_by_variables(&self, one: Span, other: Span) -> bool {
        self.branches.differ_by_variables(one, other)
    }

    /// Returns an error if the text has [`alternatives`](Self::alternatives), for callers that need one configuration.
    /// Examples and excerpts beside that configuration do not count.
    pub fn ambiguity(&self) -> Option<SyntaxError> {
        let mut alternatives = self.alternatives.iter();
        let other = alternatives.find(|other| other.kind != DraftKind::Example)?;
        Some(SyntaxError::new(
            other.start(),
            "the file has several alternative configurations",
            "apply one of them to a test cluster, then use the output of `cibadmin --query`",
        ))
    }

    /// Returns an empty span at the first statement of this configuration.
    fn start(&self) -> Span {
        let second_line = self.source.text().match_indices('<').nth(1);
        let span =
            second_line.and_then(|(at, _)| self.original(Span::from_range(&(at + 1..at + 2))));
        let start = span.map_or(0, Span::start);
        Span::new(start, start)
    }

    /// Returns the `corosync.conf` files in the text.
    pub(crate) fn corosync(&self) -> &[EmbeddedCorosync] {
        &self.corosync
    }

    /// Returns the spans of the secret values in calls, including those that do not end up in the configuration.
    pub(crate) fn secret_values(&self) -> &[Span] {
        &self.secrets
    }

    /// Returns whether the text is a script, playbook, template or guide, rather than a configuration file.
    pub(crate) fn has_commands(&self) -> bool {
        self.has_commands
    }

    /// Returns a summary of the copy-and-paste damage that was repaired, with the span of the first repair. If some
    /// repairs can change the meaning of the text, it describes only those.
    pub fn damage(&self) -> Option<&SyntaxError> {
        self.damage.as_ref()
    }

    /// Returns whether the [damage](Translation::damage) includes altered, joined or skipped lines, so that values may be wrong or missing.
    pub fn has_guessed_lines(&self) -> bool {
        self.has_guessed_lines
    }

    /// Returns the spans of the calls that act on the running cluster, and are not part of the configuration.
    pub fn operations(&self) -> &[Span] {
        &self.operations
    }

    /// Returns whether a script or guide runs `pcs cluster setup`.
    pub fn sets_up_cluster(&self) -> bool {
        self.has_setup
    }

    /// Returns the valid commands that cannot have their intended effect, in source order.
    #[doc(hidden)]
    pub fn mistakes(&self) -> &[(Mistake, SyntaxError)] {
        &self.mistakes
    }

    /// Returns the line that keeps the script of a whole cluster from being complete, because it runs another script.
    pub fn first_include(&self) -> Option<Span> {
        self.include
    }

    /// Returns the commands of an applied script that its result does not include, in the order in which they run.
    #[doc(hidden)]
    pub fn unfollowed(&self) -> &[script::Unfollowed] {
        &self.unfollowed
    }
}

/// Returns the [damage](Translation::damage) if its repair can change the meaning of the text.
pub fn altering_damage(translation: &Translation) -> Option<&SyntaxError> {
    translation
        .damage()
        .filter(|error| error.kind == ErrorKind::Alteration)
}

/// Returns an error for each form of a call that these releases reject, or else those that the set-up implies.
/// `is_device` is `None` for an unknown resource.
pub fn unsupported_commands(
    translation: &Translation,
    tools: Option<ToolReleases>,
    is_device: impl Fn(&str) -> Option<bool>,
) -> Vec<SyntaxError> {
    // The result of the script lacks a device that it deletes again.
    let calls = translation.call_texts.iter();
    let created: BTreeSet<_> = calls.clone().filter_map(CallText::created_device).collect();
    let is_device = |id: &str| is_device(id).or(created.contains(id).then_some(true));
    let mut errors = Vec::new();
    for call in calls {
        let Some(releases) = tools.or(call.implied_tools) else {
            continue;
        };
        for mut error in call.rejected_by(releases, is_device) {
            if tools.is_none() && call.is_setup_overruled {
                error
                    .message
                    .push_str(", but other commands here need such a release");
            }
            errors.push(error);
        }
    }
    errors.stable_sort_by_key(|error| error.span);
    errors.dedup_by_key(|error| error.span);
    errors
}

/// Returns the spans of the commands that an alternative assumes not to run, although only the host or a registered result
/// can prevent them. If some of them mention the id or option `name`, it returns only those.
pub fn omitted_changes(alternative: &Translation, name: &str) -> Vec<Span> {
    let mut changes: Vec<_> = alternative.omitted_changes.iter().collect();
    let has_name = |change: &&RunTimeChange| change.names.iter().any(|own| own == name);
    if changes.iter().any(has_name) {
        changes.retain(has_name);
    }
    changes.iter().map(|change| change.span).collect()
}

/// Returns whether an applied script does more than change the configuration, such as a cleanup.
pub fn acts_on_cluster(translation: &Translation) -> bool {
    translation
        .steps
        .iter()
        .any(|step| step.operation.is_some())
}

/// Accepts that the commands in these spans of an applied script are not followed, so that they are no errors.
pub fn accept_commands(translation: &mut Translation, lines: &[Span]) {
    let mut accepted = BTreeSet::new();
    for command in &mut translation.unfollowed {
        let start = command.span.start();
        command.is_accepted = lines
            .iter()
            .any(|it| (it.start()..=it.end()).contains(&start));
        accepted.extend(command.is_accepted.then_some(command.span));
    }
    translation.unread.retain(|it| !accepted.contains(&it.span));
}

#[cfg(test)]
mod tests;
