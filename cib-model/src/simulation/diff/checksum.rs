//! A checksum of the effective settings, with which a plan recognizes the configuration that it was written for.

use md5::{Digest as _, Md5};

use super::state::StateFilter;
use super::{ObjectKind, PropertyKind};
use crate::cib::Parsed;
use crate::cluster::Cluster;
use crate::cluster::objects::Object;

/// Change this whenever the checksum covers something else. All checksums then differ, so that an older plan stops before
/// its first step, and not between two.
const VERSION: &str = "2";

/// Returns a checksum that depends neither on the form of a configuration nor on the state in it, such as
/// `8c1f07d2a95b34e6-4f`. `ignored` is as in [`DiffOptions`](super::DiffOptions).
///
/// The last two digits cover the secrets: more would help to guess them. They are missing if a secret is masked.
pub fn checksum(parsed: &Parsed<'_>, ignored: &[String]) -> String {
    let cluster = Cluster::new(parsed, None);
    checksum_of_objects(&cluster, cluster.objects(), ignored)
}

/// Like [`checksum`], with the objects that a comparison has collected.
pub(crate) fn checksum_of_cluster(cluster: &Cluster<'_>, ignored: &[String]) -> String {
    // A checksum must not depend on the settings of a run.
    let plain = Cluster::new(cluster.parsed(), None);
    checksum_of_objects(&plain, plain.objects_shared_with(cluster), ignored)
}

fn checksum_of_objects(cluster: &Cluster<'_>, objects: &[Object], ignored: &[String]) -> String {
    let state = StateFilter::new(cluster, ignored);
    let mut settings = vec![VERSION.to_owned()];
    let mut secrets = Vec::new();
    let mut is_masked = false;
    for object in objects {
        let kind = object.kind;
        let id = &object.id;
        for ((property, name), value) in &object.properties {
            // Pacemaker adds the entry of a remote node by itself, and only XML shows the attributes of `cib`.
            let is_state = (matches!(kind, ObjectKind::Node | ObjectKind::Options)
                && *property == PropertyKind::Definition)
                || state.has_object(kind, id)
                || state.has_value(kind, id, *property, name)
                || (kind != ObjectKind::Options && state.supplies(kind, id, *property, name));
            if is_state || value.is_default {
                continue;
            }

            let key = format!("{}\0{id}\0{property:?}\0{name}", kind.name());
            let line = format!("{key}\0{}", value.text);
            is_masked |= value.is_masked;
            if value.is_secret() {
                secrets.push(line);
                settings.push(key);
            } else {
                settings.push(line);
            }
        }
    }

    let sum = format!("{:016x}", digest(settings) >> 64);
    if is_masked {
        sum
    } else {
        format!("{sum}-{:02x}", digest(secrets) & 0xff)
    }
}

fn digest(mut lines: Vec<String>) -> u128 {
    lines.sort_unstable();
    u128::from_be_bytes(Md5::digest(lines.join("\0\0")).into())
}
