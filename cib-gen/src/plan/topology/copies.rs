//! Keeps a guest's copies of levels with a pattern or an attribute up to date. A copy has the index of its original.

use cib_model::cib::FencingLevel;
use cib_model::internal::StableSort as _;
use cib_model::text::apply_edits;
use cib_model::{Cluster, Span, parse};

use super::{
    ExistingLevels, IndexedLevel, Level, effective_levels, free_index, is_copy, is_generated,
    level_devices, level_target_or_empty, names_any, sort_by_index,
};
use crate::base::Base;
use crate::base::ids::{self, Ids};
use crate::diagnostic::error::{Error, Input, Problem};
use crate::diagnostic::note::Note;
use crate::spec::{LevelOriginals, Spec};

/// Finds the levels that would match each guest with copies, if no level named it. Omits a guest if these are unknown.
pub(crate) fn find_originals(spec: &Spec, base: &Base<'_>) -> LevelOriginals {
    let mut originals = LevelOriginals::new();
    let cib = base.cluster.cib;
    if !cib.fencing_levels().any(is_copy) {
        return originals;
    }

    let mut edits = base.cluster.edits();
    for level in cib.fencing_levels().filter(|level| level.target.is_some()) {
        edits.remove(level.place);
    }
    let text = apply_edits(base.source.text(), &edits.finish());
    let source = base.source.with_text(text);
    let Ok(parsed) = parse(&source) else {
        return originals;
    };
    let without_names = Cluster::new(&parsed, Some(base.cluster.version));

    for copy in cib.fencing_levels().filter(|level| is_copy(level)) {
        let node = level_target_or_empty(copy);
        if spec.has_guest(node)
            && let Some(levels) = effective_levels(&without_names, node)
        {
            let ids = levels.iter().map(|level| level.id().to_owned()).collect();
            originals.insert(node.to_ascii_lowercase(), ids);
        }
    }
    originals
}

/// Returns the levels that a guest's copies follow. `None` if it has no copies, or the originals are unknown.
pub(super) fn originals_of<'c>(
    spec: &Spec,
    cluster: &Cluster<'c>,
    node: &str,
) -> Option<Vec<IndexedLevel<'c>>> {
    let ids = spec.level_originals.get(&node.to_ascii_lowercase())?;
    let is_original = |level: &&FencingLevel<'_>| ids.iter().any(|id| id == level.id());
    Some(sort_by_index(
        cluster.cib.fencing_levels().filter(is_original),
    ))
}

/// Whether a level is a guest's copy of one that is gone, or no longer matches the guest.
pub(in crate::plan) fn lacks_original(
    level: &FencingLevel<'_>,
    spec: &Spec,
    cluster: &Cluster<'_>,
) -> bool {
    if !is_copy(level) {
        return false;
    }
    let Some(originals) = originals_of(spec, cluster, level_target_or_empty(level)) else {
        return false;
    };
    let mut indexes = originals.iter().map(|(index, _)| *index);
    !indexes.any(|index| level.valid_index() == Some(index))
}

/// Plans a new copy of a level.
pub(super) fn plan_copy(
    node: &str,
    (index, original): IndexedLevel<'_>,
    ids: &mut Ids,
    notes: &mut Vec<Note>,
) -> Level {
    notes.push(Note::LevelCopied {
        node: node.to_owned(),
        level: original.id().to_owned(),
    });
    Level {
        id: ids.take(&ids::level_copy_id(node, index)),
        exists: false,
        ..existing_level(node, (index, original))
    }
}

/// Plans an existing level with this index, and with the devices that it has.
fn existing_level(node: &str, (index, level): IndexedLevel<'_>) -> Level {
    Level {
        id: level.id().to_owned(),
        exists: true,
        node: node.to_owned(),
        index,
        devices: level_devices(level).map(str::to_owned).collect(),
    }
}

impl<'c> ExistingLevels<'c> {
    /// Like [`plan_levels`](Self::plan_levels), and updates or adds the copies of the `originals`.
    pub(super) fn plan_levels_with_updates(
        mut self,
        node: &str,
        originals: &[IndexedLevel<'c>],
        wanted: &[Vec<&str>],
        ids: &mut Ids,
        notes: &mut Vec<Note>,
    ) -> Result<Vec<Level>, Error> {
        let mut changed = Vec::new();
        // The highest new copy that the planned devices must follow.
        let mut last_new = 0;
        for &(index, original) in originals {
            let mut levels = self.levels.iter_mut();
            match levels.find(|(at, level)| *at == index && !is_generated(level, node)) {
                Some((_, copy)) if is_copy(copy) => {
                    if !level_devices(copy).eq(level_devices(original)) {
                        notes.push(Note::CopyUpdated {
                            copy: copy.id().to_owned(),
                            level: original.id().to_owned(),
                        });
                        changed.push(Level {
                            id: copy.id().to_owned(),
                            ..existing_level(node, (index, original))
                        });
                    }
                    // The remaining levels are planned around the devices that the copy will have.
                    *copy = original;
                }
                // The user has written this level for the node.
                Some(_) => {}
                None => {
                    changed.push(plan_copy(node, (index, original), ids, notes));
                    self.levels.push((index, original));
                    if !names_any(original, &wanted.concat()) {
                        last_new = index;
                    }
                }
            }
        }
        changed.extend(self.move_generated_levels(node, last_new)?);

        let mut kept = Vec::new();
        let mut levels = self.plan_levels(node, wanted, ids, &mut kept)?;
        let is_original = |id: &str| originals.iter().any(|(_, level)| level.id() == id);
        kept.retain(
            |note| !matches!(note, Note::LevelOfOthers { level, .. } if is_original(level)),
        );
        notes.extend(kept);

        changed.retain(|level| levels.iter().all(|planned| planned.id != level.id));
        levels.extend(changed);
        levels.stable_sort_by_key(|level| level.index);
        Ok(levels)
    }

    /// Moves cib-gen's levels behind the index `last`, and off the indexes of the others. They keep their order.
    fn move_generated_levels(&mut self, node: &str, mut last: u8) -> Result<Vec<Level>, Error> {
        let others = self.levels.iter();
        let others = others.filter(|(_, level)| !is_generated(level, node));
        let taken: Vec<_> = others.map(|(index, _)| *index).collect();

        let mut moved = Vec::new();
        for (index, level) in &mut self.levels {
            if !is_generated(level, node) {
                continue;
            }
            if *index <= last || taken.contains(index) {
                let free = free_index(last.max(*index), None, &taken).filter(|free| *free > last);
                *index = free.ok_or_else(|| {
                    let node = node.to_owned();
                    Problem::NoLevelLeft { node }.at(Input::Base, Span::NONE)
                })?;
                moved.push(existing_level(node, (*index, level)));
            }
            last = *index;
        }
        self.levels.stable_sort_by_key(|(index, _)| *index);
        Ok(moved)
    }
}
