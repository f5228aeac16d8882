//! `password-in-clear`: a password in plain text

use cib_model::cib::{NvPair, Resource, Scope, SetKind};
use cib_model::{Cluster, facts};
use foldhash::{HashMap, HashMapExt as _};

use crate::finding::{Finding, Subject, describe_scope};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "password-in-clear",
    area: Area::Primitives,
    category: Category::Security,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "The configuration contains a password in plain text",
    why: "Every member of the group `haclient` can read the configuration. It is also on the disks \
          of all nodes, in backups and in every report that is sent to a vendor. With the password \
          of a fence device, an attacker can switch off all nodes.",
    remedy: "Keep the password in a file that only root can read. `cibsecret set RESOURCE NAME \
             VALUE` does that, and leaves `lrm://` in the configuration. Many fence agents also \
             accept `password_script`, a command that prints the password (`cat \
             /root/fence-password`), or a key (`identity_file`).",
    references: &[
        references::FENCING,
        "https://github.com/ClusterLabs/pacemaker/blob/main/tools/cibsecret.in",
    ],
    bad: &[Example::new(
        "The password of a fence device",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_ipmilan">
    <instance_attributes id="i">
      <nvpair id="i-ip" name="ip" value="192.168.1.10"/>
      <nvpair id="i-pw" name="«passwd»" value="swordfish"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "Stored with `cibsecret`",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_ipmilan">
    <instance_attributes id="i">
      <nvpair id="i-ip" name="ip" value="192.168.1.10"/>
      <nvpair id="i-pw" name="passwd" value="lrm://"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster: &Cluster<'_> = cx.cluster;
    // Cache the lookups: a large configuration repeats a few names many times.
    let mut asked = HashMap::new();

    let mut is_secret = |name| *asked.entry(name).or_insert_with(|| facts::is_secret(name));
    for held in cluster.scoped_sets() {
        let is_node = matches!(held.holder, Scope::Node(_) | Scope::Cluster);
        if held.kind != SetKind::Instance || is_node {
            continue;
        }

        for pair in &held.set.pairs {
            let Some(name) = &pair.name else { continue };
            if !may_be_secret(pair, held.holder) || !is_secret(name.as_str()) {
                continue;
            }

            let stores = match held.holder {
                Scope::RscDefaults | Scope::OpDefaults => "store",
                _ => "stores",
            };
            let message = format!(
                "{} {stores} {} in plain text: anyone who can read the configuration can see it",
                describe_scope(held.holder),
                quote_value(name.as_str()),
            );
            let subject = Subject::new(held.holder.tag(), held.holder.id());
            cx.report(
                Finding::new(subject, name.span(), message)
                    .help("store the secret with `cibsecret`, or use a key or `password_script`"),
            );
        }
    }
}

/// Returns whether the value could be a secret, rather than a flag, a small number, a path or a masked value.
fn may_be_secret(pair: &NvPair<'_>, holder: Scope<'_>) -> bool {
    let (Some(name), Some(value)) = (&pair.name, &pair.value) else {
        return false;
    };
    let text = value.as_str();
    let is_hidden = text.starts_with("lrm://") || text.bytes().all(|byte| byte == b'*');
    // The endpoint that issues a token, such as `http://keystone/tokens`. A login or a query can contain a secret.
    let is_endpoint = name.as_str().ends_with("_url") && !text.contains(['@', '?']);
    let is_place = text.starts_with('/') || is_endpoint;
    let is_switch = ["true", "false", "yes", "no", "on", "off"].contains(&text);
    let is_number = text.len() < 4 && text.bytes().all(|byte| byte.is_ascii_digit());
    // A SCSI reservation key is not secret: it can be read from the disk.
    let is_reservation = name.as_str() == "key" && is_storage_fence_device(holder);
    !(is_hidden || is_place || is_switch || is_number || is_reservation)
}

/// Returns whether the scope is a fence device that fences nodes from their storage.
fn is_storage_fence_device(holder: Scope<'_>) -> bool {
    let agent = match holder {
        Scope::Template(template) => &template.kind,
        Scope::Primitive(primitive) | Scope::Resource(Resource::Primitive(primitive)) => {
            &primitive.kind
        }
        _ => &None,
    };
    let agent = agent
        .as_ref()
        .and_then(|agent| facts::fence_agent(agent.as_str()));
    agent.is_some_and(|agent| agent.storage)
}
