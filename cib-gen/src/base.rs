//! The base: the existing configuration that cib-gen merges into.

pub(crate) mod context;
pub(crate) mod ids;
pub(crate) mod membership;
#[cfg(feature = "cli")]
pub(crate) mod overwritten;
pub(crate) mod release;
pub(crate) mod schema;
mod shape;
pub(crate) mod status;
pub(crate) mod version;
mod wrong_file;

use cib_model::internal::{ReleaseOrigin, known_release};
use cib_model::xml::Root;
use cib_model::{Cluster, Parsed, SourceFile, Version, parse};

use crate::base::ids::Ids;
use crate::base::release::{default_release, log_release};
use crate::diagnostic::error::{Error, Input, Problem};

/// A parsed and checked CIB to merge into.
#[derive(Debug)]
pub(crate) struct Base<'c> {
    /// The source text of the CIB.
    pub(crate) source: &'c SourceFile,
    /// Pacemaker's interpretation of the CIB.
    pub(crate) cluster: Cluster<'c>,
    /// The CIB as written.
    pub(crate) parsed: &'c Parsed<'c>,
    /// Whether the Pacemaker release was given by the user or recorded in the CIB, rather than assumed.
    pub(crate) version_is_known: bool,
    pub(crate) ids: Ids,
}

impl<'c> Base<'c> {
    /// Checks a CIB parsed by [`read_base`]. `pacemaker` is the target release. It defaults to the release that wrote
    /// the base, and then to the default for new documents.
    ///
    /// # Errors
    ///
    /// [`Problem::NotWhole`] if the root element is not `cib`, [`Problem::Masked`] if secrets were redacted, and
    /// [`Problem::Unread`] if the target release would reject the CIB.
    pub(crate) fn new(
        source: &'c SourceFile,
        parsed: &'c Parsed<'c>,
        pacemaker: Option<Version>,
    ) -> Result<Self, Error> {
        if parsed.root != Root::Cib {
            let tag = source.slice(parsed.root_tag).to_owned();
            return Err(Problem::NotWhole(tag).at(Input::Base, parsed.root_tag));
        }

        shape::check_structure(parsed)?;
        schema::check_not_newer(parsed, pacemaker)?;

        let (release, origin) = known_release(&parsed.cib, pacemaker).unwrap_or_else(|| {
            let least = schema::release_of_schema(&parsed.cib).unwrap_or(Version::new(0, 0, 0));
            (default_release().max(least), ReleaseOrigin::Default)
        });
        log_release(release, origin);

        schema::check_schema_supported(parsed, release)?;
        Ok(Self {
            source,
            parsed,
            cluster: Cluster::new(parsed, Some(release)),
            version_is_known: origin != ReleaseOrigin::Default,
            ids: Ids::new(parsed.ids()),
        })
    }
}

/// Parses the base as a CIB.
///
/// # Errors
///
/// [`Problem::Xml`] if the XML is malformed, and [`Problem::OtherFile`] if it is another kind of file.
pub(crate) fn read_base(source: &SourceFile) -> Result<Parsed<'_>, Error> {
    let parsed = parse(source);
    let is_readable = parsed
        .as_ref()
        .is_ok_and(|parsed| parsed.root != Root::Unknown);
    if !is_readable && let Some(error) = wrong_file::detect_wrong_base(source) {
        return Err(error);
    }
    parsed.map_err(|error| xml_error(&error))
}

fn xml_error(error: &cib_model::XmlError) -> Error {
    Problem::Xml(error.message.clone()).at(Input::Base, error.span)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn problem(text: &str) -> (Problem, String) {
        let source = SourceFile::new("t", text);
        let base =
            read_base(&source).and_then(|parsed| Base::new(&source, &parsed, None).map(|_| ()));
        let error = base.unwrap_err();
        let place = error.place.unwrap();
        (error.problem, source.slice(place.span).to_owned())
    }

    #[test]
    fn rejects_single_section() {
        let (problem, place) = problem("<!-- x --><resources/>");
        assert_eq!(problem, Problem::NotWhole("resources".to_owned()));
        assert_eq!(place, "resources");
    }

    #[test]
    fn rejects_base_with_redacted_secrets() {
        let with = |value: &str| {
            format!(
                "<cib>\n<x a='****'/><!-- value=\"****\" --><nvpair name='p' value = {value} id='i'/></cib>"
            )
        };
        for value in ["'****'", "\"******\""] {
            let (problem, place) = problem(&with(value));
            assert_eq!(problem, Problem::Masked);
            assert_eq!(place, value.trim_matches(['\'', '"']));
        }
        for value in ["'lrm://'", "'***'", "'**** '", "'****\"'"] {
            let source = SourceFile::new("t", with(value));
            let parsed = read_base(&source).unwrap();
            assert!(Base::new(&source, &parsed, None).is_ok(), "{value}");
        }
    }

    #[test]
    fn rejects_namespace_and_duplicate_sections() {
        let (namespace, place) = problem("<cib a='>' xmlns = 'urn:x'><configuration/></cib>");
        assert_eq!((namespace, &*place), (Problem::Namespace, "cib"));
        let twice = |tag: &str| Problem::SectionTwice(tag.to_owned());
        let (found, place) =
            problem("<cib><configuration><nodes/><nodes id='x'/></configuration></cib>");
        assert_eq!((found, &*place), (twice("nodes"), "nodes"));
        let (found, _) = problem("<cib><configuration/><status/><configuration/></cib>");
        assert_eq!(found, twice("configuration"));
        for text in [
            "<cib a=' xmlns= '/>",
            "<cib xmlns:x='urn:x'><configuration><x/><x/></configuration></cib>",
        ] {
            let source = SourceFile::new("t", text);
            let parsed = read_base(&source).unwrap();
            assert!(Base::new(&source, &parsed, None).is_ok(), "{text}");
        }
    }

    #[test]
    fn malformed_xml_error_has_span() {
        let (problem, place) = problem("<cib><configuration></cib>");
        assert!(matches!(problem, Problem::Xml(_)), "{problem:?}");
        assert!(!place.is_empty());
    }
}
