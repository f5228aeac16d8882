//! `cib-lint diff` for folders and revisions: one report for each cluster that the change touches.

use std::io::{self, Write};

use cib_model::SourceFile;
use cib_model::input::FileKind;
use cib_model::internal::Play;

use super::clusters::{Clusters, describe_accessory, is_accessory};
use super::{exit_status, gate, report};
use crate::cli::args::Color;
use crate::cli::args::diff::{DiffArgs, DiffFormat};
use crate::cli::input::{self, InputFile};
use crate::cli::output::{self, Access};
use crate::cli::settings::scope::{self, SettingsScope};
use crate::cli::{CommandResult, EXIT_ERROR};
use crate::compare::shared_machines::{self, Versions};
use crate::compare::side::ComparisonMode;
use crate::compare::{self, DiffReport};
use crate::linter::analysis::free_xml_trees;
use crate::linter::pairing::{self, NewFile, OldCluster, OldSide};
use crate::linter::project::have_same_texts;
use crate::render::TerminalOptions;
use crate::report::identity::Identity;
use crate::text::sanitize::plain;

/// One cluster on one side.
struct Cluster {
    /// The CIB comes first.
    sources: Vec<SourceFile>,
    /// The names of these files; on the new side, the names that the old one may have for each.
    names: Vec<Vec<String>>,
    identity: Identity,
    settings: Option<std::path::PathBuf>,
    is_accessory: bool,
}

pub(super) fn run(args: &DiffArgs, clusters: Clusters, color: Color) -> CommandResult {
    let Clusters {
        old,
        new,
        old_names,
        is_history,
    } = clusters;
    new.print_notes();
    let unread = old.notes.iter().filter(|note| note.is_unread());
    output::print_messages(&unread.collect::<Vec<_>>());
    if !old.is_complete() || !new.is_complete() {
        return Ok(EXIT_ERROR);
    }

    let own_names = old
        .clusters
        .iter()
        .flatten()
        .map(|file| vec![file.source.name().to_owned()])
        .collect();
    let old = split(old.clusters, own_names, args);
    let new = split(new.clusters, old_names, args);
    if old.is_empty() && new.is_empty() {
        return Err("found no cluster on either side".into());
    }
    let paired = pair(
        &old,
        &new,
        if is_history {
            OldSide::Revision
        } else {
            OldSide::Files
        },
    );

    let old_of = |index: usize| paired[index].map(|index| &old[index]);
    let mut scopes = Vec::new();
    for (index, new) in new.iter().enumerate() {
        scopes.push(scope_if_changed(args, old_of(index), new)?);
    }
    let mut versions = Vec::new();
    for (index, (new, scope)) in new.iter().zip(&scopes).enumerate() {
        versions.push(Versions {
            old: old_of(index).map_or_default(|old| &old.sources[..]),
            new: &new.sources,
            config: scope.as_ref().map(|scope| scope.linter.config()),
        });
    }
    let shared_machines = shared_machines::new_findings(&versions);

    let mut reports = Vec::new();
    for (index, (new, findings)) in new.iter().zip(shared_machines).enumerate() {
        let Some(scope) = &scopes[index] else {
            continue;
        };
        let old = old_of(index);
        let mut report = match old {
            Some(old) => DiffReport::of_versions(
                &old.sources,
                &new.sources,
                ComparisonMode::Version,
                &scope.linter,
            )?,
            None => DiffReport::of_added(&new.sources, &scope.linter),
        };
        free_xml_trees(old.iter().flat_map(|old| &old.sources).chain(&new.sources));
        report.new = new.identity.title(&report.new);
        report.consequences.extend(findings);
        report.add_hidden_settings(scope.hidden.as_ref());
        reports.push((report, args.strict || scope.args.strict));
    }
    for (index, old) in old.iter().enumerate() {
        if !old.is_accessory && !paired.contains(&Some(index)) {
            reports.push((DiffReport::of_removed(&old.sources), args.strict));
        }
    }

    report::write(
        (&args.report, args.format),
        (&args.paths, &args.settings),
        Access::LikeInputs,
        color,
        |format, terminal, out| write(&reports, format, terminal, out),
    )?;
    let status =
        |(report, strict): &(DiffReport, bool)| exit_status(report, args, gate(args, *strict));
    Ok(reports.iter().map(status).max().unwrap_or_default())
}

/// Returns the settings of a cluster, or `None` if it needs no report.
fn scope_if_changed(
    args: &DiffArgs,
    old: Option<&Cluster>,
    new: &Cluster,
) -> CommandResult<Option<SettingsScope>> {
    if old.is_some_and(|old| have_same_texts(&old.sources, &new.sources)) {
        return Ok(None);
    }
    if new.is_accessory && old.is_none_or(|old| old.is_accessory) {
        output::print_message(&describe_accessory(new.sources[0].name()));
        return Ok(None);
    }
    let scope =
        SettingsScope::for_report(&args.settings, new.settings.as_deref(), new.sources.iter())?;
    Ok(Some(scope.with_rules()?))
}

/// Makes a cluster of each CIB, as the lint does: of several CIBs in one folder, none has the related files. `names` has
/// an entry for each file.
fn split(groups: Vec<Vec<InputFile>>, names: Vec<Vec<String>>, args: &DiffArgs) -> Vec<Cluster> {
    let mut names = names.into_iter();
    let mut clusters = Vec::new();
    let accessories: Vec<_> = groups
        .iter()
        .map(|files| is_accessory(files, &groups))
        .collect();
    for (files, is_accessory) in groups.into_iter().zip(accessories) {
        let settings = scope::settings_path(&args.settings, &files);
        let (mut cibs, related): (Vec<_>, Vec<_>) = files
            .into_iter()
            .zip(&mut names)
            .partition(|(file, _)| FileKind::is_read_as_cib(&file.source));
        let parts = if cibs.len() > 1 {
            cibs.into_iter()
                .map(|cib| vec![cib])
                .chain([related])
                .collect()
        } else {
            cibs.extend(related);
            vec![cibs]
        };

        for part in parts.into_iter().filter(|part| !part.is_empty()) {
            let (files, names): (Vec<_>, Vec<_>) = part.into_iter().unzip();
            clusters.push(Cluster {
                identity: input::identity(&files[0].source),
                sources: files.into_iter().map(|file| file.source).collect(),
                names,
                settings: settings.clone(),
                is_accessory,
            });
        }
    }
    clusters
}

/// Returns the index of the old cluster for each new one.
fn pair(old: &[Cluster], new: &[Cluster], side: OldSide) -> Vec<Option<usize>> {
    let names: Vec<_> = old.iter().map(|cluster| cluster.names.concat()).collect();
    let old: Vec<_> = old
        .iter()
        .zip(&names)
        .map(|(cluster, files)| OldCluster {
            identity: &cluster.identity,
            files,
        })
        .collect();

    let mut files = Vec::new();
    let mut main_files = Vec::new();
    for cluster in new {
        let main_file = files.len();
        main_files.push(main_file);
        files.extend(cluster.names.iter().map(|names| NewFile {
            names: names.clone(),
            main_file,
            identity: &cluster.identity,
            is_of_play: Play::of_ansible(&cluster.sources[0]).is_some(),
        }));
    }
    let paired = pairing::pair(&old, &files, side);
    main_files.into_iter().map(|file| paired[file]).collect()
}

fn write(
    reports: &[(DiffReport, bool)],
    format: DiffFormat,
    terminal: TerminalOptions,
    out: &mut dyn Write,
) -> io::Result<()> {
    if reports.is_empty() {
        return match format {
            DiffFormat::Markdown => writeln!(out, "### cib-lint diff\n\n**No changes.**"),
            _ => writeln!(out, "No changes."),
        };
    }

    for (at, (report, _)) in reports.iter().enumerate() {
        if at > 0 {
            writeln!(out)?;
        }
        let name = report.new.trim_start_matches("./");
        if format == DiffFormat::Markdown {
            compare::markdown::with_title(&format!("cib-lint diff: {name}"), report, out)?;
        } else {
            writeln!(out, "==> {} <==\n", plain(name))?;
            compare::text(report, terminal.color, terminal.width, out)?;
        }
    }
    Ok(())
}
