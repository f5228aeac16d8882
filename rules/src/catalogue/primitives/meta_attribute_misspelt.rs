//! `meta-attribute-misspelt`: a misspelt meta-attribute, which Pacemaker ignores

use cib_model::Cluster;
use cib_model::cib::{Scope, ScopedMeta, Setting};
use cib_model::facts::MetaAttribute;

use crate::finding::{Finding, describe_scope};
use crate::prelude::*;
use crate::shared::move_meta::suspends;

pub(crate) const RULE: Rule = Rule {
    id: "meta-attribute-misspelt",
    area: Area::Primitives,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The name of a meta-attribute is misspelt, so Pacemaker ignores it",
    why: "Pacemaker accepts any name for a meta-attribute, because users may define their own, but \
          uses only those that it knows. A misspelt one has no effect, and Pacemaker does not report it: the \
          resource keeps the default. Names with underscores come from Pacemaker 0.6.",
    remedy: "Correct the name. `cib-lint --fix --unsafe-fixes` does that if the correct name is not set in the \
          same place; the corrected setting then takes effect.",
    references: &[references::RESOURCES, references::CLONES],
    bad: &[Example::new(
        "Underscores instead of hyphens",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <meta_attributes id="db-meta">
      <nvpair id="db-meta-1" name="«migration_threshold»" value="3"/>
    </meta_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "Correct names",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <meta_attributes id="db-meta">
      <nvpair id="db-meta-1" name="migration-threshold" value="3"/>
      <nvpair id="db-meta-2" name="failure-timeout" value="60s"/>
      <nvpair id="db-meta-3" name="critical" value="false"/>
    </meta_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    for meta in cx.cluster.scoped_metas() {
        if let Some(meant) = cx.cluster.suggest_meta_attribute(meta.setting.name) {
            cx.report(finding(cx.cluster, &meta, meant));
        }
    }
}

fn finding(cluster: &Cluster<'_>, meta: &ScopedMeta<'_>, meant: &MetaAttribute) -> Finding {
    let message = format!(
        "unknown meta-attribute {} in {} is ignored: {}",
        quote_value(meta.setting.name),
        describe_scope(meta.held.holder),
        describe_effective_value(cluster, meta, meant)
    );
    let finding = Finding::for_pair_name(meta.held, meta.setting.pair, message)
        .help(format!("did you mean {}?", quote_value(meant.name)));
    let Some(name) = &meta.setting.pair.name else {
        return finding;
    };
    if meta.held.set.pair(meant.name).is_some() {
        return finding;
    }

    let mut edits = cluster.edits();
    edits.set(name, meant.name);
    let title = format!(
        "rename {} to {}",
        quote_value(name.as_str()),
        quote_value(meant.name)
    );
    let safety = if suspends(meant.name) {
        Safety::Manual
    } else {
        Safety::Unsafe
    };
    finding.help(&title).fix(Fix::new(safety, title, edits))
}

/// Describes the value that applies instead of the ignored one.
fn describe_effective_value(
    cluster: &Cluster<'_>,
    meta: &ScopedMeta<'_>,
    meant: &MetaAttribute,
) -> String {
    let name = quote_value(meant.name);
    let in_force = match meta.held.holder {
        Scope::Template(_) => None,
        Scope::RscDefaults => cluster.default_meta(meant.name),
        holder => {
            let resource = cluster.resource(holder.id());
            resource.and_then(|resource| cluster.meta_of(resource, meant.name))
        }
    };
    let is_known = |setting: &Setting<'_>| !setting.conditional && !setting.is_hidden();
    match (in_force, meant.default_of(meta.kind)) {
        (Some(setting), _) if is_known(&setting) => {
            format!("{name} is still {}", quote_value(setting.value.as_str()))
        }
        (None, Some(default)) => format!("{name} keeps its default of {}", quote_value(default)),
        _ => format!("{name} is not set"),
    }
}
