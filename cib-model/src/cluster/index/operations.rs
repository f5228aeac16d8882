//! Groups the operations that differ only in their ids and belong to primitives with the same agent.
//!
//! A large configuration has few kinds of operation, each repeated many times. A search tests one operation of each
//! kind and skips the rest.

use crate::cib::{Attr, Operation};
use crate::cluster::resources::AgentName;
use crate::cluster::{Cluster, OperationValue, ResolvedPrimitive};
use crate::text::hash::HashMap;

/// The operations in use, grouped into kinds of equivalent operations.
#[derive(Debug, Default)]
pub(crate) struct OperationKinds {
    /// The index of the first operation of each kind.
    firsts: Vec<usize>,
    /// For each operation, the index of its kind.
    kinds: Vec<usize>,
}

/// The key of equivalent operations: the agent, whether the primitive names one, and the operation's attributes.
type OperationKey<'c> = (AgentName<'c>, bool, [Option<&'c str>; 10]);

impl OperationKinds {
    fn new(cluster: &Cluster<'_>) -> Self {
        let mut alike = Self::default();
        let mut numbers = HashMap::default();
        for (at, (primitive, operation)) in cluster.operations_in_use().enumerate() {
            let new = alike.firsts.len();
            let kind = operation_key(primitive, operation);
            let number = kind.map_or(new, |kind| *numbers.entry(kind).or_insert(new));
            if number == new {
                alike.firsts.push(at);
            }
            alike.kinds.push(number);
        }
        alike
    }
}

/// Returns an operation's grouping key, or `None` if it has attribute sets and is therefore treated as unique.
fn operation_key<'c>(
    primitive: &ResolvedPrimitive<'c>,
    operation: &'c Operation<'c>,
) -> Option<OperationKey<'c>> {
    fn text<'c, T>(attribute: Option<&'c Attr<'c, T>>) -> Option<&'c str> {
        attribute.map(Attr::as_str)
    }
    let texts = [
        text(operation.name.as_ref()),
        text(operation.interval.as_ref()),
        text(operation.timeout.as_ref()),
        text(operation.role.as_ref()),
        text(operation.on_fail.as_ref()),
        text(operation.enabled.as_ref()),
        text(operation.start_delay.as_ref()),
        text(operation.interval_origin.as_ref()),
        text(operation.record_pending.as_ref()),
        text(operation.requires.as_ref()),
    ];
    let is_plain = operation.meta_attributes.is_empty() && operation.instance_attributes.is_empty();
    is_plain.then(|| (primitive.name_parts(), primitive.agent().is_some(), texts))
}

/// # Operations: search
impl<'c> Cluster<'c> {
    /// Returns the [`Cluster::operations_in_use`] that satisfy the predicate.
    ///
    /// The predicate may read only the agent and the operation's settings, not its id or description, because it runs
    /// once for all equivalent operations.
    pub fn operations_where(
        &self,
        predicate: &dyn Fn(&ResolvedPrimitive<'c>, &'c Operation<'c>) -> bool,
    ) -> Vec<(&ResolvedPrimitive<'c>, &'c Operation<'c>)> {
        let find = || OperationKinds::new(self);
        let alike = self.operation_kinds.get_or_init(find);
        let in_use = |at: usize| {
            let (primitive, operation) = self.operations_in_use.get(at)?;
            Some((self.primitives.get(*primitive)?, *operation))
        };
        let ask = |at: &usize| in_use(*at).is_some_and(|(of, operation)| predicate(of, operation));
        let answers: Vec<bool> = alike.firsts.iter().map(ask).collect();
        if !answers.contains(&true) {
            return Vec::new();
        }
        let places = alike.kinds.iter().enumerate();
        let meant = places.filter(|(_, kind)| answers[**kind]);
        meant.filter_map(|(at, _)| in_use(at)).collect()
    }

    /// Returns the operations in use that have an [`operation_value`](Self::operation_value) with this name, each with
    /// that value.
    pub fn operations_with(
        &self,
        name: &str,
    ) -> Vec<(
        &ResolvedPrimitive<'c>,
        &'c Operation<'c>,
        OperationValue<'c>,
    )> {
        let value = |operation| self.operation_value(operation, name);
        let found = self.operations_where(&|_, operation| value(operation).is_some());
        let found = found.into_iter();
        let valued = found.filter_map(|(of, operation)| Some((of, operation, value(operation)?)));
        valued.collect()
    }
}
