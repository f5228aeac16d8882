//! Mutations of values, IDs and references.

use super::{Mutation, Mutator};
use crate::schema_differential::document::ROOT;

pub(crate) const MUTATIONS: &[Mutation] = &[
    ("a value replaced", replace),
    ("a reference or ID replaced", replace_reference),
    ("blanks around a value", add_blanks),
    ("a value in other case", change_case),
    ("a value of some enumeration", take_word),
    ("a sign or zeros before a value", prefix),
    ("something behind a value", suffix),
    ("a character written as a reference", refer_to_character),
    ("the value of another attribute", take_value),
    ("an ID used twice", repeat_id),
    ("a dangling reference", dangle),
    ("a reference to an id in status", refer_to_status),
    ("a reference to what is a reference", refer_to_reference),
    ("another schema named", relabel),
];

const BLANKS: &[&str] = &[
    " ", "  ", "&#9;", "\t", "&#10;", "\n", "&#13;", "\u{a0}", "\u{2003}", "\u{3000}", "\u{feff}",
    "\u{85}",
];

/// Edge cases for numbers, scores, booleans and names.
const EDGES: &[&str] = &[
    "",
    " ",
    "0",
    "-0",
    "+0",
    "--1",
    "+-1",
    "+",
    "-",
    "1.0",
    "1.",
    ".5",
    "1e3",
    "0x10",
    "1 2",
    "00",
    "-00001",
    "999999999999999999999999",
    "9999999999999999999999999",
    "-9999999999999999999999999",
    "000000000000000000000000000000001",
    "2147483648",
    "18446744073709551616",
    "1000000",
    "1000001",
    "10",
    "9",
    "INFINITY",
    "+INFINITY",
    "-INFINITY",
    "INFINITY ",
    "infinity",
    "Infinity",
    "INF",
    "-INF",
    "NaN",
    "- INFINITY",
    "true",
    "TRUE",
    "True",
    "yes",
    "on",
    "1s",
    "٣",
    "１",
    "৩",
    "²",
    "a",
    "_",
    ":",
    "a:b",
    ":a",
    "a:",
    "-a",
    ".a",
    "9a",
    "a b",
    "a.b-c_d",
    "a·",
    "·a",
    "ä",
    "Ω",
    "名",
    "\u{301}a",
    "a\u{301}",
    "a\u{203f}b",
    "\u{203f}a",
    "a\u{a0}",
    "ªa",
    "a×b",
    "÷",
    "\u{37e}",
    "\u{2160}",
    "𐐀",
    "a𐐀",
    "\u{f0000}",
    "a&#x10FFFF;",
    "a/b",
    "a,b",
    "a,,b",
    ",a",
    "a,",
    "a, b",
    "é,b",
    "80-90",
    "٣-4",
    "--",
    "a&amp;b",
    "&lt;",
    "&quot;",
    "$",
    "(a)",
    "a|b",
];

fn replace(mutator: &mut Mutator<'_>) -> Option<()> {
    let value = *mutator.random.pick(EDGES);
    set(mutator, |_| value.to_owned())
}

fn replace_reference(mutator: &mut Mutator<'_>) -> Option<()> {
    let value = *mutator.random.pick(EDGES);
    set_reference(mutator, value.to_owned())
}

fn add_blanks(mutator: &mut Mutator<'_>) -> Option<()> {
    let (before, behind) = (*mutator.random.pick(BLANKS), *mutator.random.pick(BLANKS));
    match mutator.random.below(3) {
        0 => set(mutator, |value| format!("{before}{value}")),
        1 => set(mutator, |value| format!("{value}{behind}")),
        _ => set(mutator, |value| format!("{before}{value}{behind}")),
    }
}

fn change_case(mutator: &mut Mutator<'_>) -> Option<()> {
    match mutator.random.below(2) {
        // Skip values with escapes, because entity names are case-sensitive.
        0 => set(mutator, |value| {
            if value.contains('&') {
                value.to_owned()
            } else {
                value.to_uppercase()
            }
        }),
        _ => set(mutator, |value| {
            if value.contains('&') {
                value.to_owned()
            } else {
                value.to_lowercase()
            }
        }),
    }
}

fn take_word(mutator: &mut Mutator<'_>) -> Option<()> {
    let word = mutator.random.pick(&mutator.words.values).clone();
    set(mutator, |_| word)
}

fn prefix(mutator: &mut Mutator<'_>) -> Option<()> {
    let prefix = *mutator
        .random
        .pick(&["+", "-", "0", "000", "+0", "-0", "1", "_", "."]);
    set(mutator, |value| format!("{prefix}{value}"))
}

fn suffix(mutator: &mut Mutator<'_>) -> Option<()> {
    let suffix = *mutator.random.pick(&[
        "0",
        ".0",
        "s",
        "%",
        "x",
        ":",
        ":x",
        "000000000000000000000000",
        "ä",
        "-",
        ",",
    ]);
    set(mutator, |value| format!("{value}{suffix}"))
}

fn refer_to_character(mutator: &mut Mutator<'_>) -> Option<()> {
    set(mutator, |value| match value.chars().next() {
        Some(first) if first != '&' => {
            format!("&#x{:x};{}", u32::from(first), &value[first.len_utf8()..])
        }
        _ => value.to_owned(),
    })
}

fn take_value(mutator: &mut Mutator<'_>) -> Option<()> {
    let (element, at) = mutator.attribute()?;
    let value = mutator.document.element(element).attributes[at].1.clone();
    set(mutator, |_| value)
}

fn repeat_id(mutator: &mut Mutator<'_>) -> Option<()> {
    let elements = mutator.document.subtree(ROOT);
    let value = some_value(mutator, &elements, &["id"])?;
    let (element, at) = mutator.attribute()?;
    let (name, old) = &mut mutator.document.at(element).attributes[at];
    if name != "id" || *old == value {
        return None;
    }
    *old = value;
    Some(())
}

fn dangle(mutator: &mut Mutator<'_>) -> Option<()> {
    set_reference(mutator, "nowhere".to_owned())
}

fn refer_to_status(mutator: &mut Mutator<'_>) -> Option<()> {
    let mut children = mutator.document.children(ROOT).into_iter();
    let status = children.find(|child| mutator.document.element(*child).tag == "status")?;
    let elements = mutator.document.subtree(status);
    let value = some_value(mutator, &elements, &["id"])?;
    set_reference(mutator, value)
}

fn refer_to_reference(mutator: &mut Mutator<'_>) -> Option<()> {
    let elements = mutator.document.subtree_except(ROOT, "status");
    let name = mutator.random.pick(&mutator.words.references).clone();
    let value = some_value(mutator, &elements, &[&name])?;
    set_reference(mutator, value)
}

fn relabel(mutator: &mut Mutator<'_>) -> Option<()> {
    let label = *mutator.random.pick(&[
        "none",
        "pacemaker-0.6",
        "transitional-0.6",
        "pacemaker-0.7",
        "pacemaker-1.0",
        "pacemaker-1.1",
        "pacemaker-1.2",
        "pacemaker-2.10",
        "pacemaker-3.9",
        "pacemaker-next",
        "",
        " none",
        "none ",
        "Pacemaker-3.0",
        "pacemaker-3",
        "pacemaker-9.9",
        "unknown",
    ]);
    let root = mutator.document.at(ROOT);
    let is_other = root.value("validate-with") != Some(label);
    root.set("validate-with", label);
    is_other.then_some(())
}

fn set(mutator: &mut Mutator<'_>, change: impl FnOnce(&str) -> String) -> Option<()> {
    let (element, at) = mutator.attribute()?;
    let (name, value) = &mut mutator.document.at(element).attributes[at];
    let new = change(value);
    // Leave `validate-with` to `relabel`: the installed Pacemaker determines which schemas exist.
    if new == *value || name == "validate-with" {
        return None;
    }
    *value = new;
    Some(())
}

/// Sets an attribute that is an ID or an IDREF on some element.
fn set_reference(mutator: &mut Mutator<'_>, value: String) -> Option<()> {
    let (element, at) = mutator.attribute()?;
    let (name, old) = &mut mutator.document.at(element).attributes[at];
    if !mutator.words.references.contains(name) || *old == value {
        return None;
    }
    *old = value;
    Some(())
}

fn some_value(mutator: &mut Mutator<'_>, elements: &[usize], names: &[&str]) -> Option<String> {
    let values = mutator
        .document
        .values(elements, |name| names.contains(&name));
    let values: Vec<String> = values.map(str::to_owned).collect();
    mutator.random.pick_any(&values)
}
