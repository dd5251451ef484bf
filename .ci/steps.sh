# The steps of .ci/run. Each runs in a subshell, in the repository's root, with a temporary folder in $work.

# Once the server_package step has made this server, the demos, examples, cluster tests and chaos test run it.
export TRADING_PROGRAM=$work/trading-linux-x64/program/Trading.Web

# ESLint runs in the script_lint step instead of the build.
export LintClientSeparately=true

step_dependencies() { tests/install-dependencies; }

# "dotnet test" would run these two one after the other, and the first uses only one processor.
step_page_scripts() { tune_compilers && dotnet msbuild src/Trading.Web -t:BundleClient,InstallLinter -nodeReuse:false; }

step_script_lint() { tune_compilers && dotnet msbuild src/Trading.Web -t:LintClient -nodeReuse:false; }

step_libraries() { tune_compilers && Lint=true dotnet build src/Trading.Silo; }

step_quick_tests() { check_tests dotnet test; }

# Each project starts once its quick tests have ended, which uses the idle time while the web project compiles.
step_extended_library_tests() { check_tests each_library_project -p:Tier=Extended --no-build; }

step_extended_web_tests() { check_web_tests 'Exclusive!=true'; }

# These tests run one at a time and mostly wait, which leaves idle time for packaging.
step_exclusive_web_tests() { check_web_tests 'Exclusive=true'; }

# The libraries keep the public API of every release.
step_api_compatibility() { tune_compilers && dotnet msbuild tests/api-compat; }

# "dotnet test" does not build the benchmarks.
step_benchmark_build() { tune_compilers && Lint=true dotnet build tests/Trading.Benchmarks --no-restore --no-dependencies --disable-build-servers; }

step_alert_rules() { promtool test rules tests/prometheus-alerts.yml; }

# A busy centre on SQLite and one on PostgreSQL are killed, cut off, filled up, backed up and restored.
step_chaos_test() { tune_startup && dotnet run --no-build --project tests/Trading.Web.Tests -- chaos; }

# These three run the README's own lines with the runtime's defaults. The last two read the demo's output.
step_readme_demo() { readme_command ' --demo' --exit; }

step_readme_verify() {
    require_demo_data || return 1
    local receipts=(data/receipts/*.receipt.txt)
    readme_command ' verify ' --receipt "${receipts[0]}"
}

step_readme_document_verify() { require_demo_data && readme_command ' document verify ' | tail -6; }

# The tests run the next two demos on fixed dates; here they start today. The first runs on glibc 2.28.
step_methods_demo() { require_server_package && use_old_glibc && demo methods 5090 --demo=methods | tail -1; }

step_onsite_demo() {
    with_postgresql demo onsite 5091 --demo=onsite | tail -1 &&
        dotnet run --no-build --project src/Trading.Cli -- dossier verify "$work"/onsite/copies/*.zip >/dev/null
}

# The demo starts three years from today. Two nodes run, and every user connects to the second.
step_future_cluster_demo() { with_postgresql demo cluster 5093 --demo --joined --from "$(date -d '3 years' +%F)"; }

# The CLI installs as a .NET tool and verifies the archive of readme_demo.
step_dotnet_tool() {
    require_demo_data || return 1
    tune_compilers
    dotnet pack src/Trading.Cli -c Debug --no-build -v q -o "$work/tool-package" &&
        dotnet tool install --tool-path "$work/tool" --add-source "$work/tool-package" Trading.Cli &&
        "$work/tool/trading" verify data/records/TEST-0001.zip >/dev/null
}

# Clients generated from the OpenAPI document compile and submit bids.
step_api_examples() { tune_startup && docs/examples/run --no-build; }

# This step starts once the server is built. It leaves no build nodes, which would keep its lower priority.
step_server_package() {
    while [ -e "$work/building" ] && ! grep -q 'Trading.Web -> ' "$work/tests.log"; do sleep 5; done
    tune_compilers
    export MSBUILDDISABLENODEREUSE=1
    package package linux-x64 && tar -C "$work/packages" -xzf "$work/packages/trading-linux-x64.tar.gz" &&
        mv "$work/packages/trading-linux-x64" "$work"
}

# Each packaging script checks the processor and the glibc versions of every native file.
step_arm64_package() { tune_compilers && package package linux-arm64 -p:PublishReadyToRun=false; }

step_cli_packages() {
    tune_compilers
    package package-cli linux-x64 -p:EnableCompressionInSingleFile=false &&
        package package-cli linux-arm64 -p:EnableCompressionInSingleFile=false &&
        "$work/packages/cli-linux-x64/trading" --version &&
        tar -tzf "$work/packages/downloads/trading-middleware-linux-arm64.tar.gz" trading-middleware THIRD-PARTY-NOTICES.txt sbom.cdx.json
}

# The server's package installs outside the checkout, serves a page and stops on SIGTERM.
step_installed_package() {
    local root=$work/root url=http://127.0.0.1:5088 component node code=1
    require_server_package || return 1
    "$work/trading-linux-x64/install" "$root" || return 1
    mkdir -p "$root/usr/lib/systemd" && ln -s usr/lib "$root/lib" && cp -R /lib/systemd/system "$root/usr/lib/systemd/" || return 1
    compgen -G "$root/opt/trading/fonts/*.ttf" || return 1
    systemd-analyze verify --root="$root" trading.service || return 1
    for component in BouncyCastle.Cryptography Microsoft.NETCore.App.Runtime pdfjs-dist noto-serif-sc; do
        grep -q "$component" "$root/opt/trading/THIRD-PARTY-NOTICES.txt" && grep -q "$component" "$root/opt/trading/sbom.cdx.json" || return 1
    done
    grep -qx Centre__TestCa=false "$root/etc/trading/trading.env" || return 1
    (cd / && exec env -i "$root/opt/trading/Trading.Web" --data "$work/served" --urls "$url" --Logging:LogLevel:Default=Error) &
    node=$!
    for _ in {1..120}; do
        curl -fsS -o /dev/null "$url" 2>/dev/null && code=0 && break
        sleep 0.5
    done
    "$work/trading-linux-x64/install" "$root" && code=1 # It must refuse to replace the running program.
    [ "$(stat -c %a "$root/etc/trading/trading.env")" = 640 ] || code=1
    kill -TERM "$node" && wait "$node" && return "$code"
}

# A step that runs alone creates the inputs that earlier steps would have left.
require_server_package() { [ -x "$TRADING_PROGRAM" ] || (step_server_package); }

require_demo_data() { [ -f data/records/TEST-0001.zip ] || step_readme_demo; }

tune_startup() { # saves work that pays off only in a long-running server; see tests/tests.runsettings
    export DOTNET_EnableWriteXorExecute=0 DOTNET_TC_CallCountThreshold=2000 DOTNET_hostBuilder__reloadConfigOnChange=false
    export DOTNET_GCConserveMemory=0 DOTNET_GCgen0size=4000000 NODE_OPTIONS=--max-semi-space-size=64
}

tune_compilers() {
    tune_startup
    export DOTNET_TieredPGO=0 DOTNET_gcServer=0 DOTNET_gcConcurrent=0 DOTNET_GCgen0size=10000000
}

package() { # package SCRIPT RUNTIME [OPTION...]: packs the tested assemblies instead of compiling them again
    local project folder
    for project in src/Trading.*; do
        for folder in "$work/artifacts/obj/${project#src/}"/debug{,"_$2"}; do
            mkdir -p "$folder" && cp -R "artifacts/obj/${project#src/}"/debug/{*.dll,*.pdb,*.xml,refint} "$folder" || return 1
        done
    done
    GZIP_LEVEL=1 nice -n 3 "deploy/$1" "$2" "$work/packages" -p:ArtifactsPath="$work/artifacts" -p:SkipCompilerExecution=true "${@:3}"
}

# The package has the same assemblies with native code added, which spares the tests and their parser workers most JIT compilation.
use_precompiled_assemblies() {
    local built tested
    [ -x "$TRADING_PROGRAM" ] || return 0
    for built in artifacts/bin/Trading.Web/debug/*.dll; do
        tested=artifacts/bin/Trading.Web.Tests/debug/${built##*/}
        if cmp -s "$built" "$tested" && [ -f "${TRADING_PROGRAM%/*}/${built##*/}" ]; then
            cp "${TRADING_PROGRAM%/*}/${built##*/}" "$tested" || return 1
        fi
    done
}

use_old_glibc() { # points TRADING_PROGRAM to a copy of the packaged server that uses the loader and libraries of glibc 2.28
    local copy=$work/old-glibc glibc=/opt/glibc-2.28/x86_64-conda-linux-gnu/sysroot/lib64
    cp -R "${TRADING_PROGRAM%/*}" "$copy" && TRADING_PROGRAM=$copy/Trading.Web &&
        patchelf --set-interpreter "$glibc/ld-2.28.so" "$TRADING_PROGRAM" &&
        patchelf --force-rpath --set-rpath "$glibc:/opt/glibc-2.28/lib" "$TRADING_PROGRAM" &&
        "$glibc/ld-2.28.so" --list "$TRADING_PROGRAM" | grep -F "$glibc/libc.so.6"
}

each_library_project() { # each_library_project OPTION...: tests all projects but the web one, in the order in which they are built
    local project code=0 pending=(tests/*.Tests)
    while [ ${#pending[@]} -gt 0 ]; do
        project=${pending[0]} pending=("${pending[@]:1}")
        [ "$project" = tests/Trading.Web.Tests ] && continue
        if [ -e "$work/building" ] && ! grep -qE "^(Passed|Failed)! .* ${project#tests/}.dll" "$work/tests.log"; then
            pending+=("$project") && sleep 1
        else
            dotnet test "$project" "$@" || code=1
        fi
    done
    return "$code"
}

check_web_tests() { # check_web_tests CONDITION: runs the extended web tests that meet the condition
    use_precompiled_assemblies && check_tests dotnet test tests/Trading.Web.Tests --filter "Tier=Extended&$1" --no-build
}

check_tests() { # check_tests COMMAND...: runs with the analyzers on, and fails if a test is skipped
    local log=$work/tests.$BASHPID.log
    tune_compilers
    Lint=true "$@" 2>&1 | tee "$log" | tee -a "$work/tests.log" &&
        [ "$(count_tests Passed "$log")" -gt 0 ] && [ "$(count_tests Skipped "$log")" -eq 0 ]
}

count_tests() { # count_tests OUTCOME LOG
    grep -E '^(Passed|Failed)! ' "$2" | grep -oE "$1: +[0-9]+" | awk '{ n += $2 } END { print n + 0 }'
}

distinct_failures() { # distinct_failures LOG: a failed fixture is printed once, with the top of its stack trace
    awk 'function flush() { if (name != "" && !seen[body]++) printf "%s\n%s", name, body; name = "" }
        /^ +Failed [^ ]+/ { flush(); name = $0; body = ""; lines = frames = 0; next }
        /^(\[xUnit|Passed!|Failed!)/ { flush() }
        /^ +at / { if (sub(/.* in .*\//, "    at ") && frames++ < 4) body = body $0 "\n"; lines = 3; next }
        !/Error Message:|Stack Trace:/ && lines++ < 3 { body = body $0 "\n" }
        END { flush() }' "$1"
}

demo() { # demo FOLDER PORT OPTION...: prefers the packaged server, which is compiled ahead of time
    local server=$TRADING_PROGRAM
    [ -x "$server" ] || server=artifacts/bin/Trading.Web/debug/Trading.Web
    tune_startup
    "$server" "${@:3}" --exit --urls "http://127.0.0.1:$2" --data "$work/$1" --database "${database:-}"
}

with_postgresql() { # with_postgresql COMMAND...: sets $database to a temporary server, which refuses to run as root
    local folder code
    folder=$(mktemp -dt trading-ci-XXXXXX) && chmod 755 "$folder" && mkdir "$folder/db" && chown postgres "$folder/db" || return 1
    server() { runuser -u postgres -- "$(compgen -G "/usr/lib/postgresql/*/bin/$1" | tail -1)" "${@:2}"; }
    server initdb -D "$folder/db/data" -A trust -E UTF8 --locale=C >/dev/null &&
        server pg_ctl -D "$folder/db/data" -l "$folder/db/log" -o "-k $folder/db -c listen_addresses=" -w start >/dev/null || return 1
    database="Host=$folder/db;Database=postgres;Username=postgres" "$@"
    code=$?
    server pg_ctl -D "$folder/db/data" -m immediate stop >/dev/null
    rm -rf "$folder"
    return "$code"
}

readme_command() { # readme_command WORD [OPTION...]: runs the README's first "dotnet run" line with that word
    local line
    line=$(grep -E "^dotnet run .*$1" README.md | head -1)
    [ -n "$line" ] && printf '%s %s\n' "$line" "${*:2}" && bash -c "$line ${*:2}"
}
