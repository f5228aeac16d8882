//! Operations that are the same but for their ids, of primitives with the same agent.
//!
//! A large configuration has few kinds of operations, and each many times. A search tests one operation of each kind, and does not
//! read the others.

use crate::cib::{Attr, Operation};
use crate::cluster::resources::AgentName;
use crate::cluster::{Cluster, OperationValue, ResolvedPrimitive};
use crate::text::hash::HashMap;

/// The kinds of the operations in use.
#[derive(Debug, Default)]
pub(crate) struct AlikeOperations {
    /// The place of the first operation of each kind.
    firsts: Vec<usize>,
    /// For each operation, the number of its kind.
    kinds: Vec<usize>,
}

/// The agent, whether the primitive names one, and the attributes of the operation.
type Kind<'c> = (AgentName<'c>, bool, [Option<&'c str>; 10]);

impl AlikeOperations {
    fn new(cluster: &Cluster<'_>) -> Self {
        let mut alike = Self::default();
        let mut numbers = HashMap::default();
        for (at, (primitive, operation)) in cluster.operations_in_use().enumerate() {
            let new = alike.firsts.len();
            let kind = kind(primitive, operation);
            let number = kind.map_or(new, |kind| *numbers.entry(kind).or_insert(new));
            if number == new {
                alike.firsts.push(at);
            }
            alike.kinds.push(number);
        }
        alike
    }
}

/// None for an operation with sets: no other is like it.
fn kind<'c>(primitive: &ResolvedPrimitive<'c>, operation: &'c Operation<'c>) -> Option<Kind<'c>> {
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

impl<'c> Cluster<'c> {
    /// The [`Cluster::operations_in_use`] that pass a test. The test may read only the agent and the settings of the operation, not
    /// its id or description: it runs once for all operations that agree in these.
    pub fn operations_where(
        &self,
        is_meant: &dyn Fn(&ResolvedPrimitive<'c>, &'c Operation<'c>) -> bool,
    ) -> Vec<(&ResolvedPrimitive<'c>, &'c Operation<'c>)> {
        let find = || AlikeOperations::new(self);
        let alike = self.alike_operations.get_or_init(find);
        let in_use = |at: usize| {
            let (primitive, operation) = self.operations_in_use.get(at)?;
            Some((self.primitives.get(*primitive)?, *operation))
        };
        let ask = |at: &usize| in_use(*at).is_some_and(|(of, operation)| is_meant(of, operation));
        let answers: Vec<bool> = alike.firsts.iter().map(ask).collect();
        if !answers.contains(&true) {
            return Vec::new();
        }
        let places = alike.kinds.iter().enumerate();
        let meant = places.filter(|(_, kind)| answers[**kind]);
        meant.filter_map(|(at, _)| in_use(at)).collect()
    }

    /// The operations in use that have an [`operation_value`](Self::operation_value) of this name, each with that value.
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
