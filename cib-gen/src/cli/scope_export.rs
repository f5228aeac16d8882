//! Lets `--check` compare with the output of `cibadmin --query --scope configuration`.
//!
//! This export lacks the status, which never decides what cib-gen changes, and the attributes of `cib`. Of these, the schema
//! and the feature set matter, because they select the Pacemaker release if the configuration has no `dc-version`.

use cib_model::input::OtherFormat;
use cib_model::internal::known_release;
use cib_model::schema::is_valid;
use cib_model::{Parsed, SourceFile, Version, facts, parse};

use super::message::Failure;
use super::summary;
use crate::base::context::ClusterContext;
use crate::base::release::{default_release, newest_schema_for_release};
use crate::diagnostic::error::{Input, Problem};
use crate::generate::draft;
use crate::generate::merge::OptionSets;
use crate::generate::output::Generated;
use crate::spec::Spec;

const END_TAG: &str = "</cib>";

const COMMIT_XML: &str =
    "commit the XML instead: `cibadmin --query --scope configuration > cib.xml`";

/// An export of the configuration section, and a CIB that stands in for the one it came from. That CIB is never written.
pub(super) struct ScopeExport<'s> {
    parsed: Parsed<'s>,
    /// The export inside a `cib` element, with the same line numbers.
    pub(super) cib: SourceFile,
    schema: &'static str,
    /// The release from `--pacemaker` or `dc-version`.
    release: Option<Version>,
}

impl<'s> ScopeExport<'s> {
    /// Returns `None` unless the base is a `configuration` element with all required sections.
    pub(super) fn of(base: &'s SourceFile, pacemaker: Option<Version>) -> Option<Self> {
        let parsed = parse(base).ok()?;
        let sections = parsed.cib.configuration.as_ref()?;
        let is_complete = sections.crm_config.is_some()
            && sections.nodes.is_some()
            && sections.resources.is_some()
            && sections.constraints.is_some();
        if base.slice(parsed.root_tag) != "configuration" || !is_complete {
            return None;
        }

        let release = known_release(&parsed.cib, pacemaker).map(|(release, _)| release);
        let assumed = release.unwrap_or_else(default_release);
        let mut schema = newest_valid_schema(&parsed, assumed);
        // As for a whole CIB, only `--pacemaker` rules out the schema of a later release.
        if schema.is_none() && pacemaker.is_none() {
            let mut schemas = facts::schemas().iter();
            let oldest = schemas.find(|schema| is_valid(&parsed, schema));
            schema = oldest.map(|schema| schema.validate_with);
        }
        // The merge reports a configuration that no schema accepts.
        let schema = schema.unwrap_or_else(|| newest_schema_for_release(assumed));

        Some(Self {
            cib: wrap(&parsed, schema)?,
            parsed,
            schema,
            release,
        })
    }

    /// Fails if the release is unknown, and `generated` is not the answer for every release that accepts the export.
    pub(super) fn check_release(
        &self,
        spec: &Spec,
        context: &ClusterContext<'_>,
        generated: &Generated,
    ) -> Result<(), Failure> {
        if self.release.is_some() {
            return Ok(());
        }

        for release in facts::releases() {
            let Some(schema) = newest_valid_schema(&self.parsed, release) else {
                continue;
            };
            let cib = wrap(&self.parsed, schema);
            let context = ClusterContext {
                base: cib.as_ref(),
                pacemaker: Some(release),
                ..*context
            };
            let other = draft(spec, &context, None, OptionSets::Any);
            if !other.is_ok_and(|other| summary::differs(&other) == summary::differs(generated)) {
                return Err(Failure::refusal(
                    "gen/invalid-base",
                    "the answer depends on the Pacemaker release, but the base has no `dc-version`"
                        .to_owned(),
                    "add `--pacemaker VERSION` with the release of the cluster".to_owned(),
                ));
            }
        }
        Ok(())
    }

    /// Returns the export with the edits of a merge into [`cib`](Self::cib).
    pub(super) fn merged_text(&self, generated: &Generated) -> String {
        // All edits are inside the configuration, so both added tags are still there.
        let text = generated
            .configuration
            .replacen(&start_tag(self.schema), "", 1);
        match text.rsplit_once(END_TAG) {
            Some((before, after)) => [before, after].concat(),
            None => text,
        }
    }
}

/// Refuses crm and pcs text as the base of `--check`, and names the export to keep instead.
pub(super) fn refuse_other_syntax(context: &ClusterContext<'_>) -> Result<(), Failure> {
    let Some(base) = context.base else {
        return Ok(());
    };
    let Some(format @ (OtherFormat::Crm | OtherFormat::Pcs | OtherFormat::PcsCommands)) =
        OtherFormat::of(base)
    else {
        return Ok(());
    };

    let problem = Problem::OtherFile {
        message: format.message(),
        help: COMMIT_XML,
    };
    let error = problem.at(Input::Base, OtherFormat::place(base));
    Err(Failure::from_input_error(error, None, context))
}

/// Returns the newest schema of a release that accepts the export.
fn newest_valid_schema(export: &Parsed<'_>, release: Version) -> Option<&'static str> {
    let mut schemas = facts::schemas().iter();
    let schema = schemas.rfind(|schema| schema.release <= release && is_valid(export, schema))?;
    Some(schema.validate_with)
}

fn start_tag(schema: &str) -> String {
    format!(r#"<cib validate-with="{schema}" admin_epoch="0" epoch="0" num_updates="0">"#)
}

/// Puts the configuration into a `cib` element, after any XML declaration. Adds no line.
fn wrap(export: &Parsed<'_>, schema: &str) -> Option<SourceFile> {
    let configuration = export.cib.configuration.as_ref()?.place.whole.range();
    let mut text = export.source.text().to_owned();
    text.insert_str(configuration.end, END_TAG);
    text.insert_str(configuration.start, &start_tag(schema));
    Some(export.source.with_text(text))
}
