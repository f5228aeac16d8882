//! `group-apart`: a group has the deprecated `ordered=false` or `collocated=false`

use cib_model::Version;
use cib_model::cluster::ResourceElement;
use cib_model::value::{Boolean, Scalar as _};
use foldhash::{HashSet, HashSetExt as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "group-apart",
    area: Area::Groups,
    category: Category::Upgrade,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A group has `ordered=false` or `collocated=false`, which is deprecated",
    why: "`ordered=\"false\"` and `collocated=\"false\"` in a group are deprecated since Pacemaker \
          2.1.5. They still work.",
    remedy: "Take the members out of the group, and use constraints and resource sets for the \
             dependencies that remain.",
    references: &[references::CLONES, references::CHANGE_LOG],
    bad: &[Example::new(
        "Members in any order",
        r#"<resources>
  <group id="shop">
    <meta_attributes id="shop-meta">
      <nvpair id="shop-meta-1" name="«ordered»" value="false"/>
    </meta_attributes>
    <primitive id="db" class="ocf" provider="example" type="database"/>
    <primitive id="web" class="ocf" provider="example" type="web"/>
  </group>
</resources>
"#,
    )
    .for_target(Version::new(3, 0, 0))],
    good: &[Example::new(
        "An ordered group",
        r#"<resources>
  <group id="shop">
    <meta_attributes id="shop-meta">
      <nvpair id="shop-meta-1" name="ordered" value="true"/>
    </meta_attributes>
    <primitive id="db" class="ocf" provider="example" type="database"/>
    <primitive id="web" class="ocf" provider="example" type="web"/>
  </group>
</resources>
"#,
    )
    .for_target(Version::new(3, 0, 0))],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    if !cx
        .upgrade
        .is_some_and(|upgrade| upgrade.reaches(Version::new(2, 1, 5)))
    {
        return;
    }

    let mut seen = HashSet::new();
    for resource in cluster.resources() {
        let ResourceElement::Group(group) = resource.element else {
            continue;
        };

        for name in ["ordered", "collocated"] {
            let Some(setting) = cluster.meta_of(resource, name) else {
                continue;
            };

            let is_off = Boolean::read(setting.value.as_str()) == Ok(false);
            if !is_off || !seen.insert(std::ptr::from_ref(setting.pair)) {
                continue;
            }

            let own = group.meta_attributes.iter().flat_map(|set| &set.pairs);
            let is_own = own.into_iter().any(|pair| std::ptr::eq(pair, setting.pair));
            let has = if is_own { "has" } else { "inherits" };
            let message = format!(
                "the group {} {has} `{name}=\"false\"`, which is deprecated since Pacemaker 2.1.5",
                quote_value(resource.id())
            );
            let named = setting.pair.name.as_ref();
            let place = named.map_or(setting.pair.place.tag, cib_model::cib::Attr::span);
            cx.report(
                Finding::new(Subject::new("group", resource.id()), place, message)
                    .help("take the members out of the group, and use constraints instead"),
            );
        }
    }
}
