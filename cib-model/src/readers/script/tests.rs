use crate::cib::gap::Gap;
use crate::cib::parse;
use crate::input::Translation;
use crate::text::{SourceFile, Span};

const BASE: &str = r#"<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1">
  <configuration>
    <crm_config/>
    <nodes>
      <node id="1" uname="n1"/>
    </nodes>
    <resources>
      <bundle id="box">
        <podman image="i"/>
      </bundle>
      <future id="f"><x a="1"/></future>
      <primitive id="a" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="a-i">
          <nvpair id="first" name="fake" value="&lt;1&quot;"/>
          <nvpair id="second" name="state" value=""/>
        </instance_attributes>
      </primitive>
      <primitive id="b" template="t">
        <instance_attributes id-ref="a-i"/>
      </primitive>
      <template id="t" class="ocf" provider="pacemaker" type="Dummy"/>
      <group id="g">
        <primitive id="g1" template="t">
          <meta_attributes id="g1-m">
            <nvpair id="g1-r" name="target-role" value="Started"/>
          </meta_attributes>
        </primitive>
      </group>
    </resources>
    <constraints>
      <rsc_location id="l" rsc="b">
        <rule id="r" score="1">
          <expression id="e" attribute="x" operation="defined"/>
        </rule>
      </rsc_location>
    </constraints>
  </configuration>
  <status/>
</cib>"#;

fn applied(script: &str) -> Option<Translation> {
    let base = SourceFile::new("cib.xml", BASE);
    Translation::applied(&SourceFile::new("script", script), &parse(&base).unwrap())
}

fn result(script: &str) -> String {
    let applied = applied(script).expect(script);
    assert_eq!(applied.unread(), [], "{script}");
    applied.source().text().to_owned()
}

#[test]
fn keeps_the_base_if_nothing_changes() {
    for script in [
        "#!/bin/sh\nset -e\npcs status | grep a\ncrm configure show >old\necho 'pcs resource delete a'\n",
        "pcs resource enable a # pcs resource delete a\n",
        "pcs node unstandby n1\nexit 0\npcs resource delete b\n",
        "pcs resource ban a n1 && pcs resource clear a || exit 1\n",
        "crm resource move a n1\r\ncrm resource clear a\r\n",
        "pcs resource bundle update box container image=i\n",
        "test -f x && exit 0\npcs resource ban a n1 || exit 1\npcs resource clear a\n",
        "if pcs status; then\n  echo up\nfi\n",
    ] {
        assert_eq!(result(script), BASE, "{script}");
    }
}

#[test]
fn updated_pair_keeps_its_id_and_position() {
    for script in [
        "sudo pcs resource update a \\\n  fake='x y' >/dev/null 2>&1\n",
        "pcs cluster cib > \"$F\"\npcs -f \"$F\" resource update a fake=\"x y\"\npcs cluster cib-push \"$F\" --config\n",
        "pcs cluster cib o\ncp o n\npcs -f n resource update a 'fake=x y'\npcs cluster cib-push n diff-against=o",
        "pcs -f cib.xml resource update a 'fake=x y'",
        "for i in 1; do echo $i; done\ncrm resource param a set fake 'x y'",
        "crm <<-'EOF'\nconfigure\nset a.fake \"x y\"\ncommit\nEOF\necho done",
        "set a.fake 'x y'\ncommit\n",
        "crm_resource -p fake --parameter-value='x y' -r a",
    ] {
        assert_eq!(
            result(script),
            BASE.replace("&lt;1&quot;", "x y"),
            "{script}"
        );
    }
}

#[test]
fn deleting_a_resource_deletes_its_constraints() {
    let both = "cibadmin -D -X '<rsc_location id=\"l\"/>'\ncibadmin --delete --xml-text '<primitive id=\"b\"/>'";
    for script in ["pcs resource delete b", "crm configure delete b", both] {
        let xml = result(script);
        assert!(
            !xml.contains(r#""b""#) && xml.contains("<constraints/>"),
            "{xml}"
        );
    }
}

#[test]
fn maps_only_new_content_to_the_script() {
    let script = "pcs resource update a fake=new\n";
    let applied = applied(script).unwrap();
    let original = |word: &str| {
        let at = applied.source().text().find(word).unwrap();
        applied.original(Span::from_range(&(at..at + word.len())))
    };
    assert_eq!(original("new").map(|it| &script[it.range()]), Some("new"));
    assert_eq!((original("Dummy"), original("future")), (None, None));
    assert!(!applied.parse().unwrap().has_gap(Gap::Ids));
}

#[test]
fn configurations_are_not_scripts() {
    for text in [
        BASE,
        "node 1: n1\nprimitive a Dummy \\\n\tparams fake=1\nproperty cib-bootstrap-options: a=b\n",
        "$ crm configure show\nprimitive a ocf:pacemaker:Dummy\n",
        "$ pcs config\nCluster Name: c\nResources:\n Resource: a (class=ocf provider=pacemaker type=Dummy)\n",
        "node 1: pcs\nprimitive crm Dummy\n",
        "",
    ] {
        assert!(applied(text).is_none(), "{text}");
    }
}

#[test]
fn reports_commands_that_cannot_be_applied() {
    for (script, problem) in [
        ("pcs resource disable a nosuch", "no resource `nosuch`"),
        (
            "pcs resource create a ocf:pacemaker:Dummy",
            "exists already",
        ),
        ("crm configure primitive e Dummy", "exists already"),
        ("pcs constraint order a then nosuch", "does not exist"),
        ("pcs constraint remove l nosuch", "no constraint"),
        ("pcs constraint location a rule nonsense", "rule is invalid"),
        ("pcs resource update a passwd=hunter2$X", "variable"),
        (
            "pcs resource update a op monitor passwd=hunter2",
            "no option",
        ),
        ("pcs resource update b fake=1", "shared"),
        ("pcs resource delete a", "refer to `a-i`"),
        ("pcs resource unclone a", "pcs refuses"),
        ("pcs resource unmanage a --monitor", "`--monitor`"),
        ("pcs resource move a", "where the resource runs"),
        ("pcs resource debug-stop a", "running cluster"),
        ("pcs resource cleanup nosuch", "no resource"),
        ("pcs resource cleanup a operation=start", "not supported"),
        ("crm resource failcount a set n1 5", "running cluster"),
        ("crm_resource --cleanup --node n1 -n monitor", "this form"),
        (
            "crm_attribute -N n1 -n terminate -v on -l reboot",
            "running cluster",
        ),
        ("pcs resource frobnicate a", "unknown"),
        ("pcs node standby", "no node"),
        ("pcs cluster cib-push other.xml", "unknown or outdated"),
        (
            "pcs cluster cib f\npcs -f f resource enable a",
            "never pushes",
        ),
        (
            "if test -f x; then\npcs resource disable a\nfi",
            "condition",
        ),
        ("pcs status || pcs resource disable a", "condition"),
        ("test -f x && crm resource stop a", "condition"),
        ("test -f x && (sleep 1; crm resource stop a)", "condition"),
        (
            "pcs node unstandby n1\ntest -f x && exit 0\npcs node standby n1",
            "conditional `exit`",
        ),
        (
            "f() {\n crm configure <<E\ndelete b\nE\n}\nls x && f",
            "condition",
        ),
        ("#!/bin/sh\n$PCS node unstandby n1", "`$PCS`: a variable"),
        ("#!/bin/sh\nx=$(./other.sh)", "another script"),
        (
            "cibadmin --delete --xml-text '<a/>'",
            "single, known element",
        ),
        ("cibadmin -D -X '<op id=\"x\"/>'", "no op `x`"),
        (
            "cibadmin --replace --xml-file new.xml",
            "unknown or outdated",
        ),
        ("#!/bin/sh\nx=$(sudo cibadmin --erase)", "this form"),
        (
            "pcs cluster cib f\ncp x f\npcs cluster cib-push f",
            "unknown or outdated",
        ),
        ("cat commands | crm configure", "input of crm"),
        ("crm configure load update f", "file is not known"),
        ("crm configure modgroup g remove g1", "empty"),
        ("crm resource stop g", "crm asks"),
        ("crm resource move a PT1H", "requires a node"),
        ("crm resource move a n9", "no node `n9`"),
        ("crm_attribute -t nodes -n standby -v on", "this form"),
        ("pcs cluster stop", "names no node"),
        ("pcs resource ban a n1 --promoted", "no promoted role"),
    ] {
        let applied = applied(script).expect(script);
        let [error] = applied.unread() else {
            panic!("{script}: {:?}", applied.unread());
        };

        assert!(
            error.message.contains(problem),
            "{script}: {}",
            error.message
        );
        assert!(!error.message.contains("hunter2") && !error.span.is_none());
        assert_eq!(applied.source().text(), BASE, "{script}");
    }
}

#[test]
fn incomplete_commands_do_not_panic() {
    for line in [
        "pcs resource create x ocf:a:b op monitor interval=1 group g before g1 bundle box clone",
        "pcs resource group add g a --before g1",
        "pcs resource op remove a monitor interval=1",
        "pcs resource op defaults set update x meta a=b",
        "pcs constraint location remove l",
        "pcs stonith level remove 1 n1",
        "crm configure modgroup g add a after g1",
        "crm node standby n1 forever",
        "case x in a) crm -f - << \"é\\",
    ] {
        for (end, _) in line.char_indices() {
            if let Some(applied) = applied(&line[..end]) {
                applied.parse().unwrap();
            }
        }
    }
}
