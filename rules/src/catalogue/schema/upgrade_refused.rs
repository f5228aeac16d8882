//! `upgrade-refused`: the target release of the upgrade cannot use the configuration

use cib_model::analysis::{self, Upgrade, UpgradeEffect};
use cib_model::cib::{Attr, NvPair};
use cib_model::schema::Problem;
use cib_model::{Cluster, Span, Version, facts};

use crate::prelude::*;
use crate::shared::schema;

/// The target schemas of the two transformations that fail on a dangling reference.
const ACL_UPGRADE_SCHEMA: Version = Version::new(2, 0, 0);
const OPTION_UPGRADE_SCHEMA: Version = Version::new(3, 0, 0);
/// The release that deprecates `none` and a missing `validate-with`.
const NO_SCHEMA_DEPRECATED: Version = Version::new(2, 1, 8);

const CORRECT_FIRST: &str = "correct what `cib-lint --category schema` reports, then check the \
                             upgrade again: its other findings apply only to a valid configuration";

const NAME_SCHEMA: &str =
    "set `validate-with` to a schema that accepts the configuration, before the upgrade";

pub(crate) const RULE: Rule = Rule {
    id: "upgrade-refused",
    area: Area::Schema,
    category: Category::Upgrade,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "The new Pacemaker release cannot use the configuration",
    why: "Each Pacemaker release requires a schema of its own major version, and converts older configurations \
          to it. This fails if neither the schema of the configuration nor any later one accepts it, if the \
          configuration names no known schema, or if something refers to an element that the upgrade replaces \
          or removes. `cibadmin --upgrade` can then stop halfway and still exit with status 0. `crm_verify` \
          reports that the cluster cannot use the configuration: nothing is started, stopped or fenced.",
    remedy: "Correct the configuration while the old release still runs, and try `cibadmin --upgrade` on a \
          copy.",
    references: &[
        references::SCHEMA,
        references::UPGRADE_TO_2,
        references::UPGRADE_TO_3,
    ],
    bad: &[Example::new(
        "No schema accepts the configuration",
        r#"<cib validate-with="«pacemaker-2.10»" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes/>
    <resources>
      <primitive id="db" class="ocf" provider="example"/>
    </resources>
    <constraints/>
  </configuration>
  <status/>
</cib>
"#,
    )
    .for_target(Version::new(2, 1, 5))],
    good: &[Example::new(
        "No schema, and a release that does not require one",
        r#"<cib epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes/>
    <resources/>
    <constraints/>
  </configuration>
  <status/>
</cib>
"#,
    )
    .for_target(Version::new(2, 1, 5))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let Some(upgrade) = cx.upgrade else { return };
    if let Some(finding) = check_schema_name(cx, upgrade).or_else(|| check_content(cx, upgrade)) {
        cx.report(finding);
    }
    for (reference, span, what) in broken_references(cx.cluster, upgrade) {
        let id = quote_value(reference);
        let message = format!(
            "the upgrade to Pacemaker {} fails: {id} is referenced here, but {what}",
            upgrade.target
        );
        cx.report(
            Finding::new(Subject::new("reference", reference), span, message)
                .help("remove the reference before the upgrade, or use `xpath` instead"),
        );
    }
}

/// Returns a finding if `validate-with` is missing, `none`, or unknown to the target release.
fn check_schema_name(cx: &Context<'_>, upgrade: Upgrade) -> Option<Finding> {
    let target = upgrade.target;
    let named = cx.cluster.cib.validate_with.as_ref();
    let place = named.map_or(cx.cluster.root_tag, Attr::span);
    let finding = |message: String| {
        Finding::new(Subject::new("document", ""), place, message).help(CORRECT_FIRST)
    };
    if let (Some(from), Some(to)) = (upgrade.from, upgrade.to) {
        let newer = from.version > to.version;
        return newer.then(|| {
            let message = format!(
                "the schema {} is new in Pacemaker {}: Pacemaker {target} does not know it",
                quote_value(from.validate_with),
                from.release
            );
            finding(message).help(format!("name `{}` or an older schema", to.validate_with))
        });
    }
    if !cx.judgement.is_open() {
        return None;
    }
    let Some(value) = named.map(Attr::as_str) else {
        let is_refused = upgrade.reaches(schema::REQUIRED_SINCE);
        let (severity, then) = if is_refused {
            (
                Severity::Error,
                format!("Pacemaker {target} rejects the configuration"),
            )
        } else {
            let then = format!("this is deprecated since Pacemaker {NO_SCHEMA_DEPRECATED}");
            (Severity::Info, then)
        };
        let message = format!("`validate-with` is missing: {then}");
        return upgrade
            .reaches(NO_SCHEMA_DEPRECATED)
            .then(|| finding(message).severity(severity).help(NAME_SCHEMA));
    };
    if value == "none" {
        return upgrade.reaches(NO_SCHEMA_DEPRECATED).then(|| {
            finding(format!(
                "`validate-with` is `none`, which is deprecated since Pacemaker {NO_SCHEMA_DEPRECATED}: \
                 the configuration is neither checked nor converted"
            ))
            .severity(Severity::Info)
            .help(NAME_SCHEMA)
        });
    }

    let former = facts::former_schemas().iter();
    let mut former = former.filter(|former| former.validate_with == value);
    let is_read = former.any(|former| former.read_until.is_some_and(|end| target < end));
    (!is_read).then(|| {
        finding(format!(
            "the schema {} is unknown to Pacemaker {target}",
            quote_value(value)
        ))
        .help(NAME_SCHEMA)
    })
}

/// Returns a finding if the document has an older major version, and neither its own schema nor a later one accepts it.
fn check_content(cx: &Context<'_>, upgrade: Upgrade) -> Option<Finding> {
    let from = upgrade.from?;
    let to = upgrade.to?;
    let judgement = cx.judgement;
    let is_whole = cx.cluster.cib.validate_with.is_some() && !judgement.is_asked;
    // Pacemaker discards text before it validates.
    let mut violations = judgement.violations.iter();
    let is_valid = violations.all(|it| matches!(it.problem, Problem::UnexpectedText { .. }));
    if !is_whole || is_valid || from.version.major >= to.version.major {
        return None;
    }

    let range = from.version..=to.version;
    let mut accepting = judgement.accepting();
    if accepting.any(|schema| range.contains(&schema.version)) {
        return None;
    }

    let place: Span = cx.cluster.cib.validate_with.as_ref()?.span();
    let message = format!(
        "the upgrade to Pacemaker {} fails: neither `{}` nor a later schema accepts the configuration",
        upgrade.target, from.validate_with
    );
    Some(Finding::new(Subject::new("document", ""), place, message).help(CORRECT_FIRST))
}

/// Returns the references to elements that the upgrade replaces or removes, which make its result invalid.
fn broken_references<'c>(
    cluster: &Cluster<'c>,
    upgrade: Upgrade,
) -> Vec<(&'c str, Span, &'static str)> {
    let configuration = cluster.cib.configuration.as_ref();
    let acls = configuration.and_then(|c| c.acls.as_ref());
    let mut gone = Vec::new();
    if upgrade.transforms(ACL_UPGRADE_SCHEMA) {
        let users = acls.into_iter().flat_map(|acls| &acls.users);
        let ids = users.filter_map(|user| user.id.as_ref());
        gone.extend(ids.map(|id| {
            (
                id.as_str(),
                "the upgrade turns it into an `<acl_target>`, which cannot be referenced",
            )
        }));
    }

    for option in analysis::retired_options(cluster, Some(upgrade)) {
        if option.fate == UpgradeEffect::Rewritten(OPTION_UPGRADE_SCHEMA)
            && option.retired.to.is_none()
        {
            let id = option.pair.id.as_ref().map(Attr::as_str);
            gone.extend(id.map(|id| (id, "the upgrade removes it")));
        }
    }

    let pairs = || cluster.scoped_sets().flat_map(|held| &held.set.pairs);
    let parameters = pairs().filter(|pair| is_dropped_parameter(pair, upgrade));
    let ids = parameters.filter_map(|pair| pair.id.as_ref());
    gone.extend(ids.map(|id| (id.as_str(), "the upgrade removes it")));
    let shared = pairs()
        .filter_map(|pair| pair.id_ref.as_ref())
        .map(|to| (to.as_str(), to.span()));
    let roles = || acls.into_iter().flat_map(|acls| &acls.roles);
    let users = acls.into_iter().flat_map(|acls| &acls.users);
    let rights = roles()
        .flat_map(|role| [&role.read, &role.write, &role.deny])
        .chain(users.flat_map(|user| [&user.read, &user.write, &user.deny]))
        .flatten()
        .filter_map(|right| right.reference.as_ref());
    let permissions = roles()
        .flat_map(|role| &role.permissions)
        .filter_map(|it| it.reference.as_ref());
    let members = cluster
        .cib
        .tags()
        .flat_map(|tag| &tag.references)
        .filter_map(|member| member.id.as_ref());
    let references = rights.chain(permissions).map(|to| (to.as_str(), to.span()));
    references
        .chain(members.map(|to| (to.as_str(), to.span())))
        .chain(shared)
        .filter_map(|(to, span)| {
            let found = gone.iter().find(|(id, _)| *id == to);
            found.map(|(_, what)| (to, span, *what))
        })
        .collect()
}

/// Returns whether the upgrade removes this fencer parameter.
fn is_dropped_parameter(pair: &NvPair<'_>, upgrade: Upgrade) -> bool {
    let (Some(name), Some(value)) = (&pair.name, &pair.value) else {
        return false;
    };
    let retired = facts::retired_fence_parameter(name.as_str());
    retired.is_some_and(|retired| {
        let prefix = retired.value_prefix;
        let is_kept = prefix.is_none_or(|prefix| value.as_str().starts_with(prefix));
        !is_kept && upgrade.fate(retired) == Some(UpgradeEffect::Rewritten(OPTION_UPGRADE_SCHEMA))
    })
}
