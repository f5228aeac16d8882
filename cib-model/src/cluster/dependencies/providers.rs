//! What resources provide, what they need, and who provides what is needed.

use super::paths;
use crate::cib::Setting;
use crate::cluster::{Cluster, ClusterResource, ResolvedPrimitive, ResourceElement};
use crate::facts::{self, Piece, Thing, ThingSource};
use crate::text::hash::{HashMap, HashSet};

/// Something that a resource provides.
pub(super) struct Supply<'v, 'c> {
    pub(super) giver: &'v ClusterResource<'c>,
    pub(super) is_promoted: bool,
    pub(super) value: String,
    thing: Thing,
}

/// Something that a resource needs.
pub(super) struct Wish<'v, 'c> {
    pub(super) taker: &'v ClusterResource<'c>,
    pub(super) thing: Thing,
    pub(super) value: String,
    pub(super) named: Option<Setting<'c>>,
    pub(super) is_anywhere_enough: bool,
    pub(super) is_needed_in_migration: bool,
}

impl<'c> Cluster<'c> {
    /// All that resources provide. What runs in a bundle has a file system of its own.
    pub(super) fn supplies(&self) -> Vec<Supply<'_, 'c>> {
        let mut supplies = Vec::new();
        for (giver, primitive, needs) in self.resources_with_needs() {
            for it in needs.gives {
                let values = self.values_of(primitive, &it.source);
                supplies.extend(values.into_iter().map(|(value, _)| Supply {
                    giver,
                    is_promoted: it.promoted,
                    thing: it.source.thing,
                    value,
                }));
            }
        }
        supplies
    }

    /// All that resources need.
    pub(super) fn wishes(&self) -> Vec<Wish<'_, 'c>> {
        let mut wishes = Vec::new();
        for (taker, primitive, needs) in self.resources_with_needs() {
            if self.outermost(taker).is_clone() && self.waits(primitive) {
                continue;
            }
            for it in needs.takes {
                let values = self.values_of(primitive, &it.source);
                wishes.extend(values.into_iter().map(|(value, named)| Wish {
                    taker,
                    thing: it.source.thing,
                    value,
                    named,
                    is_anywhere_enough: it.anywhere,
                    is_needed_in_migration: it.in_migration && self.migrates(primitive),
                }));
            }
        }
        wishes
    }

    fn resources_with_needs(
        &self,
    ) -> impl Iterator<
        Item = (
            &ClusterResource<'c>,
            &ResolvedPrimitive<'c>,
            &'static facts::AgentNeeds,
        ),
    > {
        self.resources().iter().filter_map(|resource| {
            let primitive = self.resolved(resource)?;
            // Fence devices neither provide nor need such things.
            if primitive.class() == "stonith" {
                return None;
            }
            let is_bundled = matches!(self.outermost(resource).element, ResourceElement::Bundle(_));
            let needs = facts::agent_needs(&primitive.agent_name())?;
            (!is_bundled).then_some((resource, primitive, needs))
        })
    }

    /// Whether a resource is told to start without what it needs, and to wait for it.
    fn waits(&self, primitive: &ResolvedPrimitive<'c>) -> bool {
        let told = facts::waits(&primitive.agent_name()).and_then(|waits| {
            let setting = self.parameter(primitive, waits.parameter)?;
            Some((waits.words, setting.value.as_str()))
        });
        told.is_some_and(|(words, value)| {
            let mut given = value.split([',', ' ']);
            given.any(|word| words.contains(&word.split('=').next().unwrap_or_default()))
        })
    }

    fn migrates(&self, primitive: &ResolvedPrimitive<'c>) -> bool {
        let setting = self.meta(primitive, "allow-migrate");
        crate::cluster::read::<crate::value::Boolean>(setting) == Some(true)
    }

    /// The values of a thing, each with the parameter that names it. None where a parameter is not set, or not known.
    fn values_of(
        &self,
        primitive: &ResolvedPrimitive<'c>,
        source: &ThingSource,
    ) -> Vec<(String, Option<Setting<'c>>)> {
        let certain = |name: &str| self.certain_parameter(primitive, name);
        let mut when = source.when.iter();
        let counts = when.all(|(name, values)| {
            certain(name).is_some_and(|it| values.contains(&it.value.as_str()))
        });
        let is_replaced = |name: &str| self.parameter(primitive, name).is_some();
        if !counts || source.unless.is_some_and(is_replaced) {
            return Vec::new();
        }
        let values = self.texts_of(primitive, source.value);
        let is_path = source.thing.nested;
        let tidied = values.into_iter().filter_map(|(value, named)| {
            let value = if is_path { paths::tidy(&value)? } else { value };
            Some((value, named))
        });
        tidied.collect()
    }

    /// All texts that pieces stand for, each with the first parameter in it. None where a parameter is not set, or not
    /// known.
    pub(super) fn texts_of(
        &self,
        primitive: &ResolvedPrimitive<'c>,
        pieces: &[Piece],
    ) -> Vec<(String, Option<Setting<'c>>)> {
        let mut texts = vec![(String::new(), None)];
        for piece in pieces {
            let setting = piece
                .parameter()
                .and_then(|name| self.certain_parameter(primitive, name));
            let parts = match (piece, setting) {
                (Piece::Text(text), _) => vec![*text],
                (Piece::OrElse(name, otherwise), None) => {
                    if self.parameter(primitive, name).is_some() {
                        return Vec::new();
                    }
                    vec![*otherwise]
                }
                (_, Some(setting)) => parts_of(piece, setting.value.as_str()),
                (_, None) => return Vec::new(),
            };
            let mut longer = Vec::new();
            for (text, named) in &texts {
                let all = parts.iter();
                longer.extend(all.map(|part| (format!("{text}{part}"), named.or(setting))));
            }
            texts = longer;
        }
        texts
    }

    /// The value of a parameter that is set for sure, and shown.
    fn certain_parameter(
        &self,
        primitive: &ResolvedPrimitive<'c>,
        name: &str,
    ) -> Option<Setting<'c>> {
        let setting = self.parameter(primitive, name)?;
        let is_known = !setting.conditional && !setting.is_hidden();
        (is_known && !setting.value.as_str().is_empty()).then_some(setting)
    }
}

/// What a piece takes of the value of its parameter.
fn parts_of<'t>(piece: &Piece, value: &'t str) -> Vec<&'t str> {
    match piece {
        Piece::Part(_, part) => value.split('_').nth(*part).into_iter().collect(),
        Piece::EachOf(_) => value
            .split([',', ' '])
            .filter(|it| !it.is_empty())
            .collect(),
        Piece::Text(_) | Piece::Parameter(_) | Piece::OrElse(..) => vec![value],
    }
}

/// All that resources provide, by what and which it is.
pub(super) struct Supplies<'s, 'v, 'c> {
    by_value: HashMap<&'static str, HashMap<&'s str, Vec<&'s Supply<'v, 'c>>>>,
    /// The devices of DRBD that may be meant by a number.
    of_drbd: Vec<&'s Supply<'v, 'c>>,
}

impl<'s, 'v, 'c> Supplies<'s, 'v, 'c> {
    pub(super) fn new(supplies: &'s [Supply<'v, 'c>], wishes: &[Wish<'v, 'c>]) -> Self {
        let mut by_value: HashMap<_, HashMap<_, Vec<_>>> = HashMap::default();
        for supply in supplies {
            let of_thing = by_value.entry(supply.thing.name).or_default();
            of_thing
                .entry(supply.value.as_str())
                .or_default()
                .push(supply);
        }
        Self {
            by_value,
            of_drbd: drbd_by_number(supplies, wishes),
        }
    }

    /// Who provides what is needed: of folders in folders the innermost. In the order of the document.
    pub(super) fn givers(&self, wish: &Wish<'v, 'c>) -> &[&'s Supply<'v, 'c>] {
        let of = |value: &str| {
            let givers = self
                .by_value
                .get(wish.thing.name)
                .and_then(|it| it.get(value));
            let givers = givers.map_or(&[][..], Vec::as_slice);
            // Who mounts something on a folder does not need what is mounted there as well.
            let is_own = !given_by(givers, wish.taker.at).is_empty();
            if is_own { &[] } else { givers }
        };
        if !wish.thing.nested {
            return of(&wish.value);
        }
        if paths::is_numbered_drbd(&wish.value) {
            return &self.of_drbd;
        }
        let volume = paths::logical_volume(&wish.value);
        let names = std::iter::once(wish.value.as_str()).chain(volume.as_deref());
        let mut givers = names.flat_map(paths::folders).map(of);
        givers.find(|it| !it.is_empty()).unwrap_or_default()
    }
}

/// Of supplies in the order of the document, those of the resource at that place.
pub(super) fn given_by<'l, 's, 'v, 'c>(
    supplies: &'l [&'s Supply<'v, 'c>],
    at: usize,
) -> &'l [&'s Supply<'v, 'c>] {
    let start = supplies.partition_point(|it| it.giver.at < at);
    &supplies[start..supplies.partition_point(|it| it.giver.at <= at)]
}

/// The devices of DRBD that may be meant by a number. None where some of the numbers are for devices from outside the
/// cluster, because nothing tells which.
fn drbd_by_number<'s, 'v, 'c>(
    supplies: &'s [Supply<'v, 'c>],
    wishes: &[Wish<'v, 'c>],
) -> Vec<&'s Supply<'v, 'c>> {
    let devices = supplies.iter().filter(|it| it.thing.nested);
    let devices: Vec<_> = devices
        .filter(|it| paths::is_named_drbd(&it.value))
        .collect();
    let wanted = || wishes.iter().filter(|it| it.thing.nested);
    let names = wanted().filter_map(|it| paths::drbd_resource(&it.value));
    let names: HashSet<_> = names.collect();
    let is_free = |supply: &&&Supply<'_, '_>| {
        paths::drbd_resource(&supply.value).is_some_and(|name| !names.contains(name))
    };
    // The volumes of one resource have numbers in a row.
    let numbers = wanted().filter_map(|it| paths::drbd_number(&it.value));
    let numbers: HashSet<_> = numbers.collect();
    let is_first = |number: &&u32| {
        let before = number.checked_sub(1);
        before.is_none_or(|before| !numbers.contains(&before))
    };
    let rows = numbers.iter().filter(is_first).count();
    if rows > devices.iter().filter(is_free).count() {
        return Vec::new();
    }
    devices
}
