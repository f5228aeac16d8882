//! Collects the entries of one archive, and resolves its links at the end.

use foldhash::HashMap;

use crate::input::archive::{Budget, Contents, Member, Omission, Role};

/// The entries of an archive that were read so far.
#[derive(Default)]
pub(super) struct Listing {
    pub(super) contents: Contents,
    pub(super) links: Vec<Link>,
    pub(super) root: Root,
}

pub(super) struct Link {
    pub(super) path: String,
    pub(super) role: Role,
    /// `None` if the link points outside the archive.
    pub(super) target: Option<String>,
}

impl Listing {
    pub(super) fn into_contents(mut self, budget: &mut Budget) -> Contents {
        let members = self.contents.members.iter().enumerate();
        let by_path: HashMap<_, _> = members.map(|(at, it)| (it.path.clone(), at)).collect();
        for Link { path, role, target } in self.links {
            let target =
                target.and_then(|target| self.contents.members.get(*by_path.get(&target)?));
            match (target, role) {
                // Most links to XML files have nothing to do with a cluster, those to units are aliases, and package
                // lists are optional.
                (None, Role::Xml | Role::Packages | Role::Monitor)
                | (_, Role::Archive | Role::Host) => {}
                (None, _) => self.contents.add_omission(Omission::Outside(path)),
                // A link is resolved by copying its target, which counts against the budget.
                (Some(target), _) if budget.reserve(target.bytes.len() as u64) => {
                    let bytes = target.bytes.clone();
                    self.contents.members.push(Member {
                        path,
                        role,
                        bytes,
                        changed: 0,
                    });
                }
                (Some(_), _) => self.contents.add_omission(Omission::TooLarge(path)),
            }
        }

        if let Root::One(root) = self.root {
            self.contents.strip(&format!("{root}/"));
        }
        self.contents
    }
}

/// The folder common to all entries, if any. It only repeats the name of the archive.
#[derive(Default)]
pub(super) enum Root {
    #[default]
    Unknown,
    One(String),
    None,
}

impl Root {
    pub(super) fn update_with_entry(&mut self, path: &str, is_folder: bool) {
        if path.is_empty() {
            return;
        }
        let first = match path.split_once('/') {
            Some((first, _)) => Some(first),
            None => is_folder.then_some(path),
        };
        *self = match (std::mem::take(self), first) {
            (Self::Unknown, Some(first)) => Self::One(first.to_owned()),
            (Self::One(root), Some(first)) if root == first => Self::One(root),
            _ => Self::None,
        };
    }
}
