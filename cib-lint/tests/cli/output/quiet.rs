//! Shorter reports: `--quiet`, `--statistics`, and one finding for one mistake.

use cib_tests::text::Assertions as _;

use crate::support::sandbox::Sandbox;
use crate::{BROKEN, CLEAN};

const CIB: &str = r#"<resources>
  <primitive id="a" class="ocf" provider="example" type="a"/>
  <primitive id="b" class="ocf" provider="example" type="b"/>
  <primitive id="c" class="ocf" provider="example" type="c">
    <operations><op id="m" name="monitr" interval="10s"/></operations>
  </primitive>
</resources>
"#;

#[test]
fn quiet_prints_only_findings() {
    let sandbox = Sandbox::new(&[("a.xml", CIB.as_bytes()), ("b.xml", CLEAN.as_bytes())]);
    let loud = sandbox.run(&["a.xml"]);
    let quiet = sandbox.run(&["-q", "a.xml"]);
    loud.assert_stderr_has("not checked");
    assert_eq!(
        (quiet.code, quiet.stdout, &*quiet.stderr),
        (1, loud.stdout, "")
    );
    let fancy = sandbox.run(&["-q", "--format", "fancy", "a.xml"]).stdout;
    fancy.assert_has("monitr");
    fancy.assert_lacks("warnings in");
    let clean = sandbox.run(&["--quiet", "--format", "fancy", "b.xml"]);
    assert_eq!((clean.code, &*clean.stdout, &*clean.stderr), (0, "", ""));
}

#[test]
fn unread_input_is_never_hidden() {
    let sandbox = Sandbox::new(&[("a.xml", BROKEN.as_bytes())]);
    for flags in [&["-q"][..], &["-q", "--format", "fancy"], &["--statistics"]] {
        for file in ["a.xml", "missing.xml"] {
            let result = sandbox.run(&[flags, &["--ignore", "xml-syntax", file]].concat());
            assert_eq!(result.code, 2);
            assert!(result.stderr.contains(file), "{flags:?}: {}", result.stderr);
        }
    }
}

#[test]
fn statistics_count_findings_and_fixes() {
    let sandbox = Sandbox::new(&[("a.xml", CIB.as_bytes())]);
    let result = sandbox.run(&["--statistics", "a.xml"]);
    let expected = "\
COUNT  FIXABLE  SEVERITY  RULE
    2        2  warning   resource-without-monitor
    1        1  warning   operation-misspelt

Failed: 3 warnings in a.xml
";
    assert_eq!((result.code, &*result.stdout), (1, expected));
}

#[test]
fn missing_backslash_gives_one_finding() {
    for text in [
        "primitive vip IPaddr2 \\\n  meta priority=1\n  params ip=192.0.2.1\n  op monitor interval=10s\n",
        "pcs resource create vip ocf:heartbeat:IPaddr2\n  ip=192.0.2.1 op monitor interval=10s\n",
    ] {
        let result = Sandbox::new(&[("a", text.as_bytes())]).run(&["a"]);
        assert_eq!(result.stdout.lines().count(), 1, "{}", result.stdout);
        result.assert_stdout_has("backslash");
    }
}

#[test]
fn missing_backslash_hides_no_other_mistake() {
    let text = "primitive vip IPaddr2 \\\n  params ip=192.0.2.1\n  op monitor interval=10s\nprimitive other IPaddr2 op monitor interval=10s\n";
    let result = Sandbox::new(&[("a", text.as_bytes())]).run(&["a"]);
    result.assert_stdout_has("[parameter-missing] `other` is missing `ip`");
}
