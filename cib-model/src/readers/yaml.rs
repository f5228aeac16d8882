//! Parses YAML into a tree with source spans, and resolves aliases and merge keys within limits.

mod align;
mod lenient;
mod scalar;

use std::rc::Rc;

use saphyr_parser::{Event, Marker, Parser, ScanError};

use crate::readers::draft::SpannedText;
use crate::text::hash::HashMap;
use crate::text::syntax_error::ErrorKind;
use crate::text::{Span, SyntaxError};
use scalar::Scalar;

/// The maximum depth of lists and mappings, also through aliases. A playbook for the role needs about 15 levels.
const MAX_DEPTH: usize = 64;
/// The maximum total weight of the values that aliases repeat.
const MAX_REPEATED_WEIGHT: usize = 100_000;
/// The weight approximates the size of a value. A scalar weighs `1 + length / BYTES_PER_WEIGHT`.
const BYTES_PER_WEIGHT: usize = 40;

/// Replaces `{{` while a template is parsed. It is a private-use character.
const EXPRESSION_START: &str = "\u{e000}";

/// A YAML value.
#[derive(Debug)]
pub(super) struct Node {
    /// The span of a scalar. For a list or mapping, the span of the first scalar in it.
    pub(super) span: Span,
    pub(super) value: Value,
}

#[derive(Debug)]
pub(super) enum Value {
    Null,
    Scalar(Scalar),
    List(Vec<Rc<Node>>),
    Map(Vec<Entry>),
}

/// A key of a mapping with its value.
#[derive(Debug, Clone)]
pub(super) struct Entry {
    pub(super) key: Rc<Node>,
    pub(super) value: Rc<Node>,
    /// The span of an earlier key with the same name, whose value is lost.
    pub(super) replaces: Option<Span>,
}

impl Entry {
    pub(super) fn new(key: SpannedText, value: Rc<Node>) -> Self {
        Self {
            key: Node::from_text(key),
            value,
            replaces: None,
        }
    }
}

impl Node {
    /// Returns the items of a list. Other values have none.
    pub(super) fn items(&self) -> &[Rc<Self>] {
        match &self.value {
            Value::List(items) => items,
            _ => &[],
        }
    }

    /// Returns the entries of a mapping. Other values have none.
    pub(super) fn entries(&self) -> &[Entry] {
        match &self.value {
            Value::Map(entries) => entries,
            _ => &[],
        }
    }

    pub(super) fn entry(&self, key: &str) -> Option<&Entry> {
        self.entries().iter().find(|it| it.key.as_str() == key)
    }

    /// Returns the value of a key, unless it is null.
    pub(super) fn get(&self, key: &str) -> Option<&Self> {
        let node = &*self.entry(key)?.value;
        (!matches!(node.value, Value::Null)).then_some(node)
    }

    /// Returns the value of a key if a Jinja condition treats it as true.
    pub(super) fn given(&self, key: &str) -> Option<&Self> {
        self.get(key).filter(|node| node.is_truthy())
    }

    /// Returns the items of the list under a key.
    pub(super) fn list(&self, key: &str) -> &[Rc<Self>] {
        self.get(key).map_or(&[], Self::items)
    }

    pub(super) fn is_truthy(&self) -> bool {
        match &self.value {
            Value::Null => false,
            Value::Scalar(scalar) => scalar.is_truthy,
            Value::List(items) => !items.is_empty(),
            Value::Map(entries) => !entries.is_empty(),
        }
    }

    /// Returns whether the value is a Jinja expression, or encrypted.
    pub(super) fn is_unknown(&self) -> bool {
        matches!(&self.value, Value::Scalar(scalar) if scalar.is_unknown)
    }

    /// Returns whether this value or one inside is unknown. The values of the key `except` do not count.
    pub(super) fn has_unknown(&self, except: Option<&str>) -> bool {
        let entries = self
            .entries()
            .iter()
            .filter(|it| Some(it.key.as_str()) != except);
        let mut inner = entries.map(|it| &it.value).chain(self.items());
        self.is_unknown() || inner.any(|it| it.has_unknown(except))
    }

    /// Returns the text of a scalar. It is empty for other values.
    pub(super) fn as_str(&self) -> &str {
        match &self.value {
            Value::Scalar(scalar) => scalar.text.text(),
            _ => "",
        }
    }

    /// Returns the text of a scalar before Ansible converts or evaluates it.
    pub(super) fn literal(&self) -> Option<&SpannedText> {
        match &self.value {
            Value::Scalar(scalar) => Some(&scalar.literal),
            _ => None,
        }
    }

    /// Returns the [`literal`](Self::literal) of a scalar, or those of the items of a list.
    pub(super) fn literals(&self) -> impl Iterator<Item = &SpannedText> {
        let items = self.items().iter().map(|it| &**it);
        items.chain([self]).filter_map(Self::literal)
    }

    /// Returns the text of a scalar with its spans. It is empty for other values.
    pub(super) fn text(&self) -> SpannedText {
        match &self.value {
            Value::Scalar(scalar) => scalar.text.clone(),
            _ => SpannedText::replaced("", self.span),
        }
    }
}

/// A node with its weight and nesting depth, both of which are limited.
#[derive(Clone)]
struct Measured {
    node: Rc<Node>,
    weight: usize,
    depth: usize,
}

/// A list or mapping whose end has not been reached.
struct Collection {
    start: Span,
    anchor: usize,
    children: Vec<Measured>,
}

/// Like [`parse`], for a reader that visits each node once, so that an alias repeats only its outermost level.
///
/// `{{` can start a key or value, as in a Salt state. YAML would read a mapping there.
pub(super) fn parse_template(source: &SpannedText) -> Result<Vec<Rc<Node>>, SyntaxError> {
    let weight = |measured: &Measured| {
        1 + measured.node.entries().len()
            + measured
                .node
                .literal()
                .map_or(0, |it| it.text().len() / BYTES_PER_WEIGHT)
    };
    let parse = |source: &SpannedText| parse_with(source, weight);
    parse(source).or_else(|error| parse(&source.replace("{{", EXPRESSION_START)).map_err(|_| error))
}

/// Parses all documents of a text.
pub(super) fn parse(source: &SpannedText) -> Result<Vec<Rc<Node>>, SyntaxError> {
    parse_with(source, |it| it.weight)
}

fn parse_with(
    source: &SpannedText,
    alias_weight: fn(&Measured) -> usize,
) -> Result<Vec<Rc<Node>>, SyntaxError> {
    parse_strictly(source, alias_weight).or_else(|error| match lenient::repair(source) {
        Some(repaired) => parse_strictly(&repaired, alias_weight).map_err(|_| error),
        None => Err(error),
    })
}

fn parse_strictly(
    source: &SpannedText,
    alias_weight: fn(&Measured) -> usize,
) -> Result<Vec<Rc<Node>>, SyntaxError> {
    let text = source.text();
    let empty_at = |at| source.slice(at..at).span();
    let content = text.trim_start_matches('\u{feff}');
    let offsets = Offsets::new(text, content);
    let mut documents = Vec::new();

    let mut open = Vec::<Collection>::new();
    let mut anchors = HashMap::<usize, Measured>::default();
    let mut repeated = 0;
    for event in Parser::new_from_str(content) {
        let (event, marks) =
            event.map_err(|error| syntax_error(&error, empty_at(offsets.of(*error.marker()))))?;
        let start = offsets.of(marks.start);
        let written = source.slice(start..offsets.of(marks.end).max(start));
        let span = written.span();
        let (anchor, measured) = match event {
            Event::SequenceStart(anchor, _) | Event::MappingStart(anchor, _) => {
                if open.len() == MAX_DEPTH {
                    return Err(too_deep(span));
                }
                open.push(Collection {
                    start: empty_at(start),
                    anchor,
                    children: Vec::new(),
                });
                continue;
            }
            Event::SequenceEnd | Event::MappingEnd => match open.pop() {
                Some(it) => (it.anchor, it.close(event == Event::MappingEnd)),
                None => continue,
            },
            Event::Scalar(value, style, anchor, tag) => {
                let measured = Measured {
                    node: Rc::new(Scalar::node(&value, style, tag.as_deref(), &written)),
                    weight: 1 + value.len() / BYTES_PER_WEIGHT,
                    depth: 0,
                };
                (anchor, measured)
            }
            Event::Alias(anchor) => {
                // An alias inside its own anchor is endlessly deep.
                let known = anchors.get(&anchor);
                let known = known.filter(|it| open.len() + it.depth <= MAX_DEPTH);
                let known = known.ok_or_else(|| too_deep(span))?;
                repeated += alias_weight(known);
                if repeated > MAX_REPEATED_WEIGHT {
                    let problem = format!("aliases repeat more than {MAX_REPEATED_WEIGHT} values");
                    return Err(refusal(&problem, "use fewer nested aliases", span));
                }
                (0, known.clone())
            }
            _ => continue,
        };
        if anchor != 0 {
            anchors.insert(anchor, measured.clone());
        }
        match open.last_mut() {
            Some(parent) => parent.children.push(measured),
            None => documents.push(measured.node),
        }
    }
    Ok(documents)
}

impl Collection {
    fn close(self, is_map: bool) -> Measured {
        let weight = self
            .children
            .iter()
            .map(|it| it.weight)
            .fold(1, usize::saturating_add);
        let depth = 1 + self.children.iter().map(|it| it.depth).max().unwrap_or(0);
        let children: Vec<_> = self.children.into_iter().map(|it| it.node).collect();
        let span = children.first().map_or(self.start, |first| first.span);
        let value = if is_map {
            Value::Map(merge_entries(&children))
        } else {
            Value::List(children)
        };
        Measured {
            node: Rc::new(Node { span, value }),
            weight,
            depth,
        }
    }
}

/// Pairs keys with values. As in Ansible, the last of two equal keys wins, and `<<` adds only missing keys.
fn merge_entries(children: &[Rc<Node>]) -> Vec<Entry> {
    let mut entries: Vec<Entry> = Vec::new();
    let mut positions = HashMap::default();
    let mut merged = Vec::new();
    for pair in children.chunks(2) {
        let [key, value] = pair else { continue };
        if key.as_str() == "<<" {
            let maps = value.items().iter().chain([value]);
            merged.extend(maps.flat_map(|map| map.entries()));
            continue;
        }

        let mut entry = Entry {
            key: Rc::clone(key),
            value: Rc::clone(value),
            replaces: None,
        };
        let at = *positions.entry(key.as_str()).or_insert(entries.len());
        match entries.get_mut(at) {
            Some(earlier) => {
                entry.replaces = Some(earlier.key.span);
                *earlier = entry;
            }
            None => entries.push(entry),
        }
    }

    for entry in merged {
        if *positions.entry(entry.key.as_str()).or_insert(entries.len()) == entries.len() {
            entries.push(entry.clone());
        }
    }
    entries
}

/// Converts the positions of the parser, which counts characters, to byte offsets.
struct Offsets {
    start: usize,
    end: usize,
    /// The offset of each character after `start`. Empty for ASCII text.
    characters: Vec<usize>,
}

impl Offsets {
    fn new(text: &str, content: &str) -> Self {
        let wide = if content.is_ascii() { "" } else { content };
        Self {
            start: text.len() - content.len(),
            end: text.len(),
            characters: wide.char_indices().map(|(at, _)| at).collect(),
        }
    }

    fn of(&self, marker: Marker) -> usize {
        let offset = if self.characters.is_empty() {
            Some(marker.index())
        } else {
            self.characters.get(marker.index()).copied()
        };
        offset.map_or(self.end, |it| (self.start + it).min(self.end))
    }
}

fn syntax_error(error: &ScanError, span: Span) -> SyntaxError {
    // After a backtick, the parser quotes the text, which can be part of a password.
    let reason = error.info().split('`').next().unwrap_or_default();
    let problem = format!("invalid YAML ({})", reason.trim_end_matches([' ', ':']));
    let help = "correct the indentation or the quotes here or in the line before";
    refusal(&problem, help, span)
}

fn too_deep(span: Span) -> SyntaxError {
    let problem = format!("the YAML is nested more than {MAX_DEPTH} levels deep");
    let help = "reduce the nesting, and do not use an alias inside its own anchor";
    refusal(&problem, help, span)
}

fn refusal(problem: &str, help: &str, span: Span) -> SyntaxError {
    SyntaxError::new(span, problem, help).with_kind(ErrorKind::InvalidYaml)
}
