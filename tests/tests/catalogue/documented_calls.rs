//! The calls that the released documentation names only in a sentence or a table, with their types.
//!
//! Users' programs have these calls too: add to this file, but do not change it to follow a rename. `.ci/full api` also
//! builds it outside the workspace, so it uses no test harness.

use std::path::Path;

use cib_gen::{
    Agent, ClusterContext, Encryption, Format, Generated, Guest, Hypervisor, Note, Plan,
    ReviewOptions, Reviewed, Spec, SpecBuilder, generate_reviewed,
};
use cib_lint::compare::{self, DiffGate, DiffReport};
use cib_lint::drill::{self, DrillGate, DrillReport};
use cib_lint::fencing::FencingCheck;
use cib_lint::hazards::ChangeReview;
use cib_lint::{
    Allow, Baseline, Config, Fenceability, Fixed, Gate, Linter, NodeVerdict, Outcome, Project,
    Report, ReportedFinding, Review, ReviewedChange, Safety, Settings, Severity, SourceFile, input,
    render,
};
#[expect(unused_imports, reason = "only the names of these are documented")]
use cib_lint::{export, needs, show, status};
use cib_model::cib::{Edits, Setting};
use cib_model::cluster::{ClusterNode, ClusterResource, FenceDevice, ResolvedPrimitive};
use cib_model::libvirt::LibvirtUri;
use cib_model::{Cib, Cluster, Parsed, Span, Version};
#[expect(unused_imports, reason = "only the names of these are documented")]
use cib_model::{
    analysis, change, connection, corosync, diff, drill as _, facts, host, input as _, plan,
    resolved, schema, secrets, text, value, xml,
};
use cib_rules::Rule;
use serde_json::Value;

const URI: &str = "lxc+ssh://root@192.168.122.1/";
const BASE: &str = r#"<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="5" num_updates="0">
  <configuration>
    <crm_config/>
    <nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes>
    <resources/>
    <constraints/>
  </configuration>
</cib>"#;

/// Returns a cluster of the nodes `a` and `b`, whose only fence device has this host list.
fn fencing(hosts: &str) -> [SourceFile; 1] {
    let text = format!(
        "node 1: a
node 2: b
primitive st stonith:external/libvirt params hostlist=\"{hosts}\" hypervisor_uri=\"{URI}\"
property cib-bootstrap-options: dc-version=2.1.5 cluster-infrastructure=corosync
"
    );
    [SourceFile::new("cib.crm", text)]
}

fn linter() -> Linter {
    Linter::new(Config::standard())
}

fn rules_of(review: &Review) -> Vec<&'static str> {
    let report: &Report = &review.report;
    let id = |finding: &ReportedFinding| finding.rule.id;
    report.findings().map(id).collect()
}

fn json(write: impl FnOnce(&mut Vec<u8>) -> std::io::Result<()>) -> Value {
    let mut out = Vec::new();
    write(&mut out).unwrap();
    serde_json::from_slice(&out).unwrap()
}

#[test]
fn sources_linters_and_results_cross_threads() {
    fn is_shareable<T: Send + Sync + 'static>() {}
    is_shareable::<SourceFile>();
    is_shareable::<Linter>();
    is_shareable::<Review>();
    is_shareable::<ReviewedChange>();
    is_shareable::<Fixed>();
    is_shareable::<FencingCheck>();
    is_shareable::<DiffReport>();
    is_shareable::<DrillReport>();
    is_shareable::<Reviewed>();

    let (linter, files) = (linter(), fencing("a"));
    let review = std::thread::scope(|scope| scope.spawn(|| linter.review(&files)).join());
    assert_eq!(review.unwrap().outcome(Gate::default()), Outcome::Failed);
}

#[test]
fn a_program_assigns_to_config_and_gate() {
    let mut config = Config::default();
    let live = Config::live();
    let rules: &[&'static Rule] = cib_rules::ALL;
    config.pacemaker = "2.1.5".parse::<Version>().ok();
    config.corosync = None::<Version>;
    config.target = None::<Version>;
    config.schema = live.schema;
    config.platform = live.platform;
    config.now = live.now;
    config.profiles = live.profiles;
    config.agents = live.agents;
    config.commands = live.commands;
    config.drill = false;
    config.selected = live.selected;
    config.severities = live.severities;
    config.rules = rules.to_vec();
    config.allows.push(Allow {
        rule: cib_rules::find("node-without-fencing").unwrap(),
        subject: "b".parse().unwrap(),
        reason: "a test machine".to_owned(),
        expires: None,
        place: None,
    });
    let review = Linter::new(config).review(&fencing("a"));
    assert!(!rules_of(&review).contains(&"node-without-fencing"));

    let mut gate = Gate::default();
    gate.fail_on = None::<Severity>;
    gate.strict = false;
    assert_eq!(review.outcome(Gate::default()), Outcome::Failed);
    assert_ne!(review.outcome(gate), Outcome::Failed);
}

#[test]
fn settings_give_a_config_and_a_baseline() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("cib-lint.toml");
    let text = "baseline = \"old.json\"\n[[allow]]\nrule = \"fence-race\"\nsubject = \"gone\"\nreason = \"test\"\n";
    std::fs::write(&path, text).unwrap();

    let settings = Settings::read(&path).unwrap();
    let baseline: Option<&Path> = settings.baseline();
    assert!(baseline.unwrap().ends_with("old.json"));

    let linter = Linter::new(settings.config_with(&[]).unwrap());
    let mut review = linter.review(&fencing("a,b"));
    review.report_unused(&linter, &SourceFile::new("cib-lint.toml", text));
    assert!(rules_of(&review).contains(&"allow-without-effect"));
}

#[test]
fn a_baseline_sets_known_findings_aside() {
    let (linter, files) = (linter(), fencing("a"));
    let saved = json(|out| render::json_review(&linter.review(&files), out)).to_string();
    let baselines = [
        Baseline::read(&files, &linter).unwrap(),
        Baseline::from_json(&saved).unwrap(),
    ];
    for baseline in baselines {
        let mut review = linter.review(&files);
        assert!(rules_of(&review).contains(&"node-without-fencing"));
        baseline.apply(&mut review);
        assert!(!rules_of(&review).contains(&"node-without-fencing"));
    }
}

#[test]
fn a_review_is_written_and_its_outcome_read() {
    let files = fencing("a");
    let review = linter().review(&files);
    let report = json(|out| render::json_review(&review, out));
    assert_eq!(serde_json::to_value(&review).unwrap(), report);

    let outcome = |name: &str| serde_json::from_value::<Outcome>(name.into()).unwrap();
    assert_eq!(
        outcome(report["outcome"].as_str().unwrap()),
        Outcome::Failed
    );
    assert_eq!(
        ["passed", "unknown", "incomplete"].map(outcome),
        [Outcome::Passed, Outcome::Unknown, Outcome::Incomplete]
    );
    let severity: Severity = serde_json::from_value("error".into()).unwrap();
    assert_eq!(severity.name(), "error");

    let fencing_check = &review.core_checks()[0];
    let (nodes, devices): (Vec<&str>, Vec<&str>) = (fencing_check.nodes(), fencing_check.devices());
    assert_eq!((nodes, devices), (vec!["b"], vec![]));

    let mut page = Vec::new();
    let options = render::HtmlOptions::default();
    render::html_review(&review, &files, &options, &mut page).unwrap();
    assert!(page.starts_with(b"<!DOCTYPE html>"));
}

#[test]
fn three_calls_review_a_change() {
    let (old, new, linter) = (fencing("a,b"), fencing("a"), linter());

    let change = ReviewedChange::new(&old, &new, &linter).unwrap();
    assert!(rules_of(&change.review).contains(&"node-without-fencing"));
    let mut summary = Vec::new();
    render::markdown_change(&change, Gate::default(), &mut summary).unwrap();
    assert!(summary.starts_with(b"### cib-lint failed"));

    let report = DiffReport::new(&old, &new, &linter).unwrap();
    assert_eq!(report.outcome(&DiffGate::default()), Outcome::Failed);
    assert_eq!(json(|out| compare::json(&report, out))["outcome"], "failed");

    let review = ChangeReview::new(&old, &new, &linter).unwrap();
    assert!(
        review.hazards[0]
            .message
            .contains("can no longer be fenced")
    );
}

#[test]
fn fencing_and_drill_find_an_unfenced_node() {
    let (files, config) = (fencing("a"), Config::standard());

    let check = FencingCheck::new(&files, &config).unwrap();
    let nodes: &Vec<NodeVerdict> = &check.nodes;
    assert_eq!(check.outcome, Outcome::Failed);
    assert_eq!(nodes[1].verdict, Fenceability::Broken);
    assert_eq!(json(|out| check.write_json(out))["outcome"], "failed");

    let text = format!("{}primitive web systemd:nginx\n", files[0].text());
    let files = [SourceFile::new("cib.crm", text)];
    let report = Project::load(&files, &config, |project| {
        assert!(project.unread.is_empty());
        DrillReport::new(project.cluster)
    });
    let report: DrillReport = report.unwrap().unwrap();
    // The default gate fails only for a service that is down without any failure.
    assert_eq!(report.outcome(DrillGate::default()), Outcome::Passed);
    assert_eq!(report.worst(), drill::Severity::Outage);
}

#[test]
fn a_fix_comes_with_its_effect() {
    let text = r#"<resources><primitive id="f" class="stonith" type="external/libvirt">
      <instance_attributes id="p"><nvpair id="h" name="hostlist" value="a,a"/></instance_attributes>
    </primitive></resources>"#;
    let inputs = input::read(vec![("cib.xml".to_owned(), text.into())]);
    let files: Vec<SourceFile> = inputs.sources;
    let fixed: Fixed = linter()
        .fix_in_cluster(&files[0], &files, Safety::Safe)
        .unwrap();
    assert_eq!(fixed.source.text(), text.replace("a,a", "a"));
    assert_eq!(fixed.effect, cib_lint::FixEffect::Unknown);
    let predicted: Option<cib_lint::Effect> = fixed.predicted_effect;
    assert!(predicted.is_none_or(|effect| effect.actions().is_empty()));
}

#[test]
fn the_options_of_cib_gen_have_equivalents() {
    let base = SourceFile::new("cib.xml", BASE);
    let context = ClusterContext {
        base: Some(&base),
        corosync: None::<&SourceFile>,
        pacemaker: "2.1.5".parse::<Version>().ok(),
    };
    let mut options = ReviewOptions::default();
    options.force = false;
    options.format = Format::Json;

    let spec = Spec::new(URI, ["a", "b"], Encryption::Optional).unwrap();
    let spec: Spec = spec.adopting().pruning();
    let reviewed: Reviewed = generate_reviewed(&spec, &context, options).unwrap();
    assert_eq!(reviewed.safety, cib_gen::Safety::Harmless);
    let plan: Value = serde_json::from_slice(&reviewed.emit().unwrap()).unwrap();
    assert_eq!(plan["devices"][0]["id"], "fence-a");

    let generated: Generated = reviewed.generated;
    let plan: Plan = cib_gen::plan(&spec, &context).unwrap();
    let _: &Vec<Note> = &plan.notes;
    assert_eq!(plan.devices, generated.plan.devices);

    let only_a = Spec::new(URI, ["a"], Encryption::Required).unwrap();
    let warnings = generate_reviewed(&only_a, &context, options)
        .unwrap()
        .warnings();
    let mut rules = warnings.into_iter().flat_map(|warning| warning.rules);
    assert!(rules.any(|rule: String| rule == "node-without-fencing"));

    let error: cib_gen::Error = Spec::new("shh", ["a"], Encryption::Required).unwrap_err();
    let ids: Vec<String> = error.ids();
    assert!(ids[0].starts_with("gen/"));
}

#[test]
fn a_guest_is_added_to_existing_fencing() {
    let spec = Spec::new(URI, ["a", "b"], Encryption::Required).unwrap();
    let reviewed = generate_reviewed(&spec, &ClusterContext::default(), ReviewOptions::default());
    let cib = SourceFile::decode("cib.xml", reviewed.unwrap().emit().unwrap()).unwrap();

    let builder: SpecBuilder = cib_gen::recover(&cib, None).unwrap().spec.to_builder();
    let builder = builder.add_guests(Hypervisor::new(URI, Agent::Libvirt, None), ["c"]);
    let spec = builder.build(Encryption::Required).unwrap();
    let guests: &[Guest] = spec.guests();
    assert_eq!(guests[2].node, "c");
}

#[test]
fn the_model_is_read_and_edited() {
    let text = r#"<configuration><nodes><node id="1" uname="a"/></nodes><resources>
      <primitive id="st" class="stonith" type="fence_xvm">
        <meta_attributes id="m"><nvpair id="p" name="priority" value="1"/></meta_attributes>
      </primitive>
    </resources></configuration>"#;
    let source = SourceFile::new("cib.xml", text);
    let parsed: Parsed<'_> = cib_model::parse(&source).unwrap();
    let cib: &Cib<'_> = &parsed.cib;
    let cluster = Cluster::new(&parsed, None::<Version>);

    let node: &ClusterNode<'_> = cluster.node("a").unwrap();
    let span: Span = node.span;
    assert_eq!(source.slice(span), "a");
    let device: &FenceDevice<'_> = &cluster.fence_devices()[0];
    let primitive: &ResolvedPrimitive<'_> = &cluster.primitives()[0];
    let resource: &ClusterResource<'_> = cluster.resource("st").unwrap();
    let priority: Setting<'_> = cluster.meta(primitive, "priority").unwrap();
    assert_eq!(device.id(), resource.id());

    let mut edits = Edits::new(&source, cib);
    edits.set(priority.value, "2");
    let edited: String = edits.apply().unwrap();
    assert_eq!(edited, text.replace(r#"value="1""#, r#"value="2""#));

    assert!(LibvirtUri::parse("qemu+shh://kvm1/sytem").is_ok());
    assert!(LibvirtUri::parse("kvm1").is_err());
}

#[test]
fn the_queries_have_their_documented_types() {
    use cib_model::cluster::{ClusterConstraint, Targets};
    use cib_model::value::Score;

    let text = format!("{}location ban st -inf: a\n", fencing("a")[0].text());
    let files = [SourceFile::new("cib.crm", text)];
    let queried = Project::load(&files, &Config::standard(), |project| {
        let cluster: &Cluster<'_> = project.cluster;
        let node: &ClusterNode<'_> = cluster.node("a").unwrap();
        let primitive: &ResolvedPrimitive<'_> = cluster.primitive("st").unwrap();
        let container: Option<&ClusterResource<'_>> =
            cluster.container_of(cluster.resource("st").unwrap());
        assert!(container.is_none());
        assert!(cluster.knows_options() && cluster.knows_parameters(primitive));
        assert_eq!(cluster.fencing_enabled(), Some(true));

        let settings: &[Setting<'_>] = primitive.parameters();
        assert_eq!(settings[0].name, "hostlist");
        let unset: [Option<Setting<'_>>; 2] = [
            cluster.option("no-quorum-policy"),
            cluster.node_attribute(node, "site"),
        ];
        assert!(unset.iter().all(Option::is_none));

        let device: &FenceDevice<'_> = cluster.fence_device("st").unwrap();
        assert_eq!(device.agent(), "external/libvirt");
        assert_eq!(device.parameters().len(), 2);
        assert_eq!(
            device.parameter("hostlist").unwrap().known_value(),
            Some("a")
        );
        assert!(matches!(device.targets(), Targets::Known(_)));
        assert_eq!(device.can_fence("b"), Some(false));

        let lists: [Option<Vec<ClusterConstraint<'_>>>; 4] = [
            cluster.locations(),
            cluster.colocations(),
            cluster.orders(),
            cluster.tickets(),
        ];
        assert_eq!(lists.map(|list| list.unwrap().len()), [1, 0, 0, 0]);
        let score: Score = cluster.constraints().unwrap()[0].score().unwrap();
        assert_eq!((score.is_ban(), score.number()), (true, -1_000_000));
    });
    queried.unwrap();
}
