//! `clone-not-interleaved`: a clone is ordered after another clone, but is not interleaved

use cib_model::change::{Change, ChangeTarget};
use cib_model::cluster::{OrderKind, OrderedAction, Ordering};
use foldhash::{HashSet, HashSetExt as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "clone-not-interleaved",
    area: Area::Clones,
    category: Category::Availability,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A clone waits for another clone, but is not interleaved",
    why: "Without `interleave`, an instance waits for the instances of the other clone on all \
          nodes, not only for the one on its own node. If one node starts, stops or fails, the \
          service restarts on all nodes. The finding is a warning if interleaved clones wait for this one, because \
          they then restart on all nodes too.",
    remedy: "Set `interleave=true` on the clone that waits. If it needs the other clone on every \
             node, set `interleave=false`.",
    references: &[references::CLONES],
    bad: &[Example::new(
        "An order constraint between two clones",
        r#"<configuration>
  <resources>
    <clone id="storages">
      <primitive id="storage" class="ocf" provider="heartbeat" type="Filesystem"/>
    </clone>
    <clone id="dbs">
      <primitive id="db" class="ocf" provider="example" type="database"/>
    </clone>
  </resources>
  <constraints>
    <rsc_order id="storage-first" first="storages" then="«dbs»"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "The second resource is not a clone",
        r#"<configuration>
  <resources>
    <clone id="storages">
      <primitive id="storage" class="ocf" provider="heartbeat" type="Filesystem"/>
    </clone>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_order id="storage-first" first="storages" then="db"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let mut reported = HashSet::new();
    let steps = cx.written_orderings();
    let steps: Vec<_> = steps
        .iter()
        .filter(|step| waits_for_all_instances(step))
        .collect();
    let is_interleaved = |then: &OrderedAction<'_, '_>| {
        let flag = cluster.meta_flag(then.resource, "interleave");
        then.resource.is_clone() && flag.is_some_and(|(is_set, _)| is_set)
    };
    let before_interleaved: HashSet<_> = steps
        .iter()
        .filter(|step| step.then.iter().any(is_interleaved))
        .flat_map(|step| step.first.iter().map(|first| first.resource.id()))
        .collect();

    let needs_all = |first: &&OrderedAction<'_, '_>| {
        first.resource.is_clone() && cluster.meta_of(first.resource, "clone-min").is_none()
    };
    let waiting = steps.iter().filter_map(|step| {
        let before = step.first.iter().find(needs_all)?.resource;
        Some(step.then.iter().map(move |then| (before, then)))
    });
    for (before, then) in waiting.flatten() {
        let clone = then.resource;
        if !clone.is_clone()
            || cluster.meta_of(clone, "interleave").is_some()
            || !reported.insert(clone.id())
        {
            continue;
        }

        let id = quote_value(clone.id());
        let help = format!(
            "set `interleave=true` on {id}, or `interleave=false` if it should wait for every node"
        );
        let message = format!(
            "clone {id} is not interleaved: each instance waits for {} on every node, not just its own",
            quote_value(before.id())
        );
        cx.report(
            Finding::for_resource(clone, then.named, message)
                .severity(if before_interleaved.contains(clone.id()) {
                    Severity::Warning
                } else {
                    Severity::Info
                })
                .related(clone.span(), "`interleave` is not set")
                .help(help)
                .fix_by(Change::set(
                    ChangeTarget::MetaAttributes(clone.id().to_owned()),
                    "interleave",
                    "true",
                )),
        );
    }
}

/// Returns whether a step is mandatory and waits for all instances.
fn waits_for_all_instances(step: &Ordering<'_, '_>) -> bool {
    let require_all = step.order.require_all.as_ref();
    step.kind == OrderKind::Mandatory
        && step.needs_all
        && require_all.is_none_or(|all| all.get() == Ok(true))
}
