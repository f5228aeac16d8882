//! Archives that support tools make of clusters: `crm_report`, `crm report`, `hb_report`, sosreport, supportconfig. Of their
//! files some describe a cluster; nothing is written to disk.

mod candidate;
mod choice;
mod contents;
mod member;
mod packed;
mod supportconfig;
mod texts;

use std::io::{self, Cursor, Read as _};

use choice::{Choice, choose};
use cib_model::input::{FileKind, Translation};
use cib_model::text::limits;
use cib_model::{Cib, SourceFile, parse};
pub(crate) use contents::{Contents, Gap, Room};
pub(crate) use member::{Member, Role};
use packed::unpacked;
use texts::Texts;

use super::Note;
use crate::report::hints;
use crate::text::sanitize::plain;

/// How findings call the file at a path in an archive.
type Name<'n> = &'n dyn Fn(&str) -> String;

/// The clusters of an archive.
#[derive(Debug, Default)]
pub(crate) struct Unpacked {
    pub(crate) clusters: Vec<Cluster>,
    pub(crate) notes: Vec<Note>,
    /// Whether the archive was read completely and has no file of a cluster.
    #[cfg_attr(
        not(feature = "cli"),
        expect(dead_code, reason = "only the command looks for archives")
    )]
    pub(crate) is_unrelated: bool,
}

/// The files of a cluster that are judged together.
#[derive(Debug, Default)]
pub(crate) struct Cluster {
    pub(crate) files: Vec<Text>,
    /// What is configured, if there are several nodes: the archives of all of them have the same.
    pub(crate) configuration: Option<String>,
}

/// A text of an archive.
#[derive(Debug)]
pub(crate) struct Text {
    pub(crate) path: String,
    role: Role,
    /// Whether the file holds other texts besides.
    pub(crate) is_part: bool,
    pub(crate) source: SourceFile,
}

/// Reads an archive that is in memory, if it unpacks to so many GiB at most.
pub(crate) fn read(form: Form, archive: &str, bytes: &[u8], most_gib: u64) -> Unpacked {
    let name = |path: &str| name(archive, path);
    match contents(form, Cursor::new(bytes), &mut Room::of_gib(most_gib)) {
        Ok(contents) => clusters(contents, most_gib, &name),
        Err(error) => unreadable(archive, &error),
    }
}

pub(crate) fn unreadable(name: &str, error: &io::Error) -> Unpacked {
    let message = format!("cannot read {}: {error}", plain(name));
    Unpacked {
        notes: vec![Note::unread(name, message)],
        ..Unpacked::default()
    }
}

/// What findings call the file at this path of a packed archive.
pub(crate) fn name(archive: &str, path: &str) -> String {
    match path {
        "" => archive.to_owned(),
        _ => format!("{archive}!{path}"),
    }
}

/// The files that tell of the cluster.
pub(crate) fn contents(
    form: Form,
    file: impl io::Read + io::Seek,
    room: &mut Room,
) -> io::Result<Contents> {
    if form == Form::Packed {
        return Ok(packed::read(file, room));
    }
    let mut contents = Contents::default();
    let (most, mut bytes) = (limits::TEXT as u64, Vec::new());
    match unpacked(file, most)?.take(most + 1).read_to_end(&mut bytes) {
        Ok(size) if size as u64 > most => return Err(io::ErrorKind::FileTooLarge.into()),
        Ok(_) => {}
        Err(_) => contents.add_gap(Gap::Damaged(String::new())),
    }
    contents.members.push(Member {
        path: String::new(),
        role: Role::Supportconfig,
        bytes,
    });
    Ok(contents)
}

/// Groups the files of an archive by cluster. `name` tells how findings call them.
pub(crate) fn clusters(contents: Contents, most_gib: u64, name: Name<'_>) -> Unpacked {
    let (members, gaps) = contents.into_members();
    let texts = Texts::decode(members, Room::of_gib(most_gib), name);
    let gaps = gaps.iter().chain(&texts.gaps);
    let mut notes: Vec<_> = gaps.map(|gap| told(gap, most_gib, name)).collect();
    let is_whole = !notes.iter().any(Note::is_unread);
    notes.extend(texts.notes);
    let is_unrelated = notes.is_empty() && texts.all.is_empty();
    let mut choices = choose(&texts.all, &texts.marks);
    for choice in &mut choices {
        notes.append(&mut choice.notes);
    }
    if choices.is_empty() && is_whole {
        let name = name("");
        let message = format!("found no CIB in {}{EXPECTED}", plain(&name));
        notes.push(Note::unread(&name, message));
    }
    Unpacked {
        clusters: grouped(texts.all, &choices),
        notes,
        is_unrelated,
    }
}

/// Why something is missing, and what to do.
fn told(gap: &Gap, most_gib: u64, name: Name<'_>) -> Note {
    let raise = format!("to read it, raise --{}", hints::UNPACK_LIMIT);
    let partly = "only its first part is read";
    let (path, problem) = match gap {
        Gap::Damaged(path) => (
            &**path,
            format!("is truncated or damaged: {partly}; copy it again"),
        ),
        Gap::Endless => (
            "",
            format!("unpacks to more than {most_gib} GiB: {partly}; {raise}"),
        ),
        Gap::Dense => (
            "",
            format!("unpacks to more than 1000 times its size: {partly}; {raise}"),
        ),
        Gap::Large(path) => (&**path, format!("is too large; {raise}")),
        Gap::Outside(path) => (
            &**path,
            "is not read: it leads out of the archive".to_owned(),
        ),
        Gap::Unsupported(path) => (&**path, UNSUPPORTED.to_owned()),
        Gap::Unreadable(path) => (&**path, "cannot be read".to_owned()),
    };
    let name = name(path);
    let message = format!("{} {problem}", plain(&name));
    match gap {
        Gap::Outside(_) => Note::skipped(&name, message),
        _ => Note::unread(&name, message),
    }
}

const UNSUPPORTED: &str =
    "is encrypted, nested too deeply, or packed in an unsupported format; unpack it first";
const EXPECTED: &str =
    " (expected: an archive of crm_report, `crm report`, hb_report, sosreport or supportconfig)";

/// Returns each chosen CIB with the `corosync.conf` files that are closest to it, each once. Those that are equally close to
/// several CIBs are checked without one.
fn grouped(texts: Vec<Text>, choices: &[Choice]) -> Vec<Cluster> {
    let mut clusters: Vec<_> = (0..=choices.len()).map(|_| Cluster::default()).collect();
    for (at, text) in texts.into_iter().enumerate() {
        if let Some(index) = choices.iter().position(|choice| choice.cib == at) {
            clusters[index].configuration = configuration(&text.source);
            clusters[index].files.insert(0, text);
        } else if FileKind::of(&text.source) == Some(FileKind::Corosync) {
            let index = choice::closest(choices, &text.path).unwrap_or(choices.len());
            let files = &mut clusters[index].files;
            if !files
                .iter()
                .any(|it| say_the_same(&it.source, &text.source))
            {
                files.push(text);
            }
        }
    }
    clusters.retain(|cluster| !cluster.files.is_empty());
    clusters
}

/// Whether a text is read as a configuration.
pub(crate) fn is_cib(source: &SourceFile) -> bool {
    FileKind::of(source) == Some(FileKind::Cib) || Translation::reads(source)
}

/// What a CIB of several nodes configures, whatever its version and its status are.
fn configuration(source: &SourceFile) -> Option<String> {
    let cib = parse(source).ok()?.cib;
    let has_several = cib.nodes().count() > 1;
    let configuration = cib.configuration.filter(|_| has_several)?;
    Some(configuration.to_xml("configuration"))
}

/// Whether two `corosync.conf` are the same but for comments and blanks.
pub(crate) fn say_the_same(one: &SourceFile, other: &SourceFile) -> bool {
    fn settings(source: &SourceFile) -> impl Iterator<Item = impl Iterator<Item = &str>> {
        let lines = source.text().lines().map(str::trim);
        let lines = lines.filter(|line| !line.is_empty() && !line.starts_with('#'));
        lines.map(str::split_whitespace)
    }
    settings(one)
        .map(Vec::from_iter)
        .eq(settings(other).map(Vec::from_iter))
}

/// By what Pacemaker tells which of two is newer.
pub(crate) fn version(cib: &Cib<'_>) -> [u32; 3] {
    [&cib.admin_epoch, &cib.epoch, &cib.num_updates].map(|number| {
        let number = number.as_ref().and_then(|it| it.as_str().parse().ok());
        number.unwrap_or_default()
    })
}

/// What a file is that holds others.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Form {
    /// A tar or zip archive.
    Packed,
    /// `ha.txt`.
    Supportconfig,
}

impl Form {
    /// By its first bytes, unpacked.
    pub(crate) fn of(file: impl io::Read) -> Option<Self> {
        const START: u16 = 1 << 14;
        const MOST_PACKED: u64 = 1 << 24;
        const TAR: (usize, &[u8]) = (257, b"ustar");
        let mut start = Vec::with_capacity(START.into());
        // What was read before an error is kept.
        let _ = unpacked(file, MOST_PACKED)
            .and_then(|file| file.take(START.into()).read_to_end(&mut start));
        let magic = start.get(TAR.0..);
        if magic.is_some_and(|magic| magic.starts_with(TAR.1)) || start.starts_with(packed::ZIP) {
            return Some(Self::Packed);
        }
        supportconfig::recognises(&start).then_some(Self::Supportconfig)
    }
}
