//! The CIB file of a cluster in any syntax, read together with its related files.

use std::sync::{Arc, OnceLock};

use cib_model::SourceFile;
use cib_model::cib::WellFormed;
use cib_model::input::Translation;
use cib_model::xml::XmlRecovery;
use self_cell::self_cell;

use super::{Analysis, OwnedCluster};
use crate::linter::related::RelatedFiles;
use crate::linter::{Config, Linter};

/// The CIB file of a cluster, with its translation and its related files.
#[derive(Clone)]
pub struct LoadedFile {
    /// The file as the user wrote it.
    pub(crate) source: SourceFile,
    files: Arc<Files>,
    /// `None` if the XML, or that of the translation, is malformed.
    cib: Option<OwnedCluster>,
    /// What can be recovered from a file with malformed XML.
    pub(in crate::linter) recovery: Option<Arc<XmlRecovery>>,
}

/// The texts that the related files borrow from.
struct Texts {
    sources: Vec<SourceFile>,
    /// It depends on the related files, and can add to them.
    translation: OnceLock<Option<Translation>>,
}

struct Related<'t> {
    given: RelatedFiles<'t>,
    /// The given files together with those that the commands write, if they write any.
    completed: Option<RelatedFiles<'t>>,
}

self_cell!(
    struct Files {
        owner: Texts,
        #[covariant]
        dependent: Related,
    }
);

impl LoadedFile {
    /// Reads a CIB. `sources` has the files of its cluster, whose positions the findings refer to.
    pub(crate) fn new(source: &SourceFile, sources: &[SourceFile], config: &Config) -> Self {
        Self::with_translator(source, sources, config, &|related| {
            related.translate(source, config)
        })
    }

    /// Like [`new`](Self::new). `translate` converts the CIB to XML, unless it is XML.
    pub(in crate::linter) fn with_translator(
        source: &SourceFile,
        sources: &[SourceFile],
        config: &Config,
        translate: &dyn Fn(&RelatedFiles<'_>) -> Option<Translation>,
    ) -> Self {
        let texts = Texts {
            sources: sources.to_vec(),
            translation: OnceLock::new(),
        };
        let files = Files::new(texts, |texts| {
            let given = RelatedFiles::read(&texts.sources);
            let translation = texts.translation.get_or_init(|| translate(&given));
            let completed = translation.as_ref().and_then(|it| given.with_generated(it));
            Related { given, completed }
        });

        let mut file = Self {
            source: source.clone(),
            files: Arc::new(files),
            cib: None,
            recovery: None,
        };
        let related = file.related();
        let cib = match file.translation() {
            Some(translation) => OwnedCluster::new(
                translation.source().clone(),
                |xml| translation.parse_xml(xml).map_err(|_| None),
                |parsed| related.cluster(parsed, config),
            ),
            None => OwnedCluster::new(
                source.clone(),
                |xml| WellFormed::read(xml).map(WellFormed::parse).map_err(Some),
                |parsed| related.cluster(parsed, config),
            ),
        };
        match cib {
            Ok(cib) => file.cib = Some(cib),
            Err(recovery) => file.recovery = recovery.map(Arc::new),
        }
        file
    }

    /// Returns the XML file that has the text of an edited copy. This file must be XML too.
    pub(crate) fn with_cib(&self, copy: OwnedCluster) -> Self {
        Self {
            source: copy.cluster().parsed().source.clone(),
            files: Arc::clone(&self.files),
            cib: Some(copy),
            recovery: None,
        }
    }

    /// Returns `None` for XML.
    pub(crate) fn translation(&self) -> Option<&Translation> {
        self.files.borrow_owner().translation.get()?.as_ref()
    }

    /// Returns the related files, without those that the commands in this file write.
    pub(in crate::linter) fn given_files(&self) -> &RelatedFiles<'_> {
        &self.files.borrow_dependent().given
    }

    pub(in crate::linter) fn related(&self) -> &RelatedFiles<'_> {
        let Related { given, completed } = self.files.borrow_dependent();
        completed.as_ref().unwrap_or(given)
    }

    /// Returns `None` if the XML is malformed.
    pub(crate) fn owned_cluster(&self) -> Option<&OwnedCluster> {
        self.cib.as_ref()
    }

    /// Returns the analysis of the CIB, or `None` if the XML is malformed. `linter` must have the settings that read it.
    pub(crate) fn analysis<'a>(&'a self, linter: &'a Linter) -> Option<Analysis<'a>> {
        let cib = self.owned_cluster()?;
        Some(Analysis {
            linter,
            cluster: cib.cluster(),
            related: self.related(),
            cache: &cib.cache,
        })
    }
}
