//! Reads the archives of support tools (`crm_report`, `crm report`, `hb_report`, sosreport, supportconfig), and
//! extracts the files that describe a cluster. Nothing is written to disk.

mod candidate;
mod choice;
mod contents;
mod member;
mod packages;
mod packed;
mod supportconfig;
mod texts;

use std::io::{self, Cursor, Read as _};

use choice::{ChosenCib, choose};
use cib_model::cluster::FencingHistory;
use cib_model::input::{FileKind, Translation};
use cib_model::text::limits;
use cib_model::{SourceFile, parse};
pub(crate) use contents::{Budget, Contents, Omission};
use foldhash::HashSet;
pub(crate) use member::{Member, Role};
use packed::decompress;
#[cfg(feature = "cli")]
pub(crate) use packed::logs::{scan_archive, scan_log};
use texts::DecodedFiles;

use super::Note;
use crate::report::hints;
use crate::text::sanitize::plain;

/// A function that maps a path inside an archive to the file name in findings.
type NameFn<'n> = &'n dyn Fn(&str) -> String;

/// The clusters of an archive.
#[derive(Debug, Default)]
pub(crate) struct Unpacked {
    pub(crate) clusters: Vec<Cluster>,
    pub(crate) notes: Vec<Note>,
    /// Whether the archive was read completely and contains no cluster file.
    #[cfg_attr(
        not(feature = "cli"),
        expect(dead_code, reason = "only the command looks for archives")
    )]
    pub(crate) is_unrelated: bool,
}

/// The files of one cluster, which are linted together.
#[derive(Debug, Default)]
pub(crate) struct Cluster {
    pub(crate) files: Vec<DecodedFile>,
    /// The configuration section as XML, if the cluster has several nodes. Used to match the archives of its nodes.
    pub(crate) configuration: Option<String>,
    /// The fencing history that was saved in the folder of the CIB.
    pub(crate) fencing_history: Option<FencingHistory>,
}

/// A decoded file from an archive.
#[derive(Debug)]
pub(crate) struct DecodedFile {
    pub(crate) path: String,
    role: Role,
    /// Whether this is one section of a larger file, such as `ha.txt`.
    pub(crate) is_part: bool,
    pub(crate) source: SourceFile,
}

/// Reads an archive from memory, unpacking at most `limit_gib` GiB.
pub(crate) fn read(form: ArchiveKind, archive: &str, bytes: &[u8], limit_gib: u64) -> Unpacked {
    let name = |path: &str| name(archive, path);
    match contents(form, Cursor::new(bytes), &mut Budget::from_gib(limit_gib)) {
        Ok(contents) => clusters(contents, limit_gib, &name),
        Err(error) => unreadable(archive, &error),
    }
}

pub(crate) fn unreadable(name: &str, error: &io::Error) -> Unpacked {
    let message = format!("cannot read {}: {error}", plain(name));
    Unpacked {
        notes: vec![Note::unreadable(name, message)],
        ..Unpacked::default()
    }
}

/// Returns the name that findings use for a member of a packed archive: `archive!path`.
pub(crate) fn name(archive: &str, path: &str) -> String {
    match path {
        "" => archive.to_owned(),
        _ => format!("{archive}!{path}"),
    }
}

/// Extracts the files that describe the cluster.
pub(crate) fn contents(
    form: ArchiveKind,
    file: impl io::Read + io::Seek,
    budget: &mut Budget,
) -> io::Result<Contents> {
    if form == ArchiveKind::Packed {
        return Ok(packed::read(file, budget));
    }

    let mut contents = Contents::default();
    let limit = limits::TEXT as u64;
    let mut bytes = Vec::new();
    match decompress(file, limit)?
        .take(limit + 1)
        .read_to_end(&mut bytes)
    {
        Ok(size) if size as u64 > limit => return Err(io::ErrorKind::FileTooLarge.into()),
        Ok(_) => {}
        Err(_) => contents.add_omission(Omission::Damaged(String::new())),
    }
    contents.members.push(Member {
        path: String::new(),
        role: Role::Supportconfig,
        bytes,
        changed: 0,
    });
    Ok(contents)
}

/// Groups the files of an archive by cluster. `name` gives the file names for findings.
pub(crate) fn clusters(contents: Contents, limit_gib: u64, name: NameFn<'_>) -> Unpacked {
    let (members, omissions) = contents.into_members();
    let texts = DecodedFiles::decode(members, Budget::from_gib(limit_gib), name);
    let documents = omissions
        .iter()
        .filter(|it| matches!(it, Omission::Document(_)))
        .count();
    let omissions = omissions.iter().chain(&texts.omissions);
    let mut notes: Vec<_> = omissions
        .map(|omission| omission_note(omission, limit_gib, name))
        .collect();
    let is_whole = !notes.iter().any(Note::is_unread);
    notes.extend(texts.notes);
    let has_omissions = notes.len() > documents;
    let is_unrelated = !has_omissions && texts.all.iter().all(|it| it.role == Role::Host);

    let mut choices = choose(&texts.all, &texts.marks);
    for choice in &mut choices {
        notes.append(&mut choice.notes);
    }

    if choices.is_empty() && is_whole {
        let name = name("");
        let message = format!("found no CIB in {}{EXPECTED}", plain(&name));
        notes.push(Note::unreadable(&name, message));
    }
    Unpacked {
        clusters: group_by_cluster(texts.all, &texts.fencing, &choices),
        notes,
        is_unrelated,
    }
}

/// Returns the note for an unread part of an archive: the reason, and what to do.
pub(crate) fn omission_note(omission: &Omission, limit_gib: u64, name: NameFn<'_>) -> Note {
    let raise = format!("to read it, raise --{}", hints::UNPACK_LIMIT);
    let partly = "only its first part is read";
    let (path, problem) = match omission {
        Omission::Damaged(path) => (
            &**path,
            format!("is truncated or damaged: {partly}; copy it again"),
        ),
        Omission::UnpackLimit => (
            "",
            format!("unpacks to more than {limit_gib} GiB: {partly}; {raise}"),
        ),
        Omission::CompressionRatio => (
            "",
            format!("unpacks to more than 1000 times its size: {partly}; {raise}"),
        ),
        Omission::TooLarge(path) => (&**path, format!("is too large; {raise}")),
        Omission::Outside(path) => (
            &**path,
            "is not read: it leads out of the archive".to_owned(),
        ),
        Omission::Unsupported(path) => (&**path, UNSUPPORTED.to_owned()),
        Omission::Document(path) => (
            &**path,
            "is not checked, nor are similar files in the archive; unpack it, and name the folder"
                .to_owned(),
        ),
        Omission::Unreadable(path) => (&**path, "cannot be read".to_owned()),
    };
    let name = name(path);
    let message = format!("{} {problem}", plain(&name));
    match omission {
        Omission::Outside(_) | Omission::Document(_) => Note::skipped(&name, message),
        _ => Note::unreadable(&name, message),
    }
}

const UNSUPPORTED: &str =
    "is encrypted, nested too deeply, or packed in an unsupported format; unpack it first";
const EXPECTED: &str =
    " (expected: an archive of crm_report, `crm report`, hb_report, sosreport or supportconfig)";

/// Returns each chosen CIB with the host files and `corosync.conf` files that are closest to it. A `corosync.conf` that is equally
/// close to several CIBs is checked without one.
fn group_by_cluster(
    texts: Vec<DecodedFile>,
    fencing: &[(String, FencingHistory)],
    choices: &[ChosenCib],
) -> Vec<Cluster> {
    let mut clusters: Vec<_> = (0..=choices.len()).map(|_| Cluster::default()).collect();
    for (at, text) in texts.into_iter().enumerate() {
        if let Some(index) = choices.iter().position(|choice| choice.cib == at) {
            clusters[index].configuration = configuration(&text.source);
            let history = fencing
                .iter()
                .find(|(it, _)| it == member::folder(&text.path));
            clusters[index].fencing_history = history.map(|(_, it)| it.clone());
            clusters[index].files.insert(0, text);
        } else if text.role == Role::Host {
            if let Some(index) = choice::closest(choices, &text.path) {
                clusters[index].files.push(text);
            }
        } else if FileKind::of(&text.source) == Some(FileKind::Corosync) {
            let index = choice::closest(choices, &text.path).unwrap_or(choices.len());
            let files = &mut clusters[index].files;
            if !files
                .iter()
                .any(|it| has_same_settings(&it.source, &text.source))
            {
                files.push(text);
            }
        }
    }

    clusters.iter_mut().for_each(drop_unrelated_units);
    clusters.retain(|cluster| !cluster.files.is_empty());
    clusters
}

/// Removes the packaged units that the CIB does not mention: an archive has hundreds.
fn drop_unrelated_units(cluster: &mut Cluster) {
    let Some((cib, others)) = cluster.files.split_first() else {
        return;
    };

    let words: HashSet<_> = cib
        .source
        .text()
        .split(|c: char| c.is_whitespace() || "\"':=()".contains(c))
        .collect();
    let is_related = |file: &DecodedFile| {
        let Some((_, unit)) = file.path.split_once("lib/systemd/system/") else {
            return true;
        };
        let name = unit.split(".service").next().unwrap_or(unit);
        ["sbd", "pacemaker", "corosync"].contains(&name)
            || words.contains(name)
            || words.contains(&*format!("{name}.service"))
    };
    let keep: Vec<_> = others.iter().map(is_related).collect();
    let mut keep = std::iter::once(true).chain(keep);
    cluster.files.retain(|_| keep.next() == Some(true));
}

/// Returns whether a text is a CIB, or a configuration in crm or pcs syntax.
pub(crate) fn is_cib(source: &SourceFile) -> bool {
    FileKind::of(source) == Some(FileKind::Cib) || Translation::reads(source)
}

/// Returns the configuration section as XML, without version and status, if the CIB has several nodes.
fn configuration(source: &SourceFile) -> Option<String> {
    let cib = parse(source).ok()?.cib;
    source.free_xml_tree();
    let has_several = cib.nodes().count() > 1;
    let configuration = cib.configuration.filter(|_| has_several)?;
    Some(configuration.to_xml("configuration"))
}

/// Returns whether two `corosync.conf` files are equal, ignoring comments and whitespace.
pub(crate) fn has_same_settings(one: &SourceFile, other: &SourceFile) -> bool {
    fn settings(source: &SourceFile) -> impl Iterator<Item = impl Iterator<Item = &str>> {
        let lines = source
            .text()
            .lines()
            .map(str::trim)
            .filter(|line| !line.is_empty() && !line.starts_with('#'));
        lines.map(str::split_whitespace)
    }
    settings(one)
        .map(Vec::from_iter)
        .eq(settings(other).map(Vec::from_iter))
}

/// The kind of file that bundles several files: a tar or zip archive, or supportconfig's `ha.txt`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ArchiveKind {
    /// A tar or zip archive.
    Packed,
    /// The `ha.txt` of supportconfig.
    Supportconfig,
}

impl ArchiveKind {
    /// Detects the kind from the first bytes, after decompression.
    pub(crate) fn detect(file: impl io::Read) -> Option<Self> {
        const START: u16 = 1 << 14;
        const MAX_COMPRESSED_BYTES: u64 = 1 << 24;
        const TAR: (usize, &[u8]) = (257, b"ustar");
        let mut start = Vec::with_capacity(START.into());
        // Ignore errors: the bytes read so far are kept.
        let _ = decompress(file, MAX_COMPRESSED_BYTES)
            .and_then(|file| file.take(START.into()).read_to_end(&mut start));
        let magic = start.get(TAR.0..);
        if magic.is_some_and(|magic| magic.starts_with(TAR.1)) || start.starts_with(packed::ZIP) {
            return Some(Self::Packed);
        }
        supportconfig::has_headings(&start).then_some(Self::Supportconfig)
    }
}
