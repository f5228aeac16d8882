//! Decodes the files of an archive, and reports those whose content does not match their name.

use std::path::Path;

use cib_model::SourceFile;
use cib_model::cluster::FencingHistory;
use cib_model::input::{FileKind, SourceError};
use cib_model::internal::decode_lossy;

use super::member::folder;
use super::packages::CorosyncReleases;
use super::{Budget, DecodedFile, Member, NameFn, Omission, Role, is_cib, supportconfig};
use crate::input::{Note, content, host, reports};
use crate::text::sanitize::plain;

/// The maximum number of blocks kept from one `ha.txt`. It normally has up to eight, and each takes as much memory as the text
/// before it.
const MAX_PARTS: usize = 16;

/// The configuration files of an archive.
#[derive(Default)]
pub(super) struct DecodedFiles {
    pub(super) all: Vec<DecodedFile>,
    pub(super) marks: NodeMarkers,
    pub(super) notes: Vec<Note>,
    pub(super) omissions: Vec<Omission>,
    /// The fencing history in each folder that has one.
    pub(super) fencing: Vec<(String, FencingHistory)>,
    releases: CorosyncReleases,
}

/// The node folders, grouped by the marker files in them.
#[derive(Debug, Default)]
pub(super) struct NodeMarkers {
    pub(super) running: Vec<String>,
    pub(super) stopped: Vec<String>,
    pub(super) controller: Vec<String>,
}

impl DecodedFiles {
    pub(super) fn decode(members: Vec<Member>, mut budget: Budget, name: NameFn<'_>) -> Self {
        let mut files = Self::default();
        // The markers decide how a damaged CIB is reported, so the configurations come last.
        let mut configurations = Vec::new();
        for member in members {
            let folder = folder(&member.path).to_owned();
            let source = || decode_lossy("", &member.bytes);
            match member.role {
                Role::Running => files.marks.running.push(folder),
                Role::Stopped => files.marks.stopped.push(folder),
                Role::Controller => files.marks.controller.push(folder),
                Role::Packages => files.releases.add(&member.path, source().text()),
                Role::Monitor => {
                    let history = FencingHistory::parse(source().text());
                    files.fencing.extend(history.map(|it| (folder, it)));
                }
                _ => configurations.push(member),
            }
        }

        for member in configurations {
            let name = name(&member.path);
            if member.role == Role::Supportconfig {
                let whole = supportconfig::decode(&name, &member.bytes);
                files.add_parts(&member.path, &whole);
            } else {
                files.add_member(member, &name, &mut budget);
            }
        }

        files.demote_earlier_reports();
        files.assign_corosync_releases();
        files
    }

    /// Decodes a file that contains one configuration.
    fn add_member(
        &mut self,
        Member {
            path, role, bytes, ..
        }: Member,
        name: &str,
        budget: &mut Budget,
    ) {
        match SourceFile::from_bytes(name, bytes) {
            // A file of the archive can be compressed again.
            Ok(source) if !budget.reserve(source.text().len() as u64) => {
                self.omissions.push(Omission::TooLarge(path));
            }
            Ok(source) => self.add(DecodedFile {
                path,
                role,
                is_part: false,
                source,
            }),
            Err(SourceError::Empty) => self.reject(&path, role, name, "is empty"),
            Err(SourceError::Binary) if role == Role::Host => {}
            Err(reason) => {
                let message = format!("{} {reason}", plain(name));
                self.notes.push(match role {
                    Role::Host => Note::skipped(name, format!("not checked: {message}")),
                    _ => Note::unreadable(name, message),
                });
            }
        }
    }

    fn assign_corosync_releases(&mut self) {
        for file in self.all.iter_mut().filter(|it| it.role == Role::Corosync) {
            if let Some(release) = self.releases.closest_to(&file.path) {
                file.source
                    .set_reader_release([release.major, release.minor, release.patch]);
            }
        }
    }

    /// Splits a file of supportconfig into the files that it has collected.
    fn add_parts(&mut self, path: &str, whole: &SourceFile) {
        self.releases.add(path, whole.text());
        let mut parts = supportconfig::parts(whole);
        for (role, source) in parts.by_ref().take(MAX_PARTS) {
            let path = path.to_owned();
            self.add(DecodedFile {
                path,
                role,
                is_part: true,
                source,
            });
        }

        if parts.next().is_some() {
            let message = format!(
                "{} has too many configurations; split it",
                plain(whole.name())
            );
            // The other files of supportconfig have only host files.
            let note = if path.is_empty() || path.ends_with("ha.txt") {
                Note::unreadable(whole.name(), message)
            } else {
                Note::skipped(whole.name(), message)
            };
            self.notes.push(note);
        }
    }

    /// Keeps a file if its content matches its role.
    fn add(&mut self, file: DecodedFile) {
        let source = &file.source;
        let name = file.source.name();
        match file.role {
            role if role != Role::Host && reports::is_report(source) => {}
            _ if has_expected_content(&file) => self.all.push(file),
            // supportconfig also writes a heading for a file that does not exist.
            _ if file.is_part && source.content().is_empty() => {}
            Role::Corosync if file.is_part => {
                let message = format!("{} has a damaged corosync.conf", plain(name));
                self.notes.push(Note::unreadable(name, message));
            }
            role => self.reject(
                &file.path,
                role,
                name,
                "is not a file that cib-lint can check",
            ),
        }
    }

    /// Records a file that contains no configuration, unless that is normal for its role.
    fn reject(&mut self, path: &str, role: Role, name: &str, problem: &str) {
        let folder = folder(path);
        let message = format!("{} {problem}", plain(name));
        let is_running = self.marks.running.iter().any(|it| it == folder);
        let note = match role {
            Role::LiveCib | Role::Cib if is_running => Note::unreadable(name, message),
            // On a stopped node, cibadmin prints nothing or an error message.
            Role::LiveCib | Role::Cib | Role::Copy | Role::SchedulerInput => {
                Note::skipped(name, message)
            }
            // Ignore `tmpfiles.d/corosync.conf`, and `corosync-signals.conf` of D-Bus.
            Role::Corosync
                if path.ends_with("corosync.conf") && folder.strip_suffix(".d").is_none() =>
            {
                Note::unreadable(name, message)
            }
            _ => return,
        };
        self.notes.push(note);
    }

    /// Treats the earlier reports that supportconfig has collected as copies. They are linted only if they belong to
    /// another cluster. Their node files are dropped.
    fn demote_earlier_reports(&mut self) {
        let parts = self
            .all
            .iter()
            .filter(|it| it.is_part && describes_cib(it.role));
        let homes: Vec<_> = parts.map(|it| folder(&it.path).to_owned()).collect();
        self.all.retain_mut(|file| {
            let is_earlier = !file.is_part && homes.iter().any(|home| file.path.starts_with(home));
            if is_earlier && describes_cib(file.role) && file.role != Role::CrmOrPcs {
                file.role = Role::Copy;
            }
            !is_earlier || describes_cib(file.role)
        });
    }
}

/// Returns whether a file with this role describes the CIB, rather than one node.
fn describes_cib(role: Role) -> bool {
    !matches!(role, Role::Corosync | Role::Host)
}

fn has_expected_content(file: &DecodedFile) -> bool {
    let path = Path::new(&file.path);
    let source = &file.source;
    match file.role {
        Role::Host => {
            host::is_installed(path, source) || (file.is_part && host::kind(source).is_some())
        }
        Role::Corosync => FileKind::of(source) == Some(FileKind::Corosync),
        Role::CrmOrPcs => is_cib(source),
        _ => is_cib(source) || content::contains_configuration(path, source.text()),
    }
}
