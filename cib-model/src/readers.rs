//! The feature `readers`: reads crm and pcs text, scripts, playbooks and guides.
//!
//! A crm or pcs text is translated into an XML document, and a [`Translation`](translation::Translation) maps each span of that document back to
//! the text. Rules therefore see only a CIB, and a new input language needs only a reader. Three conventions make this
//! work:
//!
//! - What the text only implies has no span, and a finding there is dropped.
//! - A section that the text does not have is absent from the document. If a section may be incomplete, the reader records that, and
//!   the rules that need all of it stay silent.
//! - A reader lists the lines that it has read. Every other call of crm or pcs that could change the configuration is reported.
//!
//! | module | job |
//! |---|---|
//! | `document` | splits guides, playbooks and templates into blocks, and records their conditions |
//! | `document/play` | joins the files of a playbook, and fills in its variables unless it has a `doubt` about them |
//! | `shell` | reads commands in the order in which they run |
//! | `calls` | finds the cluster tools behind their wrappers, for the lint and `diff` alike |
//! | `crmsh`, `pcs`, `ansible` | apply the commands or the role to one `store`, and quorum settings to one `corosync_setup` |
//! | `translation` | decides what each result may lack |
//! | `script`, `paste` | for `diff`: apply a script to a CIB in steps, refuse its hazards, and repair pasted text |

mod ansible;
mod calls;
pub(crate) mod comments;
mod corosync_setup;
mod crmsh;
pub(crate) mod document;
mod draft;
mod embedded;
pub(crate) mod other_formats;
pub(crate) mod parts;
pub(crate) mod paste;
mod pcs;
pub(crate) mod script;
pub(crate) mod shell;
mod skipped;
mod store;
pub(crate) mod translation;
mod yaml;

pub(crate) use calls::is_introduction;
#[cfg(feature = "simulation")]
pub(crate) use script::{Cleanup, Environment, MAX_STEPS, Operation, Places, Step};
