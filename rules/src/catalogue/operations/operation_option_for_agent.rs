//! `operation-option-for-agent`: an option of an operation among the parameters for the agent

use std::cell::LazyCell;

use cib_model::analysis::Upgrade;
use cib_model::cib::{Attr, AttributeSet, NvPair, Operation, Scope, ScopedSet, SetKind};
use cib_model::{Cluster, Version, facts};
use foldhash::{HashMap, HashMapExt as _};

use crate::finding::{Finding, describe_scope};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "operation-option-for-agent",
    area: Area::Operations,
    category: Category::Upgrade,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "An option of an operation is among the parameters for the agent",
    why: "Pacemaker 1.1 also reads options such as `timeout` and `on-fail` from the \
          `<instance_attributes>` of an operation. Pacemaker 2.0 and later only pass them to the \
          agent, and the operation uses its defaults. The upgrade to schema 3.0 moves them to the \
          meta-attributes of the operation.",
    remedy: "Set the option as an attribute or meta-attribute of the operation. `cib-lint --fix \
          --unsafe-fixes` makes it a meta-attribute.",
    references: &[references::OPERATIONS, references::UPGRADE_TO_3],
    bad: &[Example::new(
        "The upgrade moves it",
        r#"<cib validate-with="pacemaker-2.10">
  <configuration>
    <resources>
      <primitive id="db" class="ocf" provider="example" type="database">
        <operations>
          <op id="db-monitor" name="monitor" interval="10s">
            <instance_attributes id="db-monitor-params">
              <nvpair id="db-monitor-params-1" name="«timeout»" value="30s"/>
            </instance_attributes>
          </op>
        </operations>
      </primitive>
    </resources>
  </configuration>
</cib>
"#,
    )
    .for_target(Version::new(2, 0, 0))],
    good: &[Example::new(
        "A parameter of the agent",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <operations>
      <op id="db-monitor" name="monitor" interval="10s">
        <instance_attributes id="db-monitor-params">
          <nvpair id="db-monitor-params-1" name="OCF_CHECK_LEVEL" value="30s"/>
        </instance_attributes>
      </op>
    </operations>
  </primitive>
</resources>
"#,
    )
    .for_target(Version::new(3, 0, 0))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let Some(upgrade) = cx
        .upgrade
        .filter(|upgrade| upgrade.reaches(Version::new(2, 0, 0)))
    else {
        return;
    };

    let cluster = cx.cluster;
    let by_id = LazyCell::new(|| {
        let mut by_id = HashMap::new();
        for ScopedSet { set, .. } in cluster.scoped_sets() {
            if let Some(id) = &set.id {
                by_id.entry(id.as_str()).or_insert(set);
            }
        }
        by_id
    });

    for held in cluster.scoped_sets() {
        let Scope::Operation(operation) = held.holder else {
            continue;
        };
        if held.kind != SetKind::Instance {
            continue;
        }

        let reference = held.set.id_ref.as_ref();
        let shared = reference.and_then(|id| by_id.get(id.as_str()));
        cx.report_if(shared.and_then(|shared| check_shared_set(held, shared, upgrade)));

        for pair in &held.set.pairs {
            let name = pair.name.as_ref().map_or("", Attr::as_str);
            if !facts::was_operation_option(name) {
                continue;
            }

            let (severity, then) = if upgrade.transforms(Version::new(3, 0, 0)) {
                (Severity::Info, "the upgrade makes it a meta-attribute")
            } else {
                (
                    Severity::Warning,
                    "Pacemaker 2.0 and later only pass it to the agent",
                )
            };
            let message = format!(
                "{} of the operation {} is among the parameters for the agent: {then}",
                quote_value(name),
                describe_scope(held.holder)
            );
            let mut finding = Finding::for_pair_name(held, pair, message)
                .severity(severity)
                .help(format!(
                    "set {} as a meta-attribute of the operation",
                    quote_value(name)
                ));
            if let Some(fix) = move_to_meta_fix(cx.cluster, operation, pair, held.set) {
                finding = finding.fix(fix);
            }
            cx.report(finding);
        }
    }
}

/// Returns a finding if the operation references a shared parameter set that contains operation options.
fn check_shared_set(
    held: ScopedSet<'_>,
    shared: &AttributeSet<'_>,
    upgrade: Upgrade,
) -> Option<Finding> {
    let reference = held.set.id_ref.as_ref()?;
    let mut names = shared.pairs.iter().filter_map(|pair| pair.name.as_ref());
    let option = names.find(|name| facts::was_operation_option(name.as_str()))?;
    let (severity, then) = if upgrade.transforms(Version::new(3, 0, 0)) {
        (
            Severity::Info,
            "the upgrade copies it to the meta-attributes of the operation",
        )
    } else {
        (
            Severity::Warning,
            "Pacemaker 2.0 and later only pass it to the agent",
        )
    };
    let message = format!(
        "{} is among the shared parameters that the operation {} uses: {then}",
        quote_value(option.as_str()),
        describe_scope(held.holder)
    );
    Some(
        Finding::for_nvset(held, reference.span(), message)
            .severity(severity)
            .related(option.span(), "the option")
            .help(format!(
                "set {} as a meta-attribute of the operation",
                quote_value(option.as_str())
            )),
    )
}

/// Builds the fix that moves the pair to the operation's meta-attributes. Pacemaker 1.1 reads both sets.
fn move_to_meta_fix(
    cluster: &Cluster<'_>,
    operation: &Operation<'_>,
    pair: &NvPair<'_>,
    set: &AttributeSet<'_>,
) -> Option<Fix> {
    let name = pair.name.as_ref()?;
    let known = operation
        .meta_attributes
        .iter()
        .filter_map(|set| set.pair(name.as_str()));
    let agents = operation.instance_attributes.iter();
    let first = known
        .chain(agents.filter_map(|set| set.pair(name.as_str())))
        .next();
    let counts = first.is_some_and(|first| std::ptr::eq(first, pair));
    if !counts || !set.rules.is_empty() || pair.value.is_none() {
        return None;
    }

    let id = operation.id.as_ref().map_or("op", Attr::as_str);
    let meta = AttributeSet {
        id: Some(Attr::new(
            cluster.free_id(&format!("{id}-meta-{}", name.as_str())),
        )),
        pairs: vec![pair.clone()],
        ..AttributeSet::default()
    };
    let mut edits = cluster.edits();
    edits.remove(pair.place);
    edits.append(operation.place, meta.to_xml("meta_attributes"));
    Some(Fix::new(
        Safety::Unsafe,
        "make the option a meta-attribute of the operation",
        edits,
    ))
}
