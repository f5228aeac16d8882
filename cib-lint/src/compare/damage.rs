//! Notices that a terminal or a mail program has wrapped the lines of a configuration, which can change its values.

use cib_model::Cluster;
use cib_model::cib::Attr;

use crate::linter::project::Project;

/// Returns a warning for each side that is damaged.
pub(super) fn warnings(old: &Project<'_>, new: &Project<'_>) -> Vec<String> {
    let all = [
        guessed_lines(old),
        guessed_lines(new),
        wrapped_value(old, new),
    ];
    all.into_iter().flatten().collect()
}

/// Describes crm or pcs text whose lines were joined or skipped.
fn guessed_lines(project: &Project<'_>) -> Option<String> {
    let damage = project
        .translation
        .filter(|text| text.has_guessed_lines())?
        .damage()?;
    Some(format!(
        "{}:{}: {}, so values can be wrong or missing; {}",
        project.source.name(),
        project.source.position(damage.span.start()).line,
        damage.message,
        damage.help
    ))
}

/// Describes the first new value in XML that has a line break. Pacemaker never writes one, and reads it as a space.
fn wrapped_value(old: &Project<'_>, new: &Project<'_>) -> Option<String> {
    if new.translation.is_some() {
        return None;
    }
    let known: foldhash::HashSet<_> = texts(old.cluster).map(Attr::as_str).collect();
    let wrapped = texts(new.cluster).find(|text| {
        new.source.slice(text.span()).contains('\n') && !known.contains(text.as_str())
    })?;
    Some(format!(
        "{}:{}: a changed value has a line break, which becomes a space; write the value on one line",
        new.source.name(),
        new.line(wrapped.span())?
    ))
}

/// Returns the free text that decides what runs where. The schema rejects a space in an id or a keyword.
fn texts<'c>(cluster: &Cluster<'c>) -> impl Iterator<Item = &'c Attr<'c>> {
    let pairs = cluster
        .cib
        .scoped_sets()
        .into_iter()
        .flat_map(|scoped| &scoped.set.pairs);
    let settings = pairs.flat_map(|pair| [&pair.name, &pair.value]);
    let agents = cluster
        .cib
        .primitives()
        .flat_map(|primitive| [&primitive.provider, &primitive.kind]);
    let nodes = cluster.cib.locations().map(|location| &location.node);
    settings.chain(agents).chain(nodes).flatten()
}
