//! Prepares the specification and the base for planning.

use std::borrow::Cow;

use cib_model::corosync::CorosyncConf;

use super::prune::{Pruned, prune};
use crate::base::Base;
use crate::base::context::ClusterContext;
use crate::diagnostic::error::Error;
use crate::plan::existing::delays::cluster_delay;
use crate::plan::topology::copies::find_originals;
use crate::spec::Spec;

/// The specification, adapted to the platform, delays and copied levels of the base, and the base without what `--prune` removes.
pub(crate) struct Inputs<'i> {
    spec: Cow<'i, Spec>,
    context: &'i ClusterContext<'i>,
    base: Option<&'i Base<'i>>,
    corosync: Option<&'i CorosyncConf<'i>>,
    pub(super) pruned: Option<Pruned>,
}

impl<'i> Inputs<'i> {
    /// `base` and `corosync` are what [`ClusterContext::read`] has made of the `context`.
    pub(crate) fn prepare(
        given: &'i Spec,
        context: &'i ClusterContext<'i>,
        base: Option<&'i Base<'i>>,
        corosync: Option<&'i CorosyncConf<'i>>,
    ) -> Result<Self, Error> {
        let mut spec = Cow::Borrowed(given);
        let mut pruned = None;
        if let Some(base) = base {
            spec = given.for_platform(&base.cluster)?;
            spec.to_mut().cluster_delay = cluster_delay(&spec, &base.cluster);
            spec.to_mut().level_originals = find_originals(&spec, base);
            pruned = prune(&spec, base, corosync)?;
        }
        Ok(Self {
            spec,
            context,
            base,
            corosync,
            pruned,
        })
    }

    /// Calls `step` with these inputs. The span of an error refers to the original base.
    pub(crate) fn with_pruned_base<T>(
        &self,
        step: impl FnOnce(&Spec, Option<&Base<'_>>, Option<&CorosyncConf<'_>>) -> Result<T, Error>,
    ) -> Result<T, Error> {
        let Some(pruned) = &self.pruned else {
            return step(&self.spec, self.base, self.corosync);
        };

        let context = ClusterContext {
            base: Some(&pruned.source),
            ..*self.context
        };
        context
            .read(|base, corosync| step(&self.spec, base, corosync))
            .map_err(|error| pruned.map_error(error))
    }
}
