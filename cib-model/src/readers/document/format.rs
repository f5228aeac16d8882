//! Detects the outer format of a file from its name and content.

use crate::readers::draft::values::is_listed;
use crate::readers::paste::conflicts::starts_with_conflict;
use crate::readers::shell;
use crate::text::SourceFile;
use crate::xml::root;

/// The outer format of a file that contains commands or configurations.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::readers) enum Format {
    /// Text without markup: tool output, a terminal session, or a mail.
    Plain,
    Script,
    Yaml,
    Markdown,
    ReStructuredText,
    AsciiDoc,
    /// HTML or `DocBook`.
    Html,
}

impl Format {
    /// Returns `None` for XML that is not a guide, and for program source.
    pub(in crate::readers) fn of(source: &SourceFile) -> Option<Self> {
        let text = source.content();
        let named = Self::from_name(source.name());
        if is_program_source(source) {
            return None;
        }
        if text.starts_with('<') && !text.starts_with("<%") && !starts_with_conflict(text) {
            if root::root_tag(text)
                .is_some_and(|tag| root::is_root(tag) || root::is_part(tag, text))
            {
                return is_xml_template(text).then_some(Self::Plain);
            }

            let has_code = ["<pre", "<screen", "<programlisting"]
                .iter()
                .any(|it| text.contains(it));
            return named
                .filter(|it| it.is_guide())
                .or(has_code.then_some(Self::Html));
        }

        if shell::has_shebang(text) {
            let interpreter = text.lines().next().unwrap_or_default();
            if interpreter.split_whitespace().any(|it| it.ends_with("sh")) {
                return Some(Self::Script);
            }
        }
        let has_prompts = || {
            text.lines()
                .any(|line| shell::prompt::length(line).is_some())
        };
        let named = named.filter(|it| *it != Self::Script || !has_prompts());
        Some(named.unwrap_or_else(|| Self::from_content(text)))
    }

    pub(in crate::readers) fn is_guide(self) -> bool {
        !matches!(self, Self::Plain | Self::Script | Self::Yaml)
    }

    fn from_name(name: &str) -> Option<Self> {
        Some(match &*extension(name)? {
            "sh" | "bash" | "ksh" | "zsh" => Self::Script,
            "yml" | "yaml" | "sls" => Self::Yaml,
            "md" | "markdown" | "mdx" => Self::Markdown,
            "rst" => Self::ReStructuredText,
            "adoc" | "asciidoc" | "asc" => Self::AsciiDoc,
            _ => return None,
        })
    }

    fn from_content(text: &str) -> Self {
        let has_line = |start: &str| {
            text.contains(start) && text.lines().any(|it| it.trim_start().starts_with(start))
        };
        if has_line("```") {
            Self::Markdown
        } else if is_playbook(text) {
            Self::Yaml
        } else if has_line(".. code-block::") {
            Self::ReStructuredText
        } else if has_line("[source") {
            Self::AsciiDoc
        } else if is_article(text) {
            Self::Markdown
        } else {
            Self::Plain
        }
    }
}

/// Returns whether a text without markup quotes a libvirt domain beside its commands.
fn is_article(text: &str) -> bool {
    let mut lines = text.lines().map(str::trim_start);
    !text.contains("<cib")
        && lines.clone().any(|it| it.starts_with("<domain"))
        && lines.any(|it| it.contains("crm configure ") || it.contains("pcs "))
}

/// The programs whose input is program source. A version may follow the name.
pub(super) const INTERPRETERS: [&str; 3] = ["perl", "python", "ruby"];

/// Returns whether a file is in a programming language, in which `primitive = ...` is an assignment.
pub fn is_program_source(source: &SourceFile) -> bool {
    const EXTENSIONS: &str =
        "c cc cpp cs go groovy h hpp java js jsx kt lua mjs php pl pm pp py rb rs scala ts tsx";
    let extension = extension(source.name()).unwrap_or_default();
    let first = source.content().lines().next().unwrap_or_default();
    // `cluster.pm` can also be crm text, so the name alone is not enough.
    let has_code = || {
        let mut lines = source.content().lines().map(str::trim_end);
        lines.any(|it| it.ends_with(['{', ';', ')', ':']))
    };
    let has_interpreter = || INTERPRETERS.iter().any(|it| first.contains(it));
    (is_listed(EXTENSIONS, &extension) && (extension != "pm" || has_code()))
        || (shell::has_shebang(first) && has_interpreter())
}

/// Returns the extension of a name in lower case, without that of a template: `sh` for `setup.sh.j2`.
fn extension(name: &str) -> Option<String> {
    const TEMPLATES: [&str; 9] = [
        "j2", "jinja", "jinja2", "erb", "tpl", "tmpl", "tftpl", "template", "in",
    ];
    let name = name.to_ascii_lowercase();
    let mut extensions = name.rsplit('.').take(name.matches('.').count());
    extensions
        .find(|it| !TEMPLATES.contains(it))
        .map(str::to_owned)
}

/// Returns whether a text starts with a YAML list of mappings, such as `- name: ...`.
pub(super) fn is_playbook(text: &str) -> bool {
    let mut lines = text.lines().map(str::trim_end);
    let first = lines.find(|it| !it.is_empty() && !it.starts_with('#') && *it != "---");
    let key = first.and_then(|it| it.trim_start().strip_prefix("- ")?.split_once(':'));
    let is_key = |key: &str| {
        key.chars()
            .all(|c| c.is_ascii_lowercase() || "._".contains(c))
    };
    key.is_some_and(|(key, _)| is_key(key))
}

/// Returns whether XML has Jinja conditions or loops between its elements.
pub(super) fn is_xml_template(text: &str) -> bool {
    text.contains("{%")
        && text
            .match_indices("{%")
            .any(|(at, _)| text[..at].trim_end().ends_with('>'))
}
