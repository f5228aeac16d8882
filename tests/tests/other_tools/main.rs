//! Compares cib-lint with crmsh, pcs and other tools.

mod coverage;
mod crm_text;
mod crmsh;
mod drbdadm;
mod mistakes;
mod pasted;
mod pcs_text;
mod scripts;
mod shown;
