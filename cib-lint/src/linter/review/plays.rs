//! Moves the findings of an Ansible play or of several crm files, which are linted as one joined text, to their files.

use std::borrow::Cow;

use cib_model::internal::{Play, StableSort as _, part_of};
use cib_model::secrets::Secrets;
use cib_model::{SourceFile, Span};
use cib_rules::reading::ALLOW_WITHOUT_EFFECT;
use foldhash::HashMap;

use super::Review;
use crate::report::not_checked::NotChecked;
use crate::report::state::State;
use crate::report::{Location, ReportedFinding};

struct Splitter<'s, 'l> {
    joined: &'s SourceFile,
    play: &'s Play,
    /// The index of the joined source.
    owner: usize,
    sources: &'s mut Vec<Cow<'l, SourceFile>>,
    /// The index of the first source that was added for this play. Each play has its own copy of a shared file.
    first_added: usize,
}

impl Review {
    /// Replaces each joined source with its first file, and appends the other files that findings refer to. Returns the
    /// source of each file of the report.
    pub(crate) fn split_plays<'l>(
        &mut self,
        linted: &[&'l SourceFile],
    ) -> Vec<Cow<'l, SourceFile>> {
        let mut sources: Vec<_> = linted.iter().copied().map(Cow::Borrowed).collect();
        let mut plays = Vec::new();
        for (owner, joined) in linted.iter().enumerate() {
            let Some(play) = Play::of(joined) else {
                continue;
            };
            let (name, span) = &play.files[0];
            sources[owner] = Cow::Owned(part_of(joined, name, *span));
            self.split_play(joined, play, owner, &mut sources);
            plays.push(play);
        }
        self.drop_allows_of_other_plays(&plays);
        sources
    }

    /// Reports a comment in a shared file once, and only if it has no effect in any play.
    fn drop_allows_of_other_plays(&mut self, plays: &[&Play]) {
        let files = plays.iter().flat_map(|play| &play.files);
        let mut counts: HashMap<_, usize> = HashMap::default();
        for file in &mut self.report.files {
            file.all_findings.retain(|finding| {
                if finding.rule.id != ALLOW_WITHOUT_EFFECT.id || !finding.is_open() {
                    return true;
                }
                let count = counts
                    .entry((&file.name, finding.primary.span))
                    .or_default();
                *count += 1;
                *count >= files.clone().filter(|(name, _)| *name == file.name).count()
            });
        }
    }

    fn split_play(
        &mut self,
        joined: &SourceFile,
        play: &Play,
        owner: usize,
        sources: &mut Vec<Cow<'_, SourceFile>>,
    ) {
        let mut splitter = Splitter {
            joined,
            play,
            owner,
            first_added: sources.len(),
            sources,
        };
        let mut findings = std::mem::take(&mut self.report.files[owner].all_findings);
        // The files with open findings come first in the report.
        findings.stable_sort_by_cached_key(|finding| finding.state.rank());
        let homes: Vec<_> = findings
            .iter_mut()
            .map(|finding| splitter.move_finding(finding))
            .collect();

        // A finding in `corosync.conf` can point at a crm file.
        let cluster = self.report.files[owner].cluster;
        for file in self
            .report
            .files
            .iter_mut()
            .filter(|file| file.cluster == cluster)
        {
            let findings = file.findings_mut();
            for location in findings.flat_map(|finding| &mut finding.related) {
                if location.elsewhere.as_deref() == Some(joined.name()) {
                    let home = splitter.move_location(location);
                    location.elsewhere = Some(splitter.sources[home].name().to_owned());
                }
            }
        }

        self.report.files[owner].is_of_play = !play.is_crm;
        for source in &sources[self.report.files.len()..] {
            let mut part = self.report.files[owner].sibling(source.name());
            part.is_of_play = !play.is_crm;
            part.fingerprints.language = self.report.files[owner].fingerprints.language;
            self.report.files.push(part);
        }

        for (mut finding, home) in findings.into_iter().zip(&homes) {
            // A task can give the same finding for each host.
            let file = &mut self.report.files[*home];
            let is_repeated = |other: &ReportedFinding| {
                other.primary.span == finding.primary.span && other.message == finding.message
            };
            if finding.is_open() && file.findings().any(is_repeated) {
                finding.state = State::Unlisted;
            }
            file.all_findings.push(finding);
        }

        let secrets = Secrets::of([joined]);
        for home in std::collections::BTreeSet::from_iter(homes) {
            let file = &mut self.report.files[home];
            file.sort();
            file.compute_fingerprints(&sources[home], &secrets);
        }
    }
}

/// Gives each entry about a joined text its own file and line.
pub(crate) fn locate_in_parts(entries: &mut [NotChecked], joined: &SourceFile) {
    let Some(play) = Play::of(joined) else {
        return;
    };
    for entry in entries {
        if let Some(position) = &mut entry.position
            && entry.file == joined.name()
        {
            let (name, file) = play.file_at(joined.offset(*position));
            position.line -= joined.position(file.start()).line - 1;
            entry.file.clone_from(name);
        }
    }
}

impl Splitter<'_, '_> {
    /// Returns the index of the file that has the finding.
    fn move_finding(&mut self, finding: &mut ReportedFinding) -> usize {
        // No report locates it, so it must not add a file.
        if finding.state == State::Ignored {
            return self.owner;
        }

        // These are in the joined text.
        finding.objects.locations.clear();
        let own = finding.primary.span;
        for (expression, definition) in &self.play.definitions {
            if own.contains(*expression) {
                finding.related.push(Location::new(
                    *definition,
                    "the variable".to_owned(),
                    self.joined,
                ));
            }
        }
        let home = self.move_location(&mut finding.primary);
        for location in &mut finding.related {
            if location.elsewhere.is_some() {
                continue;
            }
            let file = self.move_location(location);
            location.elsewhere = (file != home).then(|| self.sources[file].name().to_owned());
        }
        home
    }

    fn move_location(&mut self, location: &mut Location) -> usize {
        let (name, file) = self.play.file_at(location.span.start());
        let known = std::iter::once(self.owner)
            .chain(self.first_added..self.sources.len())
            .find(|index| self.sources[*index].name() == name);
        let index = known.unwrap_or_else(|| {
            self.sources
                .push(Cow::Owned(part_of(self.joined, name, *file)));
            self.sources.len() - 1
        });
        let [start, end] = [location.span.start(), location.span.end()]
            .map(|offset| offset.min(file.end()) - file.start());
        *location = Location::new(
            Span::new(start, end),
            std::mem::take(&mut location.text),
            &self.sources[index],
        );
        index
    }
}
