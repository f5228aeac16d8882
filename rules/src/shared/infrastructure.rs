//! Describes what fencing and corosync need from resources.

use cib_model::input::FileId;
use cib_model::internal::{DiskPath, InfrastructureNeed, Provided};
use cib_model::text::quote_value;

use crate::finding::Finding;

/// Returns a phrase such as "address `192.0.2.1` (resource `vip`)".
pub(crate) fn describe_need(need: &InfrastructureNeed<'_, '_>) -> String {
    let kind = match need.kind {
        Provided::Address => "address",
        Provided::Machine => "virtual machine",
        Provided::Mount => "file system",
        Provided::Device => "device",
        Provided::Route => "the route to",
    };
    format!(
        "{kind} {} (resource {})",
        quote_value(&need.name),
        quote_value(need.provider.id())
    )
}

impl Finding {
    /// Adds the resource that provides a need as a related location.
    pub(crate) fn provided_by(self, need: &InfrastructureNeed<'_, '_>) -> Self {
        let label = match need.kind {
            Provided::Address => "manages the address",
            Provided::Machine => "runs the machine",
            Provided::Mount => "mounts the file system",
            Provided::Device => "activates the device",
            Provided::Route => "adds the route on one node",
        };
        self.related_in(FileId::Cib, need.provider.span(), label)
    }

    /// Creates a finding about a disk of a fence device or of `SBD_DEVICE`.
    pub(crate) fn for_disk(disk: &DiskPath<'_, '_>, message: impl Into<String>) -> Self {
        match disk.device {
            Some(device) => Self::for_device(device, disk.span, message),
            None => Self::on_host("device", (disk.file, disk.span), message),
        }
    }
}
