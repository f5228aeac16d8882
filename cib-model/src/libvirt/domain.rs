//! Parses the parts of libvirt's domain XML (`virsh dumpxml`) that matter for fencing and for dependencies.
//!
//! The XML does not show whether a domain is persistent or transient (`virsh create`).

use std::borrow::Cow;

use crate::text::{SourceFile, Span};
use crate::xml::{Content, Document, Node, XmlError};

/// The type, name and UUID from the XML definition of a libvirt domain.
///
/// ```
/// use cib_model::libvirt::Domain;
/// use cib_model::SourceFile;
///
/// let source = SourceFile::new("a.xml", "<domain type='lxc'><name>node1</name></domain>");
/// let domain = Domain::parse(&source)?;
/// assert_eq!(domain.name(), Some("node1"));
/// assert_eq!(source.slice(domain.kind.unwrap().span), "lxc");
/// # Ok::<(), cib_model::XmlError>(())
/// ```
#[derive(Debug, Clone)]
pub struct Domain<'c> {
    /// The `type` attribute: the hypervisor, such as `kvm` or `lxc`.
    pub kind: Option<DomainText<'c>>,
    /// The domain name, as used with `virsh`.
    pub name: Option<DomainText<'c>>,
    /// The UUID, which stays the same when the domain is renamed.
    pub uuid: Option<DomainText<'c>>,
    /// The span of the element name in the `<domain>` start tag.
    pub tag: Span,
    /// Whether the file is libvirt's runtime state of a running domain (`<domstatus>`) rather than a definition.
    pub is_state: bool,
}

/// A value in a domain's XML, with its span.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DomainText<'c> {
    /// The value with XML entities resolved.
    pub text: Cow<'c, str>,
    /// The location of the value in the source.
    pub span: Span,
}

impl<'c> Domain<'c> {
    /// Parses the XML of a libvirt domain.
    ///
    /// # Errors
    ///
    /// Returns [`XmlError`] if the text is not well-formed or has a document type declaration.
    pub fn parse(source: &'c SourceFile) -> Result<Self, XmlError> {
        let document = Document::parse(source).map_err(|error| error.explained(source))?;
        Ok(Self::from_root(document.root()))
    }

    fn from_root(root: Node<'_, 'c>) -> Self {
        // In libvirt's runtime state files, `<domstatus>` wraps the domain.
        let inner = root
            .children()
            .find(|child| root.tag() == "domstatus" && child.tag() == "domain");
        let domain = inner.unwrap_or(root);
        let kind = domain
            .attributes()
            .find(|attribute| attribute.name == "type");
        Self {
            kind: kind.map(|kind| DomainText {
                text: kind.value,
                span: kind.value_span,
            }),
            name: child_text(domain, "name"),
            uuid: child_text(domain, "uuid"),
            tag: domain.tag_span(),
            is_state: root.tag() == "domstatus",
        }
    }

    /// Returns the domain's name, if it has one.
    pub fn name(&self) -> Option<&str> {
        self.name.as_ref().map(|name| name.text.as_ref())
    }

    /// Returns the URI drivers that manage this type of domain, or `None` if the type is missing or unknown.
    pub fn drivers(&self) -> Option<&'static [&'static str]> {
        let kind = self.kind.as_ref()?;
        Some(crate::facts::domain_type(&kind.text)?.drivers)
    }

    /// Returns whether virsh resolves `called` to this domain: by its name, or by its dashed UUID in any case.
    pub(crate) fn is_called(&self, called: &str) -> bool {
        let is = |uuid: &DomainText<'_>| is_uuid(called) && same_uuid(&uuid.text, called);
        self.name() == Some(called) || self.uuid.as_ref().is_some_and(is)
    }

    /// Returns whether two domains have the same UUID, or `None` if either lacks one.
    pub fn same_uuid(&self, other: &Self) -> Option<bool> {
        let this = self.uuid.as_ref()?;
        let other = other.uuid.as_ref()?;
        Some(same_uuid(&this.text, &other.text))
    }
}

/// The files and block devices that a domain uses as disks.
#[derive(Debug)]
pub(crate) struct GuestDisks {
    /// The name of the file without `.xml`, and the name of the domain.
    pub(crate) names: Vec<String>,
    pub(crate) paths: Vec<String>,
}

impl GuestDisks {
    pub(crate) fn parse(source: &SourceFile) -> Option<Self> {
        let document = Document::parse(source).ok()?;
        let inside =
            |node, tag: &'static str| Node::children(node).filter(move |it| it.tag() == tag);
        let disks = inside(document.root(), "devices").flat_map(|it| inside(it, "disk"));
        // A guest can start without a medium that has a `startupPolicy`.
        let needed = disks
            .flat_map(|it| inside(it, "source"))
            .filter(|it| it.attributes().all(|it| it.name != "startupPolicy"));
        let paths =
            needed.filter_map(|it| it.attributes().find(|it| matches!(it.name, "file" | "dev")));
        let name = child_text(document.root(), "name").map(|it| it.text.into_owned());
        Some(Self {
            names: [Self::name_in(source.name()).to_owned()]
                .into_iter()
                .chain(name)
                .collect(),
            paths: paths.map(|it| it.value.into_owned()).collect(),
        })
    }

    /// Returns the name of the domain in the path of its definition: `vm1` in `/etc/libvirt/qemu/vm1.xml`.
    pub(crate) fn name_in(path: &str) -> &str {
        let file = path.rsplit(['/', '\\']).next().unwrap_or(path);
        file.trim_end_matches(".xml")
    }
}

/// Returns whether `text` is a UUID in the 8-4-4-4-12 form that `virsh` recognizes.
pub fn is_uuid(text: &str) -> bool {
    let groups = text.split('-').map(|group| {
        let hexadecimal = group.bytes().all(|byte| byte.is_ascii_hexdigit());
        hexadecimal.then_some(group.len())
    });
    groups.eq([8, 4, 4, 4, 12].map(Some))
}

/// Returns whether libvirt can parse `text` as a UUID: 16 hexadecimal bytes, optionally separated by dashes.
pub fn is_readable_uuid(text: &str) -> bool {
    let text = text.trim_start_matches('-');
    let mut digits = 0;
    let between_bytes = text.bytes().all(|byte| {
        digits += usize::from(byte.is_ascii_hexdigit());
        byte.is_ascii_hexdigit() || (byte == b'-' && digits % 2 == 0)
    });
    between_bytes && digits == 32 && !text.ends_with('-')
}

/// Compares two UUIDs as libvirt does, ignoring dashes and case.
pub fn same_uuid(one: &str, other: &str) -> bool {
    let digits = |text: &str| text.replace('-', "").to_ascii_lowercase();
    digits(one) == digits(other)
}

fn child_text<'c>(domain: Node<'_, 'c>, tag: &str) -> Option<DomainText<'c>> {
    let child = domain.children().find(|child| child.tag() == tag)?;
    child.content().find_map(|content| match content {
        Content::Text(text, span) => Some(DomainText { text, span }),
        Content::Element(_) => None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    const UUID: &str = "4dea22b3-1d52-d8f3-2516-782e98ab3fa0";

    #[test]
    fn parses_domain_with_spans() {
        let text = "<?xml version='1.0'?>\n<!-- <cib/> -->\n<domain type=\"kvm\" id='7'>\n  <name>\n    vm1</name>\n  \
                    <uuid>4DEA22B31D52D8F32516782E98AB3FA0</uuid><devices><name>x</name></devices>\n</domain>";
        let source = SourceFile::new("vm1.xml", text);
        let domain = Domain::parse(&source).unwrap();
        for (found, expected) in [(&domain.kind, "kvm"), (&domain.name, "vm1")] {
            let found = found.as_ref().unwrap();
            assert_eq!(
                (found.text.as_ref(), source.slice(found.span)),
                (expected, expected)
            );
        }
        assert_eq!(domain.drivers(), Some(["qemu", "ch"].as_slice()));
        assert!(!domain.is_state);
        assert!(domain.is_called("vm1") && domain.is_called(UUID) && !domain.is_called("VM1"));
    }

    #[test]
    fn finds_domain_inside_domstatus() {
        let text = "<domstatus state='running'><vcpus/><domain type='lxc'><name>a</name></domain></domstatus>";
        let source = SourceFile::new("a.xml", text);
        let domain = Domain::parse(&source).unwrap();
        assert!(domain.name() == Some("a") && domain.is_state);
    }

    #[test]
    fn validates_uuid_formats() {
        assert!(is_uuid(UUID));
        assert!(!is_uuid(&UUID.replace('-', "")));
        assert!(!is_uuid("17031"));
        assert!(is_readable_uuid(UUID) && is_readable_uuid(&UUID.replace('-', "")));
        assert!(!is_readable_uuid("4-4444444444444444444444444444444"));
        assert!(!is_readable_uuid("4dea22b3"));
    }
}
