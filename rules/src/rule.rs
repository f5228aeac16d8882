//! The definition of a lint rule: plain data and one check function.

use std::fmt;

use cib_model::Version;
use cib_model::value::DateTime;

use crate::context::Context;
use crate::severity::Severity;

/// A lint rule, which detects one kind of problem in a configuration.
///
/// The rule's manual page, catalogue entry, SARIF metadata and tests are all generated from this value.
#[derive(Debug)]
pub struct Rule {
    /// The name of the problem, in kebab case. It should read well after "allow".
    pub id: &'static str,
    /// The part of the configuration that the rule checks.
    pub area: Area,
    /// The kind of harm that the problem causes.
    pub category: Category,
    /// The default severity, which the user can override.
    pub severity: Severity,
    /// The version of cib-lint that introduced the rule.
    pub since: &'static str,
    /// A description of the problem in one line, without a full stop.
    pub summary: &'static str,
    /// The consequences of the problem, in Markdown.
    pub why: &'static str,
    /// Advice on how to fix the problem, in Markdown.
    pub remedy: &'static str,
    /// URLs of the sources that support the rule.
    pub references: &'static [&'static str],
    /// Example configurations that trigger the rule.
    pub bad: &'static [Example],
    /// Similar configurations that do not trigger the rule.
    pub good: &'static [Example],
    /// The function that looks for the problem and reports findings.
    pub check: fn(&mut Context<'_>),
}

/// Rules are identified by their ids.
impl PartialEq for Rule {
    fn eq(&self, other: &Self) -> bool {
        self.id == other.id
    }
}

impl Eq for Rule {}

impl Rule {
    /// Returns whether the rule reports findings only if a profile is selected.
    pub fn requires_profile(&self) -> bool {
        !self.bad.is_empty() && self.bad.iter().all(|example| !example.profiles.is_empty())
    }
}

/// An example configuration that documents and tests a rule.
#[derive(Debug)]
pub struct Example {
    /// A short description of the example.
    pub title: &'static str,
    /// The configuration, or a section of it. In a bad example, `«` and `»` mark the span of the expected finding.
    pub xml: &'static str,
    /// Related files as pairs of name and content. The `«»` markers may be in one of them instead of `xml`.
    pub files: &'static [(&'static str, &'static str)],
    /// The Pacemaker release to check the example for, if it matters.
    pub pacemaker: Option<Version>,
    /// The Pacemaker release to upgrade to, in an example of an upgrade check.
    pub target: Option<Version>,
    /// The name of the platform to upgrade to, in an example of an upgrade check.
    pub platform: Option<&'static str>,
    /// The current time, if it matters.
    pub now: Option<DateTime>,
    /// The names of the selected profiles.
    pub profiles: &'static [&'static str],
}

impl Example {
    /// Creates an example that applies to every release.
    pub const fn new(title: &'static str, xml: &'static str) -> Self {
        Self {
            title,
            xml,
            files: &[],
            pacemaker: None,
            target: None,
            platform: None,
            now: None,
            profiles: &[],
        }
    }

    /// Creates an example with related files, given as pairs of name and content. An empty `xml` means that there is no
    /// CIB.
    pub const fn with_files(
        title: &'static str,
        xml: &'static str,
        files: &'static [(&'static str, &'static str)],
    ) -> Self {
        Self {
            files,
            ..Self::new(title, xml)
        }
    }

    /// Returns the name and content of every file, starting with the CIB.
    pub fn texts(&self) -> impl Iterator<Item = (&'static str, &'static str)> {
        let cib = (!self.xml.is_empty()).then_some(("cib.xml", self.xml));
        cib.into_iter().chain(self.files.iter().copied())
    }

    /// Sets the Pacemaker release that the example is checked for.
    #[must_use]
    pub const fn for_pacemaker(self, version: Version) -> Self {
        Self {
            pacemaker: Some(version),
            ..self
        }
    }

    /// Sets the time at which the example is checked.
    #[must_use]
    pub const fn at(self, now: DateTime) -> Self {
        Self {
            now: Some(now),
            ..self
        }
    }

    /// Sets the Pacemaker release to upgrade to.
    #[must_use]
    pub const fn for_target(self, version: Version) -> Self {
        Self {
            target: Some(version),
            ..self
        }
    }

    /// Sets the platform to upgrade to.
    #[must_use]
    pub const fn for_platform(self, name: &'static str) -> Self {
        Self {
            platform: Some(name),
            ..self
        }
    }

    /// Selects the profiles that the example is checked with.
    #[must_use]
    pub const fn for_profiles(self, profiles: &'static [&'static str]) -> Self {
        Self { profiles, ..self }
    }
}

macro_rules! named_enum {
    ($(#[$doc:meta])* $name:ident { $( #[doc = $variant_doc:literal] $variant:ident = $text:literal, )* }) => {
        $(#[$doc])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum $name { $( #[doc = $variant_doc] $variant, )* }

        impl $name {
            /// All variants, in declaration order.
            pub const ALL: &[Self] = &[$( Self::$variant, )*];

            /// Returns the name in kebab case.
            pub const fn name(self) -> &'static str {
                match self { $( Self::$variant => $text, )* }
            }

            /// Returns a description in one sentence.
            pub const fn description(self) -> &'static str {
                match self { $( Self::$variant => $variant_doc.trim_ascii_start(), )* }
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(self.name())
            }
        }
    };
}

named_enum! {
    /// The part of the configuration that a rule checks. It is also the folder of the rule's source file.
    Area {
        /// Access control lists.
        Acls = "acls",
        /// Alert agents and their recipients.
        Alerts = "alerts",
        /// Bundles, which run resources in containers.
        Bundles = "bundles",
        /// Clones, promotable or not.
        Clones = "clones",
        /// Cluster-wide options.
        ClusterOptions = "cluster-options",
        /// Colocation constraints.
        Colocation = "colocation",
        /// Corosync, the membership layer.
        Corosync = "corosync",
        /// Fence devices.
        Fencing = "fencing",
        /// Fencing levels, which set the order in which fence devices are tried.
        FencingTopology = "fencing-topology",
        /// Resource groups.
        Groups = "groups",
        /// Location constraints.
        Location = "location",
        /// Nodes and their attributes.
        Nodes = "nodes",
        /// Resource operations, such as monitors.
        Operations = "operations",
        /// Order constraints.
        Ordering = "ordering",
        /// Primitive resources, their agents and their settings.
        Primitives = "primitives",
        /// Quorum settings, and the reaction to quorum loss.
        Quorum = "quorum",
        /// Remote and guest nodes.
        Remote = "remote",
        /// Pacemaker's rule expressions, including dates.
        Rules = "rules",
        /// XML syntax and schema validity.
        Schema = "schema",
        /// The status section, which records the last known state of the cluster.
        Status = "status",
        /// Tags and templates.
        Tags = "tags",
        /// Tickets of multi-site clusters.
        Tickets = "tickets",
    }
}

named_enum! {
    /// The kind of harm that a problem causes.
    Category {
        /// Pacemaker rejects the configuration.
        Schema = "schema",
        /// Data is at risk, for example from a split brain or from fencing that falsely reports success.
        Safety = "safety",
        /// A service or its recovery fails when it is needed.
        Availability = "availability",
        /// A setting is ignored, or interpreted differently than intended.
        Correctness = "correctness",
        /// Unauthorized users may read secrets or make changes.
        Security = "security",
        /// A temporary state, such as maintenance mode, is still in effect.
        State = "state",
        /// A later release interprets the configuration differently.
        Upgrade = "upgrade",
        /// The configuration works, but could be clearer.
        Style = "style",
    }
}
