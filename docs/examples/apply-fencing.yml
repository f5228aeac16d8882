# Applies the specification `fencing_spec`, a file on the node, to the running cluster.
# Any warning stops the play, unless the list `fencing_accepted` has its ids.
- name: Apply the fencing
  run_once: true
  vars:
    plan: "{{ fencing_plan.stdout | from_json }}"
    warnings: "{{ plan.notes | selectattr('severity', 'eq', 'warning') | list }}"
    ids: "{{ warnings | map(attribute='rules') | flatten }}"
    unaccepted: "{{ ids | difference(fencing_accepted | default([])) }}"
  block:
    - name: Plan the fencing
      ansible.builtin.command:
        argv: [cib-gen, --live, --format, json, "{{ fencing_spec }}"]
      register: fencing_plan
      check_mode: false
      changed_when:
        - ansible_check_mode and fencing_plan.rc == 0
        - (fencing_plan.stdout | from_json).changes | length > 0

    - name: Stop at a warning
      ansible.builtin.fail:
        msg: { unaccepted: "{{ unaccepted }}", warnings: "{{ warnings }}" }
      when: unaccepted | length > 0

    - name: Patch the CIB
      ansible.builtin.shell:
        cmd: set -o pipefail; cib-gen --live --format patch {{ fencing_spec | quote }} | cibadmin --patch --xml-pipe
        executable: /bin/bash
      when: plan.changes | length > 0
      changed_when: true
