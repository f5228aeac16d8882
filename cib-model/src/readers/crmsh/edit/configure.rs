//! Applies `crm configure` commands. Source: `cibconfig.py` and `ui_configure.py` of crmsh 4.4.

use crate::readers::crmsh::{self, AclSyntax, Context, Cursor, Definition, Section};
use crate::readers::draft::{Element, SpannedText};
use crate::readers::store::nvsets::{Pair, replace_pairs};
use crate::readers::store::refusal::{
    Outcome, USE_A_COPY, command_span, missing, refuse, unsupported,
};
use crate::readers::store::tree::{self, REFERENCES};
use crate::readers::store::{GroupPosition, Store};
use crate::text::{Span, quote_value};
use crate::value::is_ncname;

pub(super) fn apply(store: &mut Store, words: &[SpannedText]) -> Outcome {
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
            let is_topology = |id: &SpannedText| id.text() == "fencing_topology";
            for id in ids.iter().filter(|it| !is_topology(it)) {
                object(store, id)?;
            }
            ids.iter().try_for_each(|id| delete(store, id))
        }
        ["rename", old, _] => store
            .rename(old, &rest[1])
            .map_or_else(|| missing("object", &rest[0]), Ok),
        ["set", _, _] => set(store, &rest[0], &rest[1]),
        ["modgroup", _, "add", _] | ["modgroup", _, "add", _, "before" | "after", _] => {
            let neighbor = rest
                .get(4)
                .map(|id| check_member(store, &rest[0], id).map(|()| id))
                .transpose()?;
            let position = neighbor.map(|id| match texts[4] {
                "after" => GroupPosition::After(id),
                _ => GroupPosition::Before(id),
            });
            if store.find(&rest[0])?.tag() != "group" {
                return missing("group", &rest[0]);
            }

            let member = take_top_level(store, &rest[2], "group")?;
            store.add_to_group(keyword, &rest[0], vec![member], position);
            Ok(())
        }
        ["modgroup", _, "remove", id] => {
            check_member(store, &rest[0], &rest[2])?;
            if let Some(member) = store.take_anywhere(id) {
                store.add(member);
            }
            Ok(())
        }
        ["monitor", ..] => {
            let (id, operation) = crmsh::parse_monitor(&mut cursor, keyword.span())?;
            store.find_mut(&id)?.push_into("operations", operation);
            Ok(())
        }
        // Without arguments, a keyword such as `property` defines nothing.
        [_, _, ..] if keyword.text() != "resource" => {
            let definition = parse(store, words)?;
            define(store, definition, span)
        }
        _ => unsupported(span),
    }
}

fn parse(store: &Store, words: &[SpannedText]) -> Outcome<Definition> {
    let span = command_span(words);
    let [keyword, rest @ ..] = words else {
        return unsupported(span);
    };
    let mut cursor = Cursor::new(rest);
    let context = Context {
        syntax: AclSyntax::New,
        store,
        nodes: store
            .node_names(keyword)
            .iter()
            .map(|it| it.text().to_owned())
            .collect(),
    };
    let definition = crmsh::parse_definition(keyword.text(), &mut cursor, keyword.span(), &context)
        .unwrap_or_else(|| unsupported(span))?;
    cursor.finish()?;
    Ok(definition)
}

/// Applies a line of `crm configure load update`, which replaces the object with the same id.
pub(in crate::readers) fn load(store: &mut Store, words: &[SpannedText]) -> Outcome {
    let span = command_span(words);
    let mut definition = parse(store, words)?;
    let is_merged = definition.section.has_nvsets();
    let members = definition.members.iter().map(SpannedText::text);
    match store.object(definition.element.effective_id()) {
        _ if definition.section == Section::Nodes => unsupported(span),
        Some(known) if !is_merged => {
            if known.tag() != definition.element.tag()
                || !tree::members(known).map(Element::effective_id).eq(members)
            {
                return unsupported(span);
            }

            for member in known.extract_if(tree::is_resource) {
                definition.element.push(member);
            }

            *known = definition.element;
            Ok(())
        }
        _ => define(store, definition, span),
    }
}

fn define(store: &mut Store, definition: Definition, span: Span) -> Outcome {
    let Definition {
        section,
        mut element,
        members,
        ..
    } = definition;

    for id in &members {
        element.push(take_top_level(store, id, element.tag())?);
    }

    move_constraints(store, &element, &members)?;
    if matches!(section, Section::Resources | Section::Constraints) {
        store.add_to_section(section.tag(), element);
        return Ok(());
    }

    let parent = store.section(section.tag(), span);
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
                store.update_node(&name, set.tag(), &plain_pairs(set, span)?)?;
            }
        }
        _ => parent.push(element),
    }
    Ok(())
}

/// Returns the pairs of an nvset that is merged into an existing one.
fn plain_pairs(set: &Element, span: Span) -> Outcome<Vec<Pair>> {
    let pair = |nvpair: &Element| {
        let value = nvpair.value("value").filter(|it| !it.is_empty())?;
        Some((nvpair.value("name")?.clone(), value.clone()))
    };
    let pairs: Option<Vec<_>> = set.elements().map(pair).collect();
    pairs
        .filter(|_| set.value("score").is_none())
        .map_or_else(|| unsupported(span), Ok)
}

/// Removes and returns a resource that can become a member of a new parent with this tag.
fn take_top_level(store: &mut Store, id: &SpannedText, parent: &str) -> Outcome<Element> {
    let tag = store.find(id)?.tag();
    if let Some(parent) = store.parent(id.text()) {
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
    let fits = tag == "primitive" || (tag == "group" && matches!(parent, "clone" | "master"));
    let taken = fits.then(|| store.take_top_level(id.text())).flatten();
    taken.map_or_else(|| missing("primitive", id), Ok)
}

fn check_member(store: &Store, group: &SpannedText, member: &SpannedText) -> Outcome {
    match store.parent(member.text()) {
        Some(it) if it.tag() == "group" && it.effective_id() == group.text() => Ok(()),
        _ => missing("group member", member),
    }
}

fn object<'s>(store: &'s mut Store, id: &SpannedText) -> Outcome<&'s mut Element> {
    store
        .object(id.text())
        .map_or_else(|| missing("object", id), Ok)
}

/// Deletes an object. Does nothing if an earlier deletion in the same command removed it. A group or clone leaves its members
/// behind, and the first member inherits its constraints.
fn delete(store: &mut Store, id: &SpannedText) -> Outcome {
    let name = id.text();
    if store.find(id).is_ok_and(|it| it.tag() == "bundle") {
        return unsupported(id.span());
    }

    if let Some(parent) = store
        .parent(name)
        .filter(|it| tree::members(it).count() == 1)
    {
        let parent = tree::id_at(parent, id);
        delete(store, &parent)?;
    }
    let Some(mut resource) = store.take_anywhere(name) else {
        store.remove_object(name);
        return Ok(());
    };

    let members = resource.extract_if(tree::is_resource);
    if let Some(heir) = members.first() {
        store.redirect_constraints(name, heir.effective_id(), |tag| tag != "resource_ref");
    }

    for member in members {
        store.add(member);
    }

    let is_reference =
        |it: &Element| matches!(it.tag(), "resource_ref" | "obj_ref") && it.effective_id() == name;
    store.retain_constraints(name, |constraint| {
        if tree::take(constraint, &is_reference).is_none() {
            return REFERENCES
                .iter()
                .all(|it| constraint.text(it) != Some(name));
        }

        constraint.extract_if(|set| set.tag() == "resource_set" && set.is_empty());
        let needed = if matches!(constraint.tag(), "rsc_location" | "rsc_ticket") {
            1
        } else {
            2
        };
        tree::section(constraint, "resource_set").count() >= needed
    });
    if let Some(tags) = store.existing_section("tags") {
        tags.elements_mut()
            .for_each(|tag| drop(tag.extract_if(is_reference)));
        tags.extract_if(Element::is_empty);
    }
    Ok(())
}

/// Moves the constraints of the members to their new parent, as crm does, and removes those between the parent and itself.
pub(in crate::readers) fn move_constraints(
    store: &mut Store,
    parent: &Element,
    members: &[SpannedText],
) -> Outcome {
    let Some(id) = parent.value("id").filter(|_| !members.is_empty()) else {
        return Ok(());
    };
    for member in members {
        store.redirect_constraints(member.text(), id.text(), |_| true);
    }

    let mut is_in_set_twice = false;
    store.retain_constraints(id.text(), |constraint| {
        let members = tree::section(constraint, "resource_set");
        let in_sets = members.filter(|it| it.effective_id() == id.text()).count();
        is_in_set_twice |= in_sets > 1;
        let references = REFERENCES
            .iter()
            .filter(|it| constraint.text(it) == Some(id.text()));
        references.count() + in_sets <= 1
    });
    if is_in_set_twice {
        return refuse(
            id.span(),
            "crm rewrites a resource set that has several of the members",
            USE_A_COPY,
        );
    }
    Ok(())
}

/// Applies `set ID.NAME VALUE` or `set ID.OPERATION[.INTERVAL].NAME VALUE`.
fn set(store: &mut Store, path: &SpannedText, value: &SpannedText) -> Outcome {
    let Some((id, rest)) = path.split_once('.') else {
        return unsupported(path.span());
    };

    let parts: Vec<_> = rest.text().split('.').collect();
    let is_operation = |it: &Element, name| it.tag() == "op" && it.text("name") == Some(name);
    let is_target = |element: &Element| match parts[..] {
        [name] => element.tag() == "nvpair" && element.text("name") == Some(name),
        [name, _] => is_operation(element, name),
        [name, interval, _] => {
            element.tag() == "op"
                && element.effective_id() == format!("{}-{name}-{interval}", id.text())
        }
        _ => false,
    };
    let attribute = match parts[..] {
        [_, .., name] => name,
        _ => "value",
    };
    let object = object(store, &id)?;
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
