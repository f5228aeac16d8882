//! The configuration of DRBD 8 and 9, as a tree of statements. Source: drbd.conf(5).

mod hosts;
mod parse;
mod validate;

use super::word::Word;
use crate::text::Span;

/// `drbd.conf`, or a file that it includes.
#[derive(Debug)]
pub struct DrbdConf<'c> {
    statements: Vec<Statement<'c>>,
}

/// An option such as `protocol C;`, or a section such as `on node1 { ... }`.
#[derive(Debug)]
#[non_exhaustive]
pub struct Statement<'c> {
    /// The first word.
    pub keyword: Word<'c>,
    /// The other words, without quotes.
    pub values: Vec<Word<'c>>,
    /// The span from the keyword to the closing `;` or `}`.
    pub extent: Span,
    /// The statements of a section. `None` for an option.
    pub body: Option<Vec<Self>>,
}

/// A volume of a DRBD resource on one host.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub struct DrbdVolume<'c> {
    /// The number in `/dev/drbd0`, and the word that sets it.
    pub minor: Option<(u32, Word<'c>)>,
    /// The backing device.
    pub disk: Option<Word<'c>>,
}

impl<'c> DrbdConf<'c> {
    /// Iterates over the top-level sections with this keyword: `resource` or `common`.
    pub fn sections(&self, keyword: &'static str) -> impl Iterator<Item = &Statement<'c>> {
        self.statements
            .iter()
            .filter(move |it| it.keyword.text == keyword && it.body.is_some())
    }
}

impl<'c> Statement<'c> {
    /// Returns the first value, or an empty text.
    pub fn text(&self) -> &'c str {
        self.values.first().map_or("", |it| it.text)
    }

    /// Returns the span of the first value, or else of the keyword.
    pub fn span(&self) -> Span {
        self.values.first().map_or(self.keyword.span, |it| it.span)
    }

    /// Iterates over the statements directly in this section.
    pub fn children(&self) -> impl Iterator<Item = &Self> {
        self.body.iter().flatten()
    }

    /// Iterates over the sections with this keyword directly in this section.
    pub fn sections(&self, keyword: &'static str) -> impl Iterator<Item = &Self> {
        self.children()
            .filter(move |it| it.keyword.text == keyword && it.body.is_some())
    }

    /// Returns whether this is a `connection` or `connection-mesh`, whose options apply only between its hosts.
    pub(crate) fn is_connection(&self) -> bool {
        matches!(self.keyword.text, "connection" | "connection-mesh")
    }

    /// Returns the first statement with this keyword at any depth, except inside a connection.
    pub fn find(&self, keyword: &str) -> Option<&Self> {
        self.children().find_map(|child| match child {
            _ if child.keyword.text == keyword => Some(child),
            _ if child.is_connection() => None,
            _ => child.find(keyword),
        })
    }

    /// Iterates over the names of the hosts in a `connection` or `connection-mesh`.
    pub fn connected_hosts(&self) -> impl Iterator<Item = Word<'c>> {
        let paths = self.sections("path").flat_map(Self::children);
        self.children().chain(paths).flat_map(|statement| {
            let count = match statement.keyword.text {
                "hosts" => statement.values.len(),
                keyword => usize::from(keyword == "host"),
            };
            statement.values.iter().take(count).copied()
        })
    }

    fn option(&self, keyword: &str) -> Option<&Self> {
        self.children()
            .find(|it| it.keyword.text == keyword && it.body.is_none())
    }

    /// Returns the host names in the `on` sections of a resource. Returns `None` if it is floating or stacked.
    pub fn hosts(&self) -> Option<Vec<Word<'c>>> {
        let is_bound = !self
            .children()
            .any(|it| matches!(it.keyword.text, "floating" | "stacked-on-top-of"));
        let hosts: Vec<_> = self
            .sections("on")
            .flat_map(|it| it.values.iter().copied())
            .collect();
        (is_bound && !hosts.is_empty()).then_some(hosts)
    }

    /// Returns the volumes that this section and the sections in it define.
    pub fn volumes(&self) -> Vec<DrbdVolume<'c>> {
        let minor = self.option("device").and_then(|device| {
            let word = *device.values.last()?;
            Some((
                word.text.trim_start_matches("/dev/drbd").parse().ok()?,
                word,
            ))
        });
        let disk = self
            .option("disk")
            .and_then(|it| it.values.first().copied());
        let disk = disk.filter(|it| it.text.starts_with('/'));
        let own = (minor.is_some() || disk.is_some()).then_some(DrbdVolume { minor, disk });
        let inner = self.children().filter(|it| it.body.is_some());
        own.into_iter()
            .chain(inner.flat_map(Self::volumes))
            .collect()
    }

    /// Iterates over the backing disks of a resource, each with the name of its host.
    pub fn disks(&self) -> impl Iterator<Item = (&'c str, Word<'c>)> {
        let volumes = std::iter::once(self).chain(self.sections("volume"));
        let shared: Vec<_> = volumes
            .filter_map(|it| it.option("disk")?.values.first().copied())
            .collect();
        self.sections("on")
            .take(hosts::MAX_HOSTS)
            .flat_map(move |host| {
                let disks = match host.find("disk") {
                    Some(_) => host.volumes().iter().filter_map(|it| it.disk).collect(),
                    None => shared.clone(),
                };
                disks
                    .into_iter()
                    .filter(|it| it.text.starts_with('/'))
                    .map(|it| (host.text(), it))
            })
    }

    /// Returns the name of each host of a resource, with its address and port.
    pub fn addresses(&self) -> impl Iterator<Item = (&'c str, Word<'c>)> {
        self.sections("on")
            .filter_map(|host| Some((host.text(), *host.option("address")?.values.last()?)))
    }

    /// Returns a keyword in this section that DRBD 8 does not have.
    pub fn needs_version_9(&self) -> Option<Word<'c>> {
        const KEYWORDS: [&str; 5] = [
            "node-id",
            "connection",
            "connection-mesh",
            "quorum",
            "auto-promote",
        ];
        KEYWORDS
            .iter()
            .find_map(|it| self.find(it))
            .map(|it| it.keyword)
    }
}

/// Compares host names as drbdadm does: the domain counts only if both names have one.
pub fn is_same_host(one: &str, other: &str) -> bool {
    match (one.split_once('.'), other.split_once('.')) {
        (Some((short, _)), None) => short.eq_ignore_ascii_case(other),
        (None, Some((short, _))) => short.eq_ignore_ascii_case(one),
        _ => one.eq_ignore_ascii_case(other),
    }
}
