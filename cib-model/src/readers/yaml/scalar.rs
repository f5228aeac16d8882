//! Converts a YAML scalar to the text that Ansible passes to a command.
//!
//! Ansible reads YAML 1.1, and prints values as Python does: `yes` becomes `True`, `010` becomes `8`, `1.10` becomes `1.1`.

use saphyr_parser::{ScalarStyle, Tag};

use super::align::align;
use super::{EXPRESSION_START, Node, Value};
use crate::readers::draft::SpannedText;
use crate::text::Span;

#[derive(Debug)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent")]
pub(in crate::readers) struct Scalar {
    /// The text before Ansible converts or evaluates it.
    pub(super) literal: SpannedText,
    /// The text. For an unknown value, a placeholder.
    pub(super) text: SpannedText,
    /// Whether a Jinja condition treats the value as true. The text `"false"` in quotes is true.
    pub(super) is_truthy: bool,
    /// Whether the value is a Jinja expression, or encrypted.
    pub(super) is_unknown: bool,
    /// Whether the value is encrypted, or written in a form that is not read.
    pub(in crate::readers) is_opaque: bool,
    /// Whether the value is a boolean or a number.
    pub(in crate::readers) is_typed: bool,
}

impl Node {
    /// Creates a string that does not come from the YAML parser.
    pub(in crate::readers) fn from_text(text: SpannedText) -> std::rc::Rc<Self> {
        let span = text.span();
        let scalar = Scalar {
            is_truthy: !matches!(text.text(), "" | "false" | "False" | "no"),
            is_unknown: placeholder(text.text()).is_some(),
            is_opaque: false,
            is_typed: false,
            literal: text.clone(),
            text,
        };
        Self {
            span,
            value: Value::Scalar(scalar),
        }
        .into()
    }

    /// Creates a value that is not known.
    pub(in crate::readers) fn unknown(span: Span) -> std::rc::Rc<Self> {
        let text = SpannedText::replaced("{{ unknown }}", span);
        let value = Value::Scalar(Scalar {
            is_truthy: true,
            is_unknown: true,
            is_opaque: true,
            is_typed: false,
            literal: text.clone(),
            text,
        });
        Self { span, value }.into()
    }
}

impl Scalar {
    /// Creates the node for a scalar. `written` has its quotes, escapes and indentation.
    pub(super) fn node(
        value: &str,
        style: ScalarStyle,
        tag: Option<&Tag>,
        written: &SpannedText,
    ) -> Node {
        let inner = written.slice(match style {
            ScalarStyle::SingleQuoted | ScalarStyle::DoubleQuoted if !written.is_empty() => {
                1..1 + unquote(written.text()).len()
            }
            _ => 0..written.text().trim_end().len(),
        });
        let span = inner.span();
        let tag = tag.map_or("", |tag| tag.suffix.as_str());
        let is_typed = style == ScalarStyle::Plain && !matches!(tag, "str" | "unsafe");
        if is_typed && matches!(value, "" | "~" | "null" | "Null" | "NULL") {
            let value = Value::Null;
            return Node { span, value };
        }

        let is_opaque = tag.starts_with("vault") 
            || value.starts_with("$ANSIBLE_VAULT;")
            // The mark of SOPS.
            || value.starts_with("ENC[AES");
        let placeholder = match tag {
            _ if is_opaque => Some("{{ vault }}".to_owned()),
            "unsafe" => None,
            _ => placeholder(value),
        };
        let is_unknown = placeholder.is_some();
        let typed = is_typed.then(|| python_text(value)).flatten();
        let is_typed = typed.is_some();
        let is_truthy =
            !value.is_empty() && !matches!(typed.as_deref(), Some("False" | "0" | "0.0"));
        let text = match placeholder.or(typed).filter(|it| it != value) {
            None if inner.text() == value => inner,
            text => SpannedText::replaced(text.unwrap_or_else(|| value.to_owned()), span),
        };
        let value = Value::Scalar(Self {
            literal: align(value, written, style).replace(EXPRESSION_START, "{{"),
            text,
            is_truthy,
            is_unknown,
            is_opaque,
            is_typed,
        });
        Node { span, value }
    }
}

/// Returns the text between the quotes. The range that the parser reports also includes a comment after them.
pub(super) fn unquote(written: &str) -> &str {
    let mut chars = written.char_indices().peekable();
    let quote = chars.next().map(|(_, quote)| quote);
    while let Some((at, c)) = chars.next() {
        let is_escape = match quote {
            Some('"') => c == '\\',
            _ => c == '\'' && chars.peek().is_some_and(|(_, next)| *next == '\''),
        };
        if is_escape {
            chars.next();
        } else if Some(c) == quote {
            return written.get(1..at).unwrap_or_default();
        }
    }
    ""
}

/// Returns the placeholder for a text with Jinja in it. It lacks the characters at which pcs splits an argument.
fn placeholder(value: &str) -> Option<String> {
    let start = ["{{", "{%"].iter().filter_map(|it| value.find(it)).min()?;
    let (literal, template) = value.split_at(start);
    let template = template.replace("{%", "{{").replace("%}", "}}");
    let template = template.trim_end().replace(['=', ':', '%', ',', '\n'], " ");
    Some(format!("{literal}{template}"))
}

/// Returns how Python prints a plain scalar, if it is a boolean or a number.
fn python_text(value: &str) -> Option<String> {
    match value {
        "yes" | "Yes" | "YES" | "true" | "True" | "TRUE" | "on" | "On" | "ON" => {
            return Some("True".to_owned());
        }
        "no" | "No" | "NO" | "false" | "False" | "FALSE" | "off" | "Off" | "OFF" => {
            return Some("False".to_owned());
        }
        _ => {}
    }
    let sign = if value.starts_with('-') { "-" } else { "" };
    let digits = value.strip_prefix(['-', '+']).unwrap_or(value);
    if !digits.starts_with(|c: char| c.is_ascii_digit()) || digits.contains(['+', '-']) {
        return None;
    }

    let digits = digits.replace('_', "");
    let number = if digits.contains('.') {
        let is_decimal = digits.chars().all(|c| c.is_ascii_digit() || c == '.');
        let number = digits.parse::<f64>().ok().filter(|_| is_decimal)?;
        return Some(format!("{sign}{number:?}"));
    } else if let Some(hexadecimal) = digits.strip_prefix("0x") {
        u64::from_str_radix(hexadecimal, 16)
    } else if digits.contains(':') {
        return Some(format!("{sign}{}", sexagesimal(&digits)?));
    } else if digits.starts_with('0') {
        u64::from_str_radix(&digits, 8)
    } else {
        digits.parse()
    };
    Some(format!("{sign}{}", number.ok()?))
}

/// Parses a number in base 60: `1:30` is 90.
fn sexagesimal(digits: &str) -> Option<u64> {
    let (first, rest) = digits
        .split_once(':')
        .filter(|_| !digits.starts_with('0'))?;
    rest.split(':')
        .try_fold(first.parse().ok()?, |number: u64, part| {
            let digit = part
                .parse()
                .ok()
                .filter(|digit| *digit < 60 && part.len() <= 2)?;
            number.checked_mul(60)?.checked_add(digit)
        })
}
