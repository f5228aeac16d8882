//! The reports that accompany the findings: all of them in HTML, and fencing in a table of clusters.

use cib_model::SourceFile;
use cib_model::internal::Play;

use crate::drill::DrillReport;
use crate::fencing::{FencingReport, Timeouts};
use crate::linter::Config;
use crate::linter::project::Project;
use crate::render::HtmlOptions;
use crate::show::Overview;
use crate::status::{StatusOptions, StatusReport};

/// Each list has one entry for each file.
#[derive(Default)]
pub(in crate::cli) struct ClusterReports {
    fencing: Vec<Option<FencingReport>>,
    drills: Vec<Option<DrillReport>>,
    statuses: Vec<Option<StatusReport>>,
    overviews: Vec<Option<Overview>>,
    timeouts: Vec<Option<Timeouts>>,
}

impl ClusterReports {
    /// Adds the files of one of `clusters` clusters.
    pub(in crate::cli) fn add(
        &mut self,
        files: &[SourceFile],
        config: &Config,
        options: &StatusOptions,
        clusters: usize,
    ) {
        let all = Project::load_each(files, config, |project| {
            Some((
                FencingReport::of_project_for_display(project),
                DrillReport::quick(project.cluster, clusters, config)
                    .map(|drill| drill.with_lines(project)),
                StatusReport::of_project(project, options).ok(),
                Some(Overview::of(project)),
                Some(Timeouts::new(
                    project.cluster,
                    project.companions,
                    project.hosts,
                )),
            ))
        });

        for (fencing, drill, status, overview, timeouts) in
            all.into_iter().map(Option::unwrap_or_default)
        {
            self.fencing.push(fencing);
            self.drills.push(drill);
            self.statuses.push(status);
            self.overviews.push(overview);
            self.timeouts.push(timeouts);
        }
    }

    pub(super) fn html_options(&self) -> HtmlOptions<'_> {
        let Self {
            fencing,
            drills,
            statuses,
            overviews,
            timeouts,
        } = self;
        HtmlOptions {
            fencing,
            drills,
            statuses,
            overviews,
            timeouts,
            ..HtmlOptions::default()
        }
    }
}

/// Returns the release and the verdict on fencing, for each file that is a CIB with nodes.
pub(in crate::cli) fn releases_and_fencing(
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
