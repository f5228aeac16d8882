//! Compares the lint with bash: if a script can succeed and leave fencing disabled, the lint reports that.

use cib_tests::run::Invocation;
use cib_tests::sample_size::{sample_or_full, sweep_size};
use proptest::prelude::*;
use proptest::sample::select;

use crate::uncertain::{is_fencing_reported, with_calls};

/// Runs `$1` with every result of its first five tests, and prints the last setting of each run that succeeds.
const ORACLE: &str = r#"
t() { read -r -n 1 -u 3 result && ((result)); }
pcs() { echo "$3"; }
for results in {0,1}{0,1}{0,1}{0,1}{0,1}; do
    settings=$(run() { eval "$1"; }; run "$1" 3<<<"$results") && echo "${settings##*=}"
done
"#;

const CONSTRUCTS: [&str; 12] = [
    "ONE\nTWO",
    "ONE\nTWO\nON",
    "if t; then\nONE\nfi\nTWO",
    "if t\nthen\nONE\nelse\nTWO\nfi",
    "for n in a b; do\nONE\nTWO\ndone",
    "for n in a b\ndo\nONE\nt || continue\nTWO\ndone",
    "for n in a b; do\nfor m in a b; do\nt && break 2\nONE\ndone\nTWO\ndone",
    "while t; do\nONE\ndone\nTWO",
    "while true; do\nONE\nt || break\nTWO\ndone",
    "t && (\nONE\nTWO\n)",
    "(\nONE\n)\nTWO",
    "( t ) || {\nONE\n}\nTWO",
];

fn commands(own: [&'static str; 2]) -> impl Strategy<Value = String> {
    let common = ["ON", "ON", "OFF", "t && exit 0", "t && exit 1"];
    let leaves = select([&common[..], &own].concat()).prop_map(str::to_owned);
    leaves.prop_recursive(2, 6, 2, |inner| {
        (select(&CONSTRUCTS[..]), inner.clone(), inner)
            .prop_map(|(form, one, two)| form.replace("ONE", &one).replace("TWO", &two))
    })
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(sweep_size(sample_or_full(100, 3000))))]

    #[test]
    fn reports_what_a_run_of_bash_can_leave(
        function in commands(["t && return 0", "t && return 1"]),
        first in commands(["f", "f || true"]),
        second in commands(["f", "f || exit 1"]),
    ) {
        let script = with_calls(&format!("f() {{\n{function}\n}}\nOFF\n{first}\n{second}\n:\n"));
        let guide = format!("# Setup\n\n```sh\n{script}```\n");
        for (name, text) in [("setup.sh", &script), ("setup.md", &guide)] {
            if !is_fencing_reported(name, text) {
                let output = Invocation::new("bash").args(["-c", ORACLE, "bash", &script]).run()?;
                prop_assert_eq!(output.stderr, "");
                prop_assert!(!output.stdout.contains("false"), "{}", text);
            }
        }
    }
}
