//! Groups findings that differ only in object names, so that one is shown and the others are listed.

use std::hash::Hash;
use std::iter;

use foldhash::HashMap;
use memchr::memchr_iter;

use crate::report::{Report, ReportedFinding, help};

/// The minimum size of a group of findings that differ only in their first name.
const MIN_GROUP_SIZE: usize = 3;
/// The minimum size of a group of findings that differ in several names. It is higher because the list shows only one
/// name each.
const MIN_LOOSE_GROUP_SIZE: usize = 50;

/// A finding that is shown in full, and the similar ones that are only listed.
pub(crate) struct FindingGroup<'r> {
    pub(crate) first: FileFinding<'r>,
    pub(crate) others: Vec<FileFinding<'r>>,
}

/// A finding and the index of its file.
#[derive(Clone, Copy)]
pub(crate) struct FileFinding<'r> {
    /// The index of its file in the report.
    pub(crate) file_index: usize,
    pub(crate) finding: &'r ReportedFinding,
}

impl<'r> FileFinding<'r> {
    /// Returns the first name in the message that differs from the other finding's, else the first name.
    pub(crate) fn distinguishing_name(self, other: Self) -> &'r str {
        let names = |it: Self| it.finding.message.split('`').skip(1).step_by(2);
        let mut pairs = names(self).zip(names(other));
        let differing = pairs.find_map(|(own, other)| (own != other).then_some(own));
        differing.or(names(self).next()).unwrap_or_default()
    }
}

/// Returns the findings of a report in order, with similar ones grouped.
pub(crate) fn group_similar(report: &Report) -> Vec<FindingGroup<'_>> {
    let files = report.files.iter().enumerate();
    let each = files.flat_map(|(file_index, file)| {
        file.findings.iter().map(move |finding| FindingGroup {
            first: FileFinding {
                file_index,
                finding,
            },
            others: Vec::new(),
        })
    });
    let groups = merge_by_key(each.collect(), MIN_GROUP_SIZE, key_without_first_name);
    merge_by_key(groups, MIN_LOOSE_GROUP_SIZE, key_without_names)
}

/// Merges groups with the same key into the first of them, if there are at least `min_size`.
fn merge_by_key<'r, K: Hash + Eq>(
    groups: Vec<FindingGroup<'r>>,
    min_size: usize,
    key: fn(&'r ReportedFinding) -> Option<K>,
) -> Vec<FindingGroup<'r>> {
    if groups.len() < min_size {
        return groups;
    }
    // For each group, find the first one with its key, and count the groups for each such first one.
    let mut first_with = HashMap::default();
    let mut firsts = Vec::with_capacity(groups.len());
    let mut counts = vec![0; groups.len()];
    for (at, group) in groups.iter().enumerate() {
        let first = key(group.first.finding).map_or(at, |key| *first_with.entry(key).or_insert(at));
        firsts.push(first);
        counts[first] += 1;
    }
    let mut kept: Vec<Option<FindingGroup<'r>>> = groups.into_iter().map(Some).collect();
    for (at, first) in firsts.into_iter().enumerate() {
        if first < at
            && counts[first] >= min_size
            && let Some(group) = kept[at].take()
            && let Some(first) = &mut kept[first]
        {
            let members = iter::once(group.first).chain(group.others);
            first.others.extend(members);
        }
    }
    kept.into_iter().flatten().collect()
}

/// Returns a grouping key: the rule, and the message and help without the message's first name.
fn key_without_first_name(finding: &ReportedFinding) -> Option<([&str; 3], String)> {
    let (before, rest) = finding.message.split_once('`')?;
    let (name, after) = rest.split_once('`')?;
    let help = strip_names(help(finding), |it| it == name);
    Some(([finding.rule.id, before, after], help))
}

/// Returns a grouping key: the rule, the severity, and the message and help without any names.
fn key_without_names(finding: &ReportedFinding) -> Option<([&str; 2], [String; 2])> {
    let texts = [&finding.message, help(finding)].map(|text| strip_names(text, |_| true));
    let kind = [finding.rule.id, finding.severity.name()];
    finding.message.contains('`').then_some((kind, texts))
}

fn help(finding: &ReportedFinding) -> &str {
    help::split(finding.help.as_deref().unwrap_or_default()).0
}

/// Removes the matching names from a text, and keeps their backticks.
fn strip_names(text: &str, is_left_out: impl Fn(&str) -> bool) -> String {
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
