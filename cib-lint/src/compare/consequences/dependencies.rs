//! Finds the dependencies that disappear while both resources remain, as when a mount point gets a typo.

use cib_model::Cluster;
use cib_model::analysis::{self, Need};
use cib_model::diff::{Change, ChangeKind, ObjectKind, PropertyKind};
use cib_model::text::quote_value;
use foldhash::{HashMap, HashSet};

use super::{Consequence, Kind};

/// Returns a consequence for each dependency that [`analysis::needs`] finds only in the old configuration.
pub(super) fn find([old, new]: [&Cluster<'_>; 2], changes: &[Change]) -> Vec<Consequence> {
    let redefined = changes.iter().filter(|change| is_redefinition(change));
    let redefined: HashSet<_> = redefined.map(|change| change.id.as_str()).collect();
    if redefined.is_empty() || !new.knows_resources() || !new.knows_constraints() {
        return Vec::new();
    }

    let renames = changes
        .iter()
        .filter_map(|change| Some((change.old_id.as_deref()?, change.id.as_str())));
    let renames: HashMap<_, _> = renames.collect();
    let mut lost = Vec::new();
    for need in analysis::needs(old) {
        let ids = [need.dependent, need.provider]
            .map(|it| renames.get(it.id()).copied().unwrap_or(it.id()));
        if ids.iter().all(|id| new.resource(id).is_some())
            && ids.iter().any(|id| redefined.contains(id))
        {
            lost.push((ids, need));
        }
    }
    if lost.is_empty() {
        return Vec::new();
    }

    let mut remaining: HashMap<_, Vec<_>> = HashMap::default();
    for need in analysis::needs(new) {
        remaining.entry(need.dependent.id()).or_default().push(need);
    }
    lost.retain(|([dependent, provider], need)| {
        let mut successors = remaining.get(dependent).into_iter().flatten();
        !successors.any(|successor| replaces(successor, need, provider))
            && !now_uses_alias(new, dependent, need)
    });

    let describe = |([dependent, provider], need): ([&str; 2], Need<'_, '_>)| {
        let [dependent, provider] = [dependent, provider].map(quote_value);
        let thing = need.title(str::to_owned);
        Consequence::new(
            Kind::DependencyLost,
            format!("{dependent} no longer gets {thing} from {provider}"),
        )
        .with_help(Some(format!(
            "check that the parameters of {dependent} and {provider} still match"
        )))
    };
    lost.into_iter().map(describe).collect()
}

/// Returns whether a primitive gets another agent or other parameters.
fn is_redefinition(change: &Change) -> bool {
    let mut properties = change.properties.iter();
    change.object == ObjectKind::Primitive
        && matches!(change.kind, ChangeKind::Modified | ChangeKind::Renamed)
        && properties.any(|it| it.property == PropertyKind::Parameter || it.name == "agent")
}

/// Returns whether a new dependency of the same resource takes the place of an old one. `provider` is the new id of the old provider.
fn replaces(new: &Need<'_, '_>, old: &Need<'_, '_>, provider: &str) -> bool {
    if new.provider.id() == provider {
        return true;
    }
    // A path that now lies only on an outer file system has lost its own.
    let parameter = |need: &Need<'_, '_>| need.named.map(|setting| setting.name.to_owned());
    new.thing.name == old.thing.name
        && parameter(new) == parameter(old)
        && (new.value != old.value || new.provided.len() >= old.provided.len())
}

/// Returns whether a resource now names its device in a way that no file can trace to a provider, as with `UUID=`.
fn now_uses_alias(new: &Cluster<'_>, dependent: &str, need: &Need<'_, '_>) -> bool {
    const ALIASES: [&str; 7] = [
        "UUID=",
        "LABEL=",
        "PARTUUID=",
        "PARTLABEL=",
        "-U",
        "-L",
        "/dev/disk/",
    ];
    let (Some(old), Some(primitive)) = (
        need.named,
        new.resource(dependent).and_then(|it| new.resolved(it)),
    ) else {
        return false;
    };
    primitive.parameter(old.name).is_some_and(|setting| {
        let value = setting.value.as_str();
        value != old.value.as_str() && ALIASES.iter().any(|prefix| value.starts_with(prefix))
    })
}
