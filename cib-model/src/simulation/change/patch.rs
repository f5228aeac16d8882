//! Pacemaker's XML diff, format 2 (`lib/common/patchset.c`): what `cibadmin --patch` applies.

use super::{Element, ElementPair, Inexpressible};
use crate::cib::{Attr, Cib, ElementSpans, RawAttribute, RawElement, RawNode};
use crate::value::Version;

/// The first release that may refuse a version without `num_updates`. 3.0.2 does (`pcmk__xml_patchset_versions`), and so may
/// a snapshot on the way there, which still calls itself 3.0.1.
const FULL_VERSION_SINCE: Version = Version::new(3, 0, 1);

/// Renders the patch between two `configuration` elements. `release` is the target Pacemaker release, if known.
pub fn render_patch(
    cib: &Cib<'_>,
    root: ElementPair<'_>,
    release: Option<Version>,
) -> Result<String, Inexpressible> {
    let mut patch = Patch::default();
    if root.differs() {
        patch.compare(root)?;
    }
    let is_same = patch.removals.is_empty() && patch.others.is_empty();
    let mut nodes = vec![
        raw_node(0, "diff", [("format", "2")]),
        raw_node(1, "version", []),
    ];
    if release.is_some_and(|release| release < FULL_VERSION_SINCE) {
        nodes.extend(versions_without_num_updates(cib, is_same));
    } else {
        nodes.push(target_only_version(cib));
    }
    nodes.extend(patch.removals);
    nodes.extend(patch.others);
    Ok(RawElement { nodes }.to_xml())
}

/// Returns `source` and `target` for releases that default a missing `num_updates` to the cluster's value.
///
/// Pacemaker applies a patch if `source` equals the cluster's version and `target` is higher in any number. So this
/// patch still applies after status updates, but is rejected if `admin_epoch` or `epoch` changed.
fn versions_without_num_updates(cib: &Cib<'_>, is_same: bool) -> [RawNode<'static>; 2] {
    let (admin_epoch, epoch) = epochs(cib);
    let next = epoch.saturating_add(u32::from(!is_same));
    [("source", epoch), ("target", next)].map(|(tag, epoch)| {
        let version = [
            ("admin_epoch", &*admin_epoch.to_string()),
            ("epoch", &epoch.to_string()),
        ];
        raw_node(2, tag, version)
    })
}

/// Returns only a `target` version, for releases that require all three numbers or none.
///
/// A complete `source` is quickly outdated on a running cluster. Without one, Pacemaker uses its current version.
/// `target` then has a higher `epoch` until the configuration changes, and never a higher `num_updates`.
fn target_only_version(cib: &Cib<'_>) -> RawNode<'static> {
    let (admin_epoch, epoch) = epochs(cib);
    let version = [
        ("admin_epoch", &*admin_epoch.to_string()),
        ("epoch", &epoch.saturating_add(1).to_string()),
        ("num_updates", "0"),
    ];
    raw_node(2, "target", version)
}

/// Returns `admin_epoch` and `epoch`, which default to 0.
fn epochs(cib: &Cib<'_>) -> (u32, u32) {
    let number = |attr: Option<&str>| attr.and_then(|text| text.parse().ok()).unwrap_or(0);
    (
        number(cib.admin_epoch.as_ref().map(Attr::as_str)),
        number(cib.epoch.as_ref().map(Attr::as_str)),
    )
}

#[derive(Default)]
struct Patch {
    /// The deletions. They come first, because the positions of other changes refer to the result.
    removals: Vec<RawNode<'static>>,
    others: Vec<RawNode<'static>>,
}

/// The paired children of one element that still have to be compared.
struct PendingChildren<'t> {
    path: String,
    pairs: Vec<ElementPair<'t>>,
}

impl Patch {
    /// Compares the two trees iteratively, so that deep nesting cannot overflow the stack.
    fn compare(&mut self, root: ElementPair<'_>) -> Result<(), Inexpressible> {
        let mut levels = vec![PendingChildren {
            path: "/cib".to_owned(),
            pairs: vec![root],
        }];

        while let Some(level) = levels.pop() {
            self.reorder_children(&level)?;
            let mut below = Vec::new();
            for pair in level.pairs.iter().filter(|pair| pair.differs()) {
                if let (Some(before), Some(after)) = (pair.before, pair.after) {
                    let path = child_path(&level, *pair, before)?;
                    self.attributes(&path, before, after);
                    let pairs = pair.children();
                    below.push(PendingChildren { path, pairs });
                }
            }
            levels.extend(below.into_iter().rev());
        }
        Ok(())
    }

    /// Emits the deletions, insertions and moves that put the children in their new order, from first to last.
    fn reorder_children(&mut self, level: &PendingChildren<'_>) -> Result<(), Inexpressible> {
        let stays = |pair: &&ElementPair<'_>| pair.before.is_some() && pair.after.is_some();
        for pair in &level.pairs {
            if let (Some(before), None) = (pair.before, pair.after) {
                let path = child_path(level, *pair, before)?;
                let change = [("operation", "delete"), ("path", &path)];
                self.removals.push(raw_node(1, "change", change));
            }
        }

        let old = |pair: &ElementPair<'_>| pair.before.map_or(0, Element::index);
        let mut now: Vec<_> = level.pairs.iter().filter(stays).map(old).collect();
        now.sort_unstable();

        let mut done = 0;
        for pair in &level.pairs {
            let Some(after) = pair.after else { continue };
            let position = after.index().to_string();
            match pair.before {
                None => {
                    let change = [
                        ("operation", "create"),
                        ("path", &level.path),
                        ("position", &position),
                    ];
                    self.others.push(raw_node(1, "change", change));
                    self.others.extend(copy_subtree(2, after));
                    continue;
                }
                Some(before) if now.get(done) != Some(&before.index()) => {
                    let path = child_path(level, *pair, before)?;
                    let change = [
                        ("operation", "move"),
                        ("path", &*path),
                        ("position", &position),
                    ];
                    self.others.push(raw_node(1, "change", change));
                    now.retain(|index| *index != before.index());
                    now.insert(done, before.index());
                }
                Some(_) => {}
            }
            done += 1;
        }
        Ok(())
    }

    fn attributes(&mut self, path: &str, before: Element<'_>, after: Element<'_>) {
        if before.has_the_same_attributes(after) {
            return;
        }

        let change = [("operation", "modify"), ("path", path)];
        self.others.push(raw_node(1, "change", change));
        self.others.push(raw_node(2, "change-list", []));

        for (name, value) in after.attributes() {
            if before.attribute(name) != Some(value) {
                let set = [("name", name), ("operation", "set"), ("value", value)];
                self.others.push(raw_node(3, "change-attr", set));
            }
        }

        for (name, _) in before.attributes() {
            if after.attribute(name).is_none() {
                let unset = [("name", name), ("operation", "unset")];
                self.others.push(raw_node(3, "change-attr", unset));
            }
        }

        self.others.push(raw_node(2, "change-result", []));
        self.others
            .push(raw_node(3, after.tag(), after.attributes()));
    }
}

/// Returns the path of a child. Pacemaker splits it with `sscanf` at slashes, spaces, brackets and quotes, and uses the
/// first matching child.
fn child_path(
    level: &PendingChildren<'_>,
    pair: ElementPair<'_>,
    element: Element<'_>,
) -> Result<String, Inexpressible> {
    let tag = element.tag();
    let id = element.id();
    let alike = level.pairs.iter().filter(|other| {
        let like = |other: Element<'_>| (other.tag(), other.id()) == (tag, id);
        other.before.is_some_and(like)
    });
    let breaks = |c: char| matches!(c, '/' | '[' | ']' | '\'' | '"') || c.is_whitespace();
    if alike.count() > 1 || id.is_some_and(|id| id.is_empty() || id.contains(breaks)) {
        return Err(pair.inexpressible());
    }

    Ok(match id {
        Some(id) => format!("{}/{tag}[@id='{id}']", level.path),
        None => format!("{}/{tag}", level.path),
    })
}

pub(crate) fn raw_node<'v>(
    depth: u32,
    tag: &str,
    attributes: impl IntoIterator<Item = (&'v str, &'v str)>,
) -> RawNode<'static> {
    let attributes = attributes.into_iter().map(|(name, value)| RawAttribute {
        name: name.to_owned().into(),
        value: Attr::new(value.to_owned()),
    });
    RawNode {
        depth,
        tag: tag.to_owned().into(),
        attributes: attributes.collect(),
        text: Vec::new(),
        place: ElementSpans::default(),
    }
}

/// Copies an element's subtree, with its root at the given depth.
pub(super) fn copy_subtree(
    depth: u32,
    element: Element<'_>,
) -> impl Iterator<Item = RawNode<'static>> {
    let nodes = element.subtree();
    let own = nodes.first().map_or(0, |node| node.depth);
    nodes.iter().map(move |inner| {
        let attributes = inner
            .attributes
            .iter()
            .map(|pair| (&*pair.name, pair.value.as_str()));
        raw_node(depth + inner.depth - own, &inner.tag, attributes)
    })
}
