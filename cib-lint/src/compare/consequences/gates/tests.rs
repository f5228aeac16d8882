//! Compares the table of what fails in the manual with [`reaction`].

use super::{ChangeGate, Kind, Reaction, reaction};

/// The start of each row in the manual, and the kinds that it describes. The rows without any are about files, or about
/// a change without a consequence.
const ROWS: &[(&str, &[Kind])] = &[
    (
        "adds an error or",
        &[Kind::NewError, Kind::NewWarning, Kind::FenceRace],
    ),
    ("leaves a node", &[Kind::FencingLost, Kind::NodeAtRisk]),
    ("[takes a service down]", &[Kind::Outage]),
    ("adds a service that [no node", &[Kind::NeverStarts]),
    ("gives a node", &[Kind::MachineOfAnotherNode]),
    ("adds a standby", &[Kind::StateError, Kind::StateWarning]),
    (
        "removes a failover",
        &[
            Kind::FailoverLost,
            Kind::Separation,
            Kind::FallbackLost,
            Kind::QuorumLost,
        ],
    ),
    ("takes away [what", &[Kind::DependencyLost]),
    (
        "ends the recovery",
        &[
            Kind::RecoveryLost,
            Kind::WorseFailure,
            Kind::Unmanaged,
            Kind::OutdatedData,
        ],
    ),
    (
        "gets a node fenced",
        &[
            Kind::OnlineNodeFenced,
            Kind::LostNodeFenced,
            Kind::FencingImpossible,
            Kind::NodeMayBeFenced,
        ],
    ),
    (
        "fences a node through",
        &[Kind::MachineChanges, Kind::MachineMayChange],
    ),
    ("has a [hidden side effect]", &[Kind::SideEffect]),
    (
        "changes a setting of `corosync.conf`",
        &[Kind::ClusterRestart],
    ),
    ("is made on a side", &[Kind::NoQuorum]),
    ("adds a service that does not", &[Kind::StartsLater]),
    ("lets a service move back", &[Kind::MinorFailure]),
    ("restarts or moves a service", &[Kind::Disruption]),
    ("only starts, restarts or moves fence devices", &[]),
    ("makes a check impossible", &[]),
    ("deletes a cluster", &[]),
    ("weakens the settings", &[]),
    (
        "changes a setting that is [not",
        &[Kind::FailuresUnpredicted],
    ),
    ("has actions that", &[Kind::Unpredicted, Kind::NeverRun]),
    ("has input that cannot be read", &[]),
];

/// Returns the word of the manual for the strictest of these gates.
fn answer(gates: &[ChangeGate], kind: Kind) -> &'static str {
    let reactions: Vec<_> = gates.iter().map(|gate| reaction(*gate, kind)).collect();
    let has = |wanted: &[Reaction]| reactions.iter().any(|it| wanted.contains(it));
    if has(&[Reaction::Fail, Reaction::Lint, Reaction::Doubt]) {
        "**fails**"
    } else if has(&[Reaction::Warn]) {
        "caution"
    } else {
        "passes"
    }
}

#[test]
fn manual_says_what_each_gate_does() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/cib-lint/ci.md");
    let page = std::fs::read_to_string(path).unwrap();
    let header = "| the change | `--baseline` | `diff` | `diff --fail-on regression` |";
    let lines = page.lines().skip_while(|line| *line != header).skip(2);
    let rows: Vec<_> = lines.map_while(|line| line.strip_prefix("| ")).collect();
    assert_eq!(rows.len(), ROWS.len());

    let columns: [&[_]; 3] = [
        &[ChangeGate::Baseline],
        &[ChangeGate::Disruption, ChangeGate::Regression],
        &[ChangeGate::Regression],
    ];
    for (row, (start, kinds)) in rows.into_iter().zip(ROWS) {
        assert!(row.starts_with(start), "{row}");
        let cells: Vec<_> = row.trim_end_matches(" |").split(" | ").skip(1).collect();
        assert_eq!(cells.len(), columns.len(), "{row}");
        for (cell, gates) in cells.into_iter().zip(columns) {
            let documented = match cell.split(',').next().unwrap() {
                // The effects are consequences of their own, and the headline of a review names its gaps.
                "depends on the effects" | "\"did not fail\"" => "passes",
                word => word,
            };
            for kind in *kinds {
                assert_eq!(answer(gates, *kind), documented, "{kind:?} in {gates:?}");
            }
        }
    }
}
