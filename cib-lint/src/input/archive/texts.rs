//! Decodes the files of an archive, and reports those whose content does not match their name.

use std::path::Path;

use cib_model::SourceFile;
use cib_model::cluster::FencingHistory;
use cib_model::input::{FileKind, SourceError};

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
        let mut texts = Self::default();
        let mut files = Vec::new();
        for member in members {
            let marks = match member.role {
                Role::Running => &mut texts.marks.running,
                Role::Stopped => &mut texts.marks.stopped,
                Role::Controller => &mut texts.marks.controller,
                Role::Packages => {
                    let list = String::from_utf8_lossy(&member.bytes);
                    texts.releases.add(&member.path, &list);
                    continue;
                }
                Role::Monitor => {
                    let history = FencingHistory::parse(&String::from_utf8_lossy(&member.bytes));
                    let folder = folder(&member.path).to_owned();
                    texts.fencing.extend(history.map(|it| (folder, it)));
                    continue;
                }
                _ => {
                    files.push(member);
                    continue;
                }
            };
            marks.push(folder(&member.path).to_owned());
        }
        for Member { path, role, bytes } in files {
            if role == Role::Supportconfig {
                texts.add_parts(
                    &path,
                    &SourceFile::new(name(&path), supportconfig::decode(&bytes)),
                );
                continue;
            }
            match SourceFile::from_bytes(name(&path), bytes) {
                // A file of the archive can be compressed again.
                Ok(source) if !budget.reserve(source.text().len() as u64) => {
                    texts.omissions.push(Omission::TooLarge(path));
                }
                Ok(source) => texts.add(DecodedFile {
                    path,
                    role,
                    is_part: false,
                    source,
                }),
                Err(SourceError::Empty | SourceError::Binary) if role == Role::Host => {}
                Err(reason) if role == Role::Host => {
                    let name = name(&path);
                    texts.notes.push(Note::skipped(
                        &name,
                        format!("not checked: {} {reason}", plain(&name)),
                    ));
                }
                Err(SourceError::Empty) => texts.reject(&path, role, &name(&path), "is empty"),
                Err(reason) => {
                    let name = name(&path);
                    texts.notes.push(Note::unreadable(
                        &name,
                        format!("{} {reason}", plain(&name)),
                    ));
                }
            }
        }
        texts.demote_earlier_reports();
        texts.assign_corosync_releases();
        texts
    }

    fn assign_corosync_releases(&mut self) {
        for file in self.all.iter_mut().filter(|it| it.role == Role::Corosync) {
            if let Some(release) = self.releases.closest_to(&file.path) {
                file.source
                    .set_reader_release([release.major, release.minor, release.patch]);
            }
        }
    }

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

    fn add(&mut self, text: DecodedFile) {
        let source = &text.source;
        if text.role == Role::Host {
            if host::is_installed(Path::new(&text.path), source)
                || text.is_part && host::kind(source).is_some()
            {
                self.all.push(text);
            }
            return;
        }
        let is_configuration = match text.role {
            Role::Corosync => FileKind::of(source) == Some(FileKind::Corosync),
            Role::CrmOrPcs => is_cib(source),
            _ => {
                is_cib(source)
                    || content::contains_configuration(Path::new(&text.path), source.text())
            }
        };
        if reports::is_report(source) {
            return;
        }
        if is_configuration {
            self.all.push(text);
        } else if text.is_part && source.content().is_empty() {
            // supportconfig also writes a heading for a file that does not exist.
        } else if text.role == Role::Corosync && text.is_part {
            self.reject(
                "corosync.conf",
                text.role,
                source.name(),
                "has a damaged corosync.conf",
            );
        } else {
            let problem = "is not a file that cib-lint can check";
            self.reject(&text.path, text.role, source.name(), problem);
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
    /// another cluster.
    fn demote_earlier_reports(&mut self) {
        let parts = self
            .all
            .iter()
            .filter(|it| it.is_part && !matches!(it.role, Role::Corosync | Role::Host));
        let homes: Vec<_> = parts.map(|it| folder(&it.path).to_owned()).collect();
        self.all.retain_mut(|text| {
            let is_earlier = !text.is_part && homes.iter().any(|home| text.path.starts_with(home));
            match text.role {
                Role::Corosync | Role::Host => return !is_earlier,
                Role::CrmOrPcs => {}
                _ if is_earlier => text.role = Role::Copy,
                _ => {}
            }
            true
        });
    }
}
