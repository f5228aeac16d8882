//! The findings that rules report: a message, the span that it points at, and what to do.
//!
//! ```
//! use cib_model::Span;
//! use cib_rules::finding::{Finding, Subject};
//!
//! let subject = Subject::new("primitive", "vip");
//! let finding = Finding::new(subject, Span::NONE, "`vip` has no monitor").help("add a monitor to `vip`");
//! assert_eq!(finding.subject.to_string(), "primitive[vip]");
//! ```

pub(crate) mod activation;
mod affected;
pub(crate) mod disturbance;
pub(crate) mod faults;
mod help;
mod remedy;

pub(crate) use activation::with_activation;
pub use affected::Affected;
pub use help::{Help, StepList};
pub(crate) use remedy::{describe_option_removal, describe_replacement, describe_setting};

use std::borrow::Cow;
use std::fmt;
use std::ops::Range;

use cib_model::change::Change;
use cib_model::cib::{Attr, NvPair, Operation, Scope, ScopedSet, Setting};
use cib_model::cluster::{ClusterResource, FenceDevice};
use cib_model::input::FileId;
use cib_model::secrets::password_in_uri;
use cib_model::text::{Edit, quote_value};
use cib_model::{Span, facts};

use crate::fix::{Fix, Safety};
use crate::severity::Severity;
use crate::traits::{CoreCheck, FencingEffect};

/// One problem at one location, with advice on how to fix it.
///
/// | the remedy is | a rule calls | the user gets |
/// |---|---|---|
/// | evident | `fix_by` with a change, or `fix` with text edits | `--fix`, and a command |
/// | the user's decision | `change` | a command |
/// | a guess | `corrected_by` | only the grouping of consequences |
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Finding {
    /// The description of the problem: lower case, no full stop, names and values in backticks.
    pub message: String,
    /// The location of the problem, as narrow as possible.
    pub primary: Label,
    /// Other locations that help to explain the problem.
    pub related: Vec<Label>,
    /// Advice on how to fix the problem.
    pub help: Option<Help>,
    /// The object that the finding is about, identified without line numbers.
    pub subject: Subject,
    /// The objects that the finding stands for. Empty if that is always just its subject, or the whole cluster.
    pub affected: Vec<Affected>,
    /// The severity, if it overrides that of the rule. It may depend on the Pacemaker release.
    pub severity: Option<Severity>,
    /// The changes that the help shows as a crmsh or pcs command. If a rule states only these, or only the edits of a
    /// fix, the other follows from them.
    pub changes: Vec<Change>,
    /// The text edits that fix the problem, if it has a mechanical fix.
    pub fix: Option<Fix>,
    /// Edits that would correct the problem, if it has no fix. They may be a guess, and are never shown or applied to a
    /// file: the linter tries them on a copy, and the findings that disappear are the consequences of this one.
    pub correction: Vec<Edit>,
    /// The message for several findings of this kind, without their number: "nodes cannot be fenced".
    pub plural: Option<Cow<'static, str>>,
    /// The core check and the effect, if they differ from the traits of the rule.
    pub(crate) classification: Option<(Option<CoreCheck>, FencingEffect)>,
    /// Whether the cluster may still work, depending on what its files do not show. `None` leaves that to the rule.
    pub(crate) is_uncertain: Option<bool>,
    /// The safety of the fix that the changes become. `None` if they are a decision, which has only a command.
    pub(crate) safety_of_changes: Option<Safety>,
    /// The settings of `corosync.conf` that the help changes. `None` stands for the subject.
    pub(crate) edited_settings: Option<Vec<String>>,
    /// Whether the help may only make the `corosync.conf` of one node match that of the others.
    pub(crate) may_concern_one_node: bool,
    /// Whether the help asks for another change first, which a command would skip.
    pub has_first_step: bool,
    /// Whether the help lets both sides of a split continue, so that only fencing can decide between them.
    pub needs_fencing: bool,
    pub(crate) disturbance: disturbance::Disturbance,
    /// The parts of the mistake that the span does not show.
    #[doc(hidden)]
    pub faults: faults::Faults,
}

/// A source location with an optional annotation.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Label {
    /// The file that contains the span.
    pub file: FileId,
    /// The byte range in the file.
    pub span: Span,
    /// A short annotation, which may be empty.
    pub text: String,
}

/// The object that a finding is about. Unlike a span, it stays the same when lines move.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Subject {
    /// The kind of object, such as `primitive`, `node` or `option`.
    pub kind: &'static str,
    /// The id or name of the object; empty if it has none.
    pub id: String,
}

impl Finding {
    /// Creates a finding at `span` in the CIB.
    pub fn new(subject: Subject, span: Span, message: impl Into<String>) -> Self {
        Self {
            message: message.into(),
            primary: Label {
                file: FileId::Cib,
                span,
                text: String::new(),
            },
            related: Vec::new(),
            help: None,
            subject,
            affected: Vec::new(),
            severity: None,
            changes: Vec::new(),
            fix: None,
            correction: Vec::new(),
            plural: None,
            classification: None,
            is_uncertain: None,
            safety_of_changes: None,
            edited_settings: None,
            may_concern_one_node: false,
            has_first_step: false,
            needs_fencing: false,
            disturbance: disturbance::Disturbance::default(),
            faults: faults::Faults::default(),
        }
    }

    /// Creates a finding about a fence device.
    pub(crate) fn for_device(
        device: &FenceDevice<'_>,
        span: Span,
        message: impl Into<String>,
    ) -> Self {
        Self::new(Subject::new("primitive", device.id()), span, message)
    }

    /// Creates a finding about an operation.
    pub(crate) fn for_operation(
        operation: &Operation<'_>,
        span: Span,
        message: impl Into<String>,
    ) -> Self {
        Self::new(Subject::new("op", operation.id()), span, message)
    }

    /// Creates a finding about a resource of any kind.
    pub(crate) fn for_resource(
        resource: &ClusterResource<'_>,
        span: Span,
        message: impl Into<String>,
    ) -> Self {
        Self::new(Subject::for_resource(resource), span, message)
    }

    /// Creates a finding about the value of a cluster option.
    pub(crate) fn for_option(setting: &Setting<'_>, message: impl Into<String>) -> Self {
        Self::new(
            Subject::new("option", setting.name),
            setting.value.span(),
            message,
        )
    }

    /// Creates a finding about the name of an `nvpair`.
    pub(crate) fn for_pair_name(
        held: ScopedSet<'_>,
        pair: &NvPair<'_>,
        message: impl Into<String>,
    ) -> Self {
        let name = pair.name.as_ref();
        let place = name.map_or(pair.place.tag, Attr::span);
        Self::for_nvset(held, place, message)
    }

    /// Creates a finding at `span` in an nvset. Its subject is the owner of the set.
    pub(crate) fn for_nvset(held: ScopedSet<'_>, span: Span, message: impl Into<String>) -> Self {
        let subject = Subject::new(held.holder.tag(), held.holder.id());
        Self::new(subject, span, message)
    }

    /// Sets the short text that is shown at the primary span.
    #[must_use]
    pub fn label(mut self, text: impl Into<String>) -> Self {
        self.primary.text = text.into();
        self
    }

    /// Sets the file that contains the primary span. The default is the CIB.
    #[must_use]
    pub fn in_file(mut self, file: FileId) -> Self {
        self.primary.file = file;
        self
    }

    /// Adds a related location in the same file. [`Span::NONE`] is ignored.
    ///
    /// If the rule has an effect on fencing, a label at another device or node extends that effect to it.
    #[must_use]
    pub fn related(self, span: Span, text: impl Into<String>) -> Self {
        let file = self.primary.file;
        self.related_in(file, span, text)
    }

    /// Adds a related location in another file. [`Span::NONE`] is ignored.
    #[must_use]
    pub fn related_in(mut self, file: FileId, span: Span, text: impl Into<String>) -> Self {
        if !span.is_none() {
            let text = text.into();
            self.related.push(Label { file, span, text });
        }
        self
    }

    /// Overrides the rule's severity for this finding.
    #[must_use]
    pub fn severity(mut self, severity: Severity) -> Self {
        self.severity = Some(severity);
        self
    }

    /// Attaches a fix.
    #[must_use]
    pub fn fix(mut self, fix: Fix) -> Self {
        self.fix = Some(fix);
        self
    }

    /// Adds a change that the help shows as a crmsh or pcs command, and that `--fix` leaves to the user. Several changes
    /// are applied together.
    #[must_use]
    pub fn change(mut self, change: Change) -> Self {
        self.changes.push(change);
        self
    }

    /// Sets the advice on how to fix the problem.
    #[must_use]
    pub fn help(mut self, help: impl Into<Help>) -> Self {
        self.help = Some(help.into());
        self
    }
}

impl Finding {
    /// Declares a core check and an effect that differ from the traits of the rule.
    #[must_use]
    pub(crate) fn classified_as(mut self, check: CoreCheck, effect: FencingEffect) -> Self {
        self.classification = Some((Some(check), effect));
        self
    }

    /// Declares that this finding concerns no core check, although others of its rule do.
    #[must_use]
    pub(crate) fn not_core(mut self) -> Self {
        self.classification = Some((None, FencingEffect::None));
        self
    }

    /// Declares that the cluster may still work, although it does not with other findings of this rule.
    #[must_use]
    pub(crate) fn uncertain(mut self) -> Self {
        self.is_uncertain = Some(true);
        self
    }

    /// Declares that the cluster does not work, although it may with other warnings of this rule.
    #[must_use]
    pub(crate) fn certain(mut self) -> Self {
        self.is_uncertain = Some(false);
        self
    }

    /// Sets the message for several findings of this kind. See [`Finding::plural`].
    #[must_use]
    pub(crate) fn plural(mut self, message: impl Into<Cow<'static, str>>) -> Self {
        self.plural = Some(message.into());
        self
    }

    /// Adds the replacement of `span` by `text` to the [`Finding::correction`].
    #[must_use]
    pub(crate) fn corrected_by(mut self, span: Span, text: impl Into<String>) -> Self {
        let text = text.into();
        self.correction.push(Edit { span, text });
        self
    }

    /// Sets a correction of a parameter whose right value is unknown. Rules assume that a masked value works.
    #[must_use]
    pub(crate) fn corrected_by_other_value(self, parameter: &Setting<'_>) -> Self {
        self.corrected_by(parameter.value.span(), "****")
    }

    /// Sets a correction that gives a fence device an unknown agent, which rules assume to work.
    #[must_use]
    pub(crate) fn corrected_by_other_agent(self, device: &FenceDevice<'_>) -> Self {
        match device.resource.agent() {
            Some(agent) => self.corrected_by(agent.span(), "fence_other"),
            None => self,
        }
    }

    /// Asks "did you mean `name`?", and sets that name as the correction of the primary span.
    #[must_use]
    pub(crate) fn did_you_mean(self, name: &str) -> Self {
        let span = self.primary.span;
        self.help(Help::question(format!(
            "did you mean {}?",
            quote_value(name)
        )))
        .corrected_by(span, name)
    }
}

impl Subject {
    /// Creates the subject for a resource. `<clone>` and `<master>` both get the kind `clone`.
    pub(crate) fn for_resource(resource: &ClusterResource<'_>) -> Self {
        let kind = if resource.is_clone() {
            "clone"
        } else {
            resource.tag()
        };
        Self::new(kind, resource.id())
    }

    /// Creates a subject from the kind and id of an object.
    pub fn new(kind: &'static str, id: impl Into<String>) -> Self {
        let id = id.into();
        Self { kind, id }
    }
}

impl fmt::Display for Subject {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.id.is_empty() {
            f.write_str(self.kind)
        } else {
            write!(f, "{}[{}]", self.kind, self.id)
        }
    }
}

/// Quotes the value of a setting like [`quote_value`], but masks it if `name` denotes a secret. A password inside
/// another value (`http://root:hunter2@host/`, `password=hunter2`) is masked too, as in source excerpts.
pub(crate) fn quote_masked(name: &str, value: &str) -> String {
    if facts::is_secret(name) {
        "`****`".to_owned()
    } else {
        shown_uri(value)
    }
}

/// Describes the owner of an nvset for a message, such as "the resource defaults".
pub(crate) fn describe_scope(holder: Scope<'_>) -> String {
    match holder {
        Scope::Cluster => "the cluster".to_owned(),
        Scope::RscDefaults => "the resource defaults".to_owned(),
        Scope::OpDefaults => "the operation defaults".to_owned(),
        Scope::Node(node) => {
            let name = node.uname.as_ref().map_or(holder.id(), Attr::as_str);
            format!("the node {}", quote_value(name))
        }
        _ => quote_value(holder.id()),
    }
}

/// Returns `name` if it is safe to paste into a shell unquoted, and `placeholder` otherwise.
pub(crate) fn shell_safe_or<'n>(name: &'n str, placeholder: &'static str) -> &'n str {
    const LONGEST: usize = 100;
    let is_plain = |c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '_' | '.' | ':');
    let starts_well = !name.starts_with('-') && !name.is_empty() && name.len() <= LONGEST;
    if starts_well && name.chars().all(is_plain) {
        name
    } else {
        placeholder
    }
}

/// Quotes a URI for a message like [`quote_value`], and masks any password in it.
///
/// ```
/// assert_eq!(cib_rules::finding::shown_uri("lxc+ssh://root:hunter2@host/"), "`lxc+ssh://root:****@host/`");
/// ```
pub fn shown_uri(uri: &str) -> String {
    quote_uri_part(uri, &(0..uri.len()))
}

/// Quotes a byte range of a URI for a message, and masks any password in it. Finding the password needs the whole URI.
pub(crate) fn quote_uri_part(uri: &str, part: &Range<usize>) -> String {
    let within = |at: usize| at.clamp(part.start, part.end);
    match password_in_uri(uri) {
        Some(password) if password.start < part.end && part.start < password.end => {
            let before = &uri[part.start..within(password.start)];
            let behind = &uri[within(password.end)..part.end];
            quote_value(&format!("{before}****{behind}"))
        }
        _ => quote_value(&uri[part.clone()]),
    }
}
