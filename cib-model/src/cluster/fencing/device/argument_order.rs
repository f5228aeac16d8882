//! Predicts whether an agent reads `plug` after `port`. The agents in Python use the one that comes last.
//!
//! The fencer sends the parameters in the order of a hash table. `plug` has the later slot, but other names can push
//! either from its place. The table is that of `GLib` 2.60 and later; the real fencings test this model of it.

use super::arguments::Argument;
use crate::text::sort::StableSort as _;

/// The sizes of the table, each with the prime number that selects a slot.
const SIZES: [(usize, u32); 4] = [(8, 7), (16, 13), (32, 31), (64, 61)];
/// The most names that fit the largest of these sizes.
const MAX_NAMES: usize = 60;

/// Returns whether `plug` comes after `port`.
///
/// The configured names pass through further tables, which differ between releases, so several orders are tried.
pub(super) fn plug_comes_last(arguments: &[(&str, Argument)]) -> bool {
    if arguments.len() >= MAX_NAMES {
        return false;
    }
    let mut names = vec!["action"];
    names.extend(arguments.iter().map(|(name, _)| name));
    let added = arguments
        .iter()
        .filter(|(_, value)| *value != Argument::Configured);
    let first_configured = 1 + added.count();

    SIZES.into_iter().all(|(_, prime)| {
        names[first_configured..].stable_sort_by_key(|name| home_slot(name, prime));
        let mut sent = table_of(&names).into_iter().flatten();
        sent.rfind(|name| matches!(*name, "plug" | "port")) == Some("plug")
    })
}

fn home_slot(name: &str, prime: u32) -> usize {
    let hash = name.bytes().fold(0_u32, |hash, byte| {
        hash.wrapping_mul(31).wrapping_add(byte.into())
    });
    (hash.wrapping_mul(11) % prime) as usize
}

fn table_of<'n>(names: &[&'n str]) -> Vec<Option<&'n str>> {
    let mut names = names.iter();
    let mut table: Vec<Option<&str>> = Vec::new();
    for (size, prime) in SIZES {
        let mut old = std::mem::replace(&mut table, vec![None; size]);
        let free = size - size / 17 - old.iter().flatten().count();

        // The table grows in place: a name that loses its slot is the next to move.
        for mut slot in 0..old.len() {
            while let Some(name) = old.get_mut(slot).and_then(Option::take) {
                slot = insert(&mut table, name, prime);
            }
        }

        let fills_up = names.len() >= free;
        for name in names.by_ref().take(free) {
            insert(&mut table, name, prime);
        }

        if !fills_up {
            break;
        }
    }
    table
}

/// Puts a name into a table that has a free slot, and returns that slot.
fn insert<'n>(table: &mut [Option<&'n str>], name: &'n str, prime: u32) -> usize {
    let mut slot = home_slot(name, prime);
    let mut step = 0;
    while table[slot].is_some() {
        step += 1;
        slot = (slot + step) % table.len();
    }
    table[slot] = Some(name);
    slot
}
