# Applies the specification `fencing_spec`, a file on the first node, to the running cluster.
# Run it as root, in a play for all nodes of the cluster. Every node needs cib-gen.
# The list `fencing_forced` overrides the refusals with its ids, and accepts their warnings.
# Any warning stops the play, unless the list `fencing_accepted` has its ids. So does a failed probe on any node.
- name: Apply the fencing
  any_errors_fatal: true
  vars:
    plan: "{{ fencing_plan.stdout | from_json }}"
    warnings: "{{ plan.notes | selectattr('severity', 'eq', 'warning') | list }}"
    ids: "{{ warnings | map(attribute='rules') | flatten }}"
    forced: "{{ fencing_forced | default([]) }}"
    force_options: "{{ ['--force=' ~ forced | join(',')] if forced else [] }}"
    unaccepted: "{{ ids | difference(fencing_accepted | default([])) | difference(forced) }}"
    unprobed: "{{ ansible_play_hosts_all | difference(ansible_play_batch) }}"
  block:
    - name: Plan the fencing
      run_once: true
      ansible.builtin.command:
        argv: "{{ ['cib-gen', '--live', '--quiet', '--format', 'json'] + force_options + [fencing_spec] }}"
      register: fencing_plan
      check_mode: false
      changed_when:
        - ansible_check_mode and fencing_plan.rc == 0
        - (fencing_plan.stdout | from_json).changes | length > 0

    - name: Stop at a warning
      run_once: true
      ansible.builtin.fail:
        msg: { unaccepted: "{{ unaccepted }}", warnings: "{{ warnings }}" }
      when: unaccepted | length > 0

    - name: Probe and patch
      when: plan.changes | length > 0
      block:
        - name: Stop if a node has left the play
          run_once: true
          ansible.builtin.fail:
            msg: "Nothing was changed, because the probe cannot run on {{ unprobed | join(', ') }}."
          when: unprobed | length > 0

        # The specification can contain passwords, so neither of the next two tasks is logged.
        - name: Read the specification
          run_once: true
          ansible.builtin.slurp:
            src: "{{ fencing_spec }}"
          register: fencing_spec_file
          no_log: true

        - name: Probe the specified devices
          ansible.builtin.command:
            argv: [cib-gen, probe, --allow-differences, "-"]
            stdin: "{{ fencing_spec_file.content | b64decode }}"
          register: fencing_probe
          no_log: true
          check_mode: false
          changed_when: false
          failed_when: false

        - name: Stop at a failed probe
          ansible.builtin.fail:
            msg:
              - Nothing was changed. Every node needs cib-gen, and must pass `cib-gen probe`.
              - "{{ fencing_probe.stdout_lines | default([]) + fencing_probe.stderr_lines | default([]) or fencing_probe.msg }}"
          when: fencing_probe.rc | default(1) != 0

        # The patch can contain passwords too.
        - name: Write the patch
          run_once: true
          ansible.builtin.command:
            argv: "{{ ['cib-gen', '--live', '--quiet', '--format', 'patch'] + force_options + [fencing_spec] }}"
          register: fencing_patch
          no_log: true
          check_mode: false
          changed_when: false
          failed_when: false

        - name: Stop at a refusal, or at a warning that the plan did not have
          run_once: true
          ansible.builtin.fail:
            msg:
              - Nothing was changed, because the cluster has changed since the plan.
              - "{{ fencing_patch.stderr_lines }}"
          when: >-
            fencing_patch.rc != 0
            or fencing_patch.stderr_lines | select('match', 'warning: ') | difference(fencing_plan.stderr_lines) | length > 0

        - name: Patch the CIB
          run_once: true
          ansible.builtin.command:
            argv: [cibadmin, --patch, --xml-pipe]
            stdin: "{{ fencing_patch.stdout }}"
          register: fencing_result
          no_log: true
          changed_when: true
          failed_when: false

        - name: Stop if the cluster has rejected the patch
          run_once: true
          ansible.builtin.fail:
            msg: "cibadmin has exited with {{ fencing_result.rc }}: {{ fencing_result.stderr }}"
          when: fencing_result.rc | default(0) != 0
