//! The changes for which `cib-lint diff` differs from `crm_simulate`, each named by its seed and its cluster.

use cib_tests::differences::Known;

pub(super) const RANDOM: &[Known] = &[Known {
    reason: "after a changed parameter, Pacemaker promotes an instance again",
    release: "2.1.",
    cases: &[
        "161 cluster 520870",
        "218 cluster 131815",
        "235 cluster 446906",
        "492 cluster 494142",
        "572 cluster 579445",
    ],
}];

pub(super) const REAL: &[Known] = &[
    Known {
        reason: "Pacemaker names a stopped orphan of a clone with its instance number",
        release: "2.1.",
        cases: &[
            "176 migrate-fail-2",
            "182 migrate-begin",
            "368 interleave-restart",
            "495 novell-239082",
            "507 ticket-clone-11",
            "525 bug-1685",
        ],
    },
    Known {
        reason: "Pacemaker stops a group member that the diff restarts after a rename",
        release: "",
        cases: &["2 bug-lf-2581"],
    },
    Known {
        reason: "Pacemaker restarts an agent that the diff reloads",
        release: "2.1.",
        cases: &["561 origin", "607 ticket-promoted-19"],
    },
    Known {
        reason: "another instance is promoted, or is kept by a smaller clone",
        release: "2.1.",
        cases: &[
            "75 colo_unpromoted_w_native",
            "113 migration-intermediary-cleaned",
            "315 anti-colocation-unpromoted",
            "326 promoted-partially-demoted-group",
            "433 promoted-2",
            "499 promoted-12",
        ],
    },
    Known {
        reason: "crm_simulate cannot read the times that 2.1.7 writes to `in_ccm`, and sees no node online",
        release: "2.1.5",
        cases: &["438 coloc-cloned-group-promoted-dependent1"],
    },
    Known {
        reason: "placement by utilization",
        release: "2.1.",
        cases: &["469 load-stopped-loop-2", "639 load-stopped-loop-2"],
    },
    Known {
        reason: "the resource runs on a remote or guest node that fails or changes",
        release: "2.1.",
        cases: &[
            "445 remote-reconnect-delay",
            "577 whitebox-fail1",
            "648 whitebox-asymmetric",
        ],
    },
    Known {
        reason: "the diff predicts actions that Pacemaker does not take from this status; the causes are not known",
        release: "2.1.",
        cases: &[
            "81 promoted-probed-score",
            "181 group13",
            "219 shutdown-lock",
            "299 clone-no-shuffle",
            "371 clone-no-shuffle",
            "385 promoted-unmanaged-monitor",
            "471 params-5",
            "526 clone-no-shuffle",
            "548 unmanaged-stop-2",
        ],
    },
];
