//! `master-element`: a promotable clone uses the deprecated element `<master>`

use cib_model::cib::{Attr, AttributeSet, CloneResource, ElementSpans, NvPair, Resource};
use cib_model::{Cluster, Version};

use crate::prelude::*;

/// The release that introduced `promotable` and deprecated `<master>`.
const DEPRECATED: Version = Version::new(2, 0, 0);
/// The first schema without `<master>`.
const REMOVED_IN_SCHEMA: Version = Version::new(4, 0, 0);

pub(crate) const RULE: Rule = Rule {
    id: "master-element",
    area: Area::Clones,
    category: Category::Upgrade,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A promotable clone uses the deprecated element `<master>`",
    why: "`<master>` is deprecated since Pacemaker 2.0. Schema 4.0 does not allow it: the upgrade \
          replaces it with `<clone>` and the meta-attribute `promotable`. Scripts that search the \
          configuration for `master` then find nothing.",
    remedy: "Write `<clone>` with `promotable=\"true\"` once every node runs Pacemaker 2.0 or later. `cib-lint \
          --fix` does that, with `--unsafe-fixes` as long as some nodes may run an older release.",
    references: &[
        references::CLONES,
        references::UPGRADE_TO_4,
        references::CHANGE_LOG,
    ],
    bad: &[
        Example::new(
            "Replaced by the upgrade",
            r#"<resources>
  <«master» id="db-clone">
    <meta_attributes id="db-clone-meta">
      <nvpair id="db-clone-notify" name="notify" value="true"/>
    </meta_attributes>
    <primitive id="db" class="ocf" provider="heartbeat" type="pgsql"/>
  </master>
</resources>
"#,
        )
        .for_target(Version::new(3, 0, 0)),
        Example::new(
            "Deprecated",
            r#"<resources>
  <«master» id="db-clone">
    <primitive id="db" class="ocf" provider="heartbeat" type="pgsql"/>
  </master>
</resources>
"#,
        )
        .for_target(Version::new(2, 1, 5)),
    ],
    good: &[Example::new(
        "A promotable clone",
        r#"<resources>
  <clone id="db-clone">
    <meta_attributes id="db-clone-meta">
      <nvpair id="db-clone-promotable" name="promotable" value="true"/>
    </meta_attributes>
    <primitive id="db" class="ocf" provider="heartbeat" type="pgsql"/>
  </clone>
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
    let Some(upgrade) = cx.upgrade.filter(|upgrade| upgrade.reaches(DEPRECATED)) else {
        return;
    };

    for resource in cx.cluster.cib.resources() {
        let Resource::Master(master) = resource else {
            continue;
        };

        let id = master.id();
        let message = if upgrade.transforms(REMOVED_IN_SCHEMA) {
            format!(
                "the upgrade replaces the `<master>` {} with a promotable `<clone>`",
                quote_value(id)
            )
        } else {
            format!(
                "the clone {} uses the deprecated element `<master>`",
                quote_value(id)
            )
        };
        let mut finding = Finding::new(Subject::new("master", id), master.place.tag, message)
            .help("write `<clone>` with the meta-attribute `promotable=\"true\"`");
        if let Some(fix) = promotable_clone_fix(cx.cluster, master, id) {
            finding = finding.fix(fix);
        }
        cx.report(finding);
    }
}

/// Builds the fix that turns `<master>` into a promotable `<clone>`. Returns `None` if the element is empty.
fn promotable_clone_fix(
    cluster: &Cluster<'_>,
    master: &CloneResource<'_>,
    id: &str,
) -> Option<Fix> {
    let first = first_child(master)?;
    let pair = NvPair {
        id: Some(Attr::new(cluster.free_id(&format!("{id}-promotable")))),
        name: Some(Attr::new("promotable")),
        value: Some(Attr::new("true")),
        ..NvPair::default()
    };
    let mut edits = cluster.edits();
    edits.rename_element(master.place, "clone");
    match &master.meta_attributes[..] {
        [only] if can_add_promotable(cluster, only) => {
            edits.append(only.place, pair.to_xml("nvpair"));
        }
        others => {
            let set = AttributeSet {
                id: Some(Attr::new(cluster.free_id(&format!("{id}-meta_attributes")))),
                // The new set must override the existing ones.
                score: (!others.is_empty()).then(|| Attr::new("INFINITY")),
                pairs: vec![pair],
                ..AttributeSet::default()
            };
            edits.insert_before(first, set.to_xml("meta_attributes"));
        }
    }
    let safety = if cluster.surely_runs(DEPRECATED) && !has_permission_for_masters(cluster) {
        Safety::Safe
    } else {
        Safety::Unsafe
    };
    Some(Fix::new(safety, "write a promotable `<clone>`", edits))
}

/// Returns whether a `promotable` pair added to this set would apply unconditionally, and only to this clone.
fn can_add_promotable(cluster: &Cluster<'_>, set: &AttributeSet<'_>) -> bool {
    let id = set.id.as_ref();
    set.rules.is_empty()
        && set.id_ref.is_none()
        && set.pair("promotable").is_none()
        && !id.is_some_and(|id| cluster.refers_to(id.as_str()))
}

/// Returns whether an ACL permission selects `master` elements, and so would not apply to the `clone`.
fn has_permission_for_masters(cluster: &Cluster<'_>) -> bool {
    let configuration = cluster.cib.configuration.as_ref();
    let acls = configuration.and_then(|c| c.acls.as_ref());
    let roles = || acls.into_iter().flat_map(|acls| &acls.roles);
    let users = acls.into_iter().flat_map(|acls| &acls.users);
    let new = roles()
        .flat_map(|role| &role.permissions)
        .flat_map(|it| [it.xpath.as_ref(), it.object_type.as_ref()]);
    let old = roles()
        .flat_map(|role| [&role.read, &role.write, &role.deny])
        .chain(users.flat_map(|user| [&user.read, &user.write, &user.deny]))
        .flatten()
        .flat_map(|it| [it.xpath.as_ref(), it.tag.as_ref()]);
    let mut about = new.chain(old).flatten();
    about.any(|about| about.as_str().contains("master"))
}

fn first_child(master: &CloneResource<'_>) -> Option<ElementSpans> {
    let sets = master
        .meta_attributes
        .iter()
        .chain(&master.instance_attributes);
    let members = master
        .primitives
        .iter()
        .map(|primitive| primitive.place)
        .chain(master.groups.iter().map(|group| group.place));
    let places = sets.map(|set| set.place).chain(members);
    places.min_by_key(|place| place.whole)
}
