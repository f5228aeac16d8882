//! Assertions about text. Each prints the whole text if it fails, or the whole result of a program.

use crate::run::RunOutput;

/// Assertions about a text, such as `report.assert_has("no fence device")`.
pub trait Assertions {
    /// Asserts that the text contains `part`.
    fn assert_has(&self, part: &str);
    /// Asserts that the text does not contain `part`.
    fn assert_lacks(&self, part: &str);
    /// Asserts that the text starts with `start`.
    fn assert_starts(&self, start: &str);
    /// Asserts that the text ends with `end`.
    fn assert_ends(&self, end: &str);
}

impl Assertions for str {
    #[track_caller]
    fn assert_has(&self, part: &str) {
        assert!(self.contains(part), "{part:?} is missing in:\n{self}");
    }

    #[track_caller]
    fn assert_lacks(&self, part: &str) {
        assert!(!self.contains(part), "{part:?} is in:\n{self}");
    }

    #[track_caller]
    fn assert_starts(&self, start: &str) {
        assert!(self.starts_with(start), "{start:?} does not start:\n{self}");
    }

    #[track_caller]
    fn assert_ends(&self, end: &str) {
        assert!(self.ends_with(end), "{end:?} does not end:\n{self}");
    }
}

#[expect(clippy::missing_panics_doc, reason = "each is an assertion")]
impl RunOutput {
    /// Asserts that stdout contains `part`.
    #[track_caller]
    pub fn assert_stdout_has(&self, part: &str) {
        assert!(
            self.stdout.contains(part),
            "stdout lacks {part:?}: {self:?}"
        );
    }

    /// Asserts that stdout does not contain `part`.
    #[track_caller]
    pub fn assert_stdout_lacks(&self, part: &str) {
        assert!(!self.stdout.contains(part), "stdout has {part:?}: {self:?}");
    }

    /// Asserts that stderr contains `part`.
    #[track_caller]
    pub fn assert_stderr_has(&self, part: &str) {
        assert!(
            self.stderr.contains(part),
            "stderr lacks {part:?}: {self:?}"
        );
    }

    /// Asserts that stderr does not contain `part`.
    #[track_caller]
    pub fn assert_stderr_lacks(&self, part: &str) {
        assert!(!self.stderr.contains(part), "stderr has {part:?}: {self:?}");
    }
}
