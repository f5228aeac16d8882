//! Runs real tools that need no cluster on in-memory input.
//!
//! A test must first call [`require`](crate::skip::require) for the tools that it uses.

use std::io::{self, Write as _};
use std::path::{Path, PathBuf};

use tempfile::NamedTempFile;

use crate::release::schema_folder;
use crate::run::{Invocation, RunError, RunOutput, SEARCH_PATH};

/// A tool that a test may need.
///
/// The packages are those of Debian 12, where Pacemaker is 2.1.5.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Tool {
    /// Reads and changes a CIB, in a file or live.
    Cibadmin,
    /// Compares two CIBs.
    CrmDiff,
    /// Prints the configuration of a resource, also from a CIB file.
    CrmResource,
    /// Runs the scheduler on a CIB.
    CrmSimulate,
    /// Validates a CIB.
    CrmVerify,
    /// Parses a date as Pacemaker does.
    Iso8601,
    /// Runs a fence agent of cluster-glue, such as `external/libvirt`.
    Stonith,
    /// Talks to the fencer of a live cluster.
    StonithAdmin,
    /// Validates against a RELAX NG schema.
    Xmllint,
    /// Pacemaker's schemas, detected by the presence of `pacemaker-3.9.rng`.
    Schemas,
    /// Pacemaker's daemons, for a live cluster.
    Pacemakerd,
    /// The membership layer below a live cluster.
    Corosync,
    /// The client of a quorum device.
    Qdevice,
    /// The server of a quorum device.
    Qnetd,
    /// Brings up the loopback interface in a network namespace.
    Ip,
    /// Enters the namespaces of a live cluster.
    Nsenter,
    /// Finds the init process of a container.
    Pgrep,
    /// libvirt's daemon. Tests use it to validate its configuration, and to stop and start containers for a fence
    /// agent.
    Libvirtd,
    /// The controller with which libvirtd runs a container.
    LibvirtLxc,
    /// libvirt's client, which `external/libvirt` also uses. It includes a mock driver.
    Virsh,
    /// crmsh, the usual configuration tool on SUSE and Debian.
    Crm,
    /// pcs, the usual configuration tool on Red Hat.
    Pcs,
    /// drbdadm, which reads the configuration of DRBD.
    Drbdadm,
    /// Checks shell scripts.
    Shellcheck,
    /// `ansible-playbook` and `ansible-inventory`.
    Ansible,
    /// The fence agents whose parameters crmsh and pcs check, detected by the presence of `fence_virsh`.
    FenceVirsh,
    /// The fence agents for guests, which are in a separate package.
    FenceXvm,
    /// The daemon on a hypervisor that `fence_xvm` and `fence_virt` contact.
    FenceVirtd,
    /// The SSH client.
    Ssh,
    /// The SSH server.
    Sshd,
    /// Runs a program in a pseudo-terminal.
    Script,
    /// Runs a program in new namespaces.
    Unshare,
    /// Draws graphs (Graphviz).
    Dot,
    /// Counts the instructions of a program.
    Valgrind,
    /// A browser that can run headless.
    Chromium,
    /// The IPMI client that fence agents call.
    Ipmitool,
    /// A simulator of a BMC.
    IpmiSim,
    /// Creates certificates.
    Openssl,
    /// Passes sockets to a daemon, as systemd does.
    SocketActivate,
    /// A simulator of a Redfish service. Debian 12 has no package for it.
    SushyEmulator,
    /// libvirt's Python module, with which the Redfish simulator switches a container.
    LibvirtPython,
    /// The translations of `virsh`, detected by the presence of the German one.
    LibvirtTranslations,
    /// Runs a program as root.
    Sudo,
}

impl Tool {
    /// Returns the program's name, or a file path for tools that are not on the `PATH`.
    pub const fn program(self) -> &'static str {
        match self {
            Self::Cibadmin => "cibadmin",
            Self::CrmDiff => "crm_diff",
            Self::CrmResource => "crm_resource",
            Self::CrmSimulate => "crm_simulate",
            Self::CrmVerify => "crm_verify",
            Self::Iso8601 => "iso8601",
            Self::Stonith => "stonith",
            Self::StonithAdmin => "stonith_admin",
            Self::Xmllint => "xmllint",
            Self::Schemas => "/usr/share/pacemaker/pacemaker-3.9.rng",
            Self::Pacemakerd => "pacemakerd",
            Self::Corosync => "corosync",
            Self::Qdevice => "corosync-qdevice",
            Self::Qnetd => "corosync-qnetd",
            Self::Ip => "ip",
            Self::Nsenter => "nsenter",
            Self::Pgrep => "pgrep",
            Self::Libvirtd => "libvirtd",
            Self::LibvirtLxc => "/usr/lib/libvirt/libvirt_lxc",
            Self::Virsh => "virsh",
            Self::Crm => "crm",
            Self::Pcs => "pcs",
            Self::Drbdadm => "drbdadm",
            Self::Shellcheck => "shellcheck",
            Self::Ansible => "ansible-playbook",
            Self::FenceVirsh => "fence_virsh",
            Self::FenceXvm => "fence_xvm",
            Self::FenceVirtd => "fence_virtd",
            Self::Ssh => "ssh",
            Self::Sshd => "sshd",
            Self::Script => "script",
            Self::Unshare => "unshare",
            Self::Dot => "dot",
            Self::Valgrind => "valgrind",
            Self::Chromium => "chromium",
            Self::Ipmitool => "ipmitool",
            Self::IpmiSim => "ipmi_sim",
            Self::Openssl => "openssl",
            Self::SocketActivate => "systemd-socket-activate",
            Self::SushyEmulator => "sushy-emulator",
            Self::LibvirtPython => "/usr/lib/python3/dist-packages/libvirt.py",
            Self::LibvirtTranslations => "/usr/share/locale/de/LC_MESSAGES/libvirt.mo",
            Self::Sudo => "sudo",
        }
    }

    /// Returns the Debian package that provides the tool (`dpkg -S`).
    pub const fn package(self) -> &'static str {
        match self {
            Self::Cibadmin
            | Self::CrmDiff
            | Self::CrmResource
            | Self::CrmSimulate
            | Self::CrmVerify
            | Self::Iso8601
            | Self::StonithAdmin => "pacemaker-cli-utils",
            Self::Stonith => "cluster-glue",
            Self::Xmllint => "libxml2-utils",
            Self::Schemas => "pacemaker-common",
            Self::Pacemakerd => "pacemaker",
            Self::Corosync => "corosync",
            Self::Qdevice => "corosync-qdevice",
            Self::Qnetd => "corosync-qnetd",
            Self::Ip => "iproute2",
            Self::Nsenter | Self::Unshare => "util-linux",
            Self::Pgrep => "procps",
            Self::Libvirtd => "libvirt-daemon",
            Self::LibvirtLxc => "libvirt-daemon-driver-lxc",
            Self::Virsh => "libvirt-clients",
            Self::Crm => "crmsh",
            Self::Pcs => "pcs",
            Self::Drbdadm => "drbd-utils",
            Self::Shellcheck => "shellcheck",
            Self::Ansible => "ansible-core",
            Self::FenceVirsh => "fence-agents",
            Self::FenceXvm => "fence-virt",
            Self::FenceVirtd => "fence-virtd",
            Self::Ssh => "openssh-client",
            Self::Sshd => "openssh-server",
            Self::Script => "bsdutils",
            Self::Dot => "graphviz",
            Self::Valgrind => "valgrind",
            Self::Chromium => "chromium",
            Self::Ipmitool => "ipmitool",
            Self::IpmiSim => "openipmi",
            Self::Openssl => "openssl",
            Self::SocketActivate => "systemd",
            Self::SushyEmulator => "sushy-tools (from PyPI)",
            Self::LibvirtPython => "python3-libvirt",
            Self::LibvirtTranslations => "libvirt-l10n",
            Self::Sudo => "sudo",
        }
    }

    /// Returns whether the tool is installed in [`SEARCH_PATH`].
    pub fn is_present(self) -> bool {
        SEARCH_PATH
            .split(':')
            .any(|dir| Path::new(dir).join(self.program()).is_file())
    }
}

/// Validates a CIB with `crm_verify -V -p`. Exit codes: 0 valid, 78 errors or warnings, 1 not XML.
///
/// Truncated XML gives 78, because Pacemaker 2.1 lets libxml2 recover what it can.
pub fn crm_verify(cib: impl Into<Vec<u8>>) -> Result<RunOutput, RunError> {
    Invocation::new("crm_verify")
        .args(["-V", "-p"])
        .stdin(cib)
        .run()
}

/// Validates a CIB file with `crm_verify -V -x PATH`.
pub fn crm_verify_file(path: &Path) -> Result<RunOutput, RunError> {
    Invocation::new("crm_verify")
        .args(["-V", "-x"])
        .arg(path)
        .run()
}

/// Runs `crm_simulate -S -p` with further options, to show what Pacemaker would do with this CIB.
///
/// Without a status section no node is up; `--quorum 1 --node-up NAME` brings one up.
pub fn crm_simulate(cib: impl Into<Vec<u8>>, options: &[&str]) -> Result<RunOutput, RunError> {
    Invocation::new("crm_simulate")
        .args(["-S", "-p"])
        .args(options)
        .stdin(cib)
        .run()
}

/// Runs `crm_resource --meta --get-parameter NAME`, which prints a resource's meta-attribute if it is set.
pub fn resource_meta(cib: &str, resource: &str, name: &str) -> Result<RunOutput, RunError> {
    let file = temp_file_with_content(cib.as_bytes())?;
    Invocation::new("crm_resource")
        .env("CIB_file", file.path())
        .args(["--resource", resource, "--meta", "--get-parameter", name])
        .run()
}

/// Runs `iso8601 --date TEXT` in a time zone `hours_ahead` of UTC. If Pacemaker can parse the date, prints it in UTC
/// and exits with 0.
pub fn iso8601(date: &str, hours_ahead: i8) -> Result<RunOutput, RunError> {
    // POSIX time zone offsets are positive to the west.
    Invocation::new("iso8601")
        .env("TZ", format!("LOCAL{}", -i16::from(hours_ahead)))
        .arg(format!("--date={date}"))
        .run()
}

/// Runs `crm_diff`, which prints the patch from one CIB to another. Exits with 0 if they are equal, and 1 if not.
pub fn crm_diff(original: &[u8], new: &[u8]) -> Result<RunOutput, RunError> {
    let original = temp_file_with_content(original)?;
    let new = temp_file_with_content(new)?;
    Invocation::new("crm_diff")
        .arg("--original")
        .arg(original.path())
        .arg("--new")
        .arg(new.path())
        .run()
}

/// Runs `cibadmin --query --show-access`, which annotates a CIB with the access that the ACLs give a local user.
pub fn show_access(cib: &str, user: &str) -> Result<RunOutput, RunError> {
    let file = temp_file_with_content(cib.as_bytes())?;
    Invocation::new("cibadmin")
        .args(["--query", "--show-access=text", "--user", user])
        .env("CIB_file", file.path())
        .run()
}

/// Validates a CIB with `xmllint --relaxng` against a schema such as `pacemaker-3.9`. Exit codes: 0 valid, 3 invalid, 1
/// not XML, 5 no such schema in [`schema_folder`].
pub fn relax_ng(cib: impl Into<Vec<u8>>, schema: &str) -> Result<RunOutput, RunError> {
    Invocation::new("xmllint")
        .args(["--noout", "--nonet", "--relaxng"])
        .arg(schema_file(schema))
        .arg("-")
        .stdin(cib)
        .run()
}

/// Validates many files in one `xmllint` process, which is much faster than [`relax_ng`]. Exits with 0 if all are
/// valid, and 3 if not.
///
/// For each file, stderr has its errors, followed by `FILE validates` or `FILE fails to validate`.
pub fn relax_ng_files(
    folder: &Path,
    files: &[String],
    schema: &str,
) -> Result<RunOutput, RunError> {
    Invocation::new("xmllint")
        .args(["--noout", "--nonet", "--relaxng"])
        .arg(schema_file(schema))
        .args(files)
        .current_dir(folder)
        .run()
}

/// Runs `corosync -t -c FILE` to check whether corosync could start with this configuration. Exit code 0 means yes.
/// Codes 7 and 8 mean no, as does signal 6, a failed assertion.
///
/// corosync looks for this machine's name or address in the node list, and reads the cluster key.
pub fn corosync_test(conf: &[u8]) -> Result<RunOutput, RunError> {
    let file = temp_file_with_content(conf)?;
    Invocation::new("corosync")
        .args(["-t", "-c"])
        .arg(file.path())
        .run()
}

/// Runs a cluster-glue fence agent as the fencer does: `stonith -t AGENT NAME=VALUE... ACTION...`.
///
/// The actions `-l` (list the targets) and `-S` (status) change nothing; `-l` of `external/libvirt` contacts no host.
pub fn stonith(
    agent: &str,
    params: &[(&str, &str)],
    action: &[&str],
) -> Result<RunOutput, RunError> {
    Invocation::new("stonith")
        .args(["-t", agent])
        .args(params.iter().map(|(name, value)| format!("{name}={value}")))
        .args(action)
        .run()
}

/// Runs `libvirtd -f FILE` to check whether the daemon accepts a configuration file.
///
/// An added first line puts the sockets into a folder that does not exist, so the daemon exits immediately. stderr has
/// `Failed to bind socket` if it accepted the file, and `Can't load config file` if not.
pub fn libvirtd(conf: &str) -> Result<RunOutput, RunError> {
    let file =
        temp_file_with_content(format!("unix_sock_dir = \"/nonexistent\"\n{conf}").as_bytes())?;
    let pid = NamedTempFile::new().map_err(input_file_error)?;
    Invocation::new("libvirtd")
        .arg("-f")
        .arg(file.path())
        .arg("-p")
        .arg(pid.path())
        .run()
}

/// Runs `virsh define` with the test driver, which needs no daemon. Exits with 0 if libvirt accepts the domain.
pub fn define_domain(xml: &str) -> Result<RunOutput, RunError> {
    let file = temp_file_with_content(xml.as_bytes())?;
    Invocation::new("virsh")
        .args(["--quiet", "--connect", "test:///default", "define"])
        .arg(file.path())
        .run()
}

/// Returns the path at which Pacemaker's package installs the schema with this `validate-with` name.
pub fn schema_file(schema: &str) -> PathBuf {
    schema_folder().join(format!("{schema}.rng"))
}

pub(crate) fn temp_file_with_content(bytes: &[u8]) -> Result<NamedTempFile, RunError> {
    NamedTempFile::new()
        .and_then(|mut file| file.write_all(bytes).map(|()| file))
        .map_err(input_file_error)
}

fn input_file_error(source: io::Error) -> RunError {
    RunError::Io {
        program: "(its input)".to_owned(),
        source,
    }
}
