//! The settings and plugs of a healthy device for each agent.

use cib_model::facts;

/// The agents with the most rules. One is repeated, to be chosen more often.
pub(super) const LIBVIRT_AND_IPMI: &[&str] = &[
    "external/libvirt",
    "external/libvirt",
    "fence_virsh",
    "fence_ipmilan",
];

pub(super) const OTHERS: &[&str] = &[
    "fence_idrac",
    "fence_ilo4",
    "fence_redfish",
    "external/ipmi",
    "fence_vmware_rest",
    "fence_vmware_soap",
    "external/vcenter",
    "fence_pve",
    "fence_rhevm",
    "fence_kubevirt",
    "fence_openstack",
    "fence_aws",
    "external/ec2",
    "fence_azure_arm",
    "fence_gce",
    "fence_apc",
    "fence_apc_snmp",
];

pub(super) fn is_board(agent: &str) -> bool {
    facts::fence_agent(agent).unwrap().is_onboard()
}

/// Returns the parameters with which an agent connects to `HOST`.
pub(super) fn settings(agent: &str) -> &'static str {
    match agent {
        "fence_virsh" => "ip=HOST username=root identity_file=/root/.ssh/fence",
        "external/ipmi" => "ipaddr=HOST userid=fence passwd_method=file passwd=/etc/password",
        "external/vcenter" => "VI_SERVER=HOST VI_CREDSTORE=/etc/store.xml",
        "fence_vmware_rest" | "fence_vmware_soap" | "fence_rhevm" => {
            "ip=HOST username=fence@site password_script=/etc/password ssl=1"
        }
        "fence_pve" => "ip=HOST username=fence@pve password_script=/etc/password pve_node_auto=1",
        "fence_kubevirt" => "kubeconfig=/etc/kubeconfig namespace=shop",
        "fence_openstack" => "cloud=shop",
        "fence_aws" => "region=eu-west-1",
        "external/ec2" => "tag=pacemaker",
        "fence_azure_arm" => "msi=true resourceGroup=shop",
        "fence_gce" => "project=shop zone=europe-west1-b",
        _ => "ip=HOST username=root password_script=/etc/cluster/password",
    }
}

/// Returns the plug of the node with this index, whose machine has the name `machine`.
pub(super) fn plug(agent: &str, index: usize, node: &str, machine: &str) -> String {
    match agent {
        "fence_pve" => format!("10{index}"),
        "fence_apc" | "fence_apc_snmp" => (index + 1).to_string(),
        "fence_aws" => format!("i-0a1b2c3d4e5f6071{index}"),
        "fence_openstack" => format!("42051c1e-0000-4000-8000-00000000000{index}"),
        "fence_gce" | "fence_kubevirt" => machine.to_lowercase().replace(['_', '.'], "-"),
        "external/ec2" => node.to_owned(),
        _ => machine.to_owned(),
    }
}
