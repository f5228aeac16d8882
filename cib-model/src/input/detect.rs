//! Detects the type of an input file from its content.

use crate::corosync;
use crate::host::HostFileKind;
use crate::libvirt::daemon;
use crate::text::SourceFile;
use crate::xml::Root;
use crate::xml::root::{self, root_tag};

/// The type of an input file, detected from its content.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FileKind {
    /// A CIB, a section of a CIB, or XML that could be either.
    Cib,
    /// A `corosync.conf` file.
    Corosync,
    /// `libvirtd.conf`, or the configuration of one of the modular daemons that replace `libvirtd`.
    Libvirtd,
    /// A libvirt domain, as `virsh dumpxml` prints it.
    Domain,
}

impl FileKind {
    /// Detects the type of a file. Returns `None` if it is not one of the known types.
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
        // A guide or script can quote any of these files.
        Self::from_content(source).filter(|_| !is_translated(source))
    }

    fn from_content(source: &SourceFile) -> Option<Self> {
        let text = source.content();
        if text.starts_with('<') {
            return match root_tag(text) {
                // libvirt wraps a running domain in a `<domstatus>` element.
                Some("domain" | "domstatus") => Some(Self::Domain),
                Some(tag) if root::is_part(tag, text) => Some(Self::Cib),
                Some(_) if root::is_page(text) => (!is_other_format(source)).then_some(Self::Cib),
                Some(tag) if Root::of_tag(tag) == Root::Unknown => {
                    root::configuration_in(text).map(|_| Self::Cib)
                }
                None if is_other_format(source) => None,
                _ => Some(Self::Cib),
            };
        }

        let kind = Self::of_settings(text)?;
        // If several files were pasted into one, prefer the CIB and treat the rest as surrounding text.
        let has_cib = text
            .lines()
            .any(|line| root_tag(line) == Some("cib") && line.starts_with('<'));
        Some(if has_cib { Self::Cib } else { kind })
    }

    /// Detects corosync or libvirt daemon settings in a non-XML text, even if other text follows them.
    pub(crate) fn of_settings(text: &str) -> Option<Self> {
        let kinds = [
            (Self::Corosync, corosync::recognises(text)),
            (Self::Libvirtd, daemon::recognises(text)),
        ];
        kinds
            .into_iter()
            .find_map(|(kind, is_it)| is_it.then_some(kind))
    }

    /// Returns whether a file should be parsed as a CIB. Files of unknown type are, so that the parser reports what is
    /// wrong.
    pub fn is_read_as_cib(source: &SourceFile) -> bool {
        Self::of(source).map_or_else(
            || HostFileKind::of(source).is_none(),
            |kind| kind == Self::Cib,
        )
    }
}

/// Returns whether a text is in crm or pcs syntax. Without the readers, none is.
#[cfg_attr(
    not(feature = "readers"),
    expect(unused_variables, reason = "only that feature reads it")
)]
pub(super) fn is_translated(source: &SourceFile) -> bool {
    #[cfg(feature = "readers")]
    return crate::readers::translation::Translation::reads(source);
    #[cfg(not(feature = "readers"))]
    false
}

fn is_other_format(source: &SourceFile) -> bool {
    #[cfg(feature = "readers")]
    return crate::readers::other_formats::OtherFormat::of(source).is_some();
    #[cfg(not(feature = "readers"))]
    root::is_page(source.content())
}
