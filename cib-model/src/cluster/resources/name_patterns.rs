//! Builds the names of what an agent provides, needs or sets from the values of its parameters.

use crate::cib::Setting;
use crate::cluster::ResolvedPrimitive;
use crate::facts::Piece;

impl<'c> ResolvedPrimitive<'c> {
    /// Substitutes the primitive's parameter values into a name pattern. A parameter with a list of words yields one name
    /// per word.
    ///
    /// Each name comes with the setting of the pattern's first parameter, as its location. Returns no names if a
    /// parameter is unset or its value is uncertain.
    pub(crate) fn expand_name_pattern(
        &self,
        pieces: &[Piece],
    ) -> Vec<(String, Option<Setting<'c>>)> {
        let mut texts = vec![(String::new(), None)];
        for piece in pieces {
            let setting = piece
                .parameter()
                .and_then(|name| self.unconditional_parameter(name));
            let parts = match (piece, setting) {
                (Piece::Text(text), _) => vec![*text],
                (Piece::OrElse(name, otherwise), None) => {
                    if self.parameter(name).is_some() {
                        return Vec::new();
                    }
                    vec![*otherwise]
                }
                (_, Some(setting)) => extract_parts(piece, setting.value.as_str()),
                (_, None) => return Vec::new(),
            };

            let mut longer = Vec::with_capacity(texts.len() * parts.len());
            for (text, named) in &texts {
                let all = parts.iter();
                longer.extend(all.map(|part| ([text.as_str(), *part].concat(), named.or(setting))));
            }
            texts = longer;
        }
        texts
    }

    /// Returns a parameter if its value is unconditional, not hidden and not empty.
    pub(crate) fn unconditional_parameter(&self, name: &str) -> Option<Setting<'c>> {
        let setting = self.parameter(name)?;
        let is_known = !setting.conditional && !setting.is_hidden();
        (is_known && !setting.value.as_str().is_empty()).then_some(setting)
    }
}

/// Extracts the parts of a parameter value that a template piece uses.
fn extract_parts<'t>(piece: &Piece, value: &'t str) -> Vec<&'t str> {
    match piece {
        Piece::Part(_, part) => value.split('_').nth(*part).into_iter().collect(),
        Piece::EachOf(_) => value
            .split([',', ' '])
            .filter(|it| !it.is_empty())
            .collect(),
        Piece::Text(_) | Piece::Parameter(_) | Piece::OrElse(..) => vec![value],
    }
}
