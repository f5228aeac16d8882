//! What is wrong with a Pacemaker configuration: one rule a file.
//!
//! A [`Rule`] is plain data and one function that asks the view [`cib_model::Cluster`] and reports [`Finding`]s.
//! [`ALL`] lists them. No I/O, no output formats, no settings: those are the business of the crate `cib-lint`.

mod agents;
mod alone;
mod answers;
mod bans;
mod belongs;
mod catalogue;
mod connection;
mod corosync;
mod drilled;
mod finding;
mod fix;
mod guests;
mod idle;
mod incapable;
mod needs;
mod no_quorum;
mod node_modes;
mod parameters;
mod profiles;
mod published;
mod retired;
mod rule;
mod schema;
mod sources;
mod storage;
mod suggestions;

pub use catalogue::{ALL, find};
pub use finding::{Finding as AdvisedFinding, Label, Subject, shown, shown_uri};
pub use fix::{Fix, Safety};
pub use published::Finding;
pub use rule::{Area, Category, Context, Example, Rule, Severity};

/// Rules that need more than a model: the reading of a document itself reports them.
pub mod reading {
    pub use crate::catalogue::{
        ALLOW_WITHOUT_EFFECT, FOREIGN_DOCUMENT, LINE_UNREADABLE, TEXT_DAMAGED, XML_SYNTAX,
    };
}
