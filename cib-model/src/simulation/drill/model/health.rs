//! Turns the `#health` attributes of nodes into scores, as `node-health-strategy` specifies.

use std::collections::BTreeMap;

use super::Model;
use super::constraints::location_scope;
use super::unknown::unconditional_value;
use crate::cib::Setting;
use crate::cluster::Cluster;
use crate::simulation::drill::outcome::NotKnown;
use crate::value::{Boolean, Scalar as _, Score, Version};

/// The first release with the `allow-unhealthy-nodes` meta-attribute.
const ALLOWS_UNHEALTHY_NODES: Version = Version::new(2, 1, 3);

/// The score that every node starts with, and those of the colors.
struct Strategy {
    base: Score,
    red: Score,
    yellow: Score,
    green: Score,
}

impl Strategy {
    /// Returns `None` if the cluster ignores node health.
    fn read<'v>(cluster: &'v Cluster<'_>) -> Result<Option<Self>, NotKnown<'v>> {
        let option = |name| unconditional_value(cluster.option(name));
        let score = |name, default| {
            Ok(option(name)?
                .and_then(|it| Score::read(it).ok())
                .unwrap_or(default))
        };
        let fixed = |yellow| Self {
            base: Score::ZERO,
            red: Score::MINUS_INFINITY,
            yellow,
            green: Score::ZERO,
        };
        let name = option("node-health-strategy")?.map(str::to_ascii_lowercase);
        Ok(match name.as_deref() {
            Some("migrate-on-red") => Some(fixed(Score::ZERO)),
            Some("only-green") => Some(fixed(Score::MINUS_INFINITY)),
            Some(name @ ("progressive" | "custom")) => Some(Self {
                base: match name {
                    "progressive" => score("node-health-base", Score::ZERO)?,
                    _ => Score::ZERO,
                },
                red: score("node-health-red", Score::MINUS_INFINITY)?,
                yellow: score("node-health-yellow", Score::ZERO)?,
                green: score("node-health-green", Score::ZERO)?,
            }),
            _ => None,
        })
    }

    fn score(&self, value: &str) -> Score {
        match value.to_ascii_lowercase().as_str() {
            "red" => self.red,
            "yellow" => self.yellow,
            "green" => self.green,
            _ => Score::read(value).unwrap_or(Score::ZERO),
        }
    }
}

/// Gives each top-level resource the health score of each node, as a location constraint would.
pub(super) fn add_health_scores<'v>(
    model: &mut Model<'v>,
    cluster: &'v Cluster<'_>,
) -> Result<(), NotKnown<'v>> {
    let Some(strategy) = Strategy::read(cluster)? else {
        return Ok(());
    };

    let mut scores = Vec::new();
    for (at, node) in model.nodes.indexed() {
        let values = health_attributes(cluster, node.name)?.into_values();
        let score = values.fold(strategy.base, |sum, it| sum.plus(strategy.score(it)));
        scores.extend((score != Score::ZERO).then_some((at, score)));
    }

    for top in model.top.clone() {
        let name = "allow-unhealthy-nodes";
        let setting = match cluster.resource(model.units[top].id) {
            Some(resource) => cluster.meta_of(resource, name),
            None => cluster.default_meta(name),
        };
        let is_exempt = cluster.version >= ALLOWS_UNHEALTHY_NODES
            && unconditional_value(setting)?.is_some_and(|it| Boolean::read(it) == Ok(true));

        for (unit, counts) in location_scope(model, top) {
            for (node, score) in scores
                .iter()
                .filter(|(_, score)| !is_exempt || *score > Score::ZERO)
            {
                // A health score also allows the node in an opt-in cluster.
                model.units[unit].base.allow(*node, Score::ZERO);
                model.health.extend(counts.then_some((unit, *node, *score)));
            }
        }
    }
    Ok(())
}

/// Returns the health attributes of a node by name. Transient values replace permanent ones.
pub(in crate::simulation::drill) fn health_attributes<'v>(
    cluster: &'v Cluster<'_>,
    name: &str,
) -> Result<BTreeMap<&'v str, &'v str>, NotKnown<'v>> {
    let statuses = cluster.node_statuses();
    let status = statuses
        .iter()
        .find(|it| it.name.eq_ignore_ascii_case(name));
    let transient = status.into_iter().flat_map(|status| {
        let pairs = status.transient_sets().flat_map(|set| &set.pairs);
        let names = pairs
            .filter_map(|it| it.name.as_ref())
            .filter(|it| it.as_str().starts_with("#health"));
        names.filter_map(|it| cluster.transient_attribute(status, it.as_str()))
    });
    let permanent = cluster.node(name).map(|it| cluster.node_attributes(it));

    let settings = transient.chain(permanent.unwrap_or_default());
    let mut values = BTreeMap::new();
    for setting in settings.filter(|it: &Setting<'_>| it.name.starts_with("#health")) {
        let value = unconditional_value(Some(setting))?.unwrap_or_default();
        values.entry(setting.name).or_insert(value);
    }
    Ok(values)
}
