//! The settings of corosync that a text makes. `corosync_setup` reads and writes them.

use super::{Pair, SpannedText};
use crate::text::Span;

#[derive(Debug, Clone, Default)]
pub(in crate::readers) struct CorosyncSetup {
    /// `None` if the text does not set up the cluster, or does so in the syntax of pcs 0.9.
    pub(in crate::readers) totem: Option<Totem>,
    /// Empty if the nodes are not known.
    pub(in crate::readers) nodes: Vec<Node>,
    pub(in crate::readers) quorum: Vec<Pair>,
    pub(in crate::readers) device: Option<QuorumDevice>,
    /// The setting that enables SBD without a disk.
    pub(in crate::readers) diskless_sbd: Option<Span>,
}

/// The arguments of `pcs cluster setup` that end up in the section `totem`.
#[derive(Debug, Clone, Default)]
pub(in crate::readers) struct Totem {
    pub(in crate::readers) cluster_name: Option<SpannedText>,
    pub(in crate::readers) transport: Option<SpannedText>,
    /// The options of the transport and of totem itself.
    pub(in crate::readers) options: Vec<Pair>,
    pub(in crate::readers) compression: Vec<Pair>,
    pub(in crate::readers) crypto: Vec<Pair>,
    pub(in crate::readers) links: Vec<(Span, Vec<Pair>)>,
}

#[derive(Debug, Clone)]
pub(in crate::readers) struct Node {
    pub(in crate::readers) name: SpannedText,
    /// The address for each link. If there is none, the name is the address.
    pub(in crate::readers) addresses: Vec<SpannedText>,
}

#[derive(Debug, Clone)]
pub(in crate::readers) struct QuorumDevice {
    pub(in crate::readers) span: Span,
    pub(in crate::readers) model: SpannedText,
    pub(in crate::readers) options: Vec<Pair>,
    pub(in crate::readers) model_options: Vec<Pair>,
    pub(in crate::readers) heuristics: Vec<Pair>,
}
