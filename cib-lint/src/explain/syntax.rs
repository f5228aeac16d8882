//! Rewrites the XML of an example in the syntax of crm or pcs.

use cib_model::input::Translation;
use cib_model::internal::{Element, definitions};
use cib_model::text::Language;
use cib_model::{SourceFile, Span, parse};

/// A CIB in the syntax of crm or pcs.
pub(super) struct Rewritten {
    pub(super) text: SourceFile,
    /// The text, translated back to XML. Rules check this: they treat a text as an excerpt, and report less about it.
    pub(super) xml: String,
    translation: Translation,
}

impl Rewritten {
    /// Rewrites a configuration, or one section of it. `None` unless cib-lint can read all of the result.
    pub(super) fn new(xml: &str, language: Language) -> Option<Self> {
        let text = SourceFile::new("", rewrite(xml, language)?);
        let translation = Translation::of(&text)?;
        (translation.unread().is_empty() && translation.ignored().is_empty()).then_some(())?;
        // An empty section has no text, but tells the rules that nothing is configured there.
        let (translated, _) = translation
            .source()
            .text()
            .rsplit_once("</configuration>")?;
        let has = |text: &str, section| text.contains(&format!("<{section}"));
        let sections = SECTIONS.into_iter();
        let lost: Vec<_> = sections
            .filter(|it| has(xml, *it) && !has(translated, *it))
            .map(|section| format!("<{section}/>"))
            .collect();
        let xml = format!("{translated}{}</configuration>", lost.concat());
        Some(Self {
            text,
            xml,
            translation,
        })
    }

    /// Maps a span of the XML to the text. `None` for what the text only implies.
    pub(super) fn original(&self, span: Span) -> Option<Span> {
        self.translation.original(span)
    }
}

/// Returns a configuration, or one section of it, as crm definitions or pcs commands.
fn rewrite(xml: &str, language: Language) -> Option<String> {
    let source = if xml.starts_with("<configuration") {
        SourceFile::new("", xml)
    } else {
        SourceFile::new("", format!("<configuration>{xml}</configuration>"))
    };
    let parsed = parse(&source).ok()?;
    let raw = parsed.raw_configuration()?;
    let text = definitions(Element::root(&raw)?, language).ok()?;
    (!text.is_empty()).then_some(text)
}

const SECTIONS: [&str; 7] = [
    "crm_config",
    "nodes",
    "resources",
    "constraints",
    "fencing-topology",
    "rsc_defaults",
    "op_defaults",
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn refuses_a_name_that_the_tools_misread() {
        let xml = r#"<crm_config><cluster_property_set><nvpair name="a" value="1"/></cluster_property_set></crm_config>"#;
        assert_eq!(rewrite(xml, Language::Crm).unwrap(), "property a=1\n");
        let xml = xml.replace("\"a\"", "\"#a\"");
        assert_eq!(rewrite(&xml, Language::Crm), None);
        assert_eq!(rewrite(&xml, Language::Pcs), None);
    }

    #[test]
    fn refuses_to_drop_an_attribute() {
        let xml = r#"<resources><primitive id="a" class="lsb" type="a"/></resources>"#;
        assert_eq!(rewrite(xml, Language::Crm).unwrap(), "primitive a lsb:a\n");
        let xml = xml.replace("/>", r#" colour="red"/>"#);
        assert_eq!(rewrite(&xml, Language::Crm), None);
        assert_eq!(rewrite(&xml, Language::Pcs), None);
    }
}
