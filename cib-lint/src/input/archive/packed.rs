//! Reads a tar or zip archive, including nested archives. Only the files that describe a cluster stay in memory.

mod listing;
#[cfg(feature = "cli")]
pub(super) mod logs;
mod meter;
mod tar_entries;
mod zip_entries;

use std::io::{self, Cursor, Read, Seek};

use cib_model::text::Compression;
use listing::{Link, Listing};
use meter::{ByteCounter, CountingReader, LimitedReader};
pub(super) use zip_entries::MAGIC as ZIP;

use super::contents::{Budget, Contents, Omission};
use super::member::{self, Role, folder, normalize_path};

/// The maximum nesting of archives: a zip file can contain the archive of `sos collect`, which contains those of the
/// nodes.
const MAX_DEPTH: usize = 3;

/// An entry of an archive of any format.
struct Entry {
    path: String,
    kind: Kind,
    size: u64,
    /// The time of the last change, comparable within one archive.
    changed: u64,
}

enum Kind {
    File,
    Folder,
    HardLink(String),
    SymbolicLink(String),
    /// A file that cannot be unpacked.
    Unsupported,
    Other,
}

/// A callback for an entry and its content.
type Visit<'v> = &'v mut dyn FnMut(Entry, &mut dyn Read) -> io::Result<()>;

/// Returns the first bytes of a stream, and a reader of the whole stream.
fn peek<'r>(mut stream: impl Read + 'r) -> io::Result<(Vec<u8>, Box<dyn Read + 'r>)> {
    const LONGEST_MAGIC: u64 = 16;
    let mut start = Vec::new();
    stream
        .by_ref()
        .take(LONGEST_MAGIC)
        .read_to_end(&mut start)?;
    Ok((start.clone(), Box::new(Cursor::new(start).chain(stream))))
}

/// Returns a reader that decompresses a file. Web servers and mail programs can compress it a second time: at most
/// `limit` bytes of the inner compressed data are read.
pub(super) fn decompress<'r>(packed: impl Read + 'r, limit: u64) -> io::Result<Box<dyn Read + 'r>> {
    let (start, whole) = peek(packed)?;
    let Some(outer) = Compression::of(&start) else {
        return Ok(Box::new(io::BufReader::new(whole)));
    };
    let (start, whole) = peek(outer.reader(io::BufReader::new(whole)))?;
    Ok(match Compression::of(&start) {
        Some(inner) => inner.reader(whole.take(limit)),
        None => whole,
    })
}

/// Reads an archive file, including nested archives.
pub(super) fn read(mut file: impl Read + Seek, budget: &mut Budget) -> Contents {
    let is_zip = peek(&mut file).is_ok_and(|(start, _)| start.starts_with(ZIP));
    let meter = ByteCounter::new(budget.unpacked());
    let mut file = CountingReader {
        inner: file,
        meter: &meter,
    };
    let mut unpacker = Unpacker {
        meter: &meter,
        budget,
    };
    unpacker.collect(0, |visit| {
        file.rewind()?;
        if is_zip {
            zip_entries::for_each_entry(io::BufReader::new(file), &meter, visit)
        } else {
            for_each_entry_in_stream(&mut file, &meter, visit)
        }
    })
}

/// Visits the entries of an archive that can only be read sequentially.
fn for_each_entry_in_stream(
    packed: &mut dyn Read,
    meter: &ByteCounter,
    visit: Visit<'_>,
) -> io::Result<()> {
    let limit = meter.limit();
    let inner = decompress(packed, limit)?;
    let (start, mut whole) = peek(LimitedReader { inner, meter })?;
    if !start.starts_with(ZIP) {
        return tar_entries::for_each_entry(&mut whole, visit);
    }
    // The directory of a zip archive is at its end, so buffer the whole archive.
    let largest = limit / Budget::MEMORY_DIVISOR;
    let mut bytes = Vec::new();
    if whole.take(largest + 1).read_to_end(&mut bytes)? as u64 > largest {
        return Err(io::ErrorKind::FileTooLarge.into());
    }
    zip_entries::for_each_entry(Cursor::new(bytes), meter, visit)
}

struct Unpacker<'m> {
    meter: &'m ByteCounter,
    budget: &'m mut Budget,
}

impl Unpacker<'_> {
    /// Collects the entries that `each` visits.
    fn collect(
        &mut self,
        depth: usize,
        each: impl FnOnce(Visit<'_>) -> io::Result<()>,
    ) -> Contents {
        let mut listing = Listing::default();
        let visited = each(&mut |entry, content| self.entry(entry, content, depth, &mut listing));
        if let Err(error) = visited {
            let omission = self.meter.exceeded_limit().unwrap_or(match error.kind() {
                io::ErrorKind::FileTooLarge => Omission::TooLarge(String::new()),
                _ => Omission::Damaged(String::new()),
            });
            listing.contents.add_omission(omission);
        }
        listing.into_contents(self.budget)
    }

    fn entry(
        &mut self,
        entry: Entry,
        content: &mut dyn Read,
        depth: usize,
        listing: &mut Listing,
    ) -> io::Result<()> {
        let is_folder = matches!(entry.kind, Kind::Folder);
        let path = normalize_path(&entry.path);
        if let Some(path) = path.as_ref().filter(|it| !it.starts_with("__MACOSX")) {
            listing.root.update_with_entry(path, is_folder);
        }
        let Some(role) = Role::from_path(&entry.path).filter(|_| !is_folder) else {
            if let Some(path) = path.filter(|it| !is_folder && member::may_be_document(it)) {
                listing.contents.add_omission(Omission::Document(path));
            }
            return Ok(());
        };

        let contents = &mut listing.contents;
        let Some(path) = path else {
            contents.add_omission(Omission::Outside(entry.path));
            return Ok(());
        };

        let target = match entry.kind {
            Kind::HardLink(target) => normalize_path(&target),
            Kind::SymbolicLink(target) if target.starts_with('/') => None,
            Kind::SymbolicLink(target) => normalize_path(&format!("{}/{target}", folder(&path))),
            Kind::File if role != Role::Archive => {
                return contents.read(
                    path,
                    role,
                    (entry.size, entry.changed),
                    content,
                    self.budget,
                );
            }
            Kind::File if depth < MAX_DEPTH && !crate::names::is_unsupported_archive(&path) => {
                let meter = self.meter;
                let inner = self.collect(depth + 1, |visit| {
                    for_each_entry_in_stream(content, meter, visit)
                });
                contents.add_nested(&path, inner);
                return Ok(());
            }
            Kind::File | Kind::Unsupported => {
                contents.add_omission(Omission::Unsupported(path));
                return Ok(());
            }
            Kind::Folder | Kind::Other => return Ok(()),
        };
        let size = path.len() + target.as_ref().map_or(0, String::len);
        if self.budget.reserve(size as u64) {
            listing.links.push(Link { path, role, target });
        } else {
            contents.add_omission(Omission::TooLarge(path));
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use std::io::Write as _;

    use super::*;

    /// Builds a tar archive of files with these sizes, with modification times one second apart.
    fn tar(files: &[(&str, usize)]) -> Vec<u8> {
        let mut archive = tar::Builder::new(Vec::new());
        for (at, (path, size)) in files.iter().enumerate() {
            let mut header = tar::Header::new_gnu();
            header.set_size(*size as u64);
            header.set_mtime(at as u64);
            let text = vec![b'x'; *size];
            archive.append_data(&mut header, path, &*text).unwrap();
        }
        archive.into_inner().unwrap()
    }

    fn gzip(bytes: &[u8]) -> Vec<u8> {
        let fast = flate2::Compression::fast();
        let mut writer = flate2::write::GzEncoder::new(Vec::new(), fast);
        writer.write_all(bytes).unwrap();
        writer.finish().unwrap()
    }

    /// Returns the paths of the files that are kept, and the omissions.
    fn read(limit: u64, packed: &[u8]) -> (Vec<String>, Vec<Omission>) {
        let contents = super::read(Cursor::new(packed), &mut Budget::new(limit));
        let (members, omissions) = contents.into_members();
        (
            members.into_iter().map(|member| member.path).collect(),
            omissions,
        )
    }

    #[test]
    fn stops_reading_at_unpack_limit() {
        let files = [("a/cib.xml", 9), ("messages", 4 << 20), ("b/cib.xml", 9)];
        let packed = gzip(&tar(&files));
        let first = vec!["a/cib.xml".to_owned()];
        assert_eq!(read(1 << 20, &packed), (first, vec![Omission::UnpackLimit]));
        assert_eq!(read(8 << 20, &packed).0.len(), 2);
    }

    #[test]
    fn skips_only_the_oversized_file() {
        let files = [("a/cib.xml", 1 << 20), ("b/cib.xml", 9)];
        let large = Omission::TooLarge("a/cib.xml".to_owned());
        let read = read(16 << 20, &gzip(&tar(&files)));
        assert_eq!(read, (vec!["b/cib.xml".to_owned()], vec![large]));
    }

    #[test]
    fn rejects_oversized_file_name() {
        let mut header = tar::Header::new_gnu();
        header.set_entry_type(tar::EntryType::GNULongName);
        header.set_size(4 << 20);
        header.set_cksum();
        let name = [header.as_bytes(), &*vec![b'x'; 4 << 20]].concat();
        let bytes = [name, tar(&[("cib.xml", 9)])].concat();
        assert_eq!(
            read(1 << 30, &bytes),
            (Vec::new(), vec![Omission::Damaged(String::new())])
        );
    }

    #[test]
    fn keeps_only_newest_scheduler_input() {
        let inputs: Vec<_> = (0..10).map(|at| format!("x/pe-input-{at}.bz2")).collect();
        let mut files: Vec<_> = inputs.iter().map(|path| (&**path, 1 << 10)).collect();
        files.swap(7, 9);
        // The budget is too small for three of them.
        let read = read(80 << 10, &gzip(&tar(&files)));
        assert_eq!(read.0, ["pe-input-7.bz2"]);
    }

    #[test]
    fn links_count_towards_the_limit() {
        let mut archive = tar::Builder::new(Vec::new());
        let mut header = tar::Header::new_gnu();
        header.set_size(10_000);
        archive
            .append_data(&mut header, "0/cib.xml", &[b'x'; 10_000][..])
            .unwrap();

        for node in 1..50 {
            let mut header = tar::Header::new_gnu();
            header.set_entry_type(tar::EntryType::Link);
            header.set_size(0);
            archive
                .append_link(&mut header, format!("{node}/cib.xml"), "0/cib.xml")
                .unwrap();
        }

        let (paths, omissions) = read(32 * 50_000, &archive.into_inner().unwrap());
        assert!(paths.len() <= 5, "{paths:?}");
        assert!(
            matches!(omissions[..], [Omission::TooLarge(_), ..]) && omissions.len() < 10,
            "{omissions:?}"
        );
    }
}
