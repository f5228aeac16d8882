//! Classifies a call of Pacemaker's own tools, and rewrites it as the crm or pcs command that has the same effect.

use super::{Effect, Program};
use crate::readers::draft::SpannedText;
use crate::readers::draft::values::is_listed;
use crate::readers::shell::base_name;

/// A program, its options, and the command for each combination of them.
struct Tool {
    name: &'static str,
    /// The letter that stands for each option, and its spellings. A `=` after them shows that a value follows.
    options: &'static [(char, &'static str)],
    /// The letters of the required options, and a command in which `$x` is the value of the option `x`. A word is left
    /// out if one of its options is missing.
    commands: &'static [(&'static str, &'static str)],
}

/// The options that do not change the result.
const IGNORED: &str = "-Q -q --quiet -V --verbose";

const ATTRIBUTE_OPTIONS: &[(char, &str)] = &[
    ('N', "-N --node -U ="),
    ('n', "-n --name --attr-name ="),
    ('v', "-v --update --attr-value ="),
    ('D', "-D --delete"),
    ('t', "-t --type -l --lifetime ="),
];

const TOOLS: [Tool; 8] = [
    Tool {
        name: "crm_resource",
        options: &[
            ('r', "-r --resource ="),
            ('N', "-N --node -H --host ="),
            ('p', "-p --set-parameter ="),
            ('v', "-v --parameter-value ="),
            ('d', "-d --delete-parameter ="),
            ('u', "-u --lifetime ="),
            ('m', "-m --meta"),
            ('f', "-f --force"),
            ('P', "--promoted"),
            ('A', "--master"),
            ('C', "-C --cleanup"),
            ('R', "-R --refresh"),
            ('U', "-U --clear"),
            ('B', "-B --ban"),
            ('M', "-M --move"),
            ('S', "--restart"),
        ],
        commands: &[
            ("C", "pcs resource cleanup $r node=$N"),
            ("R", "pcs resource refresh $r node=$N"),
            ("Sr", "pcs resource restart $r"),
            ("Ur", "pcs resource clear $r $N"),
            (
                "Br",
                "pcs resource ban $r $N lifetime=$u --promoted$P --master$A --force$f",
            ),
            (
                "Mr",
                "pcs resource move-with-constraint $r $N lifetime=$u --promoted$P --master$A",
            ),
            ("Mrf", "crm resource move $r $N $u force"),
            ("rpv", "crm resource param $r set $p $v"),
            ("rpvm", "crm resource meta $r set $p $v"),
            ("rd", "crm resource param $r delete $d"),
            ("rdm", "crm resource meta $r delete $d"),
            ("rpv", "pcs resource update $r $p=$v"),
            ("rpvm", "pcs resource meta $r $p=$v"),
            ("rd", "pcs resource update $r $d="),
            ("rdm", "pcs resource meta $r $d="),
            ("Ur", "crm resource clear $r"),
        ],
    },
    Tool {
        name: "crm_attribute",
        options: ATTRIBUTE_OPTIONS,
        commands: &[
            ("Nnv", "crm node attribute $N set $n $v"),
            ("NnD", "crm node attribute $N delete $n"),
            ("SNnv", "crm node status-attr $N set $n $v"),
            ("SNnD", "crm node status-attr $N delete $n"),
            ("nv", "pcs property set $n=$v"),
            ("nD", "pcs property unset $n"),
            ("Rnv", "pcs resource defaults update $n=$v"),
            ("RnD", "pcs resource defaults update $n="),
            ("Onv", "pcs resource op defaults update $n=$v"),
            ("OnD", "pcs resource op defaults update $n="),
            ("nv", "crm configure property $n=$v"),
            ("Rnv", "crm configure rsc_defaults $n=$v"),
            ("Onv", "crm configure op_defaults $n=$v"),
            ("Nnv", "pcs node attribute $N $n=$v"),
            ("NnD", "pcs node attribute $N $n="),
        ],
    },
    Tool {
        name: "crm_standby",
        options: ATTRIBUTE_OPTIONS,
        commands: &[
            ("Nv", "crm node attribute $N set standby $v"),
            ("ND", "crm node attribute $N delete standby"),
            ("SNv", "crm node status-attr $N set standby $v"),
            ("SND", "crm node status-attr $N delete standby"),
        ],
    },
    Tool {
        name: "attrd_updater",
        options: &[
            ('N', "-N --node ="),
            ('n', "-n --name ="),
            ('v', "-U --update ="),
            ('D', "-D --delete"),
        ],
        commands: &[
            ("Nnv", "crm node status-attr $N set $n $v"),
            ("NnD", "crm node status-attr $N delete $n"),
        ],
    },
    Tool {
        name: "crm_failcount",
        options: &[
            ('N', "-N --node ="),
            ('r', "-r --resource ="),
            ('D', "-D --delete"),
        ],
        commands: &[("DrN", "pcs resource cleanup $r node=$N")],
    },
    Tool {
        name: "crm_ticket",
        options: &[
            ('T', "-t --ticket ="),
            ('f', "-f --force"),
            ('g', "-g --grant"),
            ('r', "-r --revoke"),
            ('s', "-s --standby"),
            ('a', "-a --activate"),
        ],
        commands: &[
            ("Tgf", "crm site ticket grant $T"),
            ("Trf", "crm site ticket revoke $T"),
            ("Ts", "crm site ticket standby $T"),
            ("Ta", "crm site ticket activate $T"),
        ],
    },
    Tool {
        name: "stonith_admin",
        options: &[('B', "-B --reboot -F --fence ="), ('C', "-C --confirm =")],
        commands: &[
            ("B", "pcs stonith fence $B"),
            ("C", "pcs stonith confirm $C"),
        ],
    },
    Tool {
        name: "systemctl",
        options: &[
            ('a', "start"),
            ('o', "stop"),
            ('r', "restart"),
            ('p', "pacemaker pacemaker.service"),
            ('c', "corosync corosync.service"),
        ],
        commands: &[
            ("ap", "crm cluster start"),
            ("op", "crm cluster stop"),
            ("rp", "crm cluster restart"),
            ("apc", "crm cluster start"),
            ("opc", "crm cluster stop"),
            ("rpc", "crm cluster restart"),
        ],
    },
];

/// Each tool, its options that only read, and those that act on the running cluster. `*` stands for all other calls.
const EFFECTS: [(&str, &str, &str); 13] = [
    ("attrd_updater", "-Q --query", "*"),
    ("cibadmin", "-Q --query -Ql -a --empty", ""),
    ("corosync-cfgtool", "-s -n", "*"),
    ("corosync-quorumtool", "-s -l", "*"),
    (
        "crm_attribute",
        "-G --query --get-value --list-options",
        "reboot status -p --promotion",
    ),
    ("crm_failcount", "-G --query", "*"),
    (
        "crm_node",
        "-n --name -l --list -p --partition -q --quorum -i --cluster-id",
        "",
    ),
    (
        "crm_resource",
        "--wait -W --locate -L --list -l --list-raw -g --get-parameter -q --query-xml -a --constraints -A --stack -Y --why -o -O --list-operations --list-agents --list-standards --show-metadata --validate",
        "-C --cleanup -R --refresh -P --reprobe --restart -F --fail --force-start --force-stop --force-check",
    ),
    (
        "crm_shadow",
        "-w --which -p --display -d --diff",
        "-c --create -D --delete",
    ),
    ("crm_standby", "-G --query", "reboot"),
    (
        "crm_ticket",
        "-l --info -L --details -q --query-xml -G --get-attr",
        "*",
    ),
    ("crmadmin", "-S --status -D --dc_lookup -N --nodes", "*"),
    (
        "stonith_admin",
        "-H --history -l --list -L --list-registered -I --list-installed -M --metadata -Q --query -s --list-targets -h --last -K --validate",
        "*",
    ),
];

/// Returns the names of the tools that can change a cluster.
pub(crate) fn names() -> impl Iterator<Item = &'static str> {
    EFFECTS.iter().map(|(name, ..)| *name)
}

/// Classifies a call that was not rewritten. Returns `None` for another program.
pub(crate) fn effect(program: &str, arguments: &str) -> Option<Effect> {
    let names = |parts: &[&str]| parts.iter().any(|part| arguments.contains(part));
    match program {
        "reboot" | "poweroff" | "shutdown" => return Some(Effect::Acts),
        "sbd" if names(&["message", "create"]) => return Some(Effect::Acts),
        "systemctl" | "service" | "pkill" | "killall"
            if names(&["corosync", "pacemaker", "sbd", "reboot"]) && !names(&["status", "is-"]) =>
        {
            return Some(Effect::Acts);
        }
        _ => {}
    }
    let (_, reads, acts) = EFFECTS.iter().find(|(name, ..)| *name == program)?;
    let has = |options| {
        arguments
            .split([' ', '='])
            // `-Dq` is `-D` with `--quiet`.
            .any(|word| {
                is_listed(options, word)
                    || (word.len() == 3 && is_listed(options, &word.replacen('q', "", 1)))
            })
    };
    // With two commands, the tools run the last.
    let acts_too = match program {
        // Their lifetime `reboot` only selects the attribute.
        "crm_attribute" | "crm_standby" => has("-D --delete"),
        _ => has(acts),
    };
    let is_read_only = has(reads) && !acts_too && !has("-v --update --move --ban --cleanup");
    Some(
        if is_read_only || has("--help --version") || !arguments.contains(['-', '$']) {
            Effect::Reads
        } else if *acts == "*" || has(acts) {
            Effect::Acts
        } else {
            Effect::Unsupported
        },
    )
}

/// Returns the words of a call of crm or pcs, or `None` if the call has another program, option or combination of options.
/// If both have such a command, it is that of `preferred`.
pub(crate) fn rewrite(
    words: &[SpannedText],
    preferred: Option<Program>,
) -> Option<Vec<SpannedText>> {
    let (program, arguments) = words.split_first()?;
    let tool = TOOLS.iter().find(|it| it.name == base_name(program))?;
    let options = parse_options(tool, arguments)?;
    let value = |letter: char| options.iter().find(|it| it.0 == letter).map(|it| &it.1);
    let commands = tool.commands.iter().filter(|(required, command)| {
        let is_used =
            |letter: char| required.contains(letter) || command.contains(&format!("${letter}"));
        required.chars().all(|it| value(it).is_some()) && options.iter().all(|it| is_used(it.0))
    });
    let (_, command) = commands
        .min_by_key(|(_, command)| preferred.is_some_and(|it| !command.starts_with(it.name())))?;
    let expand = |template: &str| {
        let mut parts = template.split('$');
        let mut word = SpannedText::replaced(parts.next()?, program.span());
        for part in parts {
            word.push(value(part.chars().next()?)?);
            word.push(&SpannedText::replaced(&part[1..], program.span()));
        }
        Some(word)
    };
    Some(command.split(' ').filter_map(expand).collect())
}

fn parse_options(tool: &Tool, mut rest: &[SpannedText]) -> Option<Vec<(char, SpannedText)>> {
    let has_node = rest
        .iter()
        .any(|it| is_listed("-N -U", it.text()) || it.text().starts_with("--node"));

    let mut options = Vec::new();
    while let [word, after @ ..] = rest {
        rest = after;
        if is_listed(IGNORED, word.text()) {
            continue;
        }

        let (name, attached) = word.split_once('=').unzip();
        let name = name.as_ref().unwrap_or(word).text();
        let (letter, spellings) = tool.options.iter().find(|it| is_listed(it.1, name))?;
        let value = match attached {
            None if spellings.ends_with('=') => rest.split_off_first()?.clone(),
            value => value.unwrap_or_default(),
        };
        // Each section of `crm_attribute` gets a letter of its own, except for the two defaults.
        let letter = match (letter, value.text()) {
            ('t', "crm_config") => continue,
            ('t', "nodes" | "forever") if has_node => continue,
            ('t', "status" | "reboot") => 'S',
            ('t', "rsc_defaults") => 'R',
            ('t', "op_defaults") => 'O',
            _ => *letter,
        };
        options.push((letter, value));
    }
    Some(options)
}
