//! Decides whether Pacemaker manages a resource (`lib/pengine/complex.c`; tested with `crm_simulate` 2.0, 2.1 and 3.0).

use super::tree::ClusterResource;
use crate::cib::Setting;
use crate::cluster::Cluster;
use crate::value::{Boolean, Scalar as _};

/// Whether Pacemaker starts, stops and recovers a resource. The maintenance mode of its node does not count.
#[derive(Debug, Clone, Copy)]
pub enum Management<'c> {
    /// No setting prevents it.
    Managed,
    /// This setting prevents it.
    Unmanaged(ManagementSwitch, Setting<'c>),
    /// A rule decides, or a value is hidden.
    Unknown,
}

/// A setting that can make a resource unmanaged. None of them can override another.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ManagementSwitch {
    /// The cluster option `maintenance-mode`.
    MaintenanceMode,
    /// The meta-attribute `maintenance`.
    Maintenance,
    /// The meta-attribute `is-managed`.
    IsManaged,
}

impl Management<'_> {
    /// Returns whether the resource is known to be unmanaged.
    pub fn is_unmanaged(self) -> bool {
        matches!(self, Self::Unmanaged(..))
    }
}

impl ManagementSwitch {
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::MaintenanceMode => "maintenance-mode",
            Self::Maintenance => "maintenance",
            Self::IsManaged => "is-managed",
        }
    }

    /// Returns the first switch that makes a resource unmanaged. Fails if none does, and a value is not known.
    pub(crate) fn find<'t, E>(
        value_of: impl Fn(Self) -> Result<Option<&'t str>, E>,
    ) -> Result<Option<Self>, E> {
        let mut otherwise = Ok(None);
        for switch in [Self::MaintenanceMode, Self::Maintenance, Self::IsManaged] {
            match value_of(switch) {
                Ok(Some(value)) if switch.ends_management(value) => return Ok(Some(switch)),
                Err(error) if otherwise.is_ok() => otherwise = Err(error),
                _ => {}
            }
        }
        otherwise
    }

    /// Pacemaker reads an invalid value as false, and `is-managed=default` as true.
    fn ends_management(self, value: &str) -> bool {
        let is_true = Boolean::read(value) == Ok(true);
        match self {
            Self::MaintenanceMode | Self::Maintenance => is_true,
            Self::IsManaged => !is_true && !value.eq_ignore_ascii_case("default"),
        }
    }
}

/// Returns whether Pacemaker manages a resource, and if not, the setting that decides it.
pub fn management<'c>(cluster: &Cluster<'c>, resource: &ClusterResource<'c>) -> Management<'c> {
    management_by_meta(cluster, |name| cluster.meta_of(resource, name))
}

/// Like [`management`], for a resource with these meta-attributes.
pub(in crate::cluster) fn management_by_meta<'c>(
    cluster: &Cluster<'c>,
    meta: impl Fn(&str) -> Option<Setting<'c>>,
) -> Management<'c> {
    let setting_of = |switch: ManagementSwitch| match switch {
        ManagementSwitch::MaintenanceMode => cluster.option(switch.name()),
        _ => meta(switch.name()),
    };
    let found = ManagementSwitch::find(|switch| match setting_of(switch) {
        Some(setting) if setting.conditional || setting.is_hidden() => Err(()),
        setting => Ok(setting.map(|setting| setting.value.as_str())),
    });
    let Ok(found) = found else {
        return Management::Unknown;
    };
    if let Some(switch) = found
        && let Some(setting) = setting_of(switch)
    {
        return Management::Unmanaged(switch, setting);
    }
    Management::Managed
}
