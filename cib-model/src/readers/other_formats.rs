//! Detects files that users mistake for a CIB, and suggests the command that exports the CIB.
//!
//! Each format is recognized by features that are unique to it: `corosync.conf` and cib-gen specifications never match.

use crate::readers::shell::prompt::has_prompt;
use crate::readers::{crmsh, paste, pcs};
use crate::text::{SourceFile, Span};
use crate::xml::root::{self, root_tag};

/// A file format that users may pass by mistake instead of CIB XML.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum OtherFormat {
    /// A configuration in crmsh syntax, or `crm` commands.
    Crm,
    /// The output of `pcs config`, or one section of it.
    Pcs,
    /// A list of `pcs` commands.
    PcsCommands,
    /// The output of `crm_mon`, `crm status` or `pcs status`.
    Status,
    /// The XML output of `crm_mon`.
    StatusInXml,
    /// The XML output of another Pacemaker command.
    ResultInXml,
    /// The output of `crm_diff`.
    Patch,
    /// The output of `diff`.
    Diff,
    /// A libvirt definition other than a domain.
    Libvirt,
    /// The metadata of an agent.
    AgentMetadata,
    /// An XML schema.
    Schema,
    /// A web page.
    WebPage,
}

impl OtherFormat {
    /// Detects the format of a file. Returns `None` if it is not one of these formats.
    ///
    /// ```
    /// use cib_model::input::OtherFormat;
    /// use cib_model::SourceFile;
    ///
    /// let of = |text: &str| OtherFormat::of(&SourceFile::new("file", text));
    /// assert_eq!(of("primitive vip IPaddr2 \\\n\tparams ip=192.0.2.1\n"), Some(OtherFormat::Crm));
    /// assert_eq!(of("totem {\n  version: 2\n}\n"), None);
    /// assert_eq!(of("<cib/>"), None);
    /// ```
    pub fn of(source: &SourceFile) -> Option<Self> {
        let text = source.content();
        if text.starts_with('<') {
            return detect_xml_format(text);
        }
        if is_diff(text) {
            return Some(Self::Diff);
        }
        // If the text has an embedded CIB, reading that is more useful than naming the format around it.
        if paste::has_xml(text) {
            return None;
        }

        let kinds = [
            (Self::Status, is_status(text)),
            (Self::Crm, crmsh::is_crm_text(content_lines(text))),
            (Self::Pcs, pcs::is_output(text, content_lines(text))),
            (Self::PcsCommands, is_pcs_commands(text)),
        ];
        kinds
            .into_iter()
            .find_map(|(kind, is_match)| is_match.then_some(kind))
    }

    /// Returns a description of the format for use in a sentence, such as "a web page".
    pub fn name(self) -> &'static str {
        match self {
            Self::Crm => "a configuration in the syntax of `crm`",
            Self::Pcs => "the output of `pcs config`",
            Self::PcsCommands => "a list of `pcs` commands",
            Self::Status => "the status of a cluster",
            Self::StatusInXml => "the status of a cluster from `crm_mon`",
            Self::ResultInXml => "the output of another Pacemaker command",
            Self::Patch => "a patch from `crm_diff`",
            Self::Diff => "a diff",
            Self::Libvirt => "a libvirt definition",
            Self::AgentMetadata => "the metadata of an agent",
            Self::Schema => "an XML schema",
            Self::WebPage => "a web page",
        }
    }

    /// Returns the error message for a file of this format that was passed as a CIB.
    pub fn message(self) -> String {
        let instead = match self {
            Self::Crm | Self::Pcs => ", not XML",
            Self::Status | Self::StatusInXml => ", not its configuration",
            _ => "",
        };
        format!("this is {}{instead}", self.name())
    }

    /// Returns the advice for the user, usually the command that exports the CIB.
    pub fn help(self) -> &'static str {
        match self {
            Self::Crm => "save the XML with `crm configure show xml > cib.xml`",
            Self::Pcs => "save the XML with `pcs cluster cib cib.xml`",
            Self::PcsCommands => {
                "run the commands, then save the configuration with `pcs cluster cib cib.xml`"
            }
            Self::Patch | Self::Diff => "apply the patch, then name the resulting file",
            Self::Libvirt => {
                "name the CIB; cib-lint reads only domains and `libvirtd.conf` from libvirt"
            }
            _ => "save the configuration with `cibadmin --query > cib.xml`",
        }
    }

    /// Returns the span of the first non-empty line, where the error is reported.
    pub fn place(source: &SourceFile) -> Span {
        let start = source.text().len() - source.content().len();
        let line = source.content().lines().next().unwrap_or_default();
        Span::from_range(&(start..start + line.trim_end().len()))
    }
}

fn detect_xml_format(text: &str) -> Option<OtherFormat> {
    if root::is_page(text) {
        let has_cib = text.contains("<cib") || text.contains("&lt;cib");
        return (!has_cib).then_some(OtherFormat::WebPage);
    }

    Some(match root_tag(text)? {
        "crm_mon" => OtherFormat::StatusInXml,
        "pacemaker-result" if root::configuration_in(text).is_some() => return None,
        "pacemaker-result" => {
            let head = text.split_once('>').map_or(text, |(head, _)| head);
            if head.contains("crm_mon") {
                OtherFormat::StatusInXml
            } else {
                OtherFormat::ResultInXml
            }
        }
        "diff" => OtherFormat::Patch,
        "network" | "pool" | "volume" | "domainsnapshot" | "domaincheckpoint" | "capabilities"
        | "domainCapabilities" | "filter" | "device" | "secret" | "networkstatus" | "poolstate" => {
            OtherFormat::Libvirt
        }
        "resource-agent" => OtherFormat::AgentMetadata,
        "grammar" | "xs:schema" | "xsd:schema" | "rng:grammar" => OtherFormat::Schema,
        _ => return None,
    })
}

fn is_diff(text: &str) -> bool {
    let mut lines = text.lines().take(20);
    let is_old = |line: &str| line.starts_with("--- ");
    text.starts_with("diff --git ")
        || text.starts_with("diff -")
        || (lines.any(is_old) && lines.next().is_some_and(|line| line.starts_with("+++ ")))
}

/// Returns the trimmed lines of a text, except empty lines, comments, prompts and log messages.
fn content_lines(text: &str) -> impl Iterator<Item = &str> {
    const MESSAGES: [&str; 6] = ["#", "==", "INFO:", "WARNING:", "Warning:", "ERROR:"];
    let lines = text
        .lines()
        .map(|line| line.trim().trim_start_matches("* "));
    lines.filter(|line| {
        let is_prompt = line.contains("]# ")
            || line.contains("]$ ")
            || line.starts_with("crm(")
            || has_prompt(line);
        !line.is_empty() && !is_prompt && !MESSAGES.iter().any(|message| line.starts_with(message))
    })
}

fn starts_with_any(line: &str, starts: &[&str]) -> bool {
    starts.iter().any(|start| line.starts_with(start))
}

fn is_status(text: &str) -> bool {
    const STATUS_PREFIXES: [&str; 6] = [
        "Stack:",
        "Last updated:",
        "Last change:",
        "Cluster Summary:",
        "Cluster name:",
        "Status of pacemakerd:",
    ];
    let starts_so = content_lines(text)
        .take(5)
        .any(|line| starts_with_any(line, &STATUS_PREFIXES));
    starts_so && status_line(text).is_some()
}

/// Returns the number of a line that belongs to the output of `crm_mon`, `crm status` or `pcs status`.
pub fn status_line(text: &str) -> Option<usize> {
    let mut lines = text
        .lines()
        .map(|line| line.trim().trim_start_matches("* "));
    Some(lines.position(|line| line.starts_with("Current DC:"))? + 1)
}

fn is_pcs_commands(text: &str) -> bool {
    const SUBCOMMANDS: [&str; 5] = ["resource", "stonith", "constraint", "property", "cluster"];
    let first = content_lines(text).next().unwrap_or_default();
    let mut words = first.split_whitespace().skip_while(|word| *word == "sudo");
    let is_pcs = words.next() == Some("pcs");
    let is_option = |word: &&str| word.starts_with('-') || word.contains(['.', '/']);
    let mut words = words.skip_while(is_option);
    is_pcs && words.next().is_some_and(|word| SUBCOMMANDS.contains(&word))
}
