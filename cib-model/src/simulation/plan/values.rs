//! Changes single values and operations of an element, and leaves the others with their ids and spelling.

use super::tree::Tree;
use crate::cluster::BOOTSTRAP_OPTIONS;
use crate::cluster::objects::values::{current_name, operation_key};
use crate::value::{Duration, Scalar as _};

fn is_pair(pair: &Tree, name: &str) -> bool {
    pair.tag == "nvpair"
        && pair
            .get("name")
            .is_some_and(|own| own == name || current_name(own) == name)
}

fn is_conditional(set: &Tree) -> bool {
    set.children_named("rule").next().is_some()
}

/// Returns the nvsets with this tag that have a name, without their other pairs.
fn sets_with(owner: &Tree, tag: &str, name: &str) -> Vec<Tree> {
    let mut sets: Vec<_> = owner.children_named(tag).cloned().collect();
    sets.retain_mut(|set| {
        set.children
            .retain(|child| child.tag == "rule" || is_pair(child, name));
        set.children_named("nvpair").next().is_some()
    });
    sets
}

/// Gives `owner` the value that `wanted` has. Unless that depends on rules, it is `value`.
pub(super) fn copy_value(
    owner: &mut Tree,
    wanted: &Tree,
    tag: &str,
    name: &str,
    value: Option<&str>,
) {
    let sets = sets_with(wanted, tag, name);
    if sets.iter().any(is_conditional) {
        set_value(owner, tag, name, None);
        owner.children.extend(sets);
    } else {
        set_value(owner, tag, name, value);
    }
}

/// Sets or removes an unconditional value in the nvsets with this tag.
pub(super) fn set_value(owner: &mut Tree, tag: &str, name: &str, value: Option<&str>) {
    let mut is_set = false;
    owner.children.retain_mut(|set| {
        if set.tag != tag || !set.children.iter().any(|pair| is_pair(pair, name)) {
            return true;
        }

        if value.is_none() || is_conditional(set) {
            set.children.retain(|pair| !is_pair(pair, name));
        }

        for pair in set.children.iter_mut().filter(|pair| is_pair(pair, name)) {
            pair.set("value", value);
            is_set = true;
        }
        !is_conditional(set) || set.children_named("nvpair").next().is_some()
    });
    if is_set || value.is_none() {
        return;
    }

    let is_options = owner.tag == "crm_config";
    // Other sets of cluster properties belong to agents.
    let fits = |set: &Tree| {
        set.tag == tag
            && !is_conditional(set)
            && set.get("id-ref").is_none()
            && (!is_options || set.id() == BOOTSTRAP_OPTIONS)
    };
    let at = owner.children.iter().position(fits).unwrap_or_else(|| {
        let id = match (&*owner.tag, tag) {
            ("crm_config", _) => BOOTSTRAP_OPTIONS.to_owned(),
            ("node", "instance_attributes") => format!("nodes-{}", owner.id()),
            ("node", _) => format!("nodes-{}-{tag}", owner.id()),
            (section, _) => format!("{}-{tag}", owner.get("id").unwrap_or(section)),
        };
        // The first set wins over a shared one.
        let at = owner
            .children
            .iter()
            .position(|set| set.tag == tag)
            .unwrap_or(owner.children.len());
        owner.children.insert(at, Tree::new(tag, &id));
        at
    });
    let set = &mut owner.children[at];
    let mut pair = Tree::new("nvpair", &format!("{}-{name}", set.id()));
    pair.set("name", Some(name));
    pair.set("value", value);
    set.children.push(pair);
}

fn interval(op: &Tree) -> Option<String> {
    let duration = Duration::read(op.get("interval").unwrap_or("0")).ok()?;
    Some(duration.to_string())
}

/// Gives the operations of `owner` the descriptions that they have in `wanted`.
pub(super) fn copy_descriptions(owner: &mut Tree, wanted: &Tree) {
    let key = |op: &Tree| {
        (
            op.get("name").map(|it| operation_key(it, op.get("role"))),
            interval(op),
        )
    };
    for op in &mut owner.section("operations").children {
        let mut new = wanted.children_named("operations").flat_map(Tree::elements);
        if let Some(new) = new.find(|new| key(new) == key(op)) {
            op.set("description", new.get("description"));
        }
    }
}

/// Gives `owner` the operations that `wanted` has for one name and role.
pub(super) fn copy_operations(owner: &mut Tree, wanted: &Tree, key: &str) {
    let has_key = |op: &Tree| {
        op.get("name")
            .is_some_and(|name| operation_key(name, op.get("role")) == key)
    };
    let mut new: Vec<_> = wanted
        .children_named("operations")
        .flat_map(|list| &list.children)
        .filter(|op| has_key(op))
        .cloned()
        .collect();
    let operations = &mut owner.section("operations").children;
    let is_single = new.len() == 1 && operations.iter().filter(|op| has_key(op)).count() == 1;
    operations.retain_mut(|old| {
        if !has_key(old) {
            return true;
        }
        let Some(at) = new
            .iter()
            .position(|op| is_single || interval(op) == interval(old))
        else {
            return false;
        };

        let mut op = new.remove(at);
        if interval(&op) == interval(old) {
            op.set("interval", old.get("interval"));
        }
        op.set("id", old.get("id"));
        op.set("role", old.get("role"));
        // pcs does not print it, so it is a property of its own.
        op.set("description", old.get("description"));
        op.is_new = false;
        *old = op;
        true
    });
    operations.append(&mut new);
}
