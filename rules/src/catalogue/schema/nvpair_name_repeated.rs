//! `nvpair-name-repeated`: a set that contains a name twice

use cib_model::Version;
use cib_model::cib::{Attr, NvPair, Scope, ScopedSet, SetKind};

use crate::finding::{Finding, describe_scope};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "nvpair-name-repeated",
    area: Area::Schema,
    category: Category::Upgrade,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A set contains a name twice, and Pacemaker uses only one of the values",
    why: "Pacemaker uses the first value of a name in a set, unless `#default` unsets it; in the \
          meta-attributes of an `<op>` it uses the last one. The upgrade to the schema of \
          Pacemaker 3.0 keeps the first value and removes the others, although one of them may be \
          the intended value. In an operation, this changes the value in use, for example a \
          timeout.",
    remedy: "Keep the intended value, and remove the others. `cib-lint --fix` removes values that have no \
          effect, which is safe.",
    references: &[references::UPGRADE_TO_4],
    bad: &[
        Example::new(
            "Two values for one name",
            r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <instance_attributes id="db-params">
      <nvpair id="db-params-port" name="port" value="5432"/>
      <nvpair id="db-params-port2" name="«port»" value="5433"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
        )
        .for_target(Version::new(3, 0, 0)),
        Example::new(
            "A first value that `#default` unsets",
            r##"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <meta_attributes id="db-meta">
      <nvpair id="db-meta-1" name="«priority»" value="1"/>
      <nvpair id="db-meta-2" name="priority" value="#default"/>
      <nvpair id="db-meta-3" name="priority" value="2"/>
    </meta_attributes>
  </primitive>
</resources>
"##,
        )
        .for_target(Version::new(3, 0, 0)),
    ],
    good: &[Example::new(
        "The same name in two sets",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <instance_attributes id="db-params">
      <nvpair id="db-params-port" name="port" value="5432"/>
    </instance_attributes>
    <instance_attributes id="db-params2">
      <nvpair id="db-params2-port" name="port" value="5433"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )
    .for_target(Version::new(3, 0, 0))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    if !cx
        .upgrade
        .is_some_and(|upgrade| upgrade.transforms(Version::new(4, 0, 0)))
    {
        return;
    }

    for held in cx.cluster.scoped_sets() {
        for (dropped, kept) in held.set.dropped_pairs() {
            let name = dropped.name.as_ref().map_or("", Attr::as_str);
            if last_value_wins(held) {
                cx.report(operation_finding(held, dropped, kept, name));
                continue;
            }

            let message = format!(
                "{} of {} is set twice: this value has no effect, and the upgrade removes it",
                quote_value(name),
                describe_scope(held.holder)
            );
            cx.report(
                Finding::for_pair_name(held, dropped, message)
                    .related(kept.place.tag, "this one takes precedence")
                    .help("keep the intended value, and remove the other")
                    .fix_by_removing(cx.cluster, dropped, Safety::Safe),
            );
        }
    }
}

/// Returns whether the last of several values wins in this set. `unpack_operation()` in Pacemaker's
/// `lib/pengine/pe_actions.c` lets later values overwrite earlier ones.
fn last_value_wins(held: ScopedSet<'_>) -> bool {
    held.kind == SetKind::Meta && matches!(held.holder, Scope::Operation(_))
}

fn operation_finding(
    held: ScopedSet<'_>,
    dropped: &NvPair<'_>,
    kept: &NvPair<'_>,
    name: &str,
) -> Finding {
    let message = format!(
        "{} of {} is set twice: Pacemaker uses the last value, but the upgrade removes this one and keeps another",
        quote_value(name),
        describe_scope(held.holder)
    );
    Finding::for_pair_name(held, dropped, message)
        .severity(Severity::Warning)
        .related(kept.place.tag, "the upgrade keeps this value")
        .help("keep the intended value, and remove the other")
}
