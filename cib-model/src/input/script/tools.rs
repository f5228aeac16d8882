//! Rewrites a call of Pacemaker's own tools as the crm or pcs command that has the same effect.

use crate::input::calls::is_listed;
use crate::input::draft::SpannedText;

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
    ('n', "-n --name ="),
    ('v', "-v --update ="),
    ('D', "-D --delete"),
    ('t', "-t --type -l --lifetime ="),
];

const TOOLS: [Tool; 6] = [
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
        ],
        commands: &[
            ("ap", "crm cluster start"),
            ("op", "crm cluster stop"),
            ("rp", "crm cluster restart"),
        ],
    },
];

/// Returns the words of a call of crm or pcs, or `None` if the call has another program, option or combination of options.
pub(super) fn rewrite(words: &[SpannedText]) -> Option<Vec<SpannedText>> {
    let (program, arguments) = words.split_first()?;
    let tool = TOOLS.iter().find(|it| it.name == program.text())?;
    let options = parse_options(tool, arguments)?;
    let value = |letter: char| options.iter().find(|it| it.0 == letter).map(|it| &it.1);
    let (_, command) = tool.commands.iter().find(|(required, command)| {
        let is_used =
            |letter: char| required.contains(letter) || command.contains(&format!("${letter}"));
        required.chars().all(|it| value(it).is_some()) && options.iter().all(|it| is_used(it.0))
    })?;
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
