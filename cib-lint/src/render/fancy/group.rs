//! Findings that say the same of different objects: people read one of them, and where the others are.

use std::hash::Hash;
use std::iter;

use foldhash::HashMap;
use memchr::memchr_iter;

use crate::report::{Report, ReportedFinding, help};

/// So many findings that differ in one name are worth a list of places.
const FEWEST: usize = 3;
/// Nobody reads so many that differ in nothing but names, although a list cannot show all of these.
const FLOOD: usize = 50;

/// A finding that is shown, and those that say the same.
pub(crate) struct Alike<'r> {
    pub(crate) first: Found<'r>,
    pub(crate) others: Vec<Found<'r>>,
}

/// A finding of a report.
#[derive(Clone, Copy)]
pub(crate) struct Found<'r> {
    /// The file that it is in, by its place in the report.
    pub(crate) home: usize,
    pub(crate) finding: &'r ReportedFinding,
}

impl<'r> Found<'r> {
    /// The first name that the message has and that of the other has not in its place, else its first name.
    pub(crate) fn name_beside(self, other: Self) -> &'r str {
        let names = |it: Self| it.finding.message.split('`').skip(1).step_by(2);
        let mut pairs = names(self).zip(names(other));
        let differing = pairs.find_map(|(own, other)| (own != other).then_some(own));
        differing.or(names(self).next()).unwrap_or_default()
    }
}

/// The findings of a report in their order, those that say the same as one.
pub(crate) fn alike(report: &Report) -> Vec<Alike<'_>> {
    let files = report.files.iter().enumerate();
    let each = files.flat_map(|(home, file)| {
        file.findings.iter().map(move |finding| Alike {
            first: Found { home, finding },
            others: Vec::new(),
        })
    });
    let groups = joined(each.collect(), FEWEST, without_first_name);
    joined(groups, FLOOD, without_names)
}

/// Where at least so many groups have the same key, the first of them takes the others in.
fn joined<'r, K: Hash + Eq>(
    groups: Vec<Alike<'r>>,
    fewest: usize,
    key: fn(&'r ReportedFinding) -> Option<K>,
) -> Vec<Alike<'r>> {
    if groups.len() < fewest {
        return groups;
    }
    // For each group the first that has its key, and for that one how many have it.
    let mut first_with = HashMap::default();
    let mut firsts = Vec::with_capacity(groups.len());
    let mut counts = vec![0; groups.len()];
    for (at, group) in groups.iter().enumerate() {
        let first = key(group.first.finding).map_or(at, |key| *first_with.entry(key).or_insert(at));
        firsts.push(first);
        counts[first] += 1;
    }
    let mut kept: Vec<Option<Alike<'r>>> = groups.into_iter().map(Some).collect();
    for (at, first) in firsts.into_iter().enumerate() {
        if first < at
            && counts[first] >= fewest
            && let Some(group) = kept[at].take()
            && let Some(first) = &mut kept[first]
        {
            let members = iter::once(group.first).chain(group.others);
            first.others.extend(members);
        }
    }
    kept.into_iter().flatten().collect()
}

/// The rule, the message around its first name, and the help without that name.
fn without_first_name(finding: &ReportedFinding) -> Option<([&str; 3], String)> {
    let (before, rest) = finding.message.split_once('`')?;
    let (name, after) = rest.split_once('`')?;
    let help = without(help(finding), |it| it == name);
    Some(([finding.rule.id, before, after], help))
}

/// The rule, the severity, and the message and the help without any name.
fn without_names(finding: &ReportedFinding) -> Option<([&str; 2], [String; 2])> {
    let texts = [&finding.message, help(finding)].map(|text| without(text, |_| true));
    let kind = [finding.rule.id, finding.severity.name()];
    finding.message.contains('`').then_some((kind, texts))
}

fn help(finding: &ReportedFinding) -> &str {
    help::split(finding.help.as_deref().unwrap_or_default()).0
}

/// A text with nothing between the backticks of some names.
fn without(text: &str, is_left_out: impl Fn(&str) -> bool) -> String {
    let mut kept = String::with_capacity(text.len());
    let mut backticks = memchr_iter(b'`', text.as_bytes());
    let mut from = 0;
    while let Some((open, close)) = backticks.next().zip(backticks.next()) {
        if is_left_out(&text[open + 1..close]) {
            kept.push_str(&text[from..=open]);
            from = close;
        }
    }
    kept + &text[from..]
}
