//! Prepares the specification and the base for planning.

use std::borrow::Cow;

use super::prune::{Pruned, prune};
use crate::base::context::ClusterContext;
use crate::diagnostic::error::Error;
use crate::plan::existing::delays::cluster_delay;
use crate::spec::Spec;

/// The specification, adapted to the platform and the delays of the base, and the base without what `--prune` removes.
pub(crate) struct Inputs<'i> {
    spec: Cow<'i, Spec>,
    context: &'i ClusterContext<'i>,
    pub(super) pruned: Option<Pruned>,
}

impl<'i> Inputs<'i> {
    pub(crate) fn prepare(spec: &'i Spec, context: &'i ClusterContext<'i>) -> Result<Self, Error> {
        context.read(|base, corosync| {
            let Some(base) = base else {
                return Ok(Self {
                    spec: Cow::Borrowed(spec),
                    context,
                    pruned: None,
                });
            };

            let mut spec = spec.for_platform(&base.cluster)?;
            spec.to_mut().cluster_delay = cluster_delay(&spec, &base.cluster);
            let pruned = prune(&spec, base, corosync)?;
            Ok(Self {
                spec,
                context,
                pruned,
            })
        })
    }

    /// Calls `step` with these inputs. The span of an error refers to the original base.
    pub(crate) fn with_pruned_base<T>(
        &self,
        step: impl FnOnce(&Spec, &ClusterContext<'_>) -> Result<T, Error>,
    ) -> Result<T, Error> {
        let Some(pruned) = &self.pruned else {
            return step(&self.spec, self.context);
        };

        let context = ClusterContext {
            base: Some(&pruned.source),
            ..*self.context
        };
        step(&self.spec, &context).map_err(|error| pruned.map_error(error))
    }
}
