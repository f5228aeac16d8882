//! Finds the allows that cover a finding, without trying all of them.

use cib_model::internal::StableSort as _;
use cib_rules::finding::Affected;
use cib_rules::{Rule, Subject};
use foldhash::HashMap;

use crate::linter::allow::{Allow, CommentAllow};
use crate::report::ReportedFinding;

/// The allows of the settings, by rule and subject.
#[derive(Default)]
pub(super) struct SettingsIndex<'c> {
    /// Every allow, by rule and literal subject.
    exact: HashMap<(&'c str, &'c str), Vec<(usize, &'c Allow)>>,
    /// The allows whose subject has wildcards, by rule.
    patterns: HashMap<&'c str, Vec<(usize, &'c Allow)>>,
}

impl<'c> SettingsIndex<'c> {
    /// Indexes some of the allows, each with its position among all.
    pub(super) fn new(allows: impl Iterator<Item = (usize, &'c Allow)>) -> Self {
        let mut index = Self::default();
        for (at, allow) in allows {
            let rule = allow.rule.original_id();
            let subject = allow.subject.as_str();
            index
                .exact
                .entry((rule, subject))
                .or_default()
                .push((at, allow));
            if subject.contains(['*', '?', '[']) {
                index.patterns.entry(rule).or_default().push((at, allow));
            }
        }
        index
    }

    /// Returns the indexes of the allows that cover a rule for a subject, in no particular order.
    pub(super) fn covering(&self, rule: &Rule, subject: &Subject) -> Vec<usize> {
        let exact = self.exact.get(&(rule.original_id(), &*subject.id));
        let patterns = self.patterns.get(rule.original_id());
        let all = exact.into_iter().chain(patterns).flatten();
        let covering = all.filter(|(_, allow)| allow.covers(rule, subject));
        covering.map(|(at, _)| *at).collect()
    }

    /// Returns the allows that name the subject of a finding, or the resource of its operation.
    pub(super) fn covering_subject(&self, finding: &ReportedFinding) -> Vec<usize> {
        let mut covering = self.covering(finding.rule, &finding.subject);
        if let Some(owner) = finding.owner.as_deref() {
            covering.extend(self.covering(finding.rule, &Subject::new("primitive", owner)));
        }
        covering
    }

    /// Returns the allows that name one object of a finding.
    pub(super) fn covering_object(&self, rule: &Rule, affected: &Affected) -> Vec<usize> {
        let names = affected.aliases.iter().chain([&affected.object.id]);
        let subjects = names.map(|name| Subject::new(affected.object.kind, name));
        subjects
            .flat_map(|subject| self.covering(rule, &subject))
            .collect()
    }
}

/// A sweep over the allow comments of a file. Findings must be passed in span order.
pub(super) struct CommentSweep<'c> {
    comments: &'c [CommentAllow],
    /// The comments whose elements start after the last finding, in reverse order.
    ahead: Vec<usize>,
    /// The comments whose elements contain the start of the last finding.
    open: Vec<usize>,
}

impl<'c> CommentSweep<'c> {
    pub(super) fn new(comments: &'c [CommentAllow]) -> Self {
        let mut ahead: Vec<_> = (0..comments.len()).collect();
        ahead.stable_sort_by_key(|at| std::cmp::Reverse(comments[*at].covers.start()));
        Self {
            comments,
            ahead,
            open: Vec::new(),
        }
    }

    /// Returns the indexes of the comments that cover the next finding, in no particular order.
    pub(super) fn covering(&mut self, finding: &ReportedFinding) -> Vec<usize> {
        let comments = self.comments;
        let span = finding.primary.span;
        let has_started = |at: &mut usize| comments[*at].covers.start() <= span.start();
        while let Some(at) = self.ahead.pop_if(has_started) {
            self.open.push(at);
        }
        self.open
            .retain(|at| span.start() <= comments[*at].covers.end());
        let open = self.open.iter().copied();
        open.filter(|at| {
            let comment = &comments[*at];
            comment.rule.covers(finding.rule) && span.end() <= comment.covers.end()
        })
        .collect()
    }
}
