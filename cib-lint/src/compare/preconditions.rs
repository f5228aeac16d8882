//! Describes the state that an outage depends on, and how to end it.

use cib_model::internal::{Precondition, Preconditions};
use cib_model::text::{prose_list, quote_value};

/// The preconditions of an outage in words.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Caveat {
    /// A clause that follows the outage, such as "unless a node has the attribute `dmz`".
    pub(crate) clause: String,
    /// The action that prevents the outage, such as "start `n2`".
    pub(crate) remedy: String,
}

impl Caveat {
    /// `redact` masks the secrets in a name.
    pub(super) fn new(preconditions: &Preconditions, redact: &dyn Fn(&str) -> String) -> Self {
        let name = |name: &str| quote_value(&redact(name));
        // The facts of the status, and the exceptions that no file can rule out.
        let mut facts = Vec::new();
        let mut exceptions = Vec::new();
        let mut remedies = Vec::new();
        for state in &preconditions.states {
            match state {
                Precondition::Offline(node) => {
                    facts.push(format!("{} is offline", name(node)));
                    remedies.push(format!("start {}", name(node)));
                }
                Precondition::Standby(node) => {
                    facts.push(format!("{} is in standby", name(node)));
                    remedies.push(format!("take {} out of standby", name(node)));
                }
                Precondition::Failure { resource, node } => {
                    let (resource, node) = (name(resource), name(node));
                    facts.push(format!("{resource} has a fail count on {node}"));
                    remedies.push(format!("clean up {resource} on {node}"));
                }
                Precondition::OtherStatus => {
                    facts.push("the nodes have their recorded state".to_owned());
                    remedies.push("check the cluster with `cib-lint status`".to_owned());
                }
                Precondition::NotJoined(node) => {
                    exceptions.push(format!("{} is started first", name(node)));
                    remedies.push(format!("start {}", name(node)));
                }
                Precondition::MissingTicket(ticket) => {
                    exceptions.push(format!("the ticket {} is granted", name(ticket)));
                    remedies.push(format!("grant the ticket {}", name(ticket)));
                }
                Precondition::MissingAttribute(attribute) => {
                    exceptions.push(format!("a node has the attribute {}", name(attribute)));
                    remedies.push(format!("set {} on a node", name(attribute)));
                }
            }
        }

        let (of_facts, of_remedies, separator) = if preconditions.must_all_end {
            ("or", "and", ", and otherwise ")
        } else {
            ("and", "or", ", ")
        };
        let mut clauses = Vec::new();
        if !facts.is_empty() {
            let facts = prose_list(facts, of_facts);
            let export = if preconditions.are_new { "new" } else { "old" };
            clauses.push(format!("while {facts} (as in the {export} export)"));
        }
        if !exceptions.is_empty() {
            clauses.push(format!("unless {}", prose_list(exceptions, of_remedies)));
        }
        Self {
            clause: clauses.join(separator),
            remedy: prose_list(remedies, of_remedies),
        }
    }
}
