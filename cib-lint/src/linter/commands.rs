//! Checks the commands of a script themselves, apart from the configuration that they build.

use cib_model::input::{Companions, Translation};
use cib_model::internal::{ToolReleases, operations, tool_releases, unsupported_commands};
use cib_model::{Parsed, SourceFile};
use cib_rules::reading::COMMAND_UNSUPPORTED;

use super::read_errors::syntax_finding;
use super::survey::CibInfo;
use super::{Linter, RuleFindings};
use crate::report::not_checked::unjudged;

impl Linter {
    /// Returns the commands that the target or the present release rejects, and records those that nothing checks.
    pub(super) fn check_commands(
        &self,
        source: &SourceFile,
        translation: &Translation,
        parsed: &Parsed<'_>,
        survey: &mut CibInfo,
    ) -> RuleFindings {
        survey
            .unjudged
            .extend(unjudged::operations(source, operations(translation)));
        survey
            .unjudged
            .extend(unjudged::bare_setup(source, translation, parsed));
        if !parsed.is_script || !self.is_enabled(COMMAND_UNSUPPORTED.id) {
            return Vec::new();
        }
        let cluster = self.config.cluster(parsed, &Companions::default());
        let of_target = self
            .config
            .target_release()
            .map(|release| ToolReleases::new(release, self.config.platform));
        let Some(tools) = of_target.or_else(|| tool_releases(&cluster)) else {
            return Vec::new();
        };
        let is_device =
            |id: &str| Some(cluster.resolved(cluster.resource(id)?)?.class() == "stonith");
        unsupported_commands(translation, tools, is_device)
            .iter()
            .map(|error| (COMMAND_UNSUPPORTED, syntax_finding(error)))
            .collect()
    }
}
