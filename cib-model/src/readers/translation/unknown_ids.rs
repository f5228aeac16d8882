//! Finds the commands that name a resource or node which a new cluster does not have.

use super::setup::{Rest, unapplied_statements};
use crate::cib::gap::Gap;
use crate::readers::document::Contents;
use crate::readers::draft::{Draft, Element, Mistake, SpannedText, values, writer};
use crate::readers::store::tree::{self, REFERENCES};
use crate::text::hash::HashSet;
use crate::text::suggest::suggest_name;
use crate::text::{SourceFile, SyntaxError, quote_value};

/// The maximum number of ids for which a similar one is searched.
const MAX_SUGGESTIONS: usize = 100;

/// Returns the ids of the resources and tags, and the names of the guest nodes.
pub(super) fn defined_in(draft: &Draft) -> HashSet<&str> {
    let mut ids = HashSet::default();
    for element in tree::walk(&draft.configuration) {
        if tree::is_resource(element) || matches!(element.tag(), "tag" | "template") {
            ids.insert(element.effective_id());
        } else if element.text("name") == Some("remote-node") {
            ids.extend(element.text("value"));
        }
    }
    ids
}

/// Reports the unknown ids, and removes what pcs and crm reject because of them. Returns the gaps that remain for the
/// ids that may be defined after all.
pub(super) fn report(
    source: &SourceFile,
    contents: &Contents,
    draft: &mut Draft,
    rest: &Rest<'_>,
    nodes: &[SpannedText],
) -> Vec<Gap> {
    let ids = defined_in(draft);
    let elsewhere = Elsewhere::new(source, contents, draft, rest);
    let has_open_id = ids.iter().any(|id| values::is_unknown(id));
    let constraints = tree::section(&draft.configuration, "constraints");

    let referenced = constraints.flat_map(references).chain(&draft.unknown_ids);
    let mut gaps = Vec::new();
    let mut errors = Vec::new();
    for id in referenced.filter(|id| !ids.contains(id.text())) {
        if has_open_id || values::is_unknown(id.text()) {
            // The command may be about a fence device.
            gaps.extend([Gap::Services, Gap::Constraints, Gap::FenceDevices]);
        } else if elsewhere.contains(id.text()) {
            gaps.extend([Gap::Services, Gap::Constraints]);
        } else {
            let similar = (errors.len() < MAX_SUGGESTIONS)
                .then(|| suggest_name(id.text(), ids.iter().copied()));
            errors.push(error("resource", id, similar.flatten()));
        }
    }

    let is_node = |name: &str| nodes.iter().any(|node| node.text() == name) || ids.contains(name);
    for name in tree::section(&draft.configuration, "nodes").filter_map(|it| it.value("uname")) {
        if !nodes.is_empty() && !is_node(name.text()) && !elsewhere.contains(name.text()) {
            let similar = suggest_name(name.text(), nodes.iter().map(SpannedText::text));
            errors.push(error("node", name, similar));
        }
    }

    reject(draft, Mistake::UnknownId, errors);
    gaps
}

/// Records these errors, and removes the constraints and nodes that they point to.
pub(super) fn reject(draft: &mut Draft, mistake: Mistake, errors: Vec<SyntaxError>) {
    let rejected: HashSet<_> = errors.iter().map(|error| error.span).collect();
    for section in draft.configuration.elements_mut() {
        if matches!(section.tag(), "constraints" | "nodes") {
            section.extract_if(|element| {
                let mut names = references(element).chain(element.value("uname"));
                names.any(|name| rejected.contains(&name.span()))
            });
        }
    }
    draft
        .ignored
        .retain(|error| !rejected.contains(&error.span));
    let errors = errors.into_iter().filter(|error| !error.span.is_none());
    draft.mistakes.extend(errors.map(|error| (mistake, error)));
}

/// The names in the statements that the main configuration lacks.
struct Elsewhere(HashSet<String>);

impl Elsewhere {
    fn new(source: &SourceFile, contents: &Contents, draft: &Draft, rest: &Rest<'_>) -> Self {
        let mut names = HashSet::default();
        for other in rest.alternatives.iter().chain(&rest.examples) {
            names.extend(defined_in(other).into_iter().map(str::to_owned));
        }
        for holder in rest.alternatives.iter().copied().chain([draft]) {
            let elements = tree::walk(&holder.configuration).into_iter();
            names.extend(elements.flat_map(Element::raw_xml).flat_map(writer::ids_in));
        }
        for statement in unapplied_statements(source, contents, draft)
            .into_iter()
            .flatten()
        {
            let words = statement.split_whitespace();
            names.extend(words.map(|word| word.trim_matches(['"', '\'']).to_owned()));
        }
        Self(names)
    }

    /// Also accepts `db-clone` for `db`, which is the id that pcs gives to its clone.
    fn contains(&self, id: &str) -> bool {
        let inner = id.strip_suffix("-clone").or(id.strip_suffix("-master"));
        self.0.contains(id) || inner.is_some_and(|inner| self.0.contains(inner))
    }
}

/// Returns the resources that a constraint names, also in its sets.
pub(super) fn references(constraint: &Element) -> impl Iterator<Item = &SpannedText> {
    let named = REFERENCES
        .into_iter()
        .filter_map(|name| constraint.value(name));
    let members = tree::section(constraint, "resource_set").filter_map(|member| member.value("id"));
    named.chain(members)
}

fn error(kind: &str, id: &SpannedText, similar: Option<&str>) -> SyntaxError {
    SyntaxError::new(
        id.span(),
        format!(
            "the new cluster has no {kind} {}: the command fails",
            quote_value(id.text())
        ),
        match similar {
            Some(similar) => format!("did you mean {}?", quote_value(similar)),
            None => format!("correct the name, or add the {kind} before this command"),
        },
    )
}
