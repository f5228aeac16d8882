name: cib-lint
description: Find mistakes in the configuration of Pacemaker clusters
branding:
  icon: check-circle
  color: green

inputs:
  files:
    description: Files of one cluster, or folders, separated by white space
    required: true
  arguments:
    description: More arguments for cib-lint, such as `--fail-on error` or `--output sarif:cib.sarif`
    default: ""
  baseline:
    description: >-
      The branch that the change is for, such as `origin/main`. Only what has become worse since the merge base then fails the job,
      and the job summary shows the change. Check out with `fetch-depth: 0`.
    default: ""
  diff-from:
    description: >-
      The branch that the change is for, such as `origin/main`. The job then also fails if the change since the merge base disturbs
      a service, makes a failure worse, or cannot be predicted. Check out with `fetch-depth: 0`.
    default: ""
  diff-arguments:
    description: More arguments for `cib-lint diff`, such as `--fail-on regression`
    default: ""

outputs:
  summary:
    description: The path of a Markdown file with the job summary, for a comment on the pull request
    value: ${{ steps.check.outputs.summary }}

runs:
  using: composite
  steps:
    # This comes first: a nested action would change `action_repository` and `action_ref`.
    - name: Download cib-lint, if this version has a release
      shell: bash
      env:
        RELEASE: ${{ github.server_url }}/${{ github.action_repository }}/releases/download/${{ github.action_ref }}
      run: | # zizmor: ignore[github-env] the path does not depend on an input
        if command -v cib-lint || [[ $RUNNER_OS != Linux ]]; then exit 0; fi
        file=cib-lint-$(uname -m)
        folder=$(mktemp -d -p "$RUNNER_TEMP")
        cd -- "$folder"
        if ! curl --fail --fail-early --silent --show-error --location --retry 3 --remote-name-all "$RELEASE/SHA256SUMS" "$RELEASE/$file"; then
          echo "Found no $file for this version; building it instead."
          exit 0
        fi
        sha256sum --check --ignore-missing SHA256SUMS
        install -m 755 "$file" cib-lint
        echo "$folder" >>"$GITHUB_PATH"
    # The hash excludes the target folder, which a failed build may have left behind.
    - name: Identify the version of cib-lint
      id: version
      shell: bash
      run: |
        if command -v cib-lint; then exit 0; fi
        cd -- "$GITHUB_ACTION_PATH"
        sources=$(find . -path ./target -prune -o -type f -print0 | LC_ALL=C sort -z | xargs -0 sha256sum | sha256sum)
        echo "hash=${sources%% *}" >>"$GITHUB_OUTPUT"
    # actions/cache would save the build only if the job succeeds, that is, if there are no findings.
    - uses: actions/cache/restore@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
      id: cache
      if: ${{ steps.version.outputs.hash != '' }}
      with:
        path: ~/.local/cib-lint
        key: cib-lint-${{ runner.os }}-${{ runner.arch }}-${{ steps.version.outputs.hash }}
    - name: Build cib-lint, unless it is there
      id: build
      shell: bash
      run: | # zizmor: ignore[github-env] the path does not depend on an input
        if ! command -v cib-lint; then
          folder=$HOME/.local/cib-lint
          if [[ ! -x $folder/bin/cib-lint ]]; then
            cargo install --locked --path "$GITHUB_ACTION_PATH/cib-lint" --root "$folder"
            echo built=true >>"$GITHUB_OUTPUT"
          fi
          echo "$folder/bin" >>"$GITHUB_PATH"
        fi
    - uses: actions/cache/save@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
      if: ${{ steps.build.outputs.built == 'true' }}
      with:
        path: ~/.local/cib-lint
        key: ${{ steps.cache.outputs.cache-primary-key }}
    - name: Check the configuration
      id: check
      shell: bash
      env:
        FILES: ${{ inputs.files }}
        ARGUMENTS: ${{ inputs.arguments }}
        BASELINE: ${{ inputs.baseline }}
        DIFF_FROM: ${{ inputs.diff-from }}
      run: |
        read -rd '' -a files <<<"$FILES" || true
        read -rd '' -a arguments <<<"$ARGUMENTS" || true
        if [[ $BASELINE ]]; then arguments+=(--baseline "${BASELINE%...}..."); fi
        summary=$(mktemp -d -p "$RUNNER_TEMP")/cib-lint.md
        echo "summary=$summary" >>"$GITHUB_OUTPUT"
        status=0
        cib-lint --format github --output "markdown:$summary" "${arguments[@]}" "${files[@]}" || status=$?
        if [[ ! -s $summary ]]; then
          echo "### cib-lint is incomplete: the log of the job has the reason" >"$summary"
          echo "::error::cib-lint could not check the files; the log has the reason."
        fi
        # With `diff-from`, the next step writes the job summary, which must begin with the verdict of both.
        if [[ -z $DIFF_FROM ]]; then cat -- "$summary" >>"$GITHUB_STEP_SUMMARY"; fi
        exit "$status"
    - name: Fail for what the change does
      if: ${{ !cancelled() && inputs.diff-from != '' }}
      shell: bash
      env:
        FILES: ${{ inputs.files }}
        DIFF_FROM: ${{ inputs.diff-from }}
        DIFF_ARGUMENTS: ${{ inputs.diff-arguments }}
        SUMMARY: ${{ steps.check.outputs.summary }}
        CHECK: ${{ steps.check.outcome }}
      run: |
        read -rd '' -a files <<<"$FILES" || true
        read -rd '' -a arguments <<<"$DIFF_ARGUMENTS" || true
        summary=${SUMMARY:-$(mktemp -p "$RUNNER_TEMP")}
        report=$(mktemp -p "$RUNNER_TEMP")
        status=0
        cib-lint diff --format markdown "${arguments[@]}" -- "${DIFF_FROM%...}..." "${files[@]}" | tee -- "$report" || status=$?
        # If the lint has failed too, its headline is already the verdict of the job.
        if [[ $status != 0 && $CHECK != failure ]]; then
          headline="is incomplete: \`diff-from\` could not compare the files, and the log of the job has the reason"
          if [[ $status == 1 ]]; then
            # The report of each cluster begins with its result in bold.
            results=$(sed -n '/^\*\*No changes\.\*\*$/d; s/^\*\*\(.*\)\*\*$/\1/p' "$report" | sed -n 1,3p | paste -sd ' ')
            headline="failed because of \`diff-from\`: $results"
          fi
          lint=$(sed "1s/^### cib-lint/Without \`diff-from\`, cib-lint/" "$summary")
          printf '### cib-lint %s\n\n%s\n' "$headline" "$lint" >"$summary"
        fi
        { cat -- "$summary"; echo; cat -- "$report"; } >>"$GITHUB_STEP_SUMMARY"
        # GitHub limits a comment to 65,536 characters.
        if [[ $status != 0 && $(cat -- "$summary" "$report" | wc -c) -lt 65000 ]]; then
          { echo; cat -- "$report"; } >>"$summary"
        fi
        exit "$status"
