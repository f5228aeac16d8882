//! Finds the schema versions that would accept something that the current version rejects.

use crate::facts;
use crate::schema::Datatype;
use crate::schema::grammar::{self, Element, Tag, Versions};

/// Returns the version range nearest to `schema` that allows the attribute `name`.
pub(super) fn allowing_attribute(element: &Element, name: &str, schema: u8) -> Option<Versions> {
    nearest_versions(schema, |version| {
        let mut rows = element.attributes.iter();
        rows.any(|row| row.name == name && row.versions.contains(version))
    })
}

/// Returns the version range nearest to `schema` that allows this attribute value together with the attributes
/// `others`.
pub(super) fn allowing_value(
    element: &Element,
    name: &str,
    value: &str,
    others: &[&str],
    schema: u8,
) -> Option<Versions> {
    nearest_versions(schema, |version| {
        let Some(revision) = element.revision(version) else {
            return false;
        };

        let position = |wanted: &str| {
            let mut attributes = revision.attributes.iter();
            attributes.position(|(known, _)| *known == wanted)
        };
        let Some(at) = position(name) else {
            return false;
        };

        let fits = |datatype: &Datatype| datatype.accepts(value);
        let is_of_type = revision
            .attributes
            .get(at)
            .is_some_and(|(_, datatype)| fits(datatype));
        is_of_type
            && revision.forms.iter().any(|form| {
                let has =
                    |other: &&str| position(other).is_some_and(|at| form.allowed >> at & 1 == 1);
                let narrowed = form
                    .narrowed
                    .iter()
                    .filter(|(other, _)| usize::from(*other) == at);
                others.iter().all(has) && narrowed.map(|(_, datatype)| datatype).all(fits)
            })
    })
}

/// Returns the version range nearest to `schema` that allows a child with this tag.
pub(super) fn allowing_child(element: &Element, tag: Tag, schema: u8) -> Option<Versions> {
    nearest_versions(schema, |version| {
        let mut children = element.children.iter();
        children.any(|child| child.tag == tag && child.versions.contains(version))
    })
}

/// Returns the allowed parents of an element in `schema`, or in any version if `schema` has none.
pub(super) fn allowed_parents(tag: Tag, schema: u8) -> Vec<&'static str> {
    let all = || {
        grammar::elements(tag)
            .iter()
            .flat_map(|element| element.parents)
    };
    let mut now: Vec<_> = all()
        .filter(|parent| parent.versions.contains(schema))
        .collect();
    if now.is_empty() {
        now = all().collect();
    }
    let mut names: Vec<_> = now.iter().map(|parent| grammar::name(parent.tag)).collect();
    names.sort_unstable();
    names.dedup();
    names
}

/// Returns the consecutive versions nearest to `schema` that satisfy `has`, preferring older ones. Returns `None` if
/// `schema` itself does, since the version is then not the cause.
fn nearest_versions(schema: u8, has: impl Fn(u8) -> bool) -> Option<Versions> {
    if has(schema) {
        return None;
    }
    let count = u8::try_from(facts::schemas().len()).unwrap_or(u8::MAX);
    let older = (0..schema).rev().find(|version| has(*version));
    let at = older.or_else(|| (schema..count).find(|version| has(*version)))?;
    let since = (0..at)
        .rev()
        .take_while(|version| has(*version))
        .last()
        .unwrap_or(at);
    let end = (at..count)
        .take_while(|version| has(*version))
        .last()
        .map_or(at, |last| last + 1);
    Some(Versions { since, end })
}
