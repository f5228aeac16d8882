//! Files that accompany a CIB: `corosync.conf`, libvirt daemon settings and libvirt domains.

use std::net::IpAddr;
use std::ops::Deref;

use crate::corosync::CorosyncConf;
use crate::input::detect::FileKind;
use crate::libvirt::{Domain, LibvirtdConf};
#[cfg(feature = "readers")]
use crate::readers::translation::Translation;
use crate::text::{SourceFile, Span};
use crate::xml::XmlError;

/// Identifies one of the input files of a cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum FileId {
    /// The CIB itself.
    Cib,
    /// The related file at this index in the list passed to [`Companions::read`].
    Companion(usize),
}

/// The id of the `corosync.conf` that is generated from commands or variables. It is not one of the input files.
pub const GENERATED_COROSYNC: FileId = FileId::Companion(usize::MAX);

/// The parsed corosync and libvirt files that accompany a CIB.
#[derive(Debug, Default)]
pub struct Companions<'c> {
    /// The `corosync.conf` files, possibly from several nodes.
    pub corosync: Vec<InFile<CorosyncConf<'c>>>,
    /// The libvirt daemon configurations, possibly from several hosts.
    pub daemons: Vec<InFile<LibvirtdConf<'c>>>,
    /// The libvirt domain definitions.
    pub domains: Vec<InFile<Domain<'c>>>,
    /// The parse errors of XML files that are not well-formed.
    pub malformed: Vec<InFile<XmlError>>,
}

/// A parsed value, together with the file that it came from. Dereferences to the value.
#[derive(Debug)]
pub struct InFile<T> {
    /// The file that the value came from.
    pub file: FileId,
    pub(crate) it: T,
}

impl<T> InFile<T> {
    /// Attaches its file to a value.
    pub fn new(file: FileId, value: T) -> Self {
        Self { file, it: value }
    }
}

impl<T> Deref for InFile<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.it
    }
}

impl<'c> Companions<'c> {
    /// Returns the file and span where `corosync.conf` lists `host` as a link address of `node`.
    pub(crate) fn link_address(&self, node: &str, host: &str) -> Option<(FileId, Span)> {
        let ip = host.parse::<IpAddr>().ok();
        let is_host = |address: &str| {
            address.eq_ignore_ascii_case(host) || (ip.is_some() && address.parse().ok() == ip)
        };
        self.corosync.iter().find_map(|conf| {
            let mut members = conf.members().into_iter();
            let member = members.find(|member| member.label().eq_ignore_ascii_case(node))?;
            let link = member
                .links()
                .into_iter()
                .find(|link| is_host(link.address.value))?;
            Some((conf.file, link.address.value_span))
        })
    }

    /// Parses the corosync and libvirt files among `sources`, and skips all other files.
    pub fn read(sources: &'c [SourceFile]) -> Self {
        let mut companions = Self::default();
        for (at, source) in sources.iter().enumerate() {
            let file = FileId::Companion(at);
            match FileKind::of(source) {
                Some(FileKind::Corosync) => {
                    let conf = CorosyncConf::parse(source);
                    companions.corosync.push(InFile::new(file, conf));
                }
                Some(FileKind::Libvirtd) => {
                    let conf = LibvirtdConf::parse(source);
                    companions.daemons.push(InFile::new(file, conf));
                }
                Some(FileKind::Domain) => match Domain::parse(source) {
                    Ok(domain) => companions.domains.push(InFile::new(file, domain)),
                    Err(error) => companions.malformed.push(InFile::new(file, error)),
                },
                #[cfg(feature = "readers")]
                None if source.text().contains('{') => {
                    if let Some(translation) = Translation::of(source) {
                        add_embedded_files(&mut companions, file, source, &translation);
                    }
                }
                Some(FileKind::Cib) | None => {}
            }
        }
        companions
    }

    /// Returns whether there are no related files.
    pub fn is_empty(&self) -> bool {
        let parsed = self.corosync.is_empty() && self.daemons.is_empty() && self.domains.is_empty();
        parsed && self.malformed.is_empty()
    }
}

/// Adds the `corosync.conf` files within a translated text.
#[cfg(feature = "readers")]
fn add_embedded_files<'c>(
    companions: &mut Companions<'c>,
    file: FileId,
    source: &'c SourceFile,
    translation: &Translation,
) {
    for embedded in translation.corosync() {
        let conf = CorosyncConf::parse_lines(source, &embedded.lines, embedded.is_excerpt);
        companions.corosync.push(InFile::new(file, conf));
    }
}
