//! What a file is.

pub(crate) mod other_formats;

use crate::corosync;
use crate::input::detect::other_formats::OtherFormat;
use crate::libvirt::daemon;
use crate::text::SourceFile;
use crate::xml::Root;
use crate::xml::root::{self, root_tag};

/// What a file is, by its content.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FileKind {
    /// A CIB or a section of one, or XML that cannot be told from one.
    Cib,
    /// `corosync.conf`.
    Corosync,
    /// `libvirtd.conf`, or that of one of the daemons that took its place.
    Libvirtd,
    /// A domain of libvirt, as `virsh dumpxml` prints it.
    Domain,
}

impl FileKind {
    /// What a file is. None for one that is nothing of all this.
    ///
    /// ```
    /// use cib_model::input::FileKind;
    /// use cib_model::SourceFile;
    ///
    /// let kind = |text: &str| FileKind::of(&SourceFile::new("file", text));
    /// assert_eq!(kind("<cib/>"), Some(FileKind::Cib));
    /// assert_eq!(kind("<domain type='lxc'/>"), Some(FileKind::Domain));
    /// assert_eq!(kind("quorum {\n}\n"), Some(FileKind::Corosync));
    /// assert_eq!(kind("listen_tcp = 1\n"), Some(FileKind::Libvirtd));
    /// assert_eq!(kind("[mysqld]\n"), None);
    /// ```
    pub fn of(source: &SourceFile) -> Option<Self> {
        let text = source.content();
        if text.starts_with('<') {
            return match root_tag(text) {
                // libvirt keeps what it knows of a running domain in a `domstatus` around it.
                Some("domain" | "domstatus") => Some(Self::Domain),
                Some(tag) if root::is_part(tag, text) => Some(Self::Cib),
                Some(_) if root::is_page(text) => {
                    OtherFormat::of(source).is_none().then_some(Self::Cib)
                }
                Some(tag) if Root::of_tag(tag) == Root::Unknown => {
                    root::configuration_in(text).map(|_| Self::Cib)
                }
                None if OtherFormat::of(source).is_some() => None,
                _ => Some(Self::Cib),
            };
        }
        let kind = Self::of_settings(text)?;
        // Several files that somebody pasted into one: the CIB says the most, and the rest is text around it.
        let has_cib = text
            .lines()
            .any(|line| root_tag(line) == Some("cib") && line.starts_with('<'));
        Some(if has_cib { Self::Cib } else { kind })
    }

    /// The kind of settings in a text that is no XML, though other texts may follow them.
    pub(crate) fn of_settings(text: &str) -> Option<Self> {
        let kinds = [
            (Self::Corosync, corosync::recognises(text)),
            (Self::Libvirtd, daemon::recognises(text)),
        ];
        kinds
            .into_iter()
            .find_map(|(kind, is_it)| is_it.then_some(kind))
    }

    /// Whether a file is to be read as a CIB: what is no other kind either is one, or is said to be none.
    pub fn is_read_as_cib(source: &SourceFile) -> bool {
        matches!(Self::of(source), Some(Self::Cib) | None)
    }
}
