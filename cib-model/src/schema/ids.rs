//! Checks that ids are unique and that references to them resolve.

use std::borrow::Cow;
use std::collections::hash_map::Entry;

use crate::schema::datatype::trim_xml_whitespace;
use crate::schema::violation::{Owner, Problem, RelatedRole, Violation};
use crate::text::Span;
use crate::text::hash::{HashMap, HashSet};
use crate::text::sort::StableSort as _;
use crate::value::is_ncname;
use crate::xml::{Node, RawAttr};

/// The ids and references of a document.
#[derive(Default)]
pub(super) struct Ids<'a> {
    known: HashMap<Cow<'a, str>, IdLocation>,
    duplicates: Vec<Duplicate<'a>>,
    references: Vec<Reference<'a>>,
    /// Values that would be ids if it were not for another violation.
    intended: HashSet<Cow<'a, str>>,
}

/// The spans of an id and of its element.
#[derive(Clone, Copy)]
struct IdLocation {
    id: Span,
    element: Span,
}

struct Duplicate<'a> {
    owner: Owner<'a>,
    site: IdLocation,
    first: IdLocation,
}

struct Reference<'a> {
    owner: Owner<'a>,
    element: Span,
    id: Cow<'a, str>,
    span: Span,
    name: &'static str,
}

impl<'a> Ids<'a> {
    /// Records the id of an element, noting a duplicate if it is already known.
    pub(super) fn add_id(
        &mut self,
        attribute: &RawAttr<'a>,
        node: Node<'_, 'a>,
        name: &'static str,
    ) {
        let site = IdLocation {
            id: attribute.value_span,
            element: node.span(),
        };
        let id = trim_id(attribute.value.clone());
        match self.known.entry(id.clone()) {
            Entry::Occupied(first) => {
                let owner = Owner { name, id };
                let first = *first.get();
                self.duplicates.push(Duplicate { owner, site, first });
            }
            Entry::Vacant(free) => {
                free.insert(site);
            }
        }
    }

    /// Reserves capacity for this many ids, to avoid rehashing.
    pub(super) fn reserve(&mut self, elements: usize) {
        self.known.reserve(elements);
    }

    /// Records the `xml:id` attributes in an element with unrestricted content, where `id` is not an XML ID. libxml2
    /// accepts duplicates among them.
    pub(super) fn add_xml_ids(&mut self, node: Node<'_, 'a>) {
        let mut seen = HashSet::default();
        for (_, node) in node.walk() {
            let mut attributes = node.attributes();
            let id = attributes.find(|it| it.name == "xml:id" && is_ncname(&it.value));
            if let Some(id) = id
                && seen.insert(id.value.clone())
            {
                self.add_id(&id, node, "status");
            }
        }
    }

    /// Records an id reference in the attribute `name` of an element.
    pub(super) fn add_reference(
        &mut self,
        attribute: &RawAttr<'a>,
        name: &'static str,
        element: Span,
        owner: Owner<'a>,
    ) {
        let id = trim_id(attribute.value.clone());
        let span = attribute.value_span;
        self.references.push(Reference {
            owner,
            element,
            id,
            span,
            name,
        });
    }

    /// Discards the references in attributes with this name.
    pub(super) fn forget_references(&mut self, name: &str) {
        self.references.retain(|reference| reference.name != name);
    }

    /// Records a value that another violation prevents from being an id, so that references to it are not reported.
    pub(super) fn add_intended(&mut self, value: Cow<'a, str>) {
        self.intended.insert(trim_id(value));
    }

    /// Records all `id` values in an element that has no grammar as intended ids.
    pub(super) fn add_all_as_intended(&mut self, node: Node<'_, 'a>) {
        for (_, node) in node.walk() {
            for attribute in node.attributes().filter(|attribute| attribute.name == "id") {
                self.add_intended(attribute.value);
            }
        }
    }

    /// Returns whether `value` would be an id if it were not for another violation.
    pub(super) fn is_intended(&self, value: &str) -> bool {
        self.intended.contains(trim_xml_whitespace(value))
    }

    /// Returns the violations for duplicate ids. Duplicates inside a duplicated element are merged into its violation.
    /// Ids in `copied`, the sorted outermost spans already reported as repeated, are skipped.
    pub(super) fn duplicates(&mut self, copied: &[Span]) -> Vec<Violation<'a>> {
        let mut duplicates = std::mem::take(&mut self.duplicates);
        duplicates.stable_sort_by_key(|duplicate| {
            (duplicate.site.element.start(), duplicate.site.id.start())
        });

        let mut violations: Vec<Violation<'a>> = Vec::new();
        let mut outer: Vec<(IdLocation, IdLocation, usize)> = Vec::new();
        for Duplicate { owner, site, first } in duplicates {
            let before = copied.partition_point(|copy| copy.start() <= site.element.start());
            let copy = before.checked_sub(1).and_then(|at| copied.get(at));
            if copy.is_some_and(|copy| copy.contains(site.element)) {
                continue;
            }

            outer.retain(|(copy, ..)| copy.element.contains(site.element));
            let copy = outer
                .iter()
                .find(|(_, original, _)| original.element.contains(first.element));
            if let Some((.., at)) = copy {
                if let Some(violation) = violations.get_mut(*at) {
                    violation.add_related(RelatedRole::Copy, site.id);
                }
                continue;
            }

            outer.push((site, first, violations.len()));
            let problem = Problem::DuplicateId {
                id: owner.id.clone(),
            };
            violations.push(
                Violation::new(site.id, site.element, owner, problem)
                    .with_related(RelatedRole::First, first.id),
            );
        }
        violations
    }

    /// Returns one violation for each undefined id, at the first reference to it.
    pub(super) fn dangling(&mut self) -> Vec<Violation<'a>> {
        let references = std::mem::take(&mut self.references);
        let mut violations: Vec<Violation<'a>> = Vec::new();
        let mut first: HashMap<Cow<'a, str>, usize> = HashMap::default();
        for Reference {
            owner,
            element,
            id,
            span,
            name,
        } in references
        {
            if self.known.contains_key(&id) || self.intended.contains(&id) {
                continue;
            }
            if let Some(violation) = first.get(&id).and_then(|at| violations.get_mut(*at)) {
                violation.add_related(RelatedRole::Reference, span);
                continue;
            }

            first.insert(id.clone(), violations.len());
            let problem = Problem::DanglingReference { id, name };
            violations.push(Violation::new(span, element, owner, problem));
        }
        violations
    }
}

/// Trims whitespace, which is ignored when ids are compared.
fn trim_id(value: Cow<'_, str>) -> Cow<'_, str> {
    match value {
        Cow::Borrowed(value) => Cow::Borrowed(trim_xml_whitespace(value)),
        Cow::Owned(value) => Cow::Owned(trim_xml_whitespace(&value).to_owned()),
    }
}

#[cfg(test)]
mod tests {
    use crate::cib::parse;
    use crate::facts;
    use crate::schema::validate;
    use crate::text::SourceFile;

    /// Counts the violations of a CIB with the given content of `<crm_config>` and `<status>`.
    fn violations(crm_config: &str, status: &str) -> usize {
        let text = format!(
            r#"<cib admin_epoch="0" epoch="0" num_updates="0"><configuration><crm_config>{crm_config}</crm_config><nodes/>
<resources/><constraints/></configuration><status>{status}</status></cib>"#
        );
        let source = SourceFile::new("cib.xml", text);
        let schema = facts::schema("pacemaker-3.9").unwrap();
        validate(&parse(&source).unwrap(), schema).len()
    }

    #[test]
    fn xml_id_in_status_counts_as_id() {
        let set = r#"<cluster_property_set id="a"/>"#;
        assert_eq!(violations(set, r#"<x xml:id="a"/>"#), 1);
        assert_eq!(violations(set, r#"<x id="a"/><x xml:id=" a "/>"#), 0);
        assert_eq!(violations(set, r#"<x xml:id="b"/><x xml:id="b"/>"#), 0);
        let reference = r#"<cluster_property_set id-ref="b"/>"#;
        assert_eq!(violations(reference, r#"<x xml:id="b"/>"#), 0);
        assert_eq!(violations(reference, r#"<x id="b"/>"#), 1);
    }
}
