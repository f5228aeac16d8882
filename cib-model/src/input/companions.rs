//! The files of a cluster: its configuration, and those that stand beside it.

use std::net::IpAddr;

use crate::corosync::CorosyncConf;
use crate::input::detect::FileKind;
use crate::libvirt::{Domain, LibvirtdConf};
use crate::text::{SourceFile, Span};
use crate::xml::XmlError;

/// One of the files of a cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum FileId {
    /// The configuration itself.
    Cib,
    /// The file at this place among all that were given together.
    Companion(usize),
}

/// The files that stand beside the configuration of a cluster.
#[derive(Debug, Default)]
pub struct Companions<'c> {
    /// `corosync.conf`, perhaps that of several nodes.
    pub corosync: Vec<InFile<CorosyncConf<'c>>>,
    /// The settings of libvirt's daemons, perhaps those of several hosts.
    pub daemons: Vec<InFile<LibvirtdConf<'c>>>,
    /// The domains of libvirt.
    pub domains: Vec<InFile<Domain<'c>>>,
    /// Files that are XML but not well-formed.
    pub malformed: Vec<InFile<XmlError>>,
}

/// Something that was read from a file.
#[derive(Debug)]
pub struct InFile<T> {
    /// The file.
    pub file: FileId,
    /// What was read.
    pub it: T,
}

impl<'c> Companions<'c> {
    /// Returns the file and span of the link address `host` of a node, if `corosync.conf` gives the node that address.
    pub fn link_address(&self, node: &str, host: &str) -> Option<(FileId, Span)> {
        let ip = host.parse::<IpAddr>().ok();
        let is_host = |address: &str| {
            address.eq_ignore_ascii_case(host) || ip.is_some() && address.parse().ok() == ip
        };
        self.corosync.iter().find_map(|conf| {
            let mut members = conf.it.members().into_iter();
            let member = members.find(|member| member.label().eq_ignore_ascii_case(node))?;
            let link = member
                .links()
                .into_iter()
                .find(|link| is_host(link.address.value))?;
            Some((conf.file, link.address.value_span))
        })
    }

    /// What stands in these files; a CIB among them is passed over.
    pub fn read(sources: &'c [SourceFile]) -> Self {
        let mut companions = Self::default();
        for (at, source) in sources.iter().enumerate() {
            let file = FileId::Companion(at);
            match FileKind::of(source) {
                Some(FileKind::Corosync) => {
                    let it = CorosyncConf::parse(source);
                    companions.corosync.push(InFile { file, it });
                }
                Some(FileKind::Libvirtd) => {
                    let it = LibvirtdConf::parse(source);
                    companions.daemons.push(InFile { file, it });
                }
                Some(FileKind::Domain) => match Domain::parse(source) {
                    Ok(it) => companions.domains.push(InFile { file, it }),
                    Err(it) => companions.malformed.push(InFile { file, it }),
                },
                Some(FileKind::Cib) | None => {}
            }
        }
        companions
    }

    /// Whether there are none.
    pub fn is_empty(&self) -> bool {
        let parsed = self.corosync.is_empty() && self.daemons.is_empty() && self.domains.is_empty();
        parsed && self.malformed.is_empty()
    }
}
