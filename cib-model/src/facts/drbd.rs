//! The keywords of `drbd.conf`. `facts/drbd.toml` describes the fields.

use super::DRBD_KEYWORDS;

/// A keyword in one kind of section.
#[derive(Debug)]
pub(crate) struct DrbdKeyword {
    pub(crate) section: &'static str,
    pub(crate) name: &'static str,
    pub(crate) kind: DrbdType,
    pub(crate) values: &'static [&'static str],
    pub(crate) once: bool,
    pub(crate) drbd8: bool,
    pub(crate) since: Option<&'static str>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum DrbdType {
    Flag,
    Number,
    Word,
    WordOrNumber,
    Text,
    Address,
    Any,
}

/// Iterates over the sections that have a keyword.
pub(crate) fn drbd_keywords(name: &str) -> impl Iterator<Item = &'static DrbdKeyword> {
    DRBD_KEYWORDS.iter().filter(move |it| it.name == name)
}

/// Returns the keywords of a section. The list is empty for a section that is not described.
pub(crate) fn drbd_keywords_in(section: &str) -> &'static [DrbdKeyword] {
    let start = DRBD_KEYWORDS.partition_point(|it| it.section < section);
    &DRBD_KEYWORDS[start..DRBD_KEYWORDS.partition_point(|it| it.section <= section)]
}
