//! The cases in which the drill differs from `crm_simulate`. Random clusters are those of the default seed.

use cib_tests::differences::Known;

pub(super) const STARTS: &[Known] = &[
    Known {
        reason: "another instance is promoted",
        release: "2.1.",
        cases: &[
            "cluster 1096",
            "cluster 2138",
            "cluster 2392",
            "cluster 2589",
            "cluster 3579",
            "cluster 3624",
            "cluster 3627",
        ],
    },
    Known {
        reason: "Pacemaker leaves resources stopped that the drill starts; the cause is not known",
        release: "2.1.",
        cases: &["cluster 4703"],
    },
];

pub(super) const EVENTS: &[Known] = &[
    Known {
        reason: "another instance is promoted",
        release: "2.1.",
        cases: &["cluster 124", "cluster 242"],
    },
    Known {
        reason: "a failed resource is placed differently; the cause is not known",
        release: "2.1.",
        cases: &["cluster 166", "cluster 191"],
    },
    Known {
        reason: "the drill restarts an instance whose score a dependent has lowered",
        release: "2.1.",
        cases: &["cluster 26"],
    },
    Known {
        reason: "other dependent resources restart; the cause is not known",
        release: "2.1.",
        cases: &["cluster 71", "cluster 92"],
    },
];

pub(super) const RARE_ORDERS: &[Known] = &[
    Known {
        reason: "Pacemaker lets a blocked group satisfy a set with `require-all=false`",
        release: "2.1.",
        cases: &["cluster 32"],
    },
    Known {
        reason: "the drill also restarts the earlier members of a group whose stop restarts a clone that it follows",
        release: "2.1.",
        cases: &["cluster 22"],
    },
    Known {
        reason: "the drill stops an interleaved instance that only one member of a set with `require-all=false` could serve",
        release: "2.1.",
        cases: &["cluster 24"],
    },
];

pub(super) const ON_FAIL: &[Known] = &[
    Known {
        reason: "the resources around a blocked one are placed differently",
        release: "2.1.",
        cases: &[
            "cluster 18 with block",
            "cluster 39 with block",
            "cluster 46 with block",
            "cluster 53 with block",
            "cluster 60 with block",
        ],
    },
    Known {
        reason: "another instance is promoted",
        release: "2.1.",
        cases: &["cluster 19 with restart"],
    },
    Known {
        reason: "the drill keeps an instance whose failure is ignored, and `crm_simulate` does not list it",
        release: "2.1.",
        cases: &["cluster 56 with ignore"],
    },
    Known {
        reason: "other instances of a unique clone get the same nodes",
        release: "3.",
        cases: &["cluster 6 with demote"],
    },
];

pub(super) const HYPERVISORS: &[Known] = &[Known {
    reason: "the drill has three instances that `crm_simulate` lacks; the cause is not known",
    release: "2.1.",
    cases: &["cluster 47"],
}];

const BEFORE_GUESTS: Known = Known {
    reason: "with guest nodes, Pacemaker first starts resources on other nodes, and then moves them",
    release: "",
    cases: &["whitebox-ms-ordering"],
};

pub(super) const REAL_STARTS: &[Known] = &[
    BEFORE_GUESTS,
    Known {
        release: "2.1.",
        cases: &["bug-rh-1097457"],
        ..BEFORE_GUESTS
    },
    Known {
        reason: "other instances of a unique clone get the same nodes",
        release: "2.1.",
        cases: &["promoted-11"],
    },
    Known {
        reason: "placement by utilization",
        release: "2.1.",
        cases: &["utilization-complex"],
    },
];

pub(super) const REAL_EVENTS: &[Known] = &[BEFORE_GUESTS];

pub(super) const REAL_STATUS: &[Known] = &[
    Known {
        reason: "the running replica has no promotion score, and only the simulated agent sets one",
        release: "",
        cases: &["bug-lf-2606"],
    },
    Known {
        reason: "crm_simulate cannot read the times that 2.1.7 writes to `in_ccm`, and sees no node online",
        release: "2.1.5",
        cases: &[
            "coloc-cloned-group-promoted-dependent1",
            "coloc-cloned-group-promoted-dependent2",
        ],
    },
    Known {
        reason: "the drill keeps a resource stopped after an expired failure of its stop",
        release: "2.1.",
        cases: &["expired-stop-1"],
    },
    Known {
        reason: "the drill keeps a resource stopped because of a shutdown lock",
        release: "2.1.",
        cases: &["shutdown-lock"],
    },
    Known {
        reason: "the drill starts a resource that Pacemaker leaves stopped; the cause is not known",
        release: "2.1.",
        cases: &["probe-4", "ticket-clone-9"],
    },
    Known {
        reason: "placement by utilization",
        release: "2.1.",
        cases: &["utilization-complex"],
    },
];
