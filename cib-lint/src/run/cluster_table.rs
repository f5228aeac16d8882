//! Describes each cluster for the table with which a report on several begins.

use cib_model::SourceFile;
use cib_model::internal::Play;

use crate::fencing::FencingReport;
use crate::linter::Config;
use crate::linter::project::Project;

/// Returns the release and the verdict on fencing, for each file that is a CIB with nodes.
pub(super) fn releases_and_fencing(
    files: &[SourceFile],
    config: &Config,
) -> Vec<Option<[String; 2]>> {
    Project::load_each(files, config, |project| {
        let cluster = project.cluster;
        let release = if cluster.surely_runs(cluster.version) {
            cluster.version.to_string()
        } else {
            "not known".to_owned()
        };
        if Play::of(project.source).is_some_and(|play| !play.unfollowed.is_empty()) {
            return Some([release, "not known".to_owned()]);
        }
        Some([
            release,
            FencingReport::of_project_for_display(project)?.summary(),
        ])
    })
}
