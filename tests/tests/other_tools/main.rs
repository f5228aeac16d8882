//! Compares cib-lint with crmsh, pcs and other tools.

mod accuracy_page;
mod coverage;
mod crm_text;
mod crmsh;
mod drbdadm;
mod forms;
mod mistakes;
mod pasted;
mod pcs_text;
mod rejections;
mod same_cluster;
mod scripts;
mod shown;
mod typography;
