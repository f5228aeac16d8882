//! `meta-attribute-retired`: a meta-attribute that is deprecated or removed

use cib_model::Version;
use cib_model::analysis::Upgrade;
use cib_model::cib::{Attr, Scope, SetKind};
use cib_model::facts::{self, MetaOf, OldMeta};

use crate::finding::{Finding, Subject, describe_scope};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "meta-attribute-retired",
    area: Area::Primitives,
    category: Category::Upgrade,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A meta-attribute is deprecated or was removed",
    why: "Pacemaker 3.0 ignores `restart-type` of resources, and `can_fail` and \
          `role_after_failure` of operations; the upgrade to its schema removes them. \
          `record-pending` is deprecated since Pacemaker 3.0, but still works.",
    remedy: "Configure the replacement that cib-lint suggests, then remove the meta-attribute. `cib-lint --fix \
          --unsafe-fixes` removes it.",
    references: &[
        references::RESOURCES,
        references::OPERATIONS,
        references::UPGRADE_TO_4_RESOURCES,
        references::CHANGE_LOG,
    ],
    bad: &[
        Example::new(
            "Removed in Pacemaker 3.0",
            r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <meta_attributes id="db-meta">
      <nvpair id="db-meta-1" name="«restart-type»" value="restart"/>
    </meta_attributes>
  </primitive>
</resources>
"#,
        )
        .for_target(Version::new(3, 0, 0)),
        Example::new(
            "Deprecated",
            r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <meta_attributes id="db-meta">
      <nvpair id="db-meta-1" name="«restart-type»" value="restart"/>
    </meta_attributes>
  </primitive>
</resources>
"#,
        )
        .for_target(Version::new(2, 1, 0)),
    ],
    good: &[Example::new(
        "Not deprecated yet",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <meta_attributes id="db-meta">
      <nvpair id="db-meta-1" name="restart-type" value="restart"/>
    </meta_attributes>
  </primitive>
</resources>
"#,
    )
    .for_target(Version::new(1, 1, 24))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let Some(upgrade) = cx.upgrade else {
        return;
    };

    for held in cx.cluster.scoped_sets() {
        if held.kind != SetKind::Meta {
            continue;
        }

        for pair in &held.set.pairs {
            let name = pair.name.as_ref().map_or("", Attr::as_str);
            let Some(old) =
                retired_meta(held.holder, name).filter(|old| upgrade.reaches(old.deprecated))
            else {
                continue;
            };

            let of = format!(
                "{} of {}",
                quote_value(old.name),
                describe_scope(held.holder)
            );
            let (severity, message) = severity_and_message(old, &of, upgrade);
            let finding = Finding::for_pair_name(held, pair, message)
                .severity(severity)
                .removal_help(old.name, old.instead);
            cx.report(finding.fix_by_removing(cx.cluster, pair, Safety::Unsafe));
        }
    }

    let Some(old) = facts::old_meta(MetaOf::Operation, "record-pending") else {
        return;
    };
    if !upgrade.reaches(old.deprecated) {
        return;
    }

    for (_, operation) in cx.cluster.cib.scoped_operations() {
        let Some(attr) = &operation.record_pending else {
            continue;
        };

        let id = operation.id();
        let (severity, message) = severity_and_message(
            old,
            &format!("{} of {}", quote_value(old.name), quote_value(id)),
            upgrade,
        );
        cx.report(
            Finding::new(Subject::new("op", id), attr.name_span(), message)
                .severity(severity)
                .removal_help(old.name, old.instead)
                .fix_by_removing_attribute(cx.cluster, attr, Safety::Unsafe),
        );
    }
}

/// Returns the deprecated or removed meta-attribute with this name, unless it was only renamed.
fn retired_meta(holder: Scope<'_>, name: &str) -> Option<&'static OldMeta> {
    let of = match holder {
        _ if holder.is_resource() => MetaOf::Resource,
        _ if holder.is_operation() => MetaOf::Operation,
        _ => return None,
    };
    facts::old_meta(of, name).filter(|old| old.to.is_none())
}

fn severity_and_message(old: &OldMeta, of: &str, upgrade: Upgrade) -> (Severity, String) {
    match old.removed {
        Some(release) if upgrade.reaches(release) => {
            let message = format!("{of} has no effect in Pacemaker {release} and later");
            (Severity::Warning, message)
        }
        _ => {
            let message = format!("{of} is deprecated since Pacemaker {}", old.deprecated);
            (Severity::Info, message)
        }
    }
}
