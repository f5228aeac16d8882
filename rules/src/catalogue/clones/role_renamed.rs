//! `role-renamed`: a role under its old name

use cib_model::cib::{Attr, SetKind};
use cib_model::value::Id;
use cib_model::{Cib, Span, Version};

use crate::finding::describe_replacement;
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "role-renamed",
    area: Area::Clones,
    category: Category::Upgrade,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A role was renamed in Pacemaker 2.1",
    why: "Pacemaker 2.1 renamed the roles of a promotable clone from `Master` and `Slave` to \
          `Promoted` and `Unpromoted`. The old names are deprecated, but still work. Attributes \
          may have the new names in schema 3.7 and later.",
    remedy: "Write the new name once every node runs Pacemaker 2.1 or later. `cib-lint --fix` does that, with \
          `--unsafe-fixes` as long as some nodes may run an older release.",
    references: &[references::CLONES, references::CHANGE_LOG],
    bad: &[Example::new(
        "A role in a constraint",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
    <primitive id="web" class="ocf" provider="example" type="web"/>
  </resources>
  <constraints>
    <rsc_colocation id="web-db" rsc="web" with-rsc="db" with-rsc-role="«Master»" score="INFINITY"/>
  </constraints>
</configuration>
"#,
    )
    .for_target(Version::new(3, 0, 0))],
    good: &[Example::new(
        "The new name",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
    <primitive id="web" class="ocf" provider="example" type="web"/>
  </resources>
  <constraints>
    <rsc_colocation id="web-db" rsc="web" with-rsc="db" with-rsc-role="Promoted" score="INFINITY"/>
  </constraints>
</configuration>
"#,
    )
    .for_target(Version::new(3, 0, 0))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

const RELEASE: Version = Version::new(2, 1, 0);
const SCHEMA: Version = Version::new(3, 7, 0);

/// One occurrence of a role name, and whether the schema restricts its spelling there.
struct RoleOccurrence<'c> {
    role: &'c str,
    span: Span,
    subject: (&'static str, &'c str),
    by_schema: bool,
}

fn check(cx: &mut Context<'_>) {
    let Some(upgrade) = cx.upgrade.filter(|upgrade| upgrade.reaches(RELEASE)) else {
        return;
    };

    for place in roles_in_attributes(cx.cluster.cib)
        .into_iter()
        .chain(roles_in_nvsets(cx.cluster.cib))
    {
        let new = match place.role.to_ascii_lowercase().as_str() {
            "master" => "Promoted",
            "slave" => "Unpromoted",
            _ => continue,
        };
        let (kind, id) = place.subject;
        let message = format!(
            "the role {} is deprecated: it was renamed to `{new}` in Pacemaker 2.1",
            quote_value(place.role)
        );
        let mut finding = Finding::new(Subject::new(kind, id), place.span, message);
        if !place.by_schema || upgrade.may_write(SCHEMA) {
            let safety = if cx.cluster.surely_runs(RELEASE) {
                Safety::Safe
            } else {
                Safety::Unsafe
            };
            let mut edits = cx.cluster.edits();
            edits.replace(place.span, new.to_owned());
            finding = finding.help(format!("write `{new}`")).fix(Fix::new(
                safety,
                describe_replacement(place.role, new),
                edits,
            ));
        } else {
            finding = finding.help(format!(
                "write `{new}` once the configuration names schema 3.7 or later"
            ));
        }
        cx.report(finding);
    }
}

/// Returns the roles that are set in XML attributes, such as `rsc-role`.
fn roles_in_attributes<'c>(cib: &'c Cib<'c>) -> Vec<RoleOccurrence<'c>> {
    let mut all = Vec::new();
    for (_, operation) in cib.scoped_operations() {
        all.extend(role_occurrence(
            "op",
            operation.id.as_ref(),
            operation.role.as_ref(),
        ));
    }

    for location in cib.locations() {
        all.extend(role_occurrence(
            "rsc_location",
            location.id.as_ref(),
            location.role.as_ref(),
        ));
    }

    for held in cib.scoped_rules() {
        let rule = held.rule();
        all.extend(role_occurrence(
            "rule",
            rule.id.as_ref(),
            rule.role.as_ref(),
        ));
    }

    for colocation in cib.colocations() {
        let id = colocation.id.as_ref();
        all.extend(role_occurrence(
            "rsc_colocation",
            id,
            colocation.rsc_role.as_ref(),
        ));
        all.extend(role_occurrence(
            "rsc_colocation",
            id,
            colocation.with_rsc_role.as_ref(),
        ));
    }

    for ticket in cib.tickets() {
        all.extend(role_occurrence(
            "rsc_ticket",
            ticket.id.as_ref(),
            ticket.rsc_role.as_ref(),
        ));
    }

    for set in cib.resource_sets() {
        all.extend(role_occurrence(
            "resource_set",
            set.id.as_ref(),
            set.role.as_ref(),
        ));
    }
    all
}

fn role_occurrence<'c, T>(
    kind: &'static str,
    id: Option<&'c Attr<'c, Id>>,
    role: Option<&'c Attr<'c, T>>,
) -> Option<RoleOccurrence<'c>> {
    let role = role?;
    Some(RoleOccurrence {
        role: role.as_str(),
        span: role.span(),
        subject: (kind, id.map_or("", Attr::as_str)),
        by_schema: true,
    })
}

/// Returns the roles that are set as `target-role` meta-attributes.
fn roles_in_nvsets<'c>(cib: &'c Cib<'c>) -> Vec<RoleOccurrence<'c>> {
    let mut all = Vec::new();
    for held in cib.scoped_sets() {
        if held.kind != SetKind::Meta || !held.holder.is_resource() {
            continue;
        }

        for pair in held
            .set
            .pairs
            .iter()
            .filter(|pair| pair.is_named("target-role"))
        {
            all.extend(pair.value.as_ref().map(|value| RoleOccurrence {
                role: value.as_str(),
                span: value.span(),
                subject: (held.holder.tag(), held.holder.id()),
                by_schema: false,
            }));
        }
    }
    all
}
