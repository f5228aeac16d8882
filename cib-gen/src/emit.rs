//! Renders the result in an output format: XML, patch, crmsh, pcs or JSON.
//!
//! An emitter only compares the configurations before and after; it does not know how the result was generated.

mod json;

use std::fmt;
use std::str::FromStr;

use cib_model::internal::{
    Element, ElementPair, Inexpressible, crm_script, known_release, pcs_script, render_patch,
};
use cib_model::{Parsed, SourceFile};

use crate::agent::UnknownName;
use crate::base::read_base;
use crate::diagnostic::error::{Error, Input, Problem};
use crate::diagnostic::message::Message;
use crate::diagnostic::safety::Safety;
use crate::generate::output::Generated;

/// The output of `cibadmin --empty`, used for comparison when there is no base.
pub(crate) const EMPTY: &str = r#"<cib admin_epoch="0" epoch="1" num_updates="0"><configuration><crm_config/><nodes/><resources/><constraints/></configuration><status/></cib>"#;

/// An output format for the generated configuration or its changes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Format {
    /// The whole configuration, for `cibadmin --replace --xml-pipe`.
    Xml,
    /// The element `<configuration>` alone, for `cibadmin --replace --scope configuration --xml-pipe`, which ignores
    /// versions. Without a base, this deletes all resources and nodes of the cluster.
    Configuration,
    /// The changes as a Pacemaker XML diff (format 2), for `cibadmin --patch --xml-pipe`.
    Patch,
    /// The new and changed objects, for `crm configure load update`.
    Crmsh,
    /// The changes as a shell script of pcs commands.
    Pcs,
    /// The plan as data, without secrets; `docs/reference/schemas/plan-v1.schema.json` describes it.
    Json,
}

impl Format {
    /// All formats, the default first.
    pub const ALL: [Self; 6] = [
        Self::Xml,
        Self::Configuration,
        Self::Patch,
        Self::Crmsh,
        Self::Pcs,
        Self::Json,
    ];

    /// Returns the format's name on the command line.
    pub fn name(self) -> &'static str {
        match self {
            Self::Xml => "xml",
            Self::Configuration => "configuration",
            Self::Patch => "patch",
            Self::Crmsh => "crmsh",
            Self::Pcs => "pcs",
            Self::Json => "json",
        }
    }

    /// Whether the output is applied with `cibadmin --replace`.
    pub(crate) fn replaces_configuration(self) -> bool {
        matches!(self, Self::Xml | Self::Configuration)
    }
}

impl fmt::Display for Format {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.name())
    }
}

impl FromStr for Format {
    type Err = UnknownName;

    fn from_str(name: &str) -> Result<Self, UnknownName> {
        UnknownName::look_up(name, Self::ALL, Self::name)
    }
}

/// Renders a result. Only JSON asks for the `review`: the safety, and the messages without secrets.
pub(crate) fn render(
    generated: &Generated,
    base: Option<&SourceFile>,
    format: Format,
    review: impl FnOnce() -> (Safety, Vec<Message>),
) -> Result<String, Error> {
    if format == Format::Xml {
        return Ok(generated.document.clone());
    }

    let nothing = SourceFile::new("nothing", EMPTY);
    let result = generated.configuration_file.clone();
    let before = read_base(base.unwrap_or(&nothing))?;
    let after = read_base(&result)?;
    if format == Format::Configuration {
        return Ok(configuration_text(&after));
    }

    let [old, new] = [&before, &after].map(|parsed| parsed.raw_configuration().unwrap_or_default());
    let root = ElementPair::new(Element::root(&old), Element::root(&new));
    match format {
        Format::Patch => {
            let release = known_release(&before.cib, None).map(|_| generated.plan.version);
            render_patch(&before.cib, root, release)
        }
        Format::Crmsh => crm_script(root),
        Format::Pcs => pcs_script(root),
        Format::Xml | Format::Configuration | Format::Json => {
            let base = base.map(|_| &before);
            let (safety, messages) = review();
            Ok(json::render_report(
                generated,
                base,
                &root.changed_objects(),
                safety,
                &messages,
            ))
        }
    }
    .map_err(|Inexpressible { what, place, .. }| {
        let format = format.name();
        Problem::NoWords { format, what }.at(Input::Base, place)
    })
}

/// Returns the source text of the `<configuration>` element.
fn configuration_text(parsed: &Parsed<'_>) -> String {
    let place = parsed.cib.configuration.as_ref().map(|own| own.place.whole);
    let text = place.map_or("<configuration/>", |place| parsed.source.slice(place));
    format!("{text}\n")
}
