//! Detects the type of an input file from its content.

pub(crate) mod other_formats;

use crate::corosync;
use crate::host::HostFileKind;
use crate::input::ansible;
use crate::input::detect::other_formats::OtherFormat;
use crate::input::document::{self, Contents, Format};
use crate::input::draft::values;
use crate::input::skipped::Reason;
use crate::input::translation::{Translation, has_xml};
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
        Self::from_content(source).filter(|_| !Translation::reads(source))
    }

    fn from_content(source: &SourceFile) -> Option<Self> {
        let text = source.content();
        if text.starts_with('<') {
            return match root_tag(text) {
                // libvirt wraps a running domain in a `<domstatus>` element.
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

/// Splits a file into its contents. Returns `None` if it has nothing to translate, or is better read as a whole: as XML,
/// or as the settings of a daemon.
pub(super) fn contents(source: &SourceFile) -> Option<Vec<Contents>> {
    let (format, text) = (Format::of(source)?, source.content());
    let other = OtherFormat::of(source);
    // A placeholder such as `<resources>` alone is not XML.
    let is_xml = || has_xml(text) && ["</", "/>", "<cib"].iter().any(|it| text.contains(it));
    let is_host_file = || !format.is_guide() && HostFileKind::of(source).is_some();
    if other == Some(OtherFormat::Diff) || is_host_file() || format == Format::Plain && is_xml() {
        return None;
    }
    let variants = document::split(source, format);
    let has_cib = format.is_guide() && (text.contains("<cib") || text.contains("&lt;cib"));
    let is_corosync_conf = source.name().ends_with("corosync.conf");
    let is_readable = |contents: &Contents| {
        let mut lines = contents
            .corosync
            .iter()
            .flatten()
            .map(|line| source.slice(*line));
        let is_template = lines.any(|it| {
            !it.starts_with('#')
                && values::is_unknown(it)
                && (it.contains('}') || it.contains("%>"))
        });
        let has_files = !contents.corosync.is_empty() || !contents.xml.is_empty();
        let has_errors = !contents.errors.is_empty()
            || contents.skipped.iter().any(|it| {
                it.reason.is_error() || matches!(it.reason, Reason::Form | Reason::Module)
            });
        contents.has_configuration()
            || contents
                .role_variables
                .iter()
                .any(ansible::configures_cluster)
            || has_files
                && !has_cib
                && (is_template || contents.is_structured || contents.is_guide && !is_corosync_conf)
            || has_errors && contents.is_structured && !has_cib
    };
    (other == Some(OtherFormat::PcsCommands) || variants.iter().any(is_readable))
        .then_some(variants)
}
