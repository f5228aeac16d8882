//! The generated cases whose verdict differs from the real fencing.

use cib_tests::differences::Known;

const ONE_MACHINE: &str =
    "the device stops one machine for both nodes, so both count as broken; it is that of the guest";

pub(super) const KNOWN: &[Known] = &[
    Known {
        reason: "the domain has another name than its node, which the file does not show",
        release: "",
        cases: &["file 62", "file 100", "file 171", "file 208"],
    },
    Known {
        reason: "with `port_as_ip` and no address, the device cannot start, but fences while it is registered",
        release: "",
        cases: &[
            "file 2",
            "file 47",
            "file 83",
            "file 87",
            "file 147",
            "file 163",
            "file 211",
            "probe 2",
            "probe 47",
            "probe 83",
            "probe 87",
            "probe 147",
            "probe 163",
            "probe 211",
        ],
    },
    Known {
        reason: ONE_MACHINE,
        release: "",
        cases: &[
            "file 28",
            "file 37",
            "file 42",
            "file 118",
            "file 233",
            "probe 28",
            "probe 37",
            "probe 42",
            "probe 118",
            "probe 233",
        ],
    },
    Known {
        reason: ONE_MACHINE,
        release: "",
        cases: &["file 187"],
    },
    Known {
        reason: ONE_MACHINE,
        release: "2.",
        cases: &["file 1", "file 88", "probe 1", "probe 88"],
    },
    Known {
        reason: ONE_MACHINE,
        release: "3.0.0",
        cases: &["file 1", "file 88", "probe 1", "probe 88"],
    },
    Known {
        reason: "a level needs all its devices, and one stops nothing; the other is enough here",
        release: "2.",
        cases: &["file 251", "probe 251"],
    },
];
