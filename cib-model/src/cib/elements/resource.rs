//! Resource elements: primitives, templates, groups, clones, bundles and their operations.

use crate::cib::element::{choice, elements};
use crate::cib::elements::nvset::AttributeSet;
use crate::value::{Boolean, Id, IdRef, Integer, Role, Text};

elements! {
    /// The `<resources>` section: all resources and templates.
    Resources {
        attributes {}
        children {
            templates: many Template = "template",
            /// The resources at the top level.
            items: any Resource,
        }
    }

    /// A primitive: a single resource managed by an agent. With the class `stonith` it is a fence device.
    Primitive {
        attributes {
            id: Id = "id",
            class: Text = "class",
            provider: Text = "provider",
            kind: Text = "type",
            /// The id of the [`Template`] from which the primitive inherits its settings.
            template: IdRef = "template",
            description: Text = "description",
        }
        children {
            meta_attributes: many AttributeSet = "meta_attributes",
            instance_attributes: many AttributeSet = "instance_attributes",
            utilization: many AttributeSet = "utilization",
            operations: many Operations = "operations",
        }
    }

    /// A resource template: settings that several primitives share.
    Template {
        attributes {
            id: Id = "id",
            class: Text = "class",
            provider: Text = "provider",
            kind: Text = "type",
            description: Text = "description",
        }
        children {
            meta_attributes: many AttributeSet = "meta_attributes",
            instance_attributes: many AttributeSet = "instance_attributes",
            utilization: many AttributeSet = "utilization",
            operations: many Operations = "operations",
        }
    }

    /// A group: primitives that run on the same node and start in order.
    Group {
        attributes {
            id: Id = "id",
            description: Text = "description",
        }
        children {
            meta_attributes: many AttributeSet = "meta_attributes",
            instance_attributes: many AttributeSet = "instance_attributes",
            primitives: many Primitive = "primitive",
        }
    }

    /// A clone: a primitive or group that runs on several nodes. `<master>` is the legacy form of a promotable clone.
    CloneResource {
        attributes {
            id: Id = "id",
            description: Text = "description",
        }
        children {
            meta_attributes: many AttributeSet = "meta_attributes",
            instance_attributes: many AttributeSet = "instance_attributes",
            groups: many Group = "group",
            primitives: many Primitive = "primitive",
        }
    }

    /// A bundle: a container with its network and storage, and optionally a primitive that runs inside it.
    Bundle {
        attributes {
            id: Id = "id",
            description: Text = "description",
        }
        children {
            meta_attributes: many AttributeSet = "meta_attributes",
            instance_attributes: many AttributeSet = "instance_attributes",
            docker: one Container = "docker",
            podman: one Container = "podman",
            rkt: one Container = "rkt",
            network: one Network = "network",
            storage: one Storage = "storage",
            primitive: one Primitive = "primitive",
        }
    }

    /// The container settings of a bundle: `<docker>`, `<podman>` or `<rkt>`.
    Container {
        attributes {
            image: Text = "image",
            replicas: Integer = "replicas",
            replicas_per_host: Integer = "replicas-per-host",
            promoted_max: Integer = "promoted-max",
            /// The old name of `promoted-max`.
            masters: Integer = "masters",
            run_command: Text = "run-command",
            network: Text = "network",
            options: Text = "options",
        }
        children {}
    }

    /// A bundle's addresses and ports.
    Network {
        attributes {
            ip_range_start: Text = "ip-range-start",
            host_interface: Text = "host-interface",
            host_netmask: Integer = "host-netmask",
            control_port: Integer = "control-port",
            add_host: Boolean = "add-host",
        }
        children {
            port_mappings: many PortMapping = "port-mapping",
        }
    }

    /// A port that is forwarded to a bundle's container.
    PortMapping {
        attributes {
            id: Id = "id",
            port: Integer = "port",
            internal_port: Integer = "internal-port",
            range: Text = "range",
        }
        children {}
    }

    /// The `<storage>` element of a bundle.
    Storage {
        attributes {}
        children {
            storage_mappings: many StorageMapping = "storage-mapping",
        }
    }

    /// A host directory that is mounted in a bundle's container.
    StorageMapping {
        attributes {
            id: Id = "id",
            source_dir: Text = "source-dir",
            source_dir_root: Text = "source-dir-root",
            target_dir: Text = "target-dir",
            options: Text = "options",
        }
        children {}
    }

    /// The `<operations>` list of a primitive or template.
    Operations {
        attributes {
            id: Id = "id",
            id_ref: IdRef = "id-ref",
        }
        children {
            operations: many Operation = "op",
        }
    }

    /// An `<op>`: the settings of an action such as `start` or `monitor`.
    Operation {
        attributes {
            id: Id = "id",
            name: Text = "name",
            interval: crate::value::Duration = "interval",
            timeout: crate::value::Timeout = "timeout",
            role: Role = "role",
            on_fail: Text = "on-fail",
            enabled: Boolean = "enabled",
            start_delay: crate::value::Timeout = "start-delay",
            interval_origin: Text = "interval-origin",
            record_pending: Boolean = "record-pending",
            requires: Text = "requires",
            description: Text = "description",
        }
        children {
            meta_attributes: many AttributeSet = "meta_attributes",
            instance_attributes: many AttributeSet = "instance_attributes",
        }
    }
}

choice! {
    /// A top-level resource of any kind.
    Resource {
        Primitive(Primitive) = "primitive",
        Group(Group) = "group",
        Clone(CloneResource) = "clone",
        Master(CloneResource) = "master",
        Bundle(Bundle) = "bundle",
    }
}
