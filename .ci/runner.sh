# shellcheck shell=bash
# Runs the steps of .ci/run, in sequence or beside each other, and records their outcomes in steps.txt.
declare work results step # .ci/run sets these.
declare -A steps_of
background=''

expand_names() { # expand_names NAMES...: prints the steps of each name. An argument may list several names.
    local name
    for name in $(xargs <<<"$*"); do
        echo "${steps_of[$name]:-$name}"
    done
}

run_steps() { # run_steps NAMES...: fails only if no later step should run
    local start outcome
    for step in $(expand_names "$@"); do
        start=$SECONDS outcome=passed
        printf '\n== %s\n' "$step"
        ("step_$step") || outcome=FAILED
        printf '%s %s: %d s\n' "$outcome" "$step" $((SECONDS - start)) | tee -a "$results/steps.txt"

        # The later steps would fail for the same reason, or test an older build.
        [[ $outcome == FAILED && $step =~ ^(dependencies|lint_build|build)$ ]] && return 1
    done
    return 0
}

start_background() { # start_background NICENESS NAMES...: runs steps in their own process group, until finish_background
    set -m
    (
        # A reused MSBuild process would pass this priority on to the tests that it starts.
        export MSBUILDDISABLENODEREUSE=1 DOTNET_CLI_USE_MSBUILD_SERVER=0
        renice --priority "$1" --pid "$BASHPID" >/dev/null
        run_steps "${@:2}"
    ) </dev/null >"$work/background.log" 2>&1 &
    background=$!
    set +m
}

finish_background() { # waits for the background steps, and prints their output
    wait "$background" || echo "FAILED background steps: ended early" >>"$results/steps.txt"
    background=''
    cat "$work/background.log"
}

stop_background() { [ -z "$background" ] || kill -- "-$background"; }
