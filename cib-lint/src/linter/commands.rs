//! Checks the commands of a script themselves, apart from the configuration that they build.

use cib_model::input::{Companions, Translation};
use cib_model::internal::{
    Mistake, Play, ReleaseOrigin, ToolReleases, tool_releases, unsupported_commands,
};
use cib_model::{Parsed, SourceFile};
use cib_rules::Severity;
use cib_rules::internal::{CONSTRAINT_INSIDE_CLONE, lower_in_guide};
use cib_rules::reading::{
    CIB_NEVER_PUSHED, CIB_PUSH_STALE, COMMAND_ID_UNKNOWN, COMMAND_UNSUPPORTED,
};

use super::diagnostic::Diagnostic;
use super::read_errors::syntax_finding;
use super::survey::CibSurvey;
use super::{Diagnostics, Linter};
use crate::report::not_checked::{plays, unjudged};

impl Linter {
    /// Returns the commands that fail or have no effect, and records those that nothing checks.
    pub(super) fn check_commands(
        &self,
        source: &SourceFile,
        translation: &Translation,
        parsed: &Parsed<'_>,
        survey: &mut CibSurvey,
    ) -> Diagnostics {
        let play = Play::of_ansible(source);
        let entries = &mut survey.unjudged;
        if let Some(play) = play {
            entries.extend(plays::entries(source, play, translation));
        } else {
            entries.extend(unjudged::status_text(source));
            entries.extend(unjudged::operations(source, translation));
        }
        if play.map_or(translation.sets_up_cluster(), |play| play.has_setup) {
            entries.extend(unjudged::bare_setup(source, parsed));
        }

        let mut findings = self.find_unsupported_commands(translation, parsed);
        for (mistake, error) in translation.mistakes() {
            let finding = syntax_finding(error);
            let (rule, finding) = match mistake {
                Mistake::UnknownId => (COMMAND_ID_UNKNOWN, finding),
                Mistake::CreatedLater => (COMMAND_ID_UNKNOWN, finding.severity(Severity::Error)),
                Mistake::InsideClone => (CONSTRAINT_INSIDE_CLONE, finding),
                Mistake::NeverPushed => (CIB_NEVER_PUSHED, finding),
                Mistake::StalePush => (
                    CIB_PUSH_STALE,
                    lower_in_guide(finding, CIB_PUSH_STALE, parsed),
                ),
            };
            self.push_if_enabled(&mut findings, rule, finding);
        }
        findings
    }

    /// Returns the commands that the target or the present release rejects.
    fn find_unsupported_commands(
        &self,
        translation: &Translation,
        parsed: &Parsed<'_>,
    ) -> Diagnostics {
        if !parsed.is_script || !self.is_enabled(COMMAND_UNSUPPORTED.id) {
            return Vec::new();
        }

        let cluster = self.config.cluster(parsed, &Companions::default());
        let of_target = self
            .config
            .target_release()
            .map(|release| ToolReleases::new(release, self.config.platform));
        let is_stated = self.config.release_origin(&cluster) != ReleaseOrigin::Commands;
        let tools = of_target.or_else(|| tool_releases(&cluster).filter(|_| is_stated));

        let is_device =
            |id: &str| Some(cluster.resolved(cluster.resource(id)?)?.class() == "stonith");
        unsupported_commands(translation, tools, is_device)
            .iter()
            .map(|error| Diagnostic::new(COMMAND_UNSUPPORTED, syntax_finding(error)))
            .collect()
    }
}
