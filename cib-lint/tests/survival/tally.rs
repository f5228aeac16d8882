//! Grades the answers of cib-lint, and counts the grades.

use std::collections::BTreeMap;
use std::fmt;

/// A question that the commands answer. The order is that of the table.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Question {
    Lint,
    Check(&'static str),
    RaceFinding,
    LaterFinding,
    FencingOutcome,
    FencingVerdict,
    FencingSplit,
    Drill,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Answer {
    Good,
    Bad,
    Undecided,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Expected {
    Good,
    Bad,
    /// Both answers are true, such as a warning or none for a broken device that has a fallback.
    Either,
}

/// Whether the files have everything that decides a question.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Evidence {
    Complete,
    Incomplete,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Grade {
    Right,
    WrongPass,
    FalseAlarm,
    Undecided,
    /// Undecided, because the files lack something.
    Open,
}

/// One answer of a command.
#[derive(Debug)]
pub(crate) struct Graded {
    pub(crate) question: Question,
    pub(crate) grade: Grade,
    /// The words of the command, for the list of differences.
    pub(crate) detail: String,
}

impl Expected {
    pub(crate) fn bad_if(is_bad: bool) -> Self {
        if is_bad { Self::Bad } else { Self::Good }
    }
}

impl Evidence {
    pub(crate) fn incomplete_if(is_incomplete: bool) -> Self {
        if is_incomplete {
            Self::Incomplete
        } else {
            Self::Complete
        }
    }
}

impl Grade {
    pub(crate) fn of(answer: Answer, expected: Expected, evidence: Evidence) -> Self {
        match (answer, expected, evidence) {
            (Answer::Undecided, _, Evidence::Complete) => Self::Undecided,
            (Answer::Undecided, _, Evidence::Incomplete) => Self::Open,
            (Answer::Good, Expected::Bad, _) => Self::WrongPass,
            (Answer::Bad, Expected::Good, _) => Self::FalseAlarm,
            _ => Self::Right,
        }
    }

    pub(crate) fn is_difference(self) -> bool {
        !matches!(self, Self::Right | Self::Open)
    }
}

impl fmt::Display for Question {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.pad(&match self {
            Self::Lint => "lint: exit status".to_owned(),
            Self::Check(name) => format!("lint: check {name}"),
            Self::RaceFinding => "lint: fence race".to_owned(),
            Self::LaterFinding => "lint: later period".to_owned(),
            Self::FencingOutcome => "fencing: outcome".to_owned(),
            Self::FencingVerdict => "fencing: each node".to_owned(),
            Self::FencingSplit => "fencing: even split".to_owned(),
            Self::Drill => "drill: each node".to_owned(),
        })
    }
}

/// The number of answers for each question and grade.
#[derive(Debug, Default)]
pub(crate) struct Tally(BTreeMap<Question, [usize; 5]>);

impl Tally {
    pub(crate) fn add(&mut self, answer: &Graded) {
        self.0.entry(answer.question).or_default()[answer.grade as usize] += 1;
    }
}

impl fmt::Display for Tally {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(
            formatter,
            "question                  answers  wrong passes  false alarms  undecided  not in the files"
        )?;
        for (question, counts) in &self.0 {
            let answers: usize = counts.iter().sum();
            let [_, wrong_passes, false_alarms, undecided, open] = counts;
            writeln!(
                formatter,
                "{question:24}{answers:9}{wrong_passes:14}{false_alarms:14}{undecided:11}{open:18}"
            )?;
        }
        Ok(())
    }
}
