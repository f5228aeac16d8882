//! What the linter learns about a CIB besides its findings.

use cib_model::secrets::Secrets;
use cib_model::text::{Language, SyntaxError};
use cib_model::{Cluster, SourceFile, Span};

use super::Linter;
use crate::report::identity::Identity;
use crate::report::not_checked::{NotChecked, syntax, unjudged};

/// The identity of a cluster, and the parts of its CIB that were not checked.
#[derive(Default)]
pub(super) struct Survey {
    pub(super) identity: Identity,
    /// The tool whose syntax the CIB has. None for XML.
    pub(super) language: Option<Language>,
    unread: Vec<(Span, String)>,
    unjudged: Vec<NotChecked>,
}

impl Survey {
    /// Records text that could not be read.
    pub(super) fn add_unread(&mut self, span: Span, message: &str) {
        self.unread.push((span, message.to_owned()));
    }

    pub(super) fn add_flaws<'f>(&mut self, flaws: impl IntoIterator<Item = &'f SyntaxError>) {
        for flaw in flaws {
            self.add_unread(flaw.span, &flaw.message);
        }
    }

    /// Records the identity of the cluster, and what the rules of this linter cannot judge in it.
    pub(super) fn inspect(&mut self, file: &str, cluster: &Cluster<'_>, linter: &Linter) {
        self.identity = Identity::of(cluster.cib);
        if !linter.runs("resource-failed") {
            let status = unjudged::status(file, cluster, linter.config.now);
            self.unjudged.extend(status);
        }
        if linter.runs("node-without-fencing") {
            self.unjudged.extend(unjudged::nodes(file, cluster));
        }
        if linter.runs("parameter-unknown") {
            let agents = unjudged::agents(file, cluster, &["ocf", "stonith"]);
            self.unjudged.extend(agents);
        }
    }

    /// Returns the entries for the record, without secrets.
    pub(super) fn entries(&self, source: &SourceFile, secrets: &Secrets<'_>) -> Vec<NotChecked> {
        let unread = self.unread.iter();
        let unread = unread.map(|(span, message)| syntax::at(source, *span, message, secrets));
        let unjudged = self.unjudged.iter().cloned().map(|mut entry| {
            secrets.hide_in_message(&mut entry.message);
            entry
        });
        unread.chain(unjudged).collect()
    }
}
