//! Decides whether a file has anything for the crm and pcs readers.

use super::format::is_xml_template;
use super::{Contents, Format, split};
use crate::host::HostFileKind;
use crate::readers::ansible;
use crate::readers::draft::SpannedText;
use crate::readers::draft::values;
use crate::readers::other_formats::OtherFormat;
use crate::readers::paste::has_xml;
use crate::readers::skipped::Reason;
use crate::text::SourceFile;
use crate::text::syntax_error::ErrorKind;

/// Splits a file into its contents. Returns `None` if it has nothing to translate, or is better read as a whole: as XML,
/// or as the settings of a daemon.
pub(in crate::readers) fn contents(source: &SourceFile) -> Option<Vec<Contents>> {
    let format = Format::of(source)?;
    let text = source.content();
    let other = OtherFormat::of(source);
    // A placeholder such as `<resources>` alone is not XML.
    let is_xml = || {
        has_xml(text)
            && !is_xml_template(text)
            && ["</", "/>", "<cib"].iter().any(|it| text.contains(it))
    };
    let is_host_file = || !format.is_guide() && HostFileKind::of(source).is_some();
    if other == Some(OtherFormat::Diff) || is_host_file() || (format == Format::Plain && is_xml()) {
        return None;
    }

    let variants = split(source, format);
    let has_cib = format.is_guide() && (text.contains("<cib") || text.contains("&lt;cib"));
    let is_corosync_conf = source.name().ends_with("corosync.conf");
    let is_readable = |contents: &Contents| {
        let mut lines = contents
            .corosync
            .iter()
            .flatten()
            .map(|line| source.slice(*line));
        let is_template = lines.any(|line| {
            !line.starts_with('#')
                && values::is_unknown(line)
                && (line.contains('}') || line.contains("%>"))
        });
        let has_files = !contents.corosync.is_empty() || !contents.xml.is_empty();
        // A guide to git can show a conflict.
        let mut errors = contents.errors.iter();
        let has_errors = errors.any(|it| it.kind != ErrorKind::MergeConflict || !format.is_guide())
            || contents.skipped.iter().any(|skipped| {
                // A guide can mention a tool that it does not run.
                let is_run = skipped.reason != Reason::Ambiguous
                    && matches!(format, Format::Script | Format::Yaml);
                is_run
                    || skipped.reason.is_error()
                    || matches!(skipped.reason, Reason::Form | Reason::Module)
            });
        let sets_quorum = contents.corosync_calls.iter().any(|call| {
            let mut words = call.call.arguments.iter().map(SpannedText::text);
            words.any(|word| word.starts_with("quorum") || word.starts_with("--qnetd"))
        });
        contents.has_configuration()
            || sets_quorum
            || contents
                .role_variables
                .iter()
                .any(ansible::configures_cluster)
            || (has_files
                && !has_cib
                && (is_template
                    || contents.is_structured
                    || (contents.is_guide && !is_corosync_conf)))
            || (format == Format::Script && contents.has_calls)
            || (format == Format::Yaml && !contents.call_texts.is_empty())
            || (has_errors && contents.is_structured && !has_cib)
    };
    (other == Some(OtherFormat::PcsCommands) || variants.iter().any(is_readable))
        .then_some(variants)
}
