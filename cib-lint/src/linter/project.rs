//! Loads a cluster from its files and settings. Every report but the lint's starts here.
//!
//! Unlike the lint, this refuses malformed input. The reports read the verdicts, and never decide them again; only a probe adds to them.

use std::fmt;

use cib_model::host::HostFileKind;
use cib_model::input::{Companions, DecodeError, FileKind, HostFiles, Translation};
use cib_model::internal::{
    CrmContext, Play, altering_damage, damaged_hash, translate_in_context, without_surrounding_text,
};
use cib_model::secrets::Secrets;
use cib_model::{Cluster, SourceFile, Span, parse};

use super::analysis::{AnalysisCache, LoadedFile, free_xml_trees};
use super::related::RelatedFiles;
use super::review::plays::locate_in_parts;
use super::{Config, whole};
use crate::report::not_checked::{Cause, NotChecked, lines, plays, syntax, unjudged};
use crate::text::sanitize::plain;

/// A cluster with its related files, interpreted as a [`Config`] specifies. See [`Project::load`].
#[non_exhaustive]
pub struct Project<'p> {
    /// The cluster, for the configured Pacemaker release and agents.
    pub cluster: &'p Cluster<'p>,
    /// The corosync and libvirt files.
    pub companions: &'p Companions<'p>,
    /// The files of the nodes, such as those of SBD.
    pub hosts: &'p HostFiles<'p>,
    /// The secrets of all files, which no output may show.
    pub secrets: Secrets<'p>,
    /// The settings.
    pub config: &'p Config,
    /// The parts of the input that could not be read. A check must not count as passed if one [is unread](Cause::is_unread).
    pub unread: Vec<NotChecked>,
    /// The file with the CIB, as the user wrote it.
    pub source: &'p SourceFile,
    /// The translation of `source`, unless it is XML.
    pub translation: Option<&'p Translation>,
    pub(crate) cache: &'p AnalysisCache,
    /// What the lint reads from the same files, unless it reads them differently. It has its own translation of a text, and
    /// skips nothing around XML.
    pub(crate) loaded: Option<&'p LoadedFile>,
}

/// Leaves out the configuration, which can contain passwords.
impl fmt::Debug for Project<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Project")
            .field("source", self.source)
            .field("unread", &self.unread)
            .finish_non_exhaustive()
    }
}

/// The reason why a set of files is not exactly one readable cluster.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum LoadError {
    /// None of the files is a CIB.
    #[error("found no CIB; name the CIB of the cluster")]
    NoCib,
    /// The files have this number of CIBs.
    #[error("found {0} CIBs; name the files of one cluster")]
    SeveralCibs(usize),
    /// The CIB, or a corosync or libvirt file, cannot be read completely. The text has one line for each problem.
    #[error("{}", lines::unread_lines(.0).join("\n"))]
    Unreadable(Vec<NotChecked>),
}

impl Project<'_> {
    /// Loads the files of one cluster, and calls `read` with the result, which borrows from temporary data.
    ///
    /// The CIB can have any supported form. A line that cannot be read is an error, because a report on the rest could be
    /// wrong. Only a malformed host file and a repaired text are tolerated, and listed in [`unread`](Self::unread).
    pub fn load<T>(
        sources: &[SourceFile],
        config: &Config,
        read: impl FnOnce(&Project<'_>) -> T,
    ) -> Result<T, LoadError> {
        Loader::new(&whole::joined(sources, config), config).load(translate_in_context, read)
    }

    /// Calls `read` for each CIB, and returns one entry for each file, for reports that accompany the findings.
    ///
    /// Like the lint, this uses the readable lines of crm and pcs text, and ignores the related files if there are several
    /// CIBs. An entry is `None` if the file is not a CIB, or is malformed XML. Of crm files that `whole-cluster` joins, the first
    /// in alphabetical order has the entry.
    pub fn load_each<T>(
        sources: &[SourceFile],
        config: &Config,
        mut read: impl FnMut(&Project<'_>) -> Option<T>,
    ) -> Vec<Option<T>> {
        let joined = whole::joined(sources, config);
        let is_one_cluster = cibs(&joined).count() == 1;
        let positions = whole::positions(sources, joined.iter().map(SourceFile::name));
        let results = positions.into_iter().map(|index| {
            let source = &joined[index?];
            FileKind::is_read_as_cib(source).then_some(())?;
            let alone = std::slice::from_ref(source);
            let mut loader = Loader::new(if is_one_cluster { &joined } else { alone }, config);
            loader.is_strict = false;
            loader.load(translate_in_context, &mut read).ok()?
        });
        let results = results.collect();
        free_xml_trees(sources);
        results
    }

    /// Returns what a report on the configuration does not cover: failures in the status section, the parameters of
    /// unknown agents of these classes, such as `ocf`, and the assumptions about the input.
    pub fn unjudged(&self, agent_classes: &[&str]) -> Vec<NotChecked> {
        let file = self.source.name();
        let status = unjudged::status(file, self.cluster, self.config.now);
        let agents = unjudged::agents(file, self.cluster, agent_classes);
        let assumed = unjudged::assumed(file, self.cluster);
        let [plug_order, sbd_devices] = [unjudged::plug_order, unjudged::sbd_devices]
            .map(|entry| entry(file, self.cluster).filter(|_| agent_classes.contains(&"stonith")));
        let time_zone = unjudged::time_zone(file, self.cluster);
        [status, agents, assumed, plug_order, sbd_devices, time_zone]
            .into_iter()
            .flatten()
            .map(|entry| entry.redacted(&self.secrets))
            .collect()
    }

    /// Returns the line of [`source`](Self::source) for a span of the cluster. `None` if the file only implies that part.
    pub fn line(&self, span: Span) -> Option<u32> {
        let span = self.written_span(span)?;
        // Of a joined text, only the first file has the name of the source.
        let is_own =
            Play::of(self.source).is_none_or(|play| !play.is_crm && play.files[0].1.contains(span));
        is_own.then(|| self.source.position(span.start()).line)
    }

    /// Maps a span of the cluster to [`source`](Self::source). `None` if the file only implies that part.
    pub(crate) fn written_span(&self, span: Span) -> Option<Span> {
        let span = self
            .translation
            .map_or(Some(span), |it| it.original(span))?;
        (!span.is_none()).then_some(span)
    }
}

/// The input of a [`Project`].
pub(crate) struct Loader<'l> {
    sources: &'l [SourceFile],
    config: &'l Config,
    /// Files of another version, whose secrets are hidden too.
    pub(crate) others: &'l [SourceFile],
    /// The XML file among the sources, if an earlier step has read it with the same files and settings.
    pub(crate) loaded: Option<&'l LoadedFile>,
    /// Whether the tasks and files of a playbook that could not be followed or read count as [`Project::unread`].
    pub(crate) lists_gaps_of_play: bool,
    /// Whether a line that cannot be read is an error.
    is_strict: bool,
}

impl<'l> Loader<'l> {
    pub(crate) fn new(sources: &'l [SourceFile], config: &'l Config) -> Self {
        Self {
            sources,
            config,
            others: &[],
            loaded: None,
            lists_gaps_of_play: false,
            is_strict: true,
        }
    }

    /// Implements [`Project::load`]. `translate` converts the CIB to XML, unless it is XML.
    pub(crate) fn load<T>(
        &self,
        translate: impl Fn(&SourceFile, &CrmContext) -> Option<Translation>,
        read: impl FnOnce(&Project<'_>) -> T,
    ) -> Result<T, LoadError> {
        let Self {
            sources, config, ..
        } = *self;
        let source = self.single_cib()?;
        let mut file = self.loaded.cloned().unwrap_or_else(|| {
            LoadedFile::with_translator(source, sources, config, &|related| {
                let versions = [source].into_iter().chain(self.others);
                translate(source, &related.context(versions, config))
            })
        });
        let mut is_trimmed = false;
        if file.owned_cluster().is_none()
            && let Some(trimmed) = without_surrounding_text(source)
        {
            file = LoadedFile::with_translator(&trimmed, sources, config, &|_| None);
            is_trimmed = true;
        }
        let translation = file.translation();
        let Some(cib) = file.owned_cluster() else {
            let xml = translation.map_or(&file.source, Translation::source);
            let error = parse(xml).err();
            return Err(error.map_or(LoadError::NoCib, |it| {
                self.malformed(source, it.span, &it.message)
            }));
        };
        let cluster = cib.cluster();
        let RelatedFiles {
            companions, hosts, ..
        } = file.related();

        let secrets = self.secrets();
        let errors = translation
            .into_iter()
            .flat_map(syntax::inexact)
            .map(|it| syntax::entry_at(source, it.span, &it.message, &secrets));
        let mut unread: Vec<_> = errors.collect();
        unread.extend(syntax::companion_entries(sources, companions, &secrets));
        if self.is_strict && !unread.is_empty() {
            locate_in_parts(&mut unread, source);
            return Err(LoadError::Unreadable(unread));
        }

        if let Some(damage) = translation.and_then(altering_damage) {
            let mut entry = syntax::entry_at(source, damage.span, &damage.message, &secrets);
            entry.cause = Cause::Partial;
            entry.help = Some(damage.help.clone());
            locate_in_parts(std::slice::from_mut(&mut entry), source);
            unread.push(entry);
        }
        unread.extend(syntax::host_entries(sources, hosts, &secrets));
        unread.extend(unjudged::filtered(source.name(), cluster));
        if self.lists_gaps_of_play
            && let Some((play, translation)) = Play::of_ansible(source).zip(translation)
        {
            let entries = plays::entries(source, play, translation).into_iter();
            let gaps = entries.filter(NotChecked::leaves_cluster_open);
            unread.extend(gaps.map(|entry| entry.redacted(&secrets)));
        }
        if is_trimmed {
            let message = format!("skipped the text around the XML in {}", source.name());
            unread.push(NotChecked::new(Cause::Skipped, source.name(), message));
        }
        Ok(read(&Project {
            cluster,
            companions,
            hosts,
            secrets,
            config,
            unread,
            source,
            translation,
            cache: &cib.cache,
            loaded: (translation.is_none() && !is_trimmed).then_some(&file),
        }))
    }

    fn single_cib(&self) -> Result<&'l SourceFile, LoadError> {
        let cibs: Vec<_> = cibs(self.sources).collect();
        match cibs[..] {
            [] => Err(LoadError::NoCib),
            [source] => Ok(source),
            _ => {
                // Any malformed XML counts as a CIB, so its syntax error is the better message.
                let mut xml = cibs.iter().filter(|it| !Translation::reads(it));
                let error_of = |source: &SourceFile| {
                    let error = parse(source).err();
                    source.free_xml_tree();
                    error
                };
                Err(match xml.find_map(|it| Some((it, error_of(it)?))) {
                    Some((source, error)) => self.malformed(source, error.span, &error.message),
                    None => LoadError::SeveralCibs(cibs.len()),
                })
            }
        }
    }

    fn secrets(&self) -> Secrets<'_> {
        Secrets::of(self.sources.iter().chain(self.others))
    }

    fn malformed(&self, source: &SourceFile, span: Span, message: &str) -> LoadError {
        let entry = syntax::entry_at(source, span, message, &self.secrets());
        LoadError::Unreadable(vec![entry])
    }
}

/// Returns the files that are read as a CIB.
pub(crate) fn cibs(sources: &[SourceFile]) -> impl Iterator<Item = &SourceFile> {
    sources.iter().filter(|it| FileKind::is_read_as_cib(it))
}

/// Fails if files cannot be compared: different invalid bytes give the same text. Those in comments do not matter, and
/// neither do those in a node file such as `fstab`, whose values are not compared.
pub(crate) fn ensure_comparable(sources: &[SourceFile]) -> Result<(), DecodeError> {
    sources.iter().find_map(invalid_value).map_or(Ok(()), Err)
}

fn invalid_value(source: &SourceFile) -> Option<DecodeError> {
    let error = source.invalid_bytes_outside_comments()?;
    HostFileKind::of(source).is_none().then_some(error)
}

/// Returns whether two clusters have files with the same content, whatever their names and their order.
pub(crate) fn have_same_texts(old: &[SourceFile], new: &[SourceFile]) -> bool {
    let [mut old, mut new] = [old, new].map(|files| {
        let contents = files
            .iter()
            .map(|file| (file.text(), invalid_value(file).and(damaged_hash(file))));
        contents.collect::<Vec<_>>()
    });
    old.sort_unstable();
    new.sort_unstable();
    old == new
}

/// Returns the error of a file of Ansible that is not valid YAML.
pub(crate) fn invalid_yaml(sources: &[SourceFile]) -> Option<LoadError> {
    cibs(sources).find_map(|source| {
        let translation = Translation::of(source)?;
        let error = translation.invalid_yaml()?;
        let mut entries = vec![syntax::entry_at(
            source,
            error.span,
            &error.message,
            &Secrets::of(sources),
        )];
        locate_in_parts(&mut entries, source);
        Some(LoadError::Unreadable(entries))
    })
}

/// Returns the error for files that are joined, whose line numbers only the lint can resolve.
pub(crate) fn unreadable_parts(first: &str) -> String {
    format!(
        "`{}` or a file beside it cannot be read completely; run `cib-lint` on their folder to see where",
        plain(first)
    )
}
