//! `parameter-deprecated`: a parameter with an old name

use cib_model::cib::{Attr, Setting};
use cib_model::cluster::{KnownParameter, ResolvedPrimitive};
use cib_model::facts::{self, AgentParameter};
use cib_model::internal::StableSort as _;
use cib_model::{Cluster, Version};
use foldhash::{HashSet, HashSetExt as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "parameter-deprecated",
    area: Area::Primitives,
    category: Category::Upgrade,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A resource uses old names of parameters that the agent has renamed",
    why: "The agent still accepts an old name, but its documentation lists only the new one. An \
          administrator who adds the new name then sets the same parameter twice. A later release \
          of the agent may remove the old name, and the parameter is then not set.",
    remedy: "Write the new name once every node has a release of the agent that knows it (fence-agents 4.2, \
          from 2018, and later). `cib-lint --fix --unsafe-fixes` does that, for a service only if you select this \
          rule. The resource then restarts, as always when its parameters change.",
    references: &[references::FENCING_LIBRARY, references::AGENT_API],
    bad: &[Example::new(
        "Old names in a fence device",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_ipmilan">
    <instance_attributes id="f-params">
      <nvpair id="f-ipaddr" name="«ipaddr»" value="192.168.1.1"/>
      <nvpair id="f-login" name="login" value="root"/>
      <nvpair id="f-passwd_script" name="passwd_script" value="/root/say-password"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "The new names",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_ipmilan">
    <instance_attributes id="f-params">
      <nvpair id="f-ip" name="ip" value="192.168.1.1"/>
      <nvpair id="f-username" name="username" value="root"/>
      <nvpair id="f-password_script" name="password_script" value="/root/say-password"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    uses_agent_metadata: true,
    has_fix: true,
    ..Traits::NOT_CORE
};

/// Pacemaker 2.0 appeared in the same year as fence-agents 4.2, the first release with the new names.
const NEW_NAMES_SINCE: Version = Version::new(2, 0, 0);

/// A setting that uses a deprecated parameter name, with the metadata of that name.
type DeprecatedSetting<'v, 'c> = (Setting<'c>, &'v AgentParameter);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    if cluster.version < NEW_NAMES_SINCE {
        return;
    }
    let mut reported = HashSet::new();
    for (primitive, parameters) in cx.primitives_with_old_names().iter() {
        let mut old = deprecated_settings(primitive, parameters);
        old.retain(|(setting, _)| reported.insert(std::ptr::from_ref(setting.pair)));
        cx.report_if(finding(cluster, primitive, &old));
    }
}

/// Returns the parameters of a primitive that are set only under a deprecated name.
fn deprecated_settings<'v, 'c>(
    primitive: &ResolvedPrimitive<'c>,
    parameters: &[KnownParameter<'v, 'c>],
) -> Vec<DeprecatedSetting<'v, 'c>> {
    let agent = primitive.agent().map_or("", Attr::as_str);
    let once = parameters.iter().filter(|known| {
        let mut names = known.settings.iter().map(|(_, written)| &written.name);
        let first = names.next();
        names.all(|name| Some(name) == first)
    });
    let old = once
        .flat_map(|known| known.settings.iter().copied())
        .filter(|(setting, written)| {
            let is_ignored = primitive.class() == "stonith"
                && facts::ignored_fence_parameter(setting.name, agent).is_some();
            // Renaming `port` can break a device, because the fencer then adds its own: see `fence-plug-fixed`.
            let is_plug = primitive.class() == "stonith" && setting.name == "port";
            written.deprecated && !is_ignored && !is_plug
        });
    let mut old: Vec<_> = old.collect();
    old.stable_sort_by_key(|(setting, _)| setting.name_span().start());
    old
}

fn finding(
    cluster: &Cluster<'_>,
    primitive: &ResolvedPrimitive<'_>,
    old: &[DeprecatedSetting<'_, '_>],
) -> Option<Finding> {
    let ((setting, written), others) = old.split_first()?;
    let id = quote_value(primitive.id());
    let name = quote_value(setting.name);
    let agent = quote_value(&primitive.agent_name());
    let what = match written.replaced_by.first() {
        Some(new) => format!(
            "{name} of {id} is an old name: {agent} now calls it {}",
            quote_value(new)
        ),
        None => format!("{name} of {id} is deprecated in {agent}"),
    };
    let more = match others.len() {
        0 => String::new(),
        1 => " (and 1 more old name)".to_owned(),
        more => format!(" (and {more} more old names)"),
    };
    let subject = Subject::new("primitive", primitive.id());

    let mut finding = Finding::new(subject, setting.name_span(), what + &more)
        .plural("resources have deprecated parameters");
    for (other, written) in others {
        let text = match written.replaced_by.first() {
            Some(new) => format!("now {}", quote_value(new)),
            None => "deprecated".to_owned(),
        };
        finding = finding.related(other.name_span(), text);
    }

    let mut edits = cluster.edits();
    let mut renamed = Vec::new();
    for (setting, written) in old {
        if let (Some(name), [new]) = (&setting.pair.name, &written.replaced_by[..]) {
            edits.set(name, new);
            renamed.push(format!(
                "{} to {}",
                quote_value(setting.name),
                quote_value(new)
            ));
        }
    }

    Some(if renamed.is_empty() {
        finding.help(format!("remove {name}: it has no successor"))
    } else {
        let title = format!("rename {}", renamed.join(", "));
        let help =
            format!("{title} once every node has a release of the agent that knows the new name");
        finding
            .help(help)
            .fix(Fix::new(Safety::Unsafe, title, edits))
    })
}
