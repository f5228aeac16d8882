//! Runs a live libvirtd in its own namespaces, either for one connection or for a whole test.
//!
//! The host has the addresses 192.0.2.1 and 192.0.2.2, which are reserved for documentation (RFC 5737).

use std::ffi::OsStr;
use std::os::unix::fs::MetadataExt as _;
use std::panic::resume_unwind;
use std::process::Command;
use std::time::Duration;
use std::{fs, io, thread};

use tempfile::TempDir;

use crate::cluster::{ClusterError, enclosure};
use crate::run::{Invocation, RunError, RunOutput};
use crate::skip;
use crate::tools::{Tool, temp_file_with_content};

const SCRIPT: &str = include_str!("libvirt_host.sh");
const NAMESPACES: [&str; 3] = ["--mount", "--propagation=private", "--net"];
const PROBE: &str = "mount -t tmpfs none /run && ip link set lo up";

/// A `libvirtd.conf` without authentication. Only processes inside the namespaces can reach the port.
const UNAUTHENTICATED_CONF: &str =
    "listen_tls = 0\nlisten_tcp = 1\nauth_tcp = \"none\"\nauth_unix_rw = \"none\"\n";
/// The XML template of a container, which stays shut off until a test starts it.
const DOMAIN: &str = "<domain type='lxc'><name>@NAME@</name><memory unit='MiB'>64</memory>\
                      <os><type>exe</type><init>/bin/sh</init></os></domain>";
/// The timeout for starting the daemon, which normally takes less than a second.
const START_LIMIT: Duration = Duration::from_secs(300);

/// Returns whether this machine can run libvirt hosts, and reports a skipped check if not.
pub fn require(what: &str) -> bool {
    let tools = [
        Tool::Libvirtd,
        Tool::LibvirtLxc,
        Tool::Virsh,
        Tool::Ip,
        Tool::Nsenter,
    ];
    if !skip::require(what, &tools) {
        return false;
    }
    let is_root = fs::metadata("/proc/self").is_ok_and(|process| process.uid() == 0);
    let probe = || unshare().args(["-c", PROBE]).run();
    let can = is_root && probe().is_ok_and(|ran| ran.code == 0);
    if !can {
        skip::announce(what, "root, and namespaces");
    }
    can
}

/// Starts the daemon with this configuration and these options, and connects once. The exit code is 0 if the client is
/// admitted, 1 if not, and 9 if the daemon exits by itself.
pub fn connect(conf: &str, options: &[&str], uri: &str) -> Result<RunOutput, RunError> {
    connect_in(unshare(), conf, options, uri)
}

/// Like [`connect`], for a daemon that gets its sockets passed as under systemd. `tls_socket` is the `ListenStream` of
/// `libvirtd-tls.socket`, if that is enabled.
pub fn connect_with_sockets(
    conf: &str,
    tls_socket: Option<&str>,
    uri: &str,
) -> Result<RunOutput, RunError> {
    let shell = unshare().env("TLS_SOCKET", tls_socket.unwrap_or("none"));
    connect_in(shell, conf, &[], uri)
}

fn connect_in(
    shell: Invocation,
    conf: &str,
    options: &[&str],
    uri: &str,
) -> Result<RunOutput, RunError> {
    let file = temp_file_with_content(conf.as_bytes())?;
    shell
        .args(["-c", SCRIPT, "libvirt_host.sh"])
        .arg(file.path())
        .args(["connect", uri])
        .args(options)
        .run()
}

/// Prepares to run a shell in new namespaces.
fn unshare() -> Invocation {
    Invocation::new("unshare").args(NAMESPACES).arg("sh")
}

/// A libvirt host that runs until it is dropped. Its containers are defined but shut off.
///
/// Programs inside reach the daemon at `lxc+tcp://192.0.2.1/` and `lxc+tcp://192.0.2.2/`. `test+tcp` also works, and
/// has its own domain `test`. The host shares the machine's file system, but leaves nothing on it.
#[derive(Debug)]
pub struct LibvirtHost(enclosure::Enclosure);

impl LibvirtHost {
    /// Starts a host with containers of these names. If the machine cannot run one, reports a skipped check and returns
    /// `None`.
    ///
    /// `what` completes the sentence "not checked: ...".
    ///
    /// # Panics
    ///
    /// If the host fails to start on a machine that can run one.
    pub fn require(what: &str, domains: &[&str]) -> Option<Self> {
        if !require(what) {
            return None;
        }
        match Self::start(domains) {
            Ok(host) => Some(host),
            Err(error) => panic!("{error}"),
        }
    }

    fn start(domains: &[&str]) -> Result<Self, ClusterError> {
        let mut command = Command::new("unshare");
        command.args(enclosure::NAMESPACES).arg("sh");
        command.args(["-c", SCRIPT, "libvirt_host.sh", "libvirtd.conf", "stay"]);
        command.arg("--listen");
        let host = enclosure::Enclosure::start(
            "libvirtd",
            command,
            create_work_dir(domains)?,
            START_LIMIT,
        );
        host.map(Self)
    }

    /// Prepares to run a program on the host. `program` is a tool's name or an absolute path.
    pub fn invocation(&self, program: impl AsRef<OsStr>) -> Invocation {
        self.0.invocation(program)
    }

    /// Runs `work`, and also returns the highest number of concurrent `program` processes seen in the meantime.
    pub fn with_peak_process_count<T: Send>(
        &self,
        program: &str,
        work: impl FnOnce() -> T + Send,
    ) -> (T, usize) {
        thread::scope(|scope| {
            let work = scope.spawn(work);
            let mut most = 0;
            while !work.is_finished() {
                let count = self
                    .invocation("pgrep")
                    .args(["--count", "--exact", program]);
                let count = count
                    .run()
                    .ok()
                    .and_then(|ran| ran.stdout.trim().parse().ok());
                most = most.max(count.unwrap_or(0));
                thread::sleep(Duration::from_millis(100));
            }
            let done = work.join();
            (done.unwrap_or_else(|panic| resume_unwind(panic)), most)
        })
    }

    /// Runs `virsh -c lxc:///` on the host.
    pub fn virsh(&self, args: &[&str]) -> Result<RunOutput, RunError> {
        self.invocation("virsh")
            .args(["--quiet", "--connect", "lxc:///"])
            .args(args)
            .run()
    }

    /// Stops the daemon with `SIGSTOP`, so that connections are accepted but never answered.
    pub fn freeze(&self) -> Result<RunOutput, RunError> {
        let script = "kill -STOP \"$(cat /run/libvirtd.pid)\"";
        self.invocation("sh").args(["-c", script]).run()
    }
}

/// A script that sets up SSH logins for root, with a private home folder and at first no key.
const SSHD: &str = include_str!("libvirt_host/sshd.sh");

/// A step in setting up root's SSH login.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Login {
    /// sshd is listening, but no keys are set up.
    Listening,
    /// Root has the host key in `known_hosts`.
    Known,
    /// Root has an authorized key.
    Open,
}

impl Login {
    fn name(self) -> &'static str {
        match self {
            Self::Listening => "listening",
            Self::Known => "known",
            Self::Open => "open",
        }
    }
}

impl LibvirtHost {
    /// Performs one step of the SSH setup. Each step needs the previous one. After the first, root's home is
    /// `/run/home`, and virsh defaults to `lxc:///`.
    pub fn login(&self, step: Login) -> Result<RunOutput, RunError> {
        self.invocation("sh")
            .args(["-c", SSHD, "sshd.sh", step.name()])
            .run()
    }
}

fn create_work_dir(domains: &[&str]) -> io::Result<TempDir> {
    let dir = tempfile::Builder::new().prefix("cib-tests-").tempdir()?;
    fs::write(dir.path().join("libvirtd.conf"), UNAUTHENTICATED_CONF)?;
    fs::create_dir(dir.path().join("domains"))?;
    for (at, name) in domains.iter().enumerate() {
        let file = dir.path().join(format!("domains/{at}.xml"));
        fs::write(file, DOMAIN.replace("@NAME@", name))?;
    }
    Ok(dir)
}
