//! Applies `crm configure` commands. Source: `cibconfig.py` and `ui_configure.py` of crmsh 4.4.

use crate::input::crmsh::{self, AclSyntax, Context, Cursor, Definition, Section};
use crate::input::draft::element::Child;
use crate::input::draft::{Element, SpannedText};
use crate::input::pcs::replace_pairs;
use crate::input::script::edits::{self, Pair};
use crate::input::script::refusal::{
    Outcome, USE_A_COPY, command_span, missing, refuse, unsupported,
};
use crate::input::script::tree::{self, REFERENCES};
use crate::text::{Span, quote_value};
use crate::value::is_ncname;

/// The elements that crm treats as objects, apart from resources and sets of options.
const OBJECTS: [&str; 11] = [
    "template",
    "rsc_location",
    "rsc_colocation",
    "rsc_order",
    "rsc_ticket",
    "tag",
    "alert",
    "acl_role",
    "acl_target",
    "acl_group",
    "cluster_property_set",
];

pub(super) fn apply(root: &mut Element, words: &[SpannedText]) -> Outcome {
    let texts: Vec<_> = words.iter().map(SpannedText::text).collect();
    let span = command_span(words);
    let [keyword, rest @ ..] = words else {
        return Ok(());
    };
    let mut cursor = Cursor::new(rest);
    match texts[..] {
        ["delete" | "rm", _, ..] => {
            let ids: Vec<_> = rest
                .iter()
                .filter(|it| !matches!(it.text(), "--force" | "-f"))
                .collect();
            ids.iter().try_for_each(|id| object(root, id).map(drop))?;
            // An object can disappear together with an earlier one.
            ids.iter().try_for_each(|id| {
                if object(root, id).is_ok() {
                    delete(root, id)
                } else {
                    Ok(())
                }
            })
        }
        ["rename", _, _] => {
            object(root, &rest[0])?.set("id", rest[1].span(), rest[1].clone());
            redirect(root, texts[1], &rest[1], true);
            Ok(())
        }
        ["set", _, _] => set(root, &rest[0], &rest[1]),
        ["modgroup", _, "add", _] | ["modgroup", _, "add", _, "before" | "after", _] => {
            let member = take_top_level(root, &rest[2], "group")?;
            let group = group(root, &rest[0])?;
            let at = match rest.get(4) {
                Some(neighbor) => position(group, neighbor)? + usize::from(texts[4] == "after"),
                None => group.children.len(),
            };
            group.children.insert(at, Child::Element(member));
            Ok(())
        }
        ["modgroup", _, "remove", _] => {
            let group = group(root, &rest[0])?;
            let at = position(group, &rest[2])?;
            if let Child::Element(member) = group.children.remove(at) {
                root.push_into("resources", member);
            }
            Ok(())
        }
        ["monitor", ..] => {
            let (id, operation) = crmsh::parse_monitor(&mut cursor, keyword.span())?;
            tree::resource_mut(root, &id)?.push_into("operations", operation);
            Ok(())
        }
        // Without arguments, a keyword such as `property` defines nothing.
        [_, _, ..] if keyword.text() != "resource" => {
            let nodes = edits::node_names(root, keyword);
            let context = Context {
                syntax: AclSyntax::New,
                nodes: nodes.iter().map(|it| it.text().to_owned()).collect(),
            };
            match crmsh::parse_definition(keyword.text(), &mut cursor, keyword.span(), &context) {
                Some(definition) => {
                    let definition = definition?;
                    cursor.finish()?;
                    define(root, definition, span)
                }
                None => unsupported(span),
            }
        }
        _ => unsupported(span),
    }
}

fn define(root: &mut Element, definition: Definition, span: Span) -> Outcome {
    let Definition {
        section,
        mut element,
        members,
        ..
    } = definition;
    for id in &members {
        element.push(take_top_level(root, id, element.tag())?);
    }
    if let Some(id) = element.value("id").filter(|_| !members.is_empty()) {
        // crm moves the constraints of the members to their new parent.
        for member in &members {
            redirect(root, member.text(), id, true);
        }
        drop_pointless_constraints(root, id)?;
    }
    let Some(parent) = root.child_or_new(section.tag(), span) else {
        return unsupported(span);
    };
    if section == Section::Topology {
        if !parent.is_empty() {
            let help = "run `crm configure delete fencing_topology` first";
            return refuse(span, "a fencing topology exists already", help);
        }
        parent.merge(element);
        return Ok(());
    }
    let key = if section == Section::Nodes {
        "uname"
    } else {
        "id"
    };
    let known = parent
        .elements_mut()
        .find(|it| it.text(key) == element.text(key));
    match known {
        Some(known) if section.has_nvsets() => replace_pairs(known, &plain_pairs(&element, span)?),
        Some(_) if section == Section::Nodes => {
            let name = element.value(key).cloned().unwrap_or_default();
            for set in element.elements() {
                edits::update_node(root, &name, set.tag(), &plain_pairs(set, span)?)?;
            }
        }
        _ => parent.push(element),
    }
    Ok(())
}

/// Returns the pairs of an nvset that is merged into an existing one.
fn plain_pairs(set: &Element, span: Span) -> Outcome<Vec<Pair>> {
    let pair = |it: &Element| {
        let value = it.value("value").filter(|it| !it.is_empty())?;
        Some((it.value("name")?.clone(), value.clone()))
    };
    let pairs: Option<Vec<_>> = set.elements().map(pair).collect();
    pairs
        .filter(|_| set.value("score").is_none())
        .map_or_else(|| unsupported(span), Ok)
}

/// Removes and returns a resource that can become a member of a new parent with this tag.
fn take_top_level(root: &mut Element, id: &SpannedText, parent: &str) -> Outcome<Element> {
    let tag = tree::resource(root, id)?.tag();
    if let Some(parent) = tree::parent(root, id.text()) {
        let problem = format!(
            "{} is already in {}",
            quote_value(id.text()),
            quote_value(parent.effective_id())
        );
        return refuse(
            id.span(),
            &problem,
            "take the resource out of its parent first",
        );
    }
    let fits = tag == "primitive" || tag == "group" && matches!(parent, "clone" | "master");
    let taken = tree::take(root, &|it| {
        tree::is_resource(it) && it.effective_id() == id.text()
    });
    taken
        .filter(|_| fits)
        .map_or_else(|| missing("primitive", id), Ok)
}

fn group<'e>(root: &'e mut Element, id: &SpannedText) -> Outcome<&'e mut Element> {
    let group = tree::resource_mut(root, id)
        .ok()
        .filter(|it| it.tag() == "group");
    group.map_or_else(|| missing("group", id), Ok)
}

fn position(group: &Element, member: &SpannedText) -> Outcome<usize> {
    let is_member = |it: &Child| matches!(it, Child::Element(it) if tree::is_resource(it) && it.effective_id() == member.text());
    group
        .children
        .iter()
        .position(is_member)
        .map_or_else(|| missing("group member", member), Ok)
}

fn is_object(element: &Element, id: &str) -> bool {
    let is_set = element.tag() == "meta_attributes";
    (tree::is_resource(element) || OBJECTS.contains(&element.tag()) || is_set)
        && element.effective_id() == id
        || element.tag() == "fencing-topology" && id == "fencing_topology"
}

fn object<'e>(root: &'e mut Element, id: &SpannedText) -> Outcome<&'e mut Element> {
    tree::find_mut(root, &|it| is_object(it, id.text())).map_or_else(|| missing("object", id), Ok)
}

/// Deletes an object. The members of a group or clone remain, and the first one inherits its constraints.
fn delete(root: &mut Element, id: &SpannedText) -> Outcome {
    if let Some(parent) = tree::parent(root, id.text()).filter(|it| tree::members(it).count() == 1)
    {
        let parent = tree::id_at(parent, id);
        delete(root, &parent)?;
    }
    let Some(mut object) = tree::take(root, &|it| is_object(it, id.text())) else {
        return missing("object", id);
    };
    if object.tag() == "bundle" {
        return unsupported(id.span());
    }
    let members = object.extract_if(tree::is_resource);
    if let Some(first) = members.first() {
        let heir = tree::id_at(first, id);
        redirect(root, id.text(), &heir, false);
    }
    for it in members {
        root.push_into("resources", it);
    }
    let is_reference = |it: &Element| {
        matches!(it.tag(), "resource_ref" | "obj_ref") && it.effective_id() == id.text()
    };
    if let Some(constraints) = tree::section_mut(root, "constraints") {
        constraints.extract_if(|it| {
            REFERENCES
                .iter()
                .any(|name| it.text(name) == Some(id.text()))
        });
        let mut pointless = Vec::new();
        for constraint in constraints.elements_mut() {
            if tree::take(constraint, &is_reference).is_none() {
                continue;
            }
            constraint.extract_if(|set| set.tag() == "resource_set" && set.is_empty());
            let needed = if matches!(constraint.tag(), "rsc_location" | "rsc_ticket") {
                1
            } else {
                2
            };
            if tree::section(constraint, "resource_set").count() < needed {
                pointless.push(constraint.effective_id().to_owned());
            }
        }
        constraints.extract_if(|it| pointless.iter().any(|id| id == it.effective_id()));
    }
    if let Some(tags) = tree::section_mut(root, "tags") {
        tags.elements_mut()
            .for_each(|tag| drop(tag.extract_if(is_reference)));
        tags.extract_if(Element::is_empty);
    }
    Ok(())
}

/// Makes the constraints on the resource `old` refer to `new`.
fn redirect(root: &mut Element, old: &str, new: &SpannedText, includes_sets: bool) {
    let constraints = tree::section_mut(root, "constraints").into_iter();
    for constraint in constraints.flat_map(Element::elements_mut) {
        for name in REFERENCES {
            if constraint.text(name) == Some(old) {
                constraint.set(name, new.span(), new.clone());
            }
        }
        for member in constraint.elements_mut().flat_map(Element::elements_mut) {
            if includes_sets && member.tag() == "resource_ref" && member.effective_id() == old {
                member.set("id", new.span(), new.clone());
            }
        }
    }
}

/// Removes the constraints between a new group and itself.
fn drop_pointless_constraints(root: &mut Element, id: &SpannedText) -> Outcome {
    let is_repeated = |it: &Element| {
        tree::section(it, "resource_set")
            .filter(|it| it.effective_id() == id.text())
            .count()
            > 1
    };
    if tree::section(root, "constraints").any(is_repeated) {
        return refuse(
            id.span(),
            "crm rewrites a resource set that has several of the members",
            USE_A_COPY,
        );
    }
    if let Some(constraints) = tree::section_mut(root, "constraints") {
        constraints.extract_if(|it| {
            REFERENCES
                .iter()
                .filter(|name| it.text(name) == Some(id.text()))
                .count()
                > 1
        });
    }
    Ok(())
}

/// Applies `set ID.NAME VALUE` or `set ID.OPERATION[.INTERVAL].NAME VALUE`.
fn set(root: &mut Element, path: &SpannedText, value: &SpannedText) -> Outcome {
    let Some((id, rest)) = path.split_once('.') else {
        return unsupported(path.span());
    };
    let parts: Vec<_> = rest.text().split('.').collect();
    let is_operation = |it: &Element, name| it.tag() == "op" && it.text("name") == Some(name);
    let is_target = |it: &Element| match parts[..] {
        [name] => it.tag() == "nvpair" && it.text("name") == Some(name),
        [name, _] => is_operation(it, name),
        [name, interval, _] => {
            it.tag() == "op" && it.effective_id() == format!("{}-{name}-{interval}", id.text())
        }
        _ => false,
    };
    let attribute = match parts[..] {
        [_, .., name] => name,
        _ => "value",
    };
    let object = object(root, &id)?;
    let count = tree::walk(object)
        .into_iter()
        .filter(|it| is_target(it))
        .count();
    match tree::find_mut(object, &is_target) {
        Some(target) if count == 1 && is_ncname(attribute) => {
            target.set(attribute, rest.span(), value.clone());
            Ok(())
        }
        Some(_) => refuse(
            path.span(),
            "the path is ambiguous or invalid",
            "add the interval, or name the primitive",
        ),
        None => missing("attribute or operation", path),
    }
}
