//! The optional inputs that describe the existing cluster.

use cib_model::corosync::CorosyncConf;
use cib_model::internal::with_votes_of;
use cib_model::secrets::Secrets;
use cib_model::{SourceFile, Version};

#[cfg(feature = "cli")]
use crate::base::membership::Membership;
use crate::base::membership::read_corosync;
use crate::base::{Base, read_base};
use crate::diagnostic::error::Error;

/// Optional information about the existing cluster. Use [`ClusterContext::default`] to generate a new configuration.
#[derive(Debug, Clone, Copy, Default)]
pub struct ClusterContext<'s> {
    /// The configuration to merge into.
    pub base: Option<&'s SourceFile>,
    /// The cluster's `corosync.conf`. It provides the quorum settings, and the node names if the CIB has none yet.
    pub corosync: Option<&'s SourceFile>,
    /// The target Pacemaker release. Defaults to the release that wrote the base; a new document works with 2.1.5 and
    /// later.
    pub pacemaker: Option<Version>,
}

impl<'s> ClusterContext<'s> {
    /// Creates a context that has only a base configuration.
    pub fn of(base: &'s SourceFile) -> Self {
        Self {
            base: Some(base),
            ..Self::default()
        }
    }

    /// Returns the names of the nodes that need a fence device, from the base or else from `corosync.conf`. `None` if
    /// neither lists them.
    ///
    /// # Errors
    ///
    /// Fails like [`generate_reviewed`](crate::generate_reviewed) if either file cannot be parsed.
    #[cfg(feature = "cli")]
    pub(crate) fn nodes(&self) -> Result<Option<Vec<String>>, Error> {
        self.read(|base, corosync| {
            let cluster = base.map(|base| &base.cluster);
            Ok(Membership::new(cluster, corosync).nodes_needing_device())
        })
    }

    /// Parses the base and `corosync.conf`, and passes them to `make`. Redacts secrets in any error.
    pub(crate) fn read<T>(
        &self,
        make: impl FnOnce(Option<&Base<'_>>, Option<&CorosyncConf<'_>>) -> Result<T, Error>,
    ) -> Result<T, Error> {
        self.read_unmasked(make)
            .map_err(|error| error.redact(&Secrets::of(self.base.into_iter().chain(self.corosync))))
    }

    fn read_unmasked<T>(
        &self,
        make: impl FnOnce(Option<&Base<'_>>, Option<&CorosyncConf<'_>>) -> Result<T, Error>,
    ) -> Result<T, Error> {
        let parsed = self.base.map(read_base).transpose()?;
        let texts = self.base.zip(parsed.as_ref());
        let base = texts.map(|(source, parsed)| Base::new(source, parsed, self.pacemaker));
        let mut base = base.transpose()?;
        let corosync = self.corosync.map(read_corosync).transpose()?;
        if let Some(conf) = &corosync {
            base = base.map(|base| Base {
                cluster: with_votes_of(base.cluster, conf),
                ..base
            });
        }
        make(base.as_ref(), corosync.as_ref())
    }
}
