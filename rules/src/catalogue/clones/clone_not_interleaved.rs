//! `clone-not-interleaved`: a clone is ordered after another clone, but is not interleaved

use cib_model::change::{Change, ChangeTarget};
use cib_model::cib::Order;
use cib_model::value::{Boolean, Scalar as _, Score};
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
    let before_interleaved: HashSet<_> = cluster
        .cib
        .orders()
        .filter_map(|order| {
            let then = cluster.resource(order.then.as_ref()?.as_str())?;
            let (is_interleaved, _) = cluster.meta_flag(then, "interleave")?;
            (is_interleaved && then.is_clone() && waits_for_all_instances(order))
                .then_some(order.first.as_ref()?.as_str())
        })
        .collect();

    for order in cluster.cib.orders() {
        let (Some(first), Some(then)) = (&order.first, &order.then) else {
            continue;
        };

        let clone = |name: &str| {
            cluster
                .resource(name)
                .filter(|resource| resource.is_clone())
        };
        let (Some(before), Some(clone)) = (clone(first.as_str()), clone(then.as_str())) else {
            continue;
        };

        let needs_all =
            waits_for_all_instances(order) && cluster.meta_of(before, "clone-min").is_none();
        if !needs_all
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
            Finding::for_resource(clone, then.span(), message)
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

/// Returns whether the order is mandatory and waits for all instances.
fn waits_for_all_instances(order: &Order<'_>) -> bool {
    let kind = order.kind.as_ref();
    let score = order.score.as_ref().and_then(|score| score.get().ok());
    let is_mandatory = match kind {
        Some(kind) => kind.as_str() == "Mandatory",
        None => score.is_none_or(|score| score > Score::ZERO),
    };
    let any = order.require_all.as_ref();
    is_mandatory && any.is_none_or(|all| Boolean::read(all.as_str()) == Ok(true))
}
