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

use std::fmt;
use std::ops::Range;

use cib_model::change::Change;
use cib_model::cib::{Attr, NvPair, Operation, Scope, ScopedSet, Setting};
use cib_model::cluster::{ClusterResource, FenceDevice};
use cib_model::input::FileId;
use cib_model::secrets::password_in_uri;
use cib_model::text::quote_value;
use cib_model::{Cluster, Span, facts};

use crate::fix::{Fix, Safety};
use crate::severity::Severity;

/// One problem at one place, and what to change there.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Finding {
    /// What is wrong with this object: lower case, no full stop, names and values in backticks.
    pub message: String,
    /// The smallest wrong thing.
    pub primary: Label,
    /// Other places that have to do with it.
    pub related: Vec<Label>,
    /// What to do about this one.
    pub help: Option<String>,
    /// What the finding is about, whatever the lines.
    pub subject: Subject,
    /// How bad this one is, where that is not how bad the rule is: it may depend on the release.
    pub severity: Option<Severity>,
    /// What to change, for the command that the help shows. Where there is none, the edits of the fix tell.
    pub changes: Vec<Change>,
    /// What would mend it, where that is mechanical.
    pub fix: Option<Fix>,
}

/// A place and what to say of it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Label {
    /// The file that the place is in.
    pub file: FileId,
    /// The place.
    pub span: Span,
    /// A few words, or none.
    pub text: String,
}

/// What a finding is about: stable when lines move.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Subject {
    /// `primitive`, `node`, `option`, ...
    pub kind: &'static str,
    /// Its id or name; empty where it has none.
    pub id: String,
}

impl Finding {
    /// A finding at `span` of the CIB.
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
            severity: None,
            changes: Vec::new(),
            fix: None,
        }
    }

    /// A finding about a fence device.
    pub(crate) fn of_device(
        device: &FenceDevice<'_>,
        span: Span,
        message: impl Into<String>,
    ) -> Self {
        Self::new(Subject::new("primitive", device.id()), span, message)
    }

    /// A finding about an operation.
    pub(crate) fn of_operation(
        operation: &Operation<'_>,
        span: Span,
        message: impl Into<String>,
    ) -> Self {
        Self::new(Subject::new("op", operation.id()), span, message)
    }

    /// A finding about a resource, whatever it is.
    pub(crate) fn of_resource(
        resource: &ClusterResource<'_>,
        span: Span,
        message: impl Into<String>,
    ) -> Self {
        Self::new(Subject::of_resource(resource), span, message)
    }

    /// A finding about the value of a cluster option.
    pub(crate) fn of_option(setting: &Setting<'_>, message: impl Into<String>) -> Self {
        Self::new(
            Subject::new("option", setting.name),
            setting.value.span(),
            message,
        )
    }

    /// A finding about the name of a pair.
    pub(crate) fn of_name(
        held: ScopedSet<'_>,
        pair: &NvPair<'_>,
        message: impl Into<String>,
    ) -> Self {
        let name = pair.name.as_ref();
        let place = name.map_or(pair.place.tag, Attr::span);
        Self::of_set(held, place, message)
    }

    /// A finding in a set of names and values.
    pub(crate) fn of_set(held: ScopedSet<'_>, span: Span, message: impl Into<String>) -> Self {
        let subject = Subject::new(held.holder.tag(), held.holder.id());
        Self::new(subject, span, message)
    }

    /// Says a few words at the place itself.
    #[must_use]
    pub fn label(mut self, text: impl Into<String>) -> Self {
        self.primary.text = text.into();
        self
    }

    /// Says that the place is not in the CIB, but in this file.
    #[must_use]
    pub fn in_file(mut self, file: FileId) -> Self {
        self.primary.file = file;
        self
    }

    /// Names another place in the same file. One that stands in no text is left out.
    #[must_use]
    pub fn related(self, span: Span, text: impl Into<String>) -> Self {
        let file = self.primary.file;
        self.related_in(file, span, text)
    }

    /// Names a place in another file. One that stands in no text is left out.
    #[must_use]
    pub fn related_in(mut self, file: FileId, span: Span, text: impl Into<String>) -> Self {
        if !span.is_none() {
            let text = text.into();
            self.related.push(Label { file, span, text });
        }
        self
    }

    /// Says how bad this one is.
    #[must_use]
    pub fn severity(mut self, severity: Severity) -> Self {
        self.severity = Some(severity);
        self
    }

    /// Offers to mend it.
    #[must_use]
    pub fn fix(mut self, fix: Fix) -> Self {
        self.fix = Some(fix);
        self
    }

    /// Says what to change: the help then shows the command for it. Several changes are made together.
    #[must_use]
    pub fn change(mut self, change: Change) -> Self {
        self.changes.push(change);
        self
    }

    /// Says what to do.
    #[must_use]
    pub fn help(mut self, help: impl Into<String>) -> Self {
        self.help = Some(help.into());
        self
    }
}

impl Finding {
    /// Offers to take a pair out, unless something refers to it.
    #[must_use]
    pub(crate) fn fix_by_removing(
        self,
        cluster: &Cluster<'_>,
        pair: &NvPair<'_>,
        safety: Safety,
    ) -> Self {
        let id = pair.id.as_ref();
        if id.is_some_and(|id| cluster.refers_to(id.as_str())) {
            return self;
        }
        let mut edits = cluster.edits();
        edits.remove(pair.place);
        let name = pair.name.as_ref().map_or("nvpair", Attr::as_str);
        self.fix(Fix::new(
            safety,
            format!("remove {}", quote_value(name)),
            edits,
        ))
    }

    /// Offers to take an attribute out.
    #[must_use]
    pub(crate) fn fix_by_removing_attribute<T>(
        self,
        cluster: &Cluster<'_>,
        attr: &Attr<'_, T>,
        safety: Safety,
    ) -> Self {
        let mut edits = cluster.edits();
        edits.remove_attribute(attr);
        self.fix(Fix::new(safety, "remove the attribute", edits))
    }
}

impl Subject {
    /// A resource, whatever it is. Both elements of clones are one kind.
    pub(crate) fn of_resource(resource: &ClusterResource<'_>) -> Self {
        let kind = if resource.is_clone() {
            "clone"
        } else {
            resource.tag()
        };
        Self::new(kind, resource.id())
    }

    /// The object of that kind and id.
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

/// The value of a name that anybody may have chosen: like [`quote_value`], but for the value of a secret only that it is one. A
/// password that stands in another value (`http://root:hunter2@host/`, `password=hunter2`) is hidden, as it is in excerpts.
pub(crate) fn shown_of(name: &str, value: &str) -> String {
    if facts::is_secret(name) {
        "`****`".to_owned()
    } else {
        shown_uri(value)
    }
}

/// What a set belongs to, as a message names it.
pub(crate) fn shown_holder(holder: Scope<'_>) -> String {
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

/// A name in a command that people copy: as it is where no shell could take it for anything else, and `otherwise` where
/// it could.
pub(crate) fn in_command<'n>(name: &'n str, otherwise: &'static str) -> &'n str {
    const LONGEST: usize = 100;
    let is_plain = |c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '_' | '.' | ':');
    let starts_well = !name.starts_with('-') && !name.is_empty() && name.len() <= LONGEST;
    if starts_well && name.chars().all(is_plain) {
        name
    } else {
        otherwise
    }
}

/// A URI as a message shows it: like [`quote_value`], without the password that should not be in it.
///
/// ```
/// assert_eq!(cib_rules::finding::shown_uri("lxc+ssh://root:hunter2@host/"), "`lxc+ssh://root:****@host/`");
/// ```
pub fn shown_uri(uri: &str) -> String {
    shown_uri_part(uri, &(0..uri.len()))
}

/// Some bytes of a URI as a message shows them. What is a password can only be told from the whole.
pub(crate) fn shown_uri_part(uri: &str, part: &Range<usize>) -> String {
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
