//! `constraint-role-never-held`: a constraint applies to a role that the resource never has

use cib_model::cib::{Attr, Ticket};
use cib_model::value::{IdRef, Role, Scalar as _};
use cib_model::{Cluster, Span};
use foldhash::{HashSet, HashSetExt as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "constraint-role-never-held",
    area: Area::Location,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A constraint applies to a role that the resource never has",
    why: "Only instances of promotable clones, and of bundles with `promoted-max`, are ever promoted or \
          unpromoted. For other resources, Pacemaker ignores a location constraint on such a role, and the \
          resource runs without its ticket unless `loss-policy` is `stop`. A mandatory colocation with a \
          clone or bundle applies as if it had no role, unless the dependent is interleaved. So does a \
          negative colocation before Pacemaker 2.1.7. Other colocations have no effect.",
    remedy: "Remove the role, or make the resource a promotable clone.",
    references: &[references::CONSTRAINTS, references::CLONES],
    bad: &[Example::new(
        "`db` is never promoted",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
    <primitive id="web" class="ocf" provider="example" type="web"/>
  </resources>
  <constraints>
    <rsc_colocation id="together" rsc="web" with-rsc="db" score="INFINITY" with-rsc-role="«Promoted»"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "`loss-policy=\"stop\"` applies to every role",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_ticket id="db-ticket" rsc="db" rsc-role="Promoted" ticket="site" loss-policy="stop"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let mut reported = HashSet::new();
    for named in cluster.cib.constraint_refs() {
        let colocates = match named.tag {
            "rsc_location" => false,
            "rsc_colocation" => true,
            _ => continue,
        };
        let Some(role) = named.role else { continue };
        if never_has_role(cluster, named.name, role.as_str(), colocates)
            && reported.insert(role.span())
        {
            let id = named.constraint;
            cx.report(finding(
                named.tag,
                id,
                named.name,
                role.as_str(),
                role.span(),
            ));
        }
    }

    for location in cluster.cib.locations() {
        for rule in &location.rules {
            let Some(role) = &rule.role else { continue };
            let mut names = location.references().map(|(name, _)| name);
            if let Some(name) =
                names.find(|name| never_has_role(cluster, name, role.as_str(), false))
            {
                let id = location.id();
                cx.report(finding(
                    "rsc_location",
                    id,
                    name,
                    role.as_str(),
                    role.span(),
                ));
            }
        }
    }

    for ticket in cluster.cib.tickets() {
        check_ticket(cx, ticket);
    }
}

/// Reports a ticket constraint for a promoted role that the resource never has. It has no effect on other roles, unless
/// `loss-policy` is `stop` (tested with `crm_simulate`).
fn check_ticket(cx: &mut Context<'_>, ticket: &Ticket<'_>) {
    let policy = ticket.loss_policy.as_ref();
    let is = |word| policy.is_some_and(|policy| policy.as_str().eq_ignore_ascii_case(word));
    // Without fencing, Pacemaker only stops the resource, and another rule reports that.
    if is("stop") || (is("fence") && cx.cluster.fencing_enabled() == Some(false)) {
        return;
    }

    let alone = ticket.rsc.as_ref().zip(ticket.rsc_role.as_ref());
    let in_sets = ticket.resource_sets.iter().flat_map(|set| {
        let names = set.references.iter().filter_map(|it| it.id.as_ref());
        names.filter_map(|name| Some((name, set.role.as_ref()?)))
    });

    for (name, role) in alone.into_iter().chain(in_sets) {
        if !never_has_role(cx.cluster, name, role.as_str(), false) {
            continue;
        }

        let id = ticket.id();
        let message = format!(
            "the ticket constraint {} applies to {} in the role {}, which it never has: the \
             resource runs without the ticket",
            quote_value(id),
            quote_value(name.as_str()),
            quote_value(role.as_str())
        );
        cx.report(
            Finding::new(Subject::new("rsc_ticket", id), role.span(), message).help(format!(
                "remove the role from {}, or make {} a promotable clone",
                quote_value(id),
                quote_value(name.as_str())
            )),
        );
    }
}

/// Returns whether none of the resources that `name` refers to can ever have the role.
fn never_has_role(
    cluster: &Cluster<'_>,
    name: &Attr<'_, IdRef>,
    role: &str,
    colocates: bool,
) -> bool {
    match Role::read(role) {
        Ok(Role::Promoted) => {}
        // A location constraint with `Unpromoted` applies to every role.
        Ok(Role::Unpromoted) if colocates => {}
        _ => return false,
    }
    let Some(meant) = cluster.resolve_constraint_target(name.as_str()) else {
        return false;
    };
    let mut resources = meant.resources().iter();
    !meant.resources().is_empty()
        && resources.all(|resource| cluster.is_intentionally_unpromotable(resource))
}

fn finding(tag: &'static str, id: &str, name: &Attr<'_, IdRef>, role: &str, at: Span) -> Finding {
    let ignored = if tag == "rsc_colocation" {
        "the role or the whole colocation"
    } else {
        "the constraint"
    };
    let message = format!(
        "the constraint {} applies to {} in the role {}, which it never has: Pacemaker ignores {ignored}",
        quote_value(id),
        quote_value(name.as_str()),
        quote_value(role)
    );
    Finding::new(Subject::new(tag, id), at, message).help(format!(
        "remove the role from {}, or make {} a promotable clone",
        quote_value(id),
        quote_value(name.as_str())
    ))
}
