//! Mutations that drop, add, rename, move, duplicate and swap elements and attributes.

use super::{Mutation, Mutator};
use crate::schema_differential::document::Content;

pub(crate) const MUTATIONS: &[Mutation] = &[
    ("an element dropped", drop_element),
    ("an element added", add_element),
    ("an element copied elsewhere", copy_element),
    ("an element renamed", rename_element),
    ("an element moved", move_element),
    ("an element duplicated", duplicate_element),
    ("an element duplicated with new ids", duplicate_with_new_ids),
    ("two elements swapped", swap_elements),
    ("an attribute dropped", drop_attribute),
    ("an attribute added", add_attribute),
    ("an attribute renamed", rename_attribute),
    ("an attribute moved", move_attribute),
    ("two attributes swapped", swap_attributes),
];

fn drop_element(mutator: &mut Mutator<'_>) -> Option<()> {
    let child = mutator.child()?;
    mutator.document.detach(child);
    Some(())
}

fn add_element(mutator: &mut Mutator<'_>) -> Option<()> {
    let parent = mutator.child()?;
    let tag = mutator.tag();
    let child = mutator.document.add(&tag);
    for _ in 0..mutator.random.below(3) {
        let name = mutator.attribute_name();
        let value = mutator.random.pick(&mutator.words.values).clone();
        mutator.document.at(child).set(&name, value);
    }
    if mutator.random.once_in(2) {
        mutator.document.at(child).set("id", "added");
    }
    insert(mutator, parent, child);
    Some(())
}

fn copy_element(mutator: &mut Mutator<'_>) -> Option<()> {
    let child = mutator.child()?;
    let copy = mutator.document.copy(child);
    if mutator.random.once_in(2) {
        rename_ids(mutator, copy);
    }
    let parent = mutator.element();
    insert(mutator, parent, copy);
    Some(())
}

fn rename_element(mutator: &mut Mutator<'_>) -> Option<()> {
    let child = mutator.child()?;
    mutator.document.at(child).tag = mutator.tag();
    Some(())
}

fn move_element(mutator: &mut Mutator<'_>) -> Option<()> {
    let child = mutator.child()?;
    mutator.document.detach(child);
    let parent = mutator.element();
    insert(mutator, parent, child);
    Some(())
}

fn duplicate_element(mutator: &mut Mutator<'_>) -> Option<()> {
    let child = mutator.child()?;
    let copy = mutator.document.copy(child);
    let (parent, at) = mutator.document.position_in_parent(child)?;
    let content = &mut mutator.document.at(parent).content;
    content.insert(at, Content::Child(copy));
    Some(())
}

fn duplicate_with_new_ids(mutator: &mut Mutator<'_>) -> Option<()> {
    let child = mutator.child()?;
    let copy = mutator.document.copy(child);
    rename_ids(mutator, copy);
    let (parent, _) = mutator.document.position_in_parent(child)?;
    insert(mutator, parent, copy);
    Some(())
}

fn swap_elements(mutator: &mut Mutator<'_>) -> Option<()> {
    let parent = mutator.element();
    let last = mutator.document.element(parent).content.len();
    let places: Vec<usize> = (0..last).collect();
    let (one, other) = (
        mutator.random.pick_any(&places)?,
        mutator.random.pick_any(&places)?,
    );
    mutator.document.at(parent).content.swap(one, other);
    (one != other).then_some(())
}

fn drop_attribute(mutator: &mut Mutator<'_>) -> Option<()> {
    let (element, at) = mutator.attribute()?;
    mutator.document.at(element).attributes.remove(at);
    Some(())
}

fn add_attribute(mutator: &mut Mutator<'_>) -> Option<()> {
    let element = mutator.element();
    let name = mutator.attribute_name();
    if mutator.document.element(element).value(&name).is_some() {
        return None;
    }
    let value = mutator.random.pick(&mutator.words.values).clone();
    mutator.document.at(element).set(&name, value);
    Some(())
}

fn rename_attribute(mutator: &mut Mutator<'_>) -> Option<()> {
    let (element, at) = mutator.attribute()?;
    let name = mutator.attribute_name();
    if mutator.document.element(element).value(&name).is_some() {
        return None;
    }
    mutator.document.at(element).attributes[at].0 = name;
    Some(())
}

fn move_attribute(mutator: &mut Mutator<'_>) -> Option<()> {
    let (from, at) = mutator.attribute()?;
    let (name, value) = mutator.document.at(from).attributes.remove(at);
    let to = mutator.element();
    mutator.document.at(to).set(&name, value);
    Some(())
}

fn swap_attributes(mutator: &mut Mutator<'_>) -> Option<()> {
    let (element, one) = mutator.attribute()?;
    let attributes = &mut mutator.document.at(element).attributes;
    let other = mutator.random.below(attributes.len());
    attributes.swap(one, other);
    (one != other).then_some(())
}

fn insert(mutator: &mut Mutator<'_>, parent: usize, child: usize) {
    let at = mutator.pick_position(parent);
    let content = &mut mutator.document.at(parent).content;
    content.insert(at, Content::Child(child));
}

/// Appends a letter to all ids in a subtree.
fn rename_ids(mutator: &mut Mutator<'_>, top: usize) {
    for element in mutator.document.subtree(top) {
        for (name, value) in &mut mutator.document.at(element).attributes {
            if name == "id" {
                value.push('x');
            }
        }
    }
}
