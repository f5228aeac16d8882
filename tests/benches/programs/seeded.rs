//! Generates a realistic cluster from a seed: databases, replicated services, cloned web servers and remote nodes.

use cib_tests::random::Random;

pub(crate) const NODES: [&str; 4] = ["n1", "n2", "n3", "n4"];
pub(crate) const HYPERVISOR: &str = "qemu+ssh://root@192.0.2.250/system";

/// The kind of cluster to generate.
#[derive(Clone, Copy)]
pub(crate) struct Variant {
    pub(crate) services: usize,
    /// Whether a fence device and about every fifth service have a mistake.
    pub(crate) is_broken: bool,
    /// Whether every twentieth service runs on its own remote node.
    pub(crate) has_remote_nodes: bool,
}

impl Variant {
    /// Returns the CIB, whose nodes are online and idle.
    pub(crate) fn cib(self, seed: u64) -> String {
        let mut cluster = self.with_services(seed);
        for node in NODES {
            cluster.add_fence_device(node, self.is_broken && node == NODES[1]);
        }
        cluster.into_cib(&NODES.map(str::to_owned))
    }

    /// Like [`Self::cib`], with these cluster nodes and without their fence devices. They must include [`NODES`].
    pub(crate) fn unfenced_cib(self, seed: u64, nodes: &[String]) -> String {
        self.with_services(seed).into_cib(nodes)
    }

    fn with_services(self, seed: u64) -> Cluster {
        let mut random = Random::new(seed);
        let mut cluster = Cluster::default();
        for number in 0..self.services {
            let is_wrong = random.once_in(5) && self.is_broken;
            let home = *random.pick(&NODES);
            match random.below(3) {
                _ if self.has_remote_nodes && number % 20 == 5 => {
                    cluster.add_remote_service(number);
                }
                0 => cluster.add_database(number, home, is_wrong),
                1 => cluster.add_replicated_service(number, is_wrong),
                _ => cluster.add_web_server(number, home, is_wrong),
            }
        }
        cluster
    }
}

#[derive(Default)]
struct Cluster {
    resources: Vec<String>,
    constraints: Vec<String>,
    /// The primitives that need promotion scores.
    promotable: Vec<String>,
}

impl Cluster {
    /// The mistake is a misspelt parameter.
    fn add_database(&mut self, number: usize, home: &str, is_wrong: bool) {
        let directory = format!("/srv/db{number}");
        let mount = [
            ("device", &*format!("/dev/disk/by-label/db{number}")),
            ("directory", &directory),
            (if is_wrong { "fs_type" } else { "fstype" }, "xfs"),
        ];
        let mount = primitive(&format!("fs{number}"), "Filesystem", &mount);
        let server = [
            ("pgdata", &*format!("{directory}/data")),
            ("pgport", &(5000 + number).to_string()),
        ];
        let server = primitive(&format!("db{number}"), "pgsql", &server);
        let address = address(number);
        self.resources.push(format!(
            r#"<group id="s{number}">{mount}{server}{address}</group>"#
        ));
        self.add_location(&format!("home{number}"), &format!("s{number}"), home, "50");
    }

    /// The mistake is an address that follows any instance, instead of the promoted one.
    fn add_replicated_service(&mut self, number: usize, is_wrong: bool) {
        let id = format!("state{number}");
        let meta = [("promotable", "true"), ("interleave", "true")];
        let meta = set("meta_attributes", &format!("s{number}-meta"), &meta);
        self.resources.push(format!(
            r#"<clone id="s{number}">{meta}<primitive id="{id}" class="ocf" provider="pacemaker" type="Stateful"><operations>
<op id="{id}-promoted" name="monitor" interval="10s" timeout="60s" role="Promoted"/>
<op id="{id}-unpromoted" name="monitor" interval="11s" timeout="60s" role="Unpromoted"/>
</operations></primitive></clone>"#
        ));
        self.promotable.push(id);
        self.add_address_of(
            number,
            if is_wrong { "Started" } else { "Promoted" },
            "promote",
        );
    }

    /// The mistake is a constraint that a manual move has left.
    fn add_web_server(&mut self, number: usize, home: &str, is_wrong: bool) {
        let meta = set(
            "meta_attributes",
            &format!("s{number}-meta"),
            &[("interleave", "true")],
        );
        let server = unit(&format!("web{number}"));
        self.resources
            .push(format!(r#"<clone id="s{number}">{meta}{server}</clone>"#));
        self.add_address_of(number, "Started", "start");
        if is_wrong {
            self.add_location(
                &format!("cli-prefer-ip{number}"),
                &format!("ip{number}"),
                home,
                "INFINITY",
            );
        }
    }

    fn add_remote_service(&mut self, number: usize) {
        let (node, job) = (format!("remote{number}"), format!("job{number}"));
        let server = [("server", &*format!("{node}.example.org"))];
        let connection = primitive(&node, "remote", &server).replace("heartbeat", "pacemaker");
        self.resources.extend([connection, unit(&job)]);
        self.add_location(&format!("home{number}"), &job, &node, "50");
        self.add_fence_device(&node, false);
    }

    /// The mistake is a device that can run on its own target.
    fn add_fence_device(&mut self, node: &str, is_wrong: bool) {
        let id = format!("fence-{node}");
        let parameters = [("hostlist", node), ("hypervisor_uri", HYPERVISOR)];
        let agent = r#"class="stonith" type="external/libvirt""#;
        self.resources.push(with_agent(&id, agent, &parameters));
        if !is_wrong {
            self.add_location(&format!("ban-{id}"), &id, node, "-INFINITY");
        }
    }

    /// Adds an address that needs an instance of a clone in this role, after this action.
    fn add_address_of(&mut self, number: usize, role: &str, action: &str) {
        self.resources.push(address(number));
        self.constraints.push(format!(
            r#"<rsc_colocation id="with{number}" rsc="ip{number}" with-rsc="s{number}" with-rsc-role="{role}" score="INFINITY"/>
<rsc_order id="after{number}" first="s{number}" first-action="{action}" then="ip{number}" then-action="start"/>"#
        ));
    }

    fn add_location(&mut self, id: &str, resource: &str, node: &str, score: &str) {
        let location =
            format!(r#"<rsc_location id="{id}" rsc="{resource}" node="{node}" score="{score}"/>"#);
        self.constraints.push(location);
    }

    fn into_cib(self, members: &[String]) -> String {
        let names: Vec<_> = self
            .promotable
            .iter()
            .map(|id| format!("master-{id}"))
            .collect();
        let (mut nodes, mut states) = (Vec::new(), Vec::new());
        for (id, node) in (1..).zip(members) {
            let score = if id == 1 { "10" } else { "5" };
            let scores: Vec<_> = names.iter().map(|name| (name.as_str(), score)).collect();
            let scores = set("instance_attributes", &format!("status-{id}"), &scores);
            nodes.push(format!(r#"<node id="{id}" uname="{node}"/>"#));
            states.push(format!(
                r#"<node_state id="{id}" uname="{node}" in_ccm="true" crmd="online" join="member" expected="member">
<transient_attributes id="{id}">{scores}</transient_attributes></node_state>"#
            ));
        }

        let options = [
            ("dc-version", "2.1.5"),
            ("cluster-infrastructure", "corosync"),
        ];
        let options = set("cluster_property_set", "cib-bootstrap-options", &options);
        let defaults = [("resource-stickiness", "100"), ("migration-threshold", "3")];
        let defaults = set("meta_attributes", "rsc-options", &defaults);
        let [nodes, resources, constraints, states] =
            [nodes, self.resources, self.constraints, states].map(|lines| lines.join("\n"));
        format!(
            r#"<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1" dc-uuid="1"><configuration>
<crm_config>{options}</crm_config>
<nodes>{nodes}</nodes>
<resources>{resources}</resources>
<constraints>{constraints}</constraints>
<rsc_defaults>{defaults}</rsc_defaults></configuration>
<status>{states}</status></cib>
"#
        )
    }
}

fn address(number: usize) -> String {
    let ip = format!("198.18.{}.{}", number / 200, number % 200 + 1);
    primitive(
        &format!("ip{number}"),
        "IPaddr2",
        &[("ip", &ip), ("cidr_netmask", "15")],
    )
}

fn unit(id: &str) -> String {
    with_agent(id, &format!(r#"class="systemd" type="{id}""#), &[])
}

fn primitive(id: &str, agent: &str, parameters: &[(&str, &str)]) -> String {
    with_agent(
        id,
        &format!(r#"class="ocf" provider="heartbeat" type="{agent}""#),
        parameters,
    )
}

fn with_agent(id: &str, agent: &str, parameters: &[(&str, &str)]) -> String {
    let parameters = set("instance_attributes", &format!("{id}-params"), parameters);
    let operations =
        [("monitor", "30s"), ("start", "0s"), ("stop", "0s")].map(|(name, interval)| {
            format!(r#"<op id="{id}-{name}" name="{name}" interval="{interval}" timeout="120s"/>"#)
        });
    let operations = operations.join("\n");
    format!(
        "<primitive id=\"{id}\" {agent}>\n{parameters}<operations>\n{operations}\n</operations></primitive>\n"
    )
}

/// Returns a set of name-value pairs, or nothing if there are none.
fn set(tag: &str, id: &str, pairs: &[(&str, &str)]) -> String {
    if pairs.is_empty() {
        return String::new();
    }
    let pairs = pairs.iter().map(|(name, value)| {
        format!(r#"<nvpair id="{id}-{name}" name="{name}" value="{value}"/>"#)
    });
    format!(
        "<{tag} id=\"{id}\">\n{}\n</{tag}>\n",
        pairs.collect::<Vec<_>>().join("\n")
    )
}
