//! Archives that support tools make of clusters: `crm_report`, `crm report`, `hb_report`, sosreport, supportconfig. Of their
//! files some tell of the cluster; nothing is written to disk.

mod choice;
mod contents;
mod member;
mod packed;
mod supportconfig;

use std::io::{self, Read as _};

use cib_model::{Cib, FileKind, SourceError, SourceFile, limits, parse};

use crate::render::{hint, plain};
use choice::{Marks, choose};
use packed::unpacked;

pub(crate) use choice::is_cib;
pub(crate) use contents::{Contents, Gap, Room};
pub(crate) use member::{Member, Role};

/// How findings call the file at a path in an archive.
type Name<'n> = &'n dyn Fn(&str) -> String;

/// The files of a cluster that are judged together.
#[derive(Debug, Default)]
#[cfg_attr(
    not(feature = "cli"),
    expect(dead_code, reason = "only the command reads several archives")
)]
pub(crate) struct Cluster {
    pub(crate) files: Vec<Text>,
    pub(crate) notes: Vec<String>,
    /// Whether all of it could be read.
    pub(crate) is_complete: bool,
    /// What is configured, if there are several nodes: the archives of all of them have the same.
    pub(crate) configuration: Option<String>,
}

/// A text of an archive.
#[derive(Debug)]
#[cfg_attr(
    not(feature = "cli"),
    expect(dead_code, reason = "only the command changes files")
)]
pub(crate) struct Text {
    pub(crate) path: String,
    role: Role,
    /// Whether the file holds other texts besides.
    pub(crate) is_part: bool,
    pub(crate) source: SourceFile,
}

/// Reads an archive that is in memory, if it unpacks to so many GiB at most.
pub(crate) fn read(form: Form, archive: &str, bytes: &[u8], most_gib: u64) -> Cluster {
    let name = |path: &str| name(archive, path);
    match contents(
        form,
        bytes,
        &mut Room::new(most_gib.saturating_mul(1 << 30)),
    ) {
        Ok(contents) => cluster(contents, most_gib, &name),
        Err(error) => unreadable(archive, &error),
    }
}

pub(crate) fn unreadable(name: &str, error: &io::Error) -> Cluster {
    Cluster {
        notes: vec![format!("cannot read {}: {error}", plain(name))],
        ..Cluster::default()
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
pub(crate) fn contents(form: Form, file: impl io::Read, room: &mut Room) -> io::Result<Contents> {
    if form == Form::Tar {
        return Ok(packed::read(file, room));
    }
    let mut contents = Contents::default();
    contents.members.push(Member {
        path: String::new(),
        role: Role::Supportconfig,
        bytes: limits::read(file)?,
    });
    Ok(contents)
}

/// The files of its cluster, of which `name` tells how findings call them.
pub(crate) fn cluster(contents: Contents, most_gib: u64, name: Name<'_>) -> Cluster {
    let (members, gaps) = contents.into_members();
    let (texts, marks, illegible) = texts(members, name);
    let choice = choose(&texts, &marks);
    let has_cib = choice.is_some();
    let is_whole = gaps.iter().all(|gap| matches!(gap, Gap::Outside(_)));
    let mut notes: Vec<_> = gaps.iter().map(|gap| told(gap, most_gib, name)).collect();
    // cibadmin prints nothing where there is no cluster.
    let illegible = illegible
        .into_iter()
        .filter(|(_, reason)| !has_cib || *reason != SourceError::Empty);
    let illegible: Vec<_> = illegible
        .map(|(name, reason)| format!("{} {reason}", plain(&name)))
        .collect();
    let is_complete = has_cib && is_whole && illegible.is_empty();
    notes.extend(illegible);
    if let Some(choice) = &choice {
        notes.extend(choice.notes.iter().cloned());
    } else {
        let (name, expected) = (name(""), if is_whole { EXPECTED } else { "" });
        notes.push(format!("found no CIB in {}{expected}", plain(&name)));
    }
    let cib = choice.as_ref().and_then(|choice| texts.get(choice.cib));
    Cluster {
        configuration: cib.and_then(|cib| configuration(&cib.source)),
        files: judged(texts, choice.map(|it| it.cib)),
        notes,
        is_complete,
    }
}

/// The texts of the files, the marks among these, and what is no text.
fn texts(members: Vec<Member>, name: Name<'_>) -> (Vec<Text>, Marks, Vec<(String, SourceError)>) {
    let (mut texts, mut parts) = (Vec::new(), Vec::new());
    let (mut marks, mut illegible) = (Marks::default(), Vec::new());
    for Member { path, role, bytes } in members {
        let folder = || member::folder(&path).to_owned();
        match role {
            Role::Running => marks.running.push(folder()),
            Role::Controller => marks.controller.push(folder()),
            _ => match SourceFile::from_bytes(name(&path), bytes) {
                Err(reason) => illegible.push((name(&path), reason)),
                Ok(whole) if role == Role::Supportconfig => {
                    let found = supportconfig::parts(&whole).into_iter();
                    parts.extend(found.map(|(role, source)| Text {
                        path: path.clone(),
                        role,
                        is_part: true,
                        source,
                    }));
                }
                Ok(source) => texts.push(Text {
                    role,
                    is_part: false,
                    source,
                    path,
                }),
            },
        }
    }
    // Beside the text of supportconfig there are archives of other days.
    if parts.iter().any(|part| is_cib(&part.source)) {
        texts.clear();
    }
    texts.extend(parts);
    (texts, marks, illegible)
}

/// Why something is missing, and what to do.
fn told(gap: &Gap, most_gib: u64, name: Name<'_>) -> String {
    let name = |path: &str| plain(&name(path)).into_owned();
    let raise = format!("to read it, raise --{}", hint::UNPACK_LIMIT);
    match gap {
        Gap::Damaged => format!(
            "{} is truncated or damaged: only its first part is read; copy it again",
            name("")
        ),
        Gap::Endless => format!(
            "{} unpacks to more than {most_gib} GiB: only its first part is read; {raise}",
            name("")
        ),
        Gap::Dense => format!(
            "{} unpacks to more than 1000 times its size: only its first part is read; {raise}",
            name("")
        ),
        Gap::Large(path) => format!("{} is too large; {raise}", name(path)),
        Gap::Outside(path) => {
            format!("{} is not read: it leads out of the archive", name(path))
        }
        Gap::Unreadable(path) => format!("cannot read {}", name(path)),
    }
}

const EXPECTED: &str =
    " (expected: an archive of crm_report, `crm report`, hb_report, sosreport or supportconfig)";

/// The CIB and every `corosync.conf`, each once.
fn judged(texts: Vec<Text>, cib: Option<usize>) -> Vec<Text> {
    let (mut chosen, mut confs) = (None, Vec::<Text>::new());
    for (at, text) in texts.into_iter().enumerate() {
        let says_the_same = |conf: &Text| say_the_same(&conf.source, &text.source);
        if Some(at) == cib {
            chosen = Some(text);
        } else if FileKind::of(&text.source) == Some(FileKind::Corosync)
            && !confs.iter().any(says_the_same)
        {
            confs.push(text);
        }
    }
    chosen.into_iter().chain(confs).collect()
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
    Tar,
    /// `ha.txt`.
    Supportconfig,
}

impl Form {
    /// By its first bytes, unpacked.
    pub(crate) fn of(file: impl io::Read) -> Option<Self> {
        const START: u16 = 1 << 14;
        const MAGIC: (usize, &[u8]) = (257, b"ustar");
        let mut start = Vec::with_capacity(START.into());
        // What was read before an error is kept.
        let _ = unpacked(file).and_then(|file| file.take(START.into()).read_to_end(&mut start));
        let magic = start.get(MAGIC.0..);
        if magic.is_some_and(|magic| magic.starts_with(MAGIC.1)) {
            return Some(Self::Tar);
        }
        supportconfig::recognises(&start).then_some(Self::Supportconfig)
    }
}
