name: cib-lint
description: Find mistakes in the configuration of Pacemaker clusters
branding:
  icon: check-circle
  color: green

inputs:
  files:
    description: Files of one cluster, or their folder, separated by white space
    required: true
  arguments:
    description: More arguments for cib-lint, such as `--fail-on error` or `--output sarif:cib.sarif`
    default: ""
  baseline:
    description: >-
      The branch that the change is for, such as `origin/main`. Only findings that are new since the merge base then fail the job.
      Check out with `fetch-depth: 0`.
    default: ""
  diff-from:
    description: >-
      A git revision, such as `origin/main`. The job summary then shows what the change since that revision does to the cluster.
      The first of `files` must be the CIB, and the checkout must include the revision.
    default: ""
  diff-arguments:
    description: More arguments for `cib-lint diff`, such as `--fail-on regression`
    default: ""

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
      shell: bash
      env:
        FILES: ${{ inputs.files }}
        ARGUMENTS: ${{ inputs.arguments }}
        BASELINE: ${{ inputs.baseline }}
      run: |
        read -rd '' -a files <<<"$FILES" || true
        read -rd '' -a arguments <<<"$ARGUMENTS" || true
        if [[ $BASELINE ]]; then
          if ! base=$(git merge-base --end-of-options "$BASELINE" HEAD); then
            echo "::error::Found no merge base with $BASELINE. Check the name, and check out with 'fetch-depth: 0'."
            exit 2
          fi
          arguments+=(--baseline "$base")
        fi
        cib-lint --format github "${arguments[@]}" "${files[@]}"
    - name: Show what the change does
      if: ${{ !cancelled() && inputs.diff-from != '' }}
      shell: bash
      env:
        FILES: ${{ inputs.files }}
        DIFF_FROM: ${{ inputs.diff-from }}
        DIFF_ARGUMENTS: ${{ inputs.diff-arguments }}
      run: |
        read -rd '' -a files <<<"$FILES" || true
        read -rd '' -a arguments <<<"$DIFF_ARGUMENTS" || true
        cib-lint diff --format markdown "${arguments[@]}" -- "$DIFF_FROM:${files[0]}" "${files[0]}" | tee -a "$GITHUB_STEP_SUMMARY"
