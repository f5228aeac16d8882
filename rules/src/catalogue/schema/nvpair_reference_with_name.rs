//! `nvpair-reference-with-name`: an `<nvpair>` that refers to another one and has its own name

use std::cell::LazyCell;

use cib_model::cib::{Attr, NvPair};
use cib_model::value::is_ncname;
use cib_model::{Version, facts};
use foldhash::{HashMap, HashMapExt as _};

use crate::finding::{Finding, describe_scope};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "nvpair-reference-with-name",
    area: Area::Schema,
    category: Category::Upgrade,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "An `<nvpair>` uses the value of another one under a different name",
    why: "With `id-ref` and `name`, an `<nvpair>` uses the value of another one under its own name. \
          The schema of Pacemaker 3.0 does not allow both attributes together. The upgrade copies \
          the value: later changes of the original no longer apply to the copy.",
    remedy: "Write an `<nvpair>` with its own id, name and value. `cib-lint --fix` does that if the value is \
          not secret.",
    references: &[references::UPGRADE_TO_4],
    bad: &[Example::new(
        "A password under another name",
        r#"<resources>
  <primitive id="ipmi" class="stonith" type="fence_ipmilan">
    <instance_attributes id="ipmi-params">
      <nvpair id="ipmi-password" name="password" value="not-shown"/>
    </instance_attributes>
  </primitive>
  <primitive id="probe" class="ocf" provider="example" type="probe">
    <instance_attributes id="probe-params">
      <nvpair «id-ref»="ipmi-password" name="token_of_probe"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )
    .for_target(Version::new(3, 0, 0))],
    good: &[Example::new(
        "A reference without a name",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <instance_attributes id="db-params">
      <nvpair id="db-params-port" name="port" value="5432"/>
    </instance_attributes>
  </primitive>
  <primitive id="probe" class="ocf" provider="example" type="probe">
    <instance_attributes id="probe-params">
      <nvpair id-ref="db-params-port"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )
    .for_target(Version::new(3, 0, 0))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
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

    let cluster = cx.cluster;
    let by_id = LazyCell::new(|| {
        let mut by_id = HashMap::new();
        for pair in cluster.scoped_sets().flat_map(|held| &held.set.pairs) {
            if let Some(id) = &pair.id {
                by_id.entry(id.as_str()).or_insert(pair);
            }
        }
        by_id
    });

    for held in cluster.scoped_sets() {
        for pair in &held.set.pairs {
            let (Some(reference), Some(name)) = (&pair.id_ref, &pair.name) else {
                continue;
            };

            let message = format!(
                "{} of {} uses the value of {}: the upgrade replaces the reference with a copy",
                quote_value(name.as_str()),
                describe_scope(held.holder),
                quote_value(reference.as_str())
            );
            let mut finding = Finding::for_nvset(held, reference.name_span(), message)
                .help("write an `nvpair` with its own id, name and value");
            let target = by_id.get(reference.as_str()).copied();
            if let Some(target) =
                target.filter(|target| is_ncname(name.as_str()) && !is_secret(name, target))
            {
                finding = finding.related(target.place.tag, "the value is defined here");
                let own = NvPair {
                    id: Some(Attr::new(cx.cluster.free_id(&format!(
                        "{}-{}",
                        held.set.id(),
                        name.as_str()
                    )))),
                    id_ref: None,
                    value: target.value.clone(),
                    ..pair.clone()
                };
                let mut edits = cx.cluster.edits();
                edits.replace_element(pair.place, &own.to_xml("nvpair"));
                finding = finding.fix(Fix::new(Safety::Safe, "write the value here", edits));
            }
            cx.report(finding);
        }
    }
}

/// Returns whether either name denotes a secret, which a fix that copies the value would reveal.
fn is_secret(name: &Attr<'_>, target: &NvPair<'_>) -> bool {
    let names = [Some(name), target.name.as_ref()];
    let mut names = names.into_iter().flatten();
    names.any(|name| facts::is_secret(name.as_str()))
}
