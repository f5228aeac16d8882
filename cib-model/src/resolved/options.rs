//! Resolves the cluster options.

use super::{Origin, Value, ValueType, Values};
use crate::cluster::rules::evaluate::Subject;
use crate::cluster::{BOOTSTRAP_OPTIONS, Cluster};
use crate::facts;
use crate::value::Version;

pub(super) fn resolve<'c>(cluster: &'c Cluster<'c>) -> Values<'c> {
    let sets = cluster.cib.property_sets().collect();
    let mut written = cluster.effective_values([sets], Some(BOOTSTRAP_OPTIONS));
    // Properties that Pacemaker does not define stay, because agents store their state in them.
    written.retain(|name, _| {
        facts::cluster_option(name).is_none() || cluster.known_option(name).is_some()
    });
    let mut values = Values::default();
    values.add_alternatives(cluster, written, Origin::Own, Subject::Resource(None));
    values.is_partial = !cluster.knows_options();

    let release = cluster.version;
    let options = facts::cluster_options().iter();
    for option in options
        .clone()
        .filter(|it| cluster.known_option(it.name).is_some())
    {
        let default = option.default_in(release);
        let has_changed = default != option.default_in(Version::new(0, 0, 0));
        if default.is_some() {
            let default = default.filter(|_| !has_changed || cluster.surely_runs(release));
            values.add(option.name, Value::default(option.name, default));
        }
    }

    values.replace_invalid(|value| {
        let option = facts::cluster_option(value.name)?;
        option
            .default_in(release)
            .filter(|_| option.read(&value.text, release).is_none())
    });

    for option in options {
        if let Some(new) = option.renamed_to {
            values.join(option.name, new);
        }
    }
    values.with_types(ValueType::of_option)
}
