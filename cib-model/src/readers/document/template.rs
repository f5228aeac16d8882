//! Removes the control tags of Jinja and ERB templates, without evaluating them.
//!
//! The branches of a condition exclude each other, so a template has several variants, which together contain every
//! branch. A loop body appears once. Expressions such as `{{ ip }}` remain, and count as unknown values.

use std::ops::Range;

use super::Condition;
use crate::readers::draft::SpannedText;
use crate::readers::shell::line_end;
use crate::text::{Span, SyntaxError};

pub(super) const MAX_VARIANTS: usize = 32;
const MAX_DEPTH: usize = 32;

pub(super) struct Template<'t> {
    text: &'t SpannedText,
    body: Vec<Node>,
    /// The span of the first tag.
    span: Span,
    is_too_deep: bool,
    /// For each tag: its offset, and the conditions of the text after it.
    conditions: Vec<(u32, Vec<Condition>)>,
    /// The tags that run code, such as `{% set %}`.
    statements: Vec<Range<usize>>,
}

enum Node {
    Text(Range<usize>),
    /// The branches of a condition, or the body of a loop.
    Choice(Vec<Vec<Self>>),
}

#[derive(Clone, Copy)]
enum Control {
    Open,
    NextBranch,
    Close,
    Comment,
    Statement,
}

impl<'t> Template<'t> {
    /// Returns `None` if the text has no control tags.
    pub(super) fn parse(text: &'t SpannedText) -> Option<Self> {
        let tags = tags(text.text());
        let span = text.slice(tags.first()?.0.clone()).span();
        // For each open condition: the nodes before it, and its finished branches.
        let mut open: Vec<(Vec<Node>, Vec<Vec<Node>>)> = Vec::new();
        let mut nodes = Vec::new();
        let mut at = 0;
        let mut is_too_deep = false;
        let conditions = conditions(text, &tags);
        let mut statements = Vec::new();
        let end = text.text().len();

        let unclosed = std::iter::repeat_n((end..end, Control::Close), MAX_DEPTH);
        for (range, control) in tags.into_iter().chain(unclosed) {
            nodes.push(Node::Text(at..range.start));
            at = range.end;
            match (control, open.len()) {
                (Control::Open, MAX_DEPTH) => is_too_deep = true,
                (Control::Open, _) => open.push((std::mem::take(&mut nodes), Vec::new())),
                (Control::NextBranch, _) => {
                    if let Some((_, branches)) = open.last_mut() {
                        branches.push(std::mem::take(&mut nodes));
                    }
                }
                (Control::Close, _) => {
                    if let Some((before, mut branches)) = open.pop() {
                        branches.push(std::mem::replace(&mut nodes, before));
                        nodes.push(Node::Choice(branches));
                    }
                }
                (Control::Comment, _) => {}
                (Control::Statement, _) => statements.push(range),
            }
        }

        Some(Self {
            text,
            body: nodes,
            span,
            is_too_deep,
            conditions,
            statements,
        })
    }

    pub(super) fn conditions_at(&self, offset: u32) -> &[Condition] {
        let next = self.conditions.partition_point(|(at, _)| *at <= offset);
        self.conditions[..next].last().map_or(&[], |(_, all)| all)
    }

    pub(super) fn statements(&self) -> impl Iterator<Item = SpannedText> {
        let ranges = self.statements.iter().cloned();
        ranges.map(|it| self.text.slice(it))
    }

    pub(super) fn variants(&self) -> impl Iterator<Item = SpannedText> {
        (0..count(&self.body).min(MAX_VARIANTS)).map(|variant| {
            let mut rendered = SpannedText::default();
            self.render(&self.body, variant, &mut rendered);
            rendered
        })
    }

    /// Returns an error if the variants do not cover all branches.
    pub(super) fn limit_error(&self) -> Option<SyntaxError> {
        if !self.is_too_deep && count(&self.body) <= MAX_VARIANTS {
            return None;
        }

        let message = format!(
            "the template has more than {MAX_VARIANTS} alternative or nested branches: some are not checked"
        );
        let help = "render the template, and check the result";
        Some(SyntaxError::new(self.span, message, help))
    }

    fn render(&self, nodes: &[Node], variant: usize, rendered: &mut SpannedText) {
        for node in nodes {
            match node {
                Node::Text(range) => rendered.push(&self.text.slice(range.clone())),
                Node::Choice(branches) => {
                    let mut rest = variant;
                    for (at, branch) in branches.iter().enumerate() {
                        let own = count(branch);
                        if rest < own || at + 1 == branches.len() {
                            self.render(branch, rest, rendered);
                            break;
                        }
                        rest -= own;
                    }
                }
            }
        }
    }
}

/// Returns the offset of each tag, and the conditions of the text after it. A loop is no condition.
fn conditions(text: &SpannedText, tags: &[(Range<usize>, Control)]) -> Vec<(u32, Vec<Condition>)> {
    let mut open = Vec::new();
    let after = |(range, control): &(Range<usize>, Control)| {
        let tag = text.slice(range.clone());
        let offset = tag.span().start();
        match control {
            Control::Open => {
                let code = tag.text().trim_matches(|c: char| !c.is_alphanumeric());
                let is_test = code.starts_with("if") || code.starts_with("unless");
                open.push(is_test.then(|| Condition::Named(code.to_owned())));
            }
            Control::NextBranch => {
                open.pop();
                open.push(Some(Condition::Branch(offset)));
            }
            Control::Close => drop(open.pop()),
            Control::Comment | Control::Statement => {}
        }
        let innermost = open.iter().rev().take(MAX_DEPTH);
        (offset, innermost.flatten().cloned().collect())
    };
    tags.iter().map(after).collect()
}

/// Returns the number of variants that are needed to cover all branches.
fn count(nodes: &[Node]) -> usize {
    let counts = nodes.iter().map(|node| match node {
        Node::Text(_) => 1,
        Node::Choice(branches) => branches.iter().map(|it| count(it)).sum(),
    });
    counts.max().unwrap_or(1)
}

/// Returns the control tags. The range of a tag that is alone on its line includes the whole line.
fn tags(text: &str) -> Vec<(Range<usize>, Control)> {
    let mut tags: Vec<(Range<usize>, Control)> = Vec::new();
    let mut done = 0;
    let mut missing_ends = Vec::new();
    for (start, _) in text.match_indices(['{', '<']) {
        // `${#list[@]}` is shell syntax.
        if start < done || text[..start].ends_with('$') {
            continue;
        }
        let Some((length, control)) = parse_tag(&text[start..], &mut missing_ends) else {
            continue;
        };

        let before = text[done..start].trim_end_matches([' ', '\t']);
        let end = start + length;
        let after = text[end..].trim_start_matches([' ', '\t', '\r']);
        let line_start = done + before.len();
        let is_alone =
            (line_start == 0 || text[..line_start].ends_with('\n')) && after.starts_with('\n');
        let range = if is_alone {
            line_start..line_end(text, end) + 1
        } else {
            start..end
        };
        done = range.end;
        tags.push((range, control));
    }
    tags
}

/// Parses a leading tag. `missing_ends` has the delimiters that were searched in vain, which keeps the search linear.
fn parse_tag(text: &str, missing_ends: &mut Vec<&'static str>) -> Option<(usize, Control)> {
    let (closing, is_erb) = match text.as_bytes() {
        [b'{', b'%', ..] => ("%}", false),
        [b'{', b'#', b' ' | b'-' | b'\n' | b'\r', ..] => ("#}", false),
        [b'<', b'%', next, ..] if *next != b'=' => ("%>", true),
        _ => return None,
    };
    if missing_ends.contains(&closing) {
        return None;
    }
    let Some(length) = text[2..].find(closing) else {
        missing_ends.push(closing);
        return None;
    };

    let end = 2 + length;
    let code = text[2..end].trim_matches(|c: char| c.is_whitespace() || "-+".contains(c));
    let keyword = code
        .split(|c: char| !c.is_ascii_alphabetic())
        .next()
        .unwrap_or_default();
    let control = match keyword {
        _ if closing == "#}" || text.starts_with("<%#") => Control::Comment,
        "if" | "unless" | "for" | "case" | "while" => Control::Open,
        "elif" | "elsif" | "else" | "when" => Control::NextBranch,
        "endif" | "endfor" | "end" => Control::Close,
        _ if is_erb && code == "}" => Control::Close,
        _ if is_erb && (code.ends_with(['|', '{']) || code.ends_with(" do")) => Control::Open,
        _ => Control::Statement,
    };
    Some((end + closing.len(), control))
}
