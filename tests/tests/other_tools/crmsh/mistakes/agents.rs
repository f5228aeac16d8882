//! Mistakes in agent names, and uses of features that an agent lacks.

#![expect(clippy::unnecessary_wraps, reason = "one signature for all mistakes")]

use crate::crmsh::issue::{Issue, Kind};
use crate::crmsh::primitive::Primitive;

pub(super) fn none(_: &mut Primitive<'_>, _: usize) -> Option<Vec<Issue>> {
    Some(Vec::new())
}

/// Doubles a letter. Short names are skipped, because one more letter makes them a different name.
pub(super) fn misspelt_agent(primitive: &mut Primitive<'_>, _: usize) -> Option<Vec<Issue>> {
    let kind = primitive.agent.kind();
    let families = ["fence_", "external/"];
    let stem = families.iter().find_map(|family| kind.strip_prefix(family));
    if stem.unwrap_or(kind).len() <= 3 {
        return None;
    }
    let name = &primitive.agent.name;
    let at = name.rfind(|c: char| c.is_ascii_alphabetic())?;
    primitive.name = format!("{}{}", &name[..=at], &name[at..]);
    Some(vec![Issue::new(Kind::AgentUnknown, &primitive.name)])
}

/// Uses an unknown agent, which could be new or custom and so is not reported.
pub(super) fn custom_agent(primitive: &mut Primitive<'_>, _: usize) -> Option<Vec<Issue>> {
    primitive.name = format!("{}7", primitive.agent.name);
    Some(Vec::new())
}

pub(super) fn other_provider(primitive: &mut Primitive<'_>, _: usize) -> Option<Vec<Issue>> {
    let agent = primitive.agent;
    let other = match agent.provider()? {
        "heartbeat" => "pacemaker",
        _ => "heartbeat",
    };
    // These agents exist, or once existed, under both providers.
    let namesakes = [
        "ClusterMon",
        "Dummy",
        "Stateful",
        "SysInfo",
        "drbd",
        "pingd",
    ];
    if agent.class() != "ocf" || namesakes.contains(&agent.kind()) {
        return None;
    }
    primitive.name = format!("ocf:{other}:{}", agent.kind());
    Some(vec![Issue::new(Kind::AgentUnknown, &primitive.name)])
}

pub(super) fn unsupported_clone_option(
    primitive: &mut Primitive<'_>,
    pick: usize,
) -> Option<Vec<Issue>> {
    let ways = [
        (Kind::NotPromotable, "promotable", "promote"),
        (Kind::NotNotifiable, "notify", "notify"),
    ];
    let (kind, option, action) = ways[pick % ways.len()];
    let agent = primitive.agent;
    if agent.class() != "ocf" || agent.can(action) {
        return None;
    }
    primitive.wrap_in_clone(option);
    Some(vec![Issue::new(kind, &agent.name)])
}

pub(super) fn unsupported_migration(primitive: &mut Primitive<'_>, _: usize) -> Option<Vec<Issue>> {
    let agent = primitive.agent;
    if agent.class() != "ocf" || agent.can("migrate_to") {
        return None;
    }
    primitive.meta = vec![("allow-migrate", "true")];
    Some(vec![Issue::new(Kind::NotMigratable, &agent.name)])
}
