//! Runs `cibadmin`: saves or loads a copy of the CIB, or creates, changes or deletes elements that have an id.

use super::hazards::Hazard;
use super::{Run, base};
use crate::readers::calls::Effect;
use crate::readers::crmsh::Section;
use crate::readers::document::Invocation;
use crate::readers::draft::{Element, SpannedText, values};
use crate::readers::store::refusal::{Outcome, USE_A_COPY, missing, refuse};
use crate::readers::store::{Store, tree};
use crate::text::{SourceFile, Span};
use crate::xml::Document;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Verb {
    Create,
    Delete,
    Modify,
    Replace,
    /// The `xml` command of crm, which replaces an object or else creates it.
    Define,
}

#[derive(Default)]
struct Call {
    verb: Option<Verb>,
    scope: Option<SpannedText>,
    xml: Option<SpannedText>,
    file: Option<SpannedText>,
    xpath: Option<SpannedText>,
}

impl Call {
    /// Returns `None` if an option is not known.
    fn parse(invocation: &Invocation) -> Option<Self> {
        let mut call = Self::default();
        let mut rest = invocation.arguments();
        while let Some(word) = rest.split_off_first() {
            let (option, attached) = word.split_once('=').unzip();
            let value = || attached.or_else(|| rest.split_off_first().cloned());
            match option.as_ref().unwrap_or(word).text() {
                "-C" | "--create" => call.verb = Some(Verb::Create),
                "-D" | "--delete" => call.verb = Some(Verb::Delete),
                "-M" | "--modify" => call.verb = Some(Verb::Modify),
                "-R" | "--replace" => call.verb = Some(Verb::Replace),
                "-o" | "--scope" => call.scope = Some(value()?),
                "-X" | "--xml-text" => call.xml = Some(value()?),
                "-x" | "--xml-file" => call.file = Some(value()?),
                "-A" | "--xpath" => call.xpath = Some(value()?),
                "-p" | "--xml-pipe" => call.xml = Some(invocation.input.clone()?),
                "-f" | "--force" | "-s" | "--sync-call" | "-V" | "--verbose" => {}
                _ => return None,
            }
        }

        if let Some(xpath) = &call.xpath {
            let is_deletion = call.verb == Some(Verb::Delete) && call.xml.is_none();
            call.xml = Some(element_at(xpath).filter(|_| is_deletion)?);
        }
        Some(call)
    }
}

/// Turns `//TAG[@id='ID']` into `<TAG id='ID'/>`.
fn element_at(xpath: &SpannedText) -> Option<SpannedText> {
    let step = xpath.text().strip_prefix("//")?.strip_suffix(']')?;
    let (tag, id) = step.split_once("[@id=")?;
    Some(SpannedText::replaced(
        format!("<{tag} id={id}/>"),
        xpath.span(),
    ))
}

pub(super) fn run(invocation: &Invocation, run: &mut Run<'_>) -> Outcome {
    let span = invocation.name_span();
    if invocation.effect() == Some(Effect::Reads) {
        let is_whole =
            matches!(invocation.arguments(), [it] if matches!(it.text(), "-Q" | "--query"));
        return match &invocation.output {
            Some(file) if is_whole && run.copy.is_none() => run.save(file),
            _ => Ok(()),
        };
    }

    let call = Call::parse(invocation).unwrap_or_default();
    let scope = call.scope.as_ref().map(SpannedText::text);
    let (verb, xml) = match (call.verb, call.xml, call.file) {
        (Some(verb), Some(xml), None) => (verb, xml),
        (Some(verb), None, Some(file)) => match run.file_text(&file) {
            Err(_) if verb == Verb::Replace && run.copy.is_none() => {
                return run.push(&file, scope, span);
            }
            text => (verb, text?),
        },
        _ => return Hazard::Tool.refuse(span),
    };
    run.record_change(span)?;
    let element = parse(&xml)?;
    run.change(&invocation.words[..1], |store| {
        if verb == Verb::Create && Some(element.tag()) == scope {
            let mut objects = element.elements();
            return objects.try_for_each(|object| apply(store, verb, scope, object));
        }
        apply(store, verb, scope, &element)
    })
}

/// Runs the `xml` command of crm for a constraint, tag or alert. `xml` has the keyword too.
pub(super) fn define(line: &SpannedText, run: &mut Run<'_>) -> Outcome {
    let line = line.trimmed();
    let element = parse(&line.slice("xml ".len()..line.text().len()))?;
    run.change(&[line.slice(0.."xml".len())], |store| {
        apply(store, Verb::Define, None, &element)
    })
}

/// Returns the element of an XML text, with the span of that text.
fn parse(xml: &SpannedText) -> Outcome<Element> {
    let source = SourceFile::new("", xml.text());
    let start = xml.slice(0..0).span();
    let document = Document::parse(&source).ok();
    let Some((root, mut element)) = document
        .as_ref()
        .and_then(|it| Some((it.root(), base::element(it.root())?)))
    else {
        return not_one_element(start);
    };
    let mut attributes = root.walk().flat_map(|(_, node)| node.attributes());
    if attributes.any(|it| values::is_unknown(&it.value)) {
        let problem = "it contains a variable or placeholder";
        return refuse(start, problem, "write the value itself");
    }
    set_spans(&mut element, xml.span());
    Ok(element)
}

fn set_spans(element: &mut Element, span: Span) {
    element.set_span(span);
    for attribute in &mut element.attributes {
        attribute.name_span = span;
        attribute.value = SpannedText::replaced(attribute.value.text(), span);
    }
    for child in element.elements_mut() {
        set_spans(child, span);
    }
}

fn not_one_element<T>(span: Span) -> Outcome<T> {
    let problem = "its XML is not a single, known element with an id";
    refuse(span, problem, USE_A_COPY)
}

fn apply(store: &mut Store, verb: Verb, scope: Option<&str>, new: &Element) -> Outcome {
    let span = Span::new(new.span().start(), new.span().start());
    let Some(id) = new.text("id") else {
        return not_one_element(span);
    };

    let section = Section::for_element(new.tag(), "").map(|(section, _)| section.tag());
    match (verb, section) {
        (Verb::Create, Some(section)) if Some(section) == scope => {
            store.add_to_section(section, new.clone());
            return Ok(());
        }
        (Verb::Define, Some(section @ ("alerts" | "constraints" | "tags"))) => {
            match store.object(id) {
                Some(known) if known.tag() == new.tag() => known.clone_from(new),
                _ => store.add_to_section(section, new.clone()),
            }
            return Ok(());
        }
        (Verb::Create | Verb::Define, _) => return Hazard::Tool.refuse(span),
        _ => {}
    }
    let mut root = std::mem::take(store).into_configuration(Span::NONE);
    let is_in_scope = |it: &&mut Element| scope.is_none_or(|scope| scope == it.tag());
    let outcome = root
        .elements_mut()
        .filter(is_in_scope)
        .find_map(|section| edit(section, verb, new));
    *store = Store::of(root);
    outcome.unwrap_or_else(|| missing(new.tag(), &SpannedText::replaced(id, span)))
}

/// Deletes, replaces or modifies the element of a section that `new` names. Returns `None` if there is none.
fn edit(section: &mut Element, verb: Verb, new: &Element) -> Option<Outcome> {
    if verb == Verb::Delete {
        let is_match = |known: &Element| {
            let mut attributes = new.attributes.iter();
            known.tag() == new.tag()
                && attributes.all(|it| known.text(&it.name) == Some(it.value.text()))
        };
        return tree::take(section, &is_match).map(|_| Ok(()));
    }
    let known = tree::find_mut(section, &|known| is_same(known, new))?;
    if verb == Verb::Replace {
        known.clone_from(new);
        return Some(Ok(()));
    }
    Some(merge(known, new))
}

fn is_same(known: &Element, new: &Element) -> bool {
    known.tag() == new.tag() && new.text("id").is_none_or(|id| known.text("id") == Some(id))
}

/// Sets the attributes of `new`, and merges or adds each of its children.
fn merge(known: &mut Element, new: &Element) -> Outcome {
    if new.raw_xml().next().is_some() {
        return Hazard::Tool.refuse(Span::new(new.span().start(), new.span().start()));
    }

    for attribute in new.attributes.iter().filter(|it| it.name != "id") {
        known.set(
            &attribute.name,
            attribute.name_span,
            attribute.value.clone(),
        );
    }

    for child in new.elements() {
        let existing = known.elements_mut().find(|it| is_same(it, child));
        if let Some(existing) = existing {
            merge(existing, child)?;
        } else {
            known.push(child.clone());
        }
    }
    Ok(())
}
