//! Sets a parameter of one resource, and verifies that no other resource changes.

use super::apply::{new_element, valid_id};
use super::{Change, ChangeTarget, Commands};
use crate::cib::parse;
use crate::cluster::Cluster;
use crate::text::{Edit, Language, SourceFile, apply_edits, quote_value};
use crate::xml::XmlError;

/// The reason why [`set_parameter`] has no result.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum ParameterError {
    /// The source is not well-formed XML.
    #[error(transparent)]
    Xml(#[from] XmlError),
    /// No primitive has this id.
    #[error("there is no primitive {}", quote_value(.0))]
    NoPrimitive(String),
    /// A rule decides the parameter with this name, and one value would replace all its cases.
    #[error("a rule decides the parameter {}", quote_value(.0))]
    Conditional(String),
    /// The parameter with this name is in a shared set with the highest score, or XML cannot express the value.
    #[error("the parameter {} cannot get this value for this resource alone", quote_value(.0))]
    Ineffective(String),
}

/// Returns a copy of a CIB in which one primitive has this value for a parameter, whether that was set, inherited or absent.
///
/// A template, and a set that other resources refer to, stay as they are. So do the encoding and the version of the CIB.
///
/// ```
/// use cib_model::SourceFile;
/// use cib_model::change::set_parameter;
///
/// let old = SourceFile::new("cib.xml", r#"<resources><primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"/></resources>"#);
/// let new = set_parameter(&old, "vip", "ip", "192.0.2.10")?;
/// assert!(new.text().contains(r#"name="ip" value="192.0.2.10""#));
/// # Ok::<(), cib_model::change::ParameterError>(())
/// ```
pub fn set_parameter(
    source: &SourceFile,
    resource: &str,
    name: &str,
    value: &str,
) -> Result<SourceFile, ParameterError> {
    let parsed = parse(source)?;
    let cluster = Cluster::new(&parsed, None);
    let mut primitives = cluster.primitives().iter().enumerate();
    let Some((index, primitive)) = primitives.find(|(_, primitive)| primitive.id() == resource)
    else {
        return Err(ParameterError::NoPrimitive(resource.to_owned()));
    };
    if primitive
        .parameter(name)
        .is_some_and(|setting| setting.conditional)
    {
        return Err(ParameterError::Conditional(name.to_owned()));
    }

    let mut expected = values(&cluster, name);
    expected[index] = vec![value.to_owned()];
    let verified = |edits: Vec<Edit>| {
        let copy = source.with_text(apply_edits(source.text(), &edits));
        let is_right =
            parse(&copy).is_ok_and(|parsed| values(&Cluster::new(&parsed, None), name) == expected);
        is_right.then_some(copy)
    };

    let plain = match primitive.parameter(name) {
        Some(own) if primitive.primitive.place.whole.contains(own.value.span()) => {
            let mut edits = cluster.edits();
            edits.set(own.value, value);
            Some(edits.finish())
        }
        _ => {
            let change = Change::set(ChangeTarget::Parameters(resource.to_owned()), name, value);
            Commands::new(&cluster, Language::Xml).edits_for(&[change])
        }
    };
    if let Some(copy) = plain.and_then(verified) {
        return Ok(copy);
    }

    // The present value is shared, or has a score. A set of its own outranks it.
    let id = cluster.free_id(&valid_id(&format!("{resource}-own-{name}")));
    let pair = new_element(
        "nvpair",
        &cluster.free_id(&format!("{id}-value")),
        &[("name", name), ("value", value)],
        &[],
    );
    let mut edits = cluster.edits();
    edits.append(
        primitive.primitive.place,
        new_element(
            "instance_attributes",
            &id,
            &[("score", "INFINITY")],
            &[pair],
        ),
    );
    verified(edits.finish()).ok_or_else(|| ParameterError::Ineffective(name.to_owned()))
}

/// Returns the values that a parameter can have, for each primitive.
fn values(cluster: &Cluster<'_>, name: &str) -> Vec<Vec<String>> {
    let of_primitive = |primitive| {
        let settings = cluster.possible_parameters(primitive, name).into_iter();
        settings
            .map(|setting| setting.value.as_str().to_owned())
            .collect()
    };
    cluster.primitives().iter().map(of_primitive).collect()
}
