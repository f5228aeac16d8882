//! The nodes and links of corosync's `nodelist`.

use super::{CorosyncConf, Entry, Section, SectionId};
use crate::text::Span;
use crate::text::sort::StableSort as _;

/// A node in corosync's `nodelist`: a voting member of the cluster.
#[derive(Debug)]
pub struct Member<'a, 'c> {
    conf: &'a CorosyncConf<'c>,
    /// The node's sections. There are several only if `nodelist` is repeated: corosync numbers the nodes of each list
    /// from zero, which merges them.
    sections: Vec<SectionId>,
}

/// A node's address on one corosync link.
#[derive(Debug, Clone, Copy)]
pub struct Link<'a, 'c> {
    /// The link number, starting at 0. Corosync supports 8 links.
    pub number: u32,
    /// The `ringN_addr` entry.
    pub address: &'a Entry<'c>,
}

impl<'c> CorosyncConf<'c> {
    /// Returns the nodes of the `nodelist` in source order.
    pub fn members(&self) -> Vec<Member<'_, 'c>> {
        let mut members: Vec<Member<'_, 'c>> = Vec::new();
        let mut position = 0;
        let mut list = None;
        for (id, section) in self.sections_at("nodelist.node") {
            if section.parent != list {
                list = section.parent;
                position = 0;
            }
            if let Some(member) = members.get_mut(position) {
                member.sections.push(id);
            } else {
                members.push(Member {
                    conf: self,
                    sections: vec![id],
                });
            }
            position += 1;
        }

        // Corosync stores only entries, so a node section without entries does not exist for it.
        let has_lines = |id: &SectionId| self.entries_in(*id).next().is_some();
        members.retain(|member| member.sections.iter().any(has_lines));
        members
    }

    /// Returns the `linknumber` of a `totem.interface` section, by default 0.
    pub fn link_number(&self, interface: SectionId) -> u64 {
        let number = self.last_entry_in(&[interface], "linknumber");
        number.and_then(Entry::number).unwrap_or(0)
    }

    /// Returns whether an interface section sets a supported key other than `linknumber`. Otherwise corosync ignores
    /// it.
    pub fn has_settings(&self, interface: SectionId) -> bool {
        let own = self.entries_in(interface);
        let mut settings = own.filter(|entry| entry.key != "linknumber");
        settings.any(|entry| self.known_key(entry).is_some_and(|key| key.until.is_none()))
    }

    /// Returns the last entry with this key in `section`.
    pub fn value_in(&self, section: SectionId, key: &str) -> Option<&Entry<'c>> {
        self.last_entry_in(&[section], key)
    }
}

impl<'a, 'c> Member<'a, 'c> {
    fn section(&self) -> Option<&'a Section<'c>> {
        self.conf.sections.get(self.sections.first()?.0)
    }

    /// Returns the span of the keyword `node` that opens the section.
    pub fn span(&self) -> Span {
        self.section().map_or(Span::NONE, |section| section.span)
    }

    /// Returns the node's effective entry for `key`.
    pub fn value(&self, key: &str) -> Option<&'a Entry<'c>> {
        self.conf.last_entry_in(&self.sections, key)
    }

    /// Returns the node's `name` entry, which Pacemaker also uses. Without one, Pacemaker uses the node's host name.
    pub fn name(&self) -> Option<&'a Entry<'c>> {
        self.value("name").filter(|name| !name.value.is_empty())
    }

    /// Returns the `nodeid`. Zero counts as unset.
    pub fn id(&self) -> Option<u64> {
        self.value("nodeid")?.number().filter(|id| *id > 0)
    }

    /// Returns the node's `quorum_votes`, by default 1.
    pub fn votes(&self) -> u64 {
        self.value("quorum_votes")
            .and_then(Entry::number)
            .unwrap_or(1)
    }

    /// Returns the node's address on each link, sorted by link number.
    pub fn links(&self) -> Vec<Link<'a, 'c>> {
        let sections = self.sections.iter();
        let own = sections.flat_map(|section| self.conf.entries_in(*section));
        let mut links: Vec<Link<'_, '_>> = Vec::new();
        for address in own {
            let Some(number) = parse_link_number(address.key) else {
                continue;
            };
            match links.iter_mut().find(|link| link.number == number) {
                Some(link) => link.address = address,
                None => links.push(Link { number, address }),
            }
        }
        links.stable_sort_by_key(|link| link.number);
        links
    }

    /// Returns a label for messages: the node's name, else its first address, else its id.
    pub fn label(&self) -> &'c str {
        let address = || self.links().first().map(|link| link.address.value);
        let id = || self.value("nodeid").map(|id| id.value);
        let name = self.name().map(|name| name.value);
        name.or_else(address).or_else(id).unwrap_or_default()
    }
}

/// Extracts the link number from a key such as `ring0_addr`.
fn parse_link_number(key: &str) -> Option<u32> {
    let number = key.strip_prefix("ring")?.strip_suffix("_addr")?;
    number.parse().ok()
}
