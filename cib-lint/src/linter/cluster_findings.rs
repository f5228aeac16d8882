//! The findings about one cluster while the linter still works on them.

use super::Diagnostics;
use super::diagnostic::Diagnostic;

/// The findings about one cluster.
#[derive(Default)]
pub(super) struct ClusterFindings {
    /// One list for each selected rule, in their order.
    pub(super) by_rule: Vec<Diagnostics>,
    /// The findings of the core rules that are not selected.
    pub(super) ignored: Diagnostics,
    /// The findings that no rule of the catalogue computes, such as those of a team's own checks.
    pub(super) other: Diagnostics,
}

impl ClusterFindings {
    pub(super) fn iter_mut(&mut self) -> impl Iterator<Item = &mut Diagnostic> {
        let lists = self.by_rule.iter_mut();
        lists.chain([&mut self.ignored, &mut self.other]).flatten()
    }

    pub(super) fn len(&self) -> usize {
        self.by_rule.iter().map(Vec::len).sum::<usize>() + self.ignored.len() + self.other.len()
    }

    pub(super) fn into_iter(self) -> impl Iterator<Item = Diagnostic> {
        let lists = self.by_rule.into_iter();
        lists.chain([self.ignored, self.other]).flatten()
    }
}

impl From<Diagnostics> for ClusterFindings {
    fn from(other: Diagnostics) -> Self {
        Self {
            other,
            ..Self::default()
        }
    }
}
