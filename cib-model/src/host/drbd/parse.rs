//! Parses the syntax of `drbd.conf`. What is rejected was compared with `drbdadm dump` 9.22.

use super::{DrbdConf, Statement};
use crate::facts;
use crate::host::word::{self, Word};
use crate::text::{SourceFile, Span, SyntaxError};

/// The maximum nesting of sections. DRBD needs six levels.
const MAX_DEPTH: usize = 16;

impl<'c> DrbdConf<'c> {
    /// Parses the file. It does not follow `include`.
    ///
    /// # Errors
    ///
    /// Returns the first syntax error, which makes drbdadm refuse all resources.
    pub fn parse(source: &'c SourceFile) -> Result<Self, SyntaxError> {
        let mut tokens = word::tokens(source, &['{', '}', ';']);
        let (statements, _) = parse_body(&mut tokens, None, 0)?;
        Ok(Self { statements })
    }
}

/// Parses statements up to the end of `section`, or of the file. Also returns the offset of that end.
fn parse_body<'c>(
    tokens: &mut impl Iterator<Item = (Word<'c>, bool)>,
    section: Option<Word<'c>>,
    depth: usize,
) -> Result<(Vec<Statement<'c>>, u32), SyntaxError> {
    let mut statements = Vec::new();
    while let Some((keyword, _)) = tokens.next() {
        match keyword.text {
            "}" if section.is_some() => return Ok((statements, keyword.span.end())),
            "}" | "{" | ";" => {
                return Err(keyword.error(format!("unexpected `{}`", keyword.text), "remove it"));
            }
            "skip" => skip_section(tokens),
            _ if depth > MAX_DEPTH => {
                return Err(
                    keyword.error("the sections are nested too deeply", "add the missing `}`")
                );
            }
            _ => statements.push(parse_statement(keyword, tokens, depth)?),
        }
    }

    match section {
        Some(section) => Err(section.error("the section is not closed", "add the missing `}`")),
        None => Ok((statements, 0)),
    }
}

fn parse_statement<'c>(
    keyword: Word<'c>,
    tokens: &mut impl Iterator<Item = (Word<'c>, bool)>,
    depth: usize,
) -> Result<Statement<'c>, SyntaxError> {
    let mut statement = Statement {
        keyword,
        values: Vec::new(),
        extent: keyword.span,
        body: None,
    };

    while let Some((token, starts_line)) = tokens.next() {
        match token.text {
            ";" | "{" => {
                let mut end = token.span.end();
                if token.text == "{" {
                    let (body, body_end) = parse_body(tokens, Some(keyword), depth + 1)?;
                    (statement.body, end) = (Some(body), body_end);
                }
                statement.extent = Span::new(keyword.span.start(), end);
                return Ok(statement);
            }
            "}" => break,
            _ if word::is_unclosed_string(token) => {
                return Err(token.error("the string is not closed", "add the missing quote"));
            }
            _ if starts_line && !may_continue(&statement, token) => break,
            _ => statement.values.push(token.unquoted()),
        }
    }
    Err(keyword.error("the statement does not end with `;`", "add the missing `;`"))
}

/// Returns whether a word on a new line can belong to the statement before it. Line ends do not matter to drbdadm, but a
/// keyword after one shows where a `;` is missing.
fn may_continue(statement: &Statement<'_>, next: Word<'_>) -> bool {
    facts::drbd_keywords(next.text).next().is_none()
        || matches!(statement.keyword.text, "host" | "proxy" | "resource")
        || statement.values.last().is_some_and(|it| it.text == "via")
}

/// Skips a section that is commented out with `skip`.
fn skip_section<'c>(tokens: &mut impl Iterator<Item = (Word<'c>, bool)>) {
    let mut depth = 0_usize;
    for (token, _) in tokens {
        match token.text {
            "{" => depth += 1,
            "}" if depth <= 1 => return,
            "}" => depth -= 1,
            _ => {}
        }
    }
}
