//! Location, colocation, order and ticket constraints.

use crate::cib::element::elements;
use crate::cib::elements::nvset::Rule;
use crate::value::{Boolean, Id, IdRef, Role, Score, Text};

elements! {
    /// The `<constraints>` section.
    Constraints {
        attributes {}
        children {
            locations: many Location = "rsc_location",
            colocations: many Colocation = "rsc_colocation",
            orders: many Order = "rsc_order",
            tickets: many Ticket = "rsc_ticket",
        }
    }

    /// A location constraint: a resource's preference for a node. A score of `-INFINITY` is a ban.
    Location {
        attributes {
            id: Id = "id",
            rsc: IdRef = "rsc",
            /// A regular expression that matches resource ids, used instead of `rsc`.
            rsc_pattern: Text = "rsc-pattern",
            node: Text = "node",
            score: Score = "score",
            role: Role = "role",
            resource_discovery: Text = "resource-discovery",
        }
        children {
            resource_sets: many ResourceSet = "resource_set",
            rules: many Rule = "rule",
            lifetime: one Lifetime = "lifetime",
        }
    }

    /// A colocation constraint: places a resource with or apart from another.
    Colocation {
        attributes {
            id: Id = "id",
            rsc: IdRef = "rsc",
            with_rsc: IdRef = "with-rsc",
            score: Score = "score",
            score_attribute: Text = "score-attribute",
            score_attribute_mangle: Text = "score-attribute-mangle",
            rsc_role: Role = "rsc-role",
            with_rsc_role: Role = "with-rsc-role",
            node_attribute: Text = "node-attribute",
            influence: Boolean = "influence",
        }
        children {
            resource_sets: many ResourceSet = "resource_set",
            lifetime: one Lifetime = "lifetime",
        }
    }

    /// An order constraint: one resource's action must precede another's.
    Order {
        attributes {
            id: Id = "id",
            first: IdRef = "first",
            first_action: Text = "first-action",
            then: IdRef = "then",
            then_action: Text = "then-action",
            kind: Text = "kind",
            score: Score = "score",
            symmetrical: Boolean = "symmetrical",
            require_all: Boolean = "require-all",
        }
        children {
            resource_sets: many ResourceSet = "resource_set",
            lifetime: one Lifetime = "lifetime",
        }
    }

    /// A ticket constraint: the resources that need a ticket, and the policy for its loss.
    Ticket {
        attributes {
            id: Id = "id",
            rsc: IdRef = "rsc",
            rsc_role: Role = "rsc-role",
            ticket: Text = "ticket",
            loss_policy: Text = "loss-policy",
        }
        children {
            resource_sets: many ResourceSet = "resource_set",
        }
    }

    /// A `<resource_set>`: several resources in one constraint.
    ResourceSet {
        attributes {
            id: Id = "id",
            id_ref: IdRef = "id-ref",
            sequential: Boolean = "sequential",
            require_all: Boolean = "require-all",
            ordering: Text = "ordering",
            action: Text = "action",
            role: Role = "role",
            score: Score = "score",
            kind: Text = "kind",
        }
        children {
            references: many ResourceRef = "resource_ref",
        }
    }

    /// One resource of a [`ResourceSet`].
    ResourceRef {
        attributes {
            id: IdRef = "id",
        }
        children {}
    }

    /// The rules that limit when a constraint applies. Removed in schema 4.0.
    Lifetime {
        attributes {}
        children {
            rules: many Rule = "rule",
        }
    }
}
