//! Suggests the intended name for an unknown cluster option or meta-attribute.

use crate::cluster::{Cluster, ClusterResource};
use crate::facts::{self, ClusterOption, MetaAttribute, MetaKind};
use crate::text::suggest;

/// # Misspelt names
impl Cluster<'_> {
    /// Suggests the cluster option for a name that no release reads: one with a small edit distance, or the only one
    /// that contains the name.
    pub fn suggest_option(&self, name: &str) -> Option<&'static ClusterOption> {
        let is_known = facts::cluster_option(name).is_some();
        if is_known || facts::retired_option(name, "").is_some() {
            return None;
        }

        // Never suggest a removed option.
        let is_gone = |name: &str| {
            facts::retired_option(name, "").is_some_and(|retired| retired.removed.is_some())
        };
        let known = || {
            let options = facts::cluster_options().iter();
            options.filter(|option| {
                let is_read = self.known_option(option.name).is_some();
                is_read && !option.by_cluster && !is_gone(option.name)
            })
        };
        let dashed = normalize_name(name);
        let near = suggest(&dashed, known().map(|option| option.name));
        near.and_then(|near| self.known_option(near)).or_else(|| {
            let mut longer = known().filter(|option| is_word_sequence_in(&dashed, option.name));
            longer.next().filter(|_| longer.next().is_none())
        })
    }

    /// Returns whether an option is set in a way that Pacemaker ignores: with an invalid value, or under a misspelled
    /// name.
    pub fn has_invalid_or_misspelled_option(&self, name: &str) -> bool {
        let option = facts::cluster_option(name);
        let value = self.option(name).map(|setting| setting.value.as_str());
        let is_unreadable = option
            .zip(value)
            .is_some_and(|(option, value)| option.read(value, self.version).is_none());
        let pairs = self.cib.property_sets().flat_map(|set| &set.pairs);
        let mut names = pairs.filter_map(|pair| pair.name.as_ref());
        is_unreadable
            || names.any(|written| {
                let meant = self.suggest_option(written.as_str());
                meant.is_some_and(|meant| meant.name == name)
            })
    }

    /// Suggests the meta-attribute for an unknown name. Returns `None` if the name is valid as a meta-attribute,
    /// operation option or cluster option.
    pub fn suggest_meta_attribute(&self, name: &str) -> Option<&'static MetaAttribute> {
        if facts::meta_attribute(name).is_some()
            || facts::is_option_of_operations(name)
            || facts::cluster_option(name).is_some()
        {
            return None;
        }
        let known = facts::meta_attributes()
            .iter()
            .filter(|meta| !meta.by_cluster && meta.is_read_by(self.version));
        let closest = || suggest(&name.replace('_', "-"), known.map(|meta| meta.name));
        facts::meta_attribute(facts::former_meta_attribute(name).or_else(closest)?)
    }

    /// Returns whether one of a resource's own meta-attributes is probably a misspelling of `name`.
    pub fn misspells_meta(&self, of: &ClusterResource<'_>, name: &str) -> bool {
        let pairs = of.meta_attributes().iter().flat_map(|set| &set.pairs);
        let mut names = pairs.filter_map(|pair| pair.name.as_ref());
        names.any(|written| {
            let meant = self.suggest_meta_attribute(written.as_str());
            meant.is_some_and(|meant| meant.name == name)
        })
    }

    /// Suggests the resource default that was intended by an unknown name among the cluster options.
    ///
    /// The name must equal a meta-attribute, or be part of exactly one, and must not resemble a cluster option.
    pub fn suggest_resource_default(&self, name: &str) -> Option<&'static MetaAttribute> {
        let is_option = facts::cluster_option(name).is_some();
        if is_option || facts::retired_option(name, "").is_some() {
            return None;
        }
        let dashed = normalize_name(name);
        let metas = || {
            let metas = facts::meta_attributes().iter();
            let read = metas.filter(|meta| meta.is_read_by(self.version));
            read.filter(|meta| meta.kinds.contains(&MetaKind::Defaults))
        };
        let whole = metas().find(|meta| meta.name == dashed);
        let meant = whole.or_else(|| {
            let mut longer = metas().filter(|meta| is_word_sequence_in(&dashed, meta.name));
            longer.next().filter(|_| longer.next().is_none())
        });
        // `maintenance` is a meta-attribute, but here it more likely means `maintenance-mode`.
        meant.filter(|_| self.suggest_option(name).is_none())
    }
}

/// Converts a name to Pacemaker's style: lowercase, with hyphens instead of underscores.
fn normalize_name(name: &str) -> String {
    name.to_ascii_lowercase().replace('_', "-")
}

/// Returns whether `name` is a sequence of whole words in the hyphenated name `of`, and is long enough to be
/// distinctive.
fn is_word_sequence_in(name: &str, of: &str) -> bool {
    const SHORTEST: usize = 8;
    name.len() >= SHORTEST && format!("-{of}-").contains(&format!("-{name}-"))
}

#[cfg(test)]
mod tests {
    use crate::cib::parse;
    use crate::cluster::Cluster;
    use crate::text::SourceFile;
    use crate::value::Version;

    #[test]
    fn suggests_similar_names() {
        let source = SourceFile::new("cib.xml", "<crm_config/>");
        let parsed = parse(&source).unwrap();
        let cluster = Cluster::new(&parsed, Some(Version::new(2, 1, 5)));
        let option = |name| cluster.suggest_option(name).map(|option| option.name);
        assert_eq!(option("no_quorum-policy"), Some("no-quorum-policy"));
        assert_eq!(option("Stonith-Enable"), Some("stonith-enabled"));
        assert_eq!(option("maintenance"), Some("maintenance-mode"));
        assert_eq!(option("transition-idle-timeout"), None);
        assert_eq!(option("fencing-enabled"), None);
        assert_eq!(option("hana_prd_glob_sync_state"), None);
        let default = |name| cluster.suggest_resource_default(name).map(|meta| meta.name);
        assert_eq!(default("resource_stickiness"), Some("resource-stickiness"));
        assert_eq!(default("stickiness"), Some("resource-stickiness"));
        assert_eq!(default("maintenance"), None);
        assert_eq!(default("hana_prd_roles"), None);
    }
}
