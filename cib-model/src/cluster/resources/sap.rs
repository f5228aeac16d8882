//! Recognizes SAP central services and their enqueue replication servers.

use crate::cluster::{Cluster, ClusterResource};

/// The role of an `ocf:heartbeat:SAPInstance` resource in an SAP system.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SapRole {
    /// The central services (ASCS or SCS), whose lock table must survive a failover.
    CentralServices,
    /// The enqueue replication server (ERS), which keeps a copy of the lock table.
    Replication,
}

/// # Resources: SAP
impl<'c> Cluster<'c> {
    /// Returns the SAP role of a resource, or `None` if it is not an `SAPInstance` with such a role.
    ///
    /// The role comes from `InstanceName`, which consists of the system id, the numbered instance and a host name:
    /// `EN2_ASCS00_sapen2as`.
    pub fn sap_role(&self, of: &ClusterResource<'c>) -> Option<SapRole> {
        let primitive = self.resolved(of)?;
        if !primitive.is_agent("ocf", None, "SAPInstance") {
            return None;
        }
        let name = primitive.parameter("InstanceName")?;
        let instance = name.value.as_str().split('_').nth(1)?;
        let kind = instance.trim_end_matches(|c: char| c.is_ascii_digit());
        match kind {
            "ASCS" | "SCS" => Some(SapRole::CentralServices),
            "ERS" => Some(SapRole::Replication),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::SapRole;
    use crate::cib::parse;
    use crate::cluster::Cluster;
    use crate::text::SourceFile;

    #[test]
    fn derives_role_from_instance_name() {
        for (name, role) in [
            ("EN2_ASCS00_sapen2as", Some(SapRole::CentralServices)),
            ("EN2_SCS01_host", Some(SapRole::CentralServices)),
            ("EN2_ERS10_sapen2er", Some(SapRole::Replication)),
            ("EN2_D01_host", None),
            ("****", None),
        ] {
            let text = format!(
                r#"<resources><primitive id="p" class="ocf" provider="heartbeat" type="SAPInstance">
<instance_attributes id="i"><nvpair id="n" name="InstanceName" value="{name}"/></instance_attributes></primitive></resources>"#
            );
            let source = SourceFile::new("cib.xml", text);
            let parsed = parse(&source).unwrap();
            let cluster = Cluster::new(&parsed, None);
            assert_eq!(cluster.sap_role(&cluster.resources()[0]), role, "{name}");
        }
    }
}
