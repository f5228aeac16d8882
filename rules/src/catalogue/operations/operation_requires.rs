//! `operation-requires`: an operation sets `requires`, which now belongs to the resource

use cib_model::analysis::Upgrade;
use cib_model::cib::{Attr, AttributeSet, Edits, NvPair, Operation, Scope};
use cib_model::{Cluster, Span, Version};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "operation-requires",
    area: Area::Operations,
    category: Category::Upgrade,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "An operation has the attribute `requires`, which only resources have",
    why: "In Pacemaker 2.0 and later, `requires` is an option of the resource as a whole. The \
          upgrade to schema 3.0 moves the attribute of a `start` or `promote` to the \
          meta-attributes of the resource, where it applies to all actions, unless `requires` is \
          already set there. On any other operation it never had an effect, and the upgrade \
          removes it.",
    remedy: "Set the meta-attribute `requires` of the resource. `cib-lint --fix --unsafe-fixes` makes the same \
          change as the upgrade.",
    references: &[references::OPERATIONS, references::UPGRADE_TO_3],
    bad: &[Example::new(
        "A start without quorum",
        r#"<cib validate-with="pacemaker-2.10">
  <configuration>
    <resources>
      <primitive id="db" class="ocf" provider="example" type="database">
        <operations>
          <op id="db-start" name="start" interval="0" «requires»="nothing"/>
        </operations>
      </primitive>
    </resources>
  </configuration>
</cib>
"#,
    )
    .for_target(Version::new(2, 0, 0))],
    good: &[Example::new(
        "Pacemaker 1.1 supports it",
        r#"<cib validate-with="pacemaker-2.10">
  <configuration>
    <resources>
      <primitive id="db" class="ocf" provider="example" type="database">
        <operations>
          <op id="db-start" name="start" interval="0" requires="nothing"/>
        </operations>
      </primitive>
    </resources>
  </configuration>
</cib>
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
    let released = |upgrade: &Upgrade| upgrade.reaches(Version::new(2, 0, 0));
    let Some(upgrade) = cx.upgrade.filter(released) else {
        return;
    };

    let cluster = cx.cluster;
    for (holder, operation) in cluster.cib.scoped_operations() {
        let place = OperationWithRequires {
            holder,
            operation,
            fate: upgrade_outcome(holder, operation, upgrade),
        };
        if let Some(requires) = &operation.requires {
            let mut edits = cluster.edits();
            edits.remove_attribute(requires);
            let finding = place.finding(requires.name_span());
            cx.report(finding.fix(place.fix(cluster, requires.as_str(), edits)));
        }
        let sets = operation
            .meta_attributes
            .iter()
            .chain(&operation.instance_attributes);

        for pair in sets.flat_map(|set| &set.pairs) {
            let name = pair.name.as_ref();
            let Some(name) = name.filter(|name| name.as_str() == "requires") else {
                continue;
            };

            let finding = place.finding(name.span());
            let id = pair.id.as_ref();
            let referred = id.is_some_and(|id| cluster.refers_to(id.as_str()));
            let Some(value) = pair.value.as_ref().filter(|_| !referred) else {
                cx.report(finding);
                continue;
            };

            let mut edits = cluster.edits();
            edits.remove(pair.place);
            cx.report(finding.fix(place.fix(cluster, value.as_str(), edits)));
        }
    }
}

/// The effect of the upgrade on an operation's `requires`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum UpgradeOutcome {
    /// The upgrade moves `requires` to the resource.
    Moved,
    /// The upgrade removes `requires`, because the resource has its own.
    Overridden,
    /// The upgrade removes `requires`, because Pacemaker 1.1 reads it only on `start` and `promote`.
    NeverRead,
    /// The upgrade leaves `requires` in place, and Pacemaker ignores it.
    Ignored,
}

fn upgrade_outcome(
    holder: Scope<'_>,
    operation: &Operation<'_>,
    upgrade: Upgrade,
) -> UpgradeOutcome {
    let name = operation.name.as_ref();
    let sets = holder.meta_attributes();
    if !upgrade.transforms(Version::new(3, 0, 0)) {
        UpgradeOutcome::Ignored
    } else if !name.is_some_and(|name| matches!(name.as_str(), "start" | "promote")) {
        UpgradeOutcome::NeverRead
    } else if sets.iter().any(|set| set.pair("requires").is_some()) {
        UpgradeOutcome::Overridden
    } else {
        UpgradeOutcome::Moved
    }
}

/// An operation that sets `requires`, with its owner and the effect of the upgrade.
struct OperationWithRequires<'c> {
    holder: Scope<'c>,
    operation: &'c Operation<'c>,
    fate: UpgradeOutcome,
}

impl OperationWithRequires<'_> {
    fn id(&self) -> &str {
        self.operation.id()
    }

    fn finding(&self, span: Span) -> Finding {
        let (severity, then) = match self.fate {
            UpgradeOutcome::Moved => (
                Severity::Warning,
                "the upgrade applies it to the whole resource",
            ),
            UpgradeOutcome::Overridden => (
                Severity::Warning,
                "the upgrade removes it because the resource has its own",
            ),
            UpgradeOutcome::NeverRead => (
                Severity::Info,
                "it never had an effect here, and the upgrade removes it",
            ),
            UpgradeOutcome::Ignored => {
                (Severity::Warning, "Pacemaker 2.0 and later ignore it here")
            }
        };
        let message = format!(
            "the operation {} has its own `requires`: {then}",
            quote_value(self.id())
        );
        let help = match self.fate {
            UpgradeOutcome::Moved => "set the meta-attribute `requires` on the resource instead",
            UpgradeOutcome::Overridden => "remove `requires` from the operation",
            UpgradeOutcome::NeverRead | UpgradeOutcome::Ignored => {
                "remove `requires` from the operation; if the resource needs it, set it as a meta-attribute"
            }
        };
        Finding::new(Subject::new("op", self.id()), span, message)
            .severity(severity)
            .help(help)
    }

    /// Builds a fix that makes the same change as the upgrade. `edits` already removes the value from the operation.
    fn fix<'c>(&self, cluster: &Cluster<'c>, value: &str, mut edits: Edits<'c>) -> Fix {
        match (self.fate, self.holder.place()) {
            (UpgradeOutcome::Moved, Some(place)) => {
                let id = format!("{}-requires", self.id());
                let pair = NvPair {
                    id: Some(Attr::new(cluster.free_id(&id))),
                    name: Some(Attr::new("requires")),
                    value: Some(Attr::new(value)),
                    ..NvPair::default()
                };
                let meta = AttributeSet {
                    id: Some(Attr::new(cluster.free_id(&format!("{id}-meta")))),
                    pairs: vec![pair],
                    ..AttributeSet::default()
                };
                edits.append(place, meta.to_xml("meta_attributes"));
                Fix::new(
                    Safety::Unsafe,
                    "set `requires` on the whole resource",
                    edits,
                )
            }
            (UpgradeOutcome::NeverRead, _) => {
                Fix::new(Safety::Safe, "remove `requires` from the operation", edits)
            }
            _ => Fix::new(
                Safety::Unsafe,
                "remove `requires` from the operation",
                edits,
            ),
        }
    }
}
