//! Writes the plan between two sets of files.

use cib_model::SourceFile;
use cib_model::internal::acts_on_cluster;
use cib_model::plan::{Plan, PlanError, PlanFormat, PlanOptions};

use super::files::changed_files;
use super::{CompareError, build, script};
use crate::linter::Linter;

/// Writes the script or patch that turns `old` into `new`. The arguments are those of
/// [`DiffReport::new`](super::DiffReport::new); with `prune`, the plan may delete resources.
pub fn plan(
    old: &[SourceFile],
    new: &[SourceFile],
    linter: &Linter,
    format: PlanFormat,
    prune: bool,
) -> Result<Plan, CompareError> {
    build::load(old, new, linter, |old, new| {
        if new.project.translation.is_some_and(acts_on_cluster) {
            return Err(PlanError::Refused(
                "the script does more than change the configuration".to_owned(),
            )
            .into());
        }
        let mut options = PlanOptions::default();
        (options.diff, options.prune) = (build::options(linter), prune);
        old.add_files(old, &mut options.diff);
        let mut plan = Plan::new(
            old.project.cluster.parsed(),
            new.project.cluster.parsed(),
            format,
            &options,
        )?;
        let (programs, _) = script::programs(new.project);
        if !programs.is_empty() {
            let names = script::names(&programs);
            plan.notes.push(format!(
                "the plan leaves out the commands that are not followed: {names}"
            ));
        }
        for file in changed_files(old, new) {
            plan.notes.push(format!(
                "{} differs, but a plan changes only the CIB",
                file.id
            ));
        }
        Ok(plan)
    })
}
