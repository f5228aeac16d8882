//! Recognizes the programs that can hide a command of the cluster, or stop a node.

use crate::readers::calls::{Effect, Program, ignores_arguments, is_wrapper, tools};
use crate::readers::document::Invocation;
use crate::readers::draft::SpannedText;
use crate::readers::draft::values::is_listed;
use crate::readers::store::refusal::{Outcome, USE_A_COPY, refuse};
use crate::text::Span;

pub(super) const PACKAGE_TOOLS: &str = "apt apt-get dnf dpkg rpm yum zypper";
/// Programs that run their arguments or input as commands, in addition to the wrappers.
const RUNNERS: &str = "at batch chroot crontab find ionice nsenter parallel pssh screen script setsid stdbuf systemd-run \
    tmux unshare watch";
/// Programs that run a file, or the code after one of [`CODE_OPTIONS`].
const INTERPRETERS: &str = "perl python python2 python3 ruby";
const CODE_OPTIONS: &str = "-c -e -m -ne -pe";
const SCRIPT_RUNNERS: &str =
    ". source dash ksh zsh expect make ansible ansible-playbook puppet salt salt-call";
const SCRIPT_EXTENSIONS: &str = "bash ksh pl py rb sh";
/// The programs that stop a machine, each with the arguments that make it do so. `*` stands for all calls.
const POWER_TOOLS: [(&str, &str); 7] = [
    ("halt init kexec poweroff reboot shutdown telinit", "*"),
    (
        "systemctl",
        "emergency halt hibernate isolate kexec poweroff reboot rescue soft-reboot suspend",
    ),
    (
        "qm virsh xl",
        "destroy managedsave pause reboot reset save shutdown stop suspend",
    ),
    (
        "ipmitool racadm",
        "cycle hardreset off powercycle powerdown reset soft",
    ),
    ("aws", "reboot-instances stop-instances terminate-instances"),
    (
        "az gcloud openstack",
        "deallocate reboot reset restart stop",
    ),
    ("govc", "vm.power"),
];
/// The files through which a script can stop a node, or replace the CIB.
const NODE_FILES: [&str; 4] = [
    "/dev/watchdog",
    "/proc/sysrq-trigger",
    "/sys/power/",
    "/var/lib/pacemaker/cib",
];
/// Parts of the names of the units, processes and packages of a cluster.
const CLUSTER_SOFTWARE: [&str; 4] = ["corosync", "dlm", "pacemaker", "sbd"];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Hazard {
    /// A form of a cluster tool that is not supported.
    Tool,
    /// A cluster tool in the arguments of another program.
    WrappedTool,
    Script,
    Variable,
    /// It stops a machine.
    Power,
    /// It stops, starts or removes the software of the cluster.
    Software,
}

impl Hazard {
    pub(super) fn of(invocation: &Invocation) -> Option<Self> {
        let words: Vec<_> = invocation.words.iter().map(SpannedText::text).collect();
        if invocation.is_script_file {
            return Some(Self::Script);
        }

        let name = invocation.name();
        let direct = of_program(&words).or_else(|| of_name(&words));
        if direct.is_some() || (ignores_arguments(name) && name != "awk") {
            return direct;
        }

        let is_code = name == "awk" || is_listed(INTERPRETERS, name);
        let is_runner = is_wrapper(name) || is_listed(RUNNERS, name);
        let input = invocation.input.iter().filter(|_| is_runner);
        let texts: Vec<_> = invocation.arguments().iter().chain(input).collect();
        let tokens: Vec<_> = texts.iter().flat_map(|it| tokens(it.text())).collect();
        if possible_commands(&tokens).any(|words| calls_tool(words, is_runner || is_code)) {
            return Some(Self::WrappedTool);
        }
        if is_code {
            return possible_commands(&tokens).find_map(of_program);
        }
        is_runner.then(|| behind_runner(&words[1..], &texts))?
    }

    pub(super) fn refuse(self, span: Span) -> Outcome {
        const ONE_LINE: &str = "write the call of the cluster tool on its own line";
        const STOP_FIRST: &str =
            "stop the cluster on that node first, then write `ssh NODE reboot`";
        let (problem, help) = match self {
            Self::Tool => ("this form of the tool is not supported", USE_A_COPY),
            Self::WrappedTool => ("it may run a cluster tool that changes something", ONE_LINE),
            Self::Script => (
                "it runs another script, which may change the cluster",
                "copy the cluster commands of that script into this one",
            ),
            Self::Variable => (
                "a variable decides which program runs",
                "write the name of the program",
            ),
            Self::Power => ("it may stop a node of the running cluster", STOP_FIRST),
            Self::Software => (
                "it may stop or start the software of the cluster",
                "use `pcs cluster stop NODE` and `pcs cluster start NODE`, or `crm cluster`",
            ),
        };
        refuse(span, problem, help)
    }
}

/// Returns whether writing a file can stop a node, or replace the CIB.
pub(super) fn is_node_file(path: &str) -> bool {
    NODE_FILES.iter().any(|start| path.starts_with(start))
}

/// Judges the name of a program that certainly runs.
fn of_name(words: &[&str]) -> Option<Hazard> {
    let (path, arguments) = words.split_first()?;
    let (folder, name) = path.rsplit_once('/').unwrap_or(("bin", path));
    let has_code = arguments.iter().any(|word| is_listed(CODE_OPTIONS, word));
    let is_installed = ["bin", "exe", "libexec"]
        .iter()
        .any(|end| folder.ends_with(end));
    if is_variable(name) {
        Some(Hazard::Variable)
    } else if !is_installed
        || is_listed(SCRIPT_RUNNERS, name)
        || (is_listed(INTERPRETERS, name) && !has_code)
    {
        Some(Hazard::Script)
    } else {
        None
    }
}

/// Judges words that may be a command.
fn of_program(words: &[&str]) -> Option<Hazard> {
    let (path, arguments) = words.split_first()?;
    let name = base_name(path);
    let has = |options: &str| options == "*" || arguments.iter().any(|it| is_listed(options, it));
    let names_cluster = arguments
        .iter()
        .any(|word| CLUSTER_SOFTWARE.iter().any(|part| word.contains(part)));
    let may_name_cluster = names_cluster || arguments.iter().any(|word| is_variable(word));
    let changes_software = match name {
        "systemctl" | "service" => {
            let stops =
                has("--now condrestart kill reload reload-or-restart restart stop try-restart");
            let starts = has("start") && arguments.iter().any(|it| it.contains("pacemaker"));
            (stops && may_name_cluster) || starts
        }
        "kill" | "killall" | "pkill" => names_cluster,
        _ if is_listed(PACKAGE_TOOLS, name) => {
            may_name_cluster && has("remove rm erase purge -e -r -P")
        }
        _ => false,
    };
    let mut power_tools = POWER_TOOLS.iter();
    let mut targets = arguments.iter().filter_map(|word| word.strip_prefix("of="));
    let extension = name.rsplit_once('.').map_or("", |(_, extension)| extension);
    // `ipmitool mc reset` and `bmc reset` restart only the management controller.
    let resets_controller =
        name == "ipmitool" && matches!(arguments, [.., "mc" | "bmc", "reset", _]);
    if (!resets_controller
        && power_tools.any(|(names, options)| is_listed(names, name) && has(options)))
        || targets.any(is_node_file)
    {
        Some(Hazard::Power)
    } else if changes_software {
        Some(Hazard::Software)
    } else if is_listed(SCRIPT_EXTENSIONS, extension) {
        Some(Hazard::Script)
    } else {
        changes_cluster(name, arguments).then_some(Hazard::Tool)
    }
}

/// Returns whether a program is a cluster tool other than crm and pcs, and may do more than read.
fn changes_cluster(name: &str, arguments: &[&str]) -> bool {
    let has = |options: &str| arguments.iter().any(|word| is_listed(options, word));
    let has_query = || {
        let mut actions = arguments.iter().filter_map(|word| word.rsplit('=').next());
        actions.any(|it| is_listed("list metadata monitor status validate-all -h --help", it))
    };
    match name {
        "stonith_admin" if has("-H --history") => false,
        _ if tools::names().any(|tool| tool == name) => {
            tools::effect(name, &arguments.join(" ")) != Some(Effect::Reads)
        }
        "booth" | "geostore" => has("grant revoke set delete"),
        "cibsecret" => !has("check get"),
        "corosync" | "pacemakerd" => !has("-t -v -F --features --version"),
        "corosync-cmapctl" => has("-d -D -p -s"),
        "crm_master" => !has("-G --query"),
        "sbd" => has("create message"),
        "stonith" => has("-T"),
        _ => name.starts_with("fence_") && !has_query(),
    }
}

/// Returns whether words start with a call of a cluster tool that does more than read. Unless they `may_run`, the name
/// alone is not enough, as in `mail -s "pcs update done"`.
fn calls_tool(words: &[&str], may_run: bool) -> bool {
    let Some((path, arguments)) = words.split_first() else {
        return false;
    };

    let name = base_name(path);
    let effect = match Program::from_name(name) {
        Some(_) if arguments.is_empty() => return may_run,
        Some(program) => Effect::classify(program, &arguments.join(" ")),
        None if tools::names().any(|tool| tool == name) => {
            tools::effect(name, &arguments.join(" ")).unwrap_or(Effect::Reads)
        }
        None => return false,
    };
    match effect {
        Effect::Reads => false,
        Effect::Unknown {
            has_known_subcommand: false,
            ..
        } => may_run,
        _ => true,
    }
}

/// Judges the command that a program such as `su` or `xargs` runs. It can start at any of the `arguments`, or be
/// inside one of the `texts`.
fn behind_runner(arguments: &[&str], texts: &[&SpannedText]) -> Option<Hazard> {
    let mut commands = arguments.windows(2).filter(|pair| pair[0] == "-c");
    if commands.any(|pair| pair[1].starts_with('$')) {
        return Some(Hazard::Variable);
    }
    let scripts = texts
        .iter()
        .filter(|it| it.text().contains(char::is_whitespace));
    let mut lines = scripts.flat_map(|it| it.text().split([';', '|', '&', '\n', '(']));
    let in_script = lines.find_map(|line| {
        let words: Vec<_> = tokens(line).skip_while(|word| *word == "sudo").collect();
        of_program(&words).or_else(|| of_name(&words).filter(|it| *it == Hazard::Script))
    });
    in_script.or_else(|| possible_commands(arguments).find_map(of_program))
}

/// Returns the words from each one on, as far as they can be its options.
fn possible_commands<'w>(words: &'w [&'w str]) -> impl Iterator<Item = &'w [&'w str]> {
    const MAX_WORDS: usize = 32;
    (0..words.len()).map(|at| &words[at..words.len().min(at + MAX_WORDS)])
}

fn tokens(text: &str) -> impl Iterator<Item = &str> {
    let is_separator = |c: char| c.is_whitespace() || ";|&()[]`,\"'".contains(c);
    text.split(is_separator).filter(|token| !token.is_empty())
}

fn base_name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or_default()
}

fn is_variable(word: &str) -> bool {
    word.contains(['$', '`']) || word.contains("{{")
}
