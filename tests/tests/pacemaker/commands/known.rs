//! The suggestions whose real result differs from the announced one.

use cib_tests::differences::Known;

pub(super) const ALL: &[Known] = &[
    Known {
        reason: "the command corrects its object, and the rule then reports the next one, or a transient attribute",
        release: "",
        cases: &[
            "failure-timeout-too-short: Shorter than the operations of another",
            "failure-timeout-too-short: clone-anon-dup",
            "node-in-standby: bug-cl-5170",
        ],
    },
    Known {
        reason: "the tools refuse the CIB before any change, as not conforming to its schema",
        release: "2.0",
        cases: &["duration-with-end: An end and a duration"],
    },
    Known {
        reason: "the tools refuse the CIB: its schema is too new, or its agent is not installed",
        release: "2.",
        cases: &[
            "location-left-by-move: coloc-optional-promoted-dependent-moves-1",
            "clone-without-notify: clone-anon-probe-2",
        ],
    },
    Known {
        reason: "crmsh 4.4.1 crashes on a Podman bundle, even in `crm configure show`",
        release: "2.1.",
        cases: &["operation-timeout-below-advised: bundle-promoted-anticolocation-2"],
    },
    Known {
        reason: "crmsh 5.1 refuses the unit in the existing `stonith-watchdog-timeout`, whichever option is set",
        release: "3.0.3",
        cases: &[
            "watchdog-timeout-exceeds-fencing-timeout: Longer than the default `stonith-timeout`",
        ],
    },
];
