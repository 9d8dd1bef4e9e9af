# GitHub Action: checks the scenarios of a repository. Its documentation is docs/check.md.
name: Crashpoint check
description: Reports designs that lose, duplicate or block something if a service crashes
branding:
  icon: zap
  color: yellow
inputs:
  paths:
    description: Files and folders with scenarios, separated by spaces or one per line; a path with a space needs quotes or its own line
    default: .
  baseline:
    description: JSON report of an earlier check; what it contains is not reported again
    default: ""
  confirmed:
    description: With true, a diagram whose guesses are not confirmed fails
    default: "false"
  annotated:
    description: With true, only diagrams with `crashpoint:` comments are judged, and the others are counted
    default: "false"
  strict:
    description: With true, a design that keeps its promises but has a doubt fails
    default: "false"
runs:
  using: composite
  steps:
    # In its own folder, so that the Rust version of this project is used. Without optimisation it is built in a third of the time.
    - name: Build Crashpoint
      shell: bash
      run: |
        cd "$GITHUB_ACTION_PATH"
        cargo build --quiet --locked --bin crashpoint --profile action --target-dir "$RUNNER_TEMP/crashpoint"
    # The matcher turns each finding into an annotation of the pull request.
    - name: Check scenarios
      shell: bash
      env:
        PATHS: ${{ inputs.paths }}
        BASELINE: ${{ inputs.baseline }}
        CONFIRMED: ${{ inputs.confirmed }}
        ANNOTATED: ${{ inputs.annotated }}
        STRICT: ${{ inputs.strict }}
      run: |
        check=("$RUNNER_TEMP/crashpoint/action/crashpoint" check)
        while read -r line; do
          if [ -e "$line" ]; then check+=("$line"); continue; fi
          # xargs reads the quotes, but an apostrophe within a word is a letter. A word that names no file may be a pattern.
          if [[ " $line" != *[[:space:]]\'* && "$line" != *\"* ]]; then line=${line//\'/\\\'}; fi
          words=$(xargs printf '%s\n' <<< "$line")
          while IFS= read -r word; do
            if [ -e "$word" ]; then check+=("$word"); else IFS=$'\n'; check+=($word); unset IFS; fi
          done <<< "$words"
        done <<< "$PATHS"
        if [ -n "$BASELINE" ]; then check+=(--baseline "$BASELINE"); fi
        option() {
          case "${2:-false}" in
            true | True | TRUE) check+=("--$1") ;;
            false | False | FALSE) ;;
            *) echo "The input $1 must be true or false." >&2; exit 2 ;;
          esac
        }
        option confirmed "${CONFIRMED:-}"
        option annotated "${ANNOTATED:-}"
        option strict "${STRICT:-}"
        status=0
        echo "::add-matcher::$GITHUB_ACTION_PATH/tools/problem-matcher.json"
        "${check[@]}" || status=$?
        echo "::remove-matcher owner=crashpoint::"
        if [ "$status" = 1 ]; then "${check[@]}" --format markdown >> "$GITHUB_STEP_SUMMARY" 2> /dev/null || true; fi
        exit "$status"
