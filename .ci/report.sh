# shellcheck shell=bash
# Reports on a folder of test results: the TRX files of "dotnet test", and steps.txt with one line per step.

summarize() { # summarize FOLDER: fails if a test or a step did not pass
    local passed failed
    printf '\n== 20 slowest test classes (seconds of their tests, without fixtures)\n'
    slowest_classes "$1" | sed -n 1,20p
    printf '\n== summary after %d s\n' "$SECONDS"
    distinct_failures "$1" | sed -n 1,40p
    cat "$1/steps.txt"
    passed=$({ test_results "$1" && cat "$1/steps.txt"; } | grep -ci '^passed')
    failed=$({ test_results "$1" && cat "$1/steps.txt"; } | grep -civ '^passed')
    printf '\n%d passed, %d failed\n' "$passed" "$failed"
    [ "$failed" -eq 0 ]
}

all_tests_passed() { # all_tests_passed FOLDER: fails if no test ran, or if one failed or was skipped
    [ "$(test_results "$1" | cut -f 1 | sort -u)" = Passed ]
}

test_results() { # test_results FOLDER: prints each test's outcome, duration, name and error, separated by tabs
    find "$1" -name '*.trx' -exec xmlstarlet select --text --template --match '//_:UnitTestResult' \
        -v @outcome -o $'\t' -v @duration -o $'\t' -v 'normalize-space(@testName)' -o $'\t' \
        -v 'substring(normalize-space(.//_:Message), 1, 600)' --nl {} \;
}

slowest_classes() {
    test_results "$1" | awk -F '\t' '
        { split($2, time, ":"); class = $3; sub(/\(.*/, "", class); sub(/\.[^.]*$/, "", class) }
        { seconds[class] += time[1] * 3600 + time[2] * 60 + time[3] }
        END { for (class in seconds) printf "%6d  %s\n", seconds[class], class }' | sort -rn
}

distinct_failures() { # a failed fixture gives all its tests the same error, which is printed once
    test_results "$1" | awk -F '\t' '$1 != "Passed" && !seen[$4]++ { printf "%s %s\n    %s\n", $1, $3, $4 }'
}
