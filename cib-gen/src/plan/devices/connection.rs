//! Refuses planned devices that cannot connect. The checks are those of cib-lint.

use cib_model::connection::defects;

use crate::diagnostic::error::{Error, Problem};
use crate::plan::device::Device;

/// Returns an error for the first parameter with which a device is certain to fail.
pub(in crate::plan) fn check_connection_parameters(devices: &[Device]) -> Result<(), Error> {
    for device in devices {
        let parameters: Vec<_> = device
            .parameters
            .iter()
            .filter_map(|it| Some((it.name.as_str(), it.value.as_deref()?)))
            .collect();
        let mut defects = defects(&device.agent, &parameters).into_iter();
        if let Some(defect) = defects.find(|defect| defect.is_fatal) {
            let problem = Problem::Connection {
                device: device.id.clone(),
                parameter: parameters[defect.parameter].0.into(),
                reason: defect.problem,
                help: defect.help,
            };
            return Err(problem.in_spec(None));
        }
    }
    Ok(())
}
