#!/usr/bin/env bash
# Installs what the tests need, builds everything, runs every test (.NET, web, browser) and prints one line of totals.
#   ./test.sh               all but the slow tests of a deployment; those too when what they cover has changed
#   ./test.sh all           with the slow ones
#   ./test.sh Unit Silo     only these test projects, slow tests included (no web tests, no format check)
set -euo pipefail
cd "$(dirname "$0")"

results=artifacts/test-results
rm -rf "$results" && mkdir -p "$results"

# What the slow tests cover, and what that was when they last passed.
covered=$(git ls-files -zco --exclude-standard deploy grain-interfaces grains/Storage/Schema tests/last-release | LC_ALL=C sort -z |
    xargs -0 sha256sum 2>/dev/null | sha256sum | cut -d' ' -f1 || true)
passed=tests/Deploy.Tests/passed
slow=1
if [ "$*" = all ]; then
    shift
elif [ $# = 0 ] && [ "$covered" = "$(cat $passed 2>/dev/null)" ]; then
    slow=""
elif [ $# = 0 ]; then
    echo "deploy/, a contract or the schema has changed since the slow tests passed: they run too"
fi

missing=()
need() { command -v "$1" >/dev/null || missing+=("${@:2}"); } # need <command> <Debian package ...>
need chromium chromium fonts-dejavu-core
need chromium-headless-shell chromium-headless-shell
need firefox-esr firefox-esr
need haproxy haproxy
need xvfb-run xvfb xauth
need promtool prometheus
need curl curl
need jq jq
need gpg gpg gpg-agent
need pdftoppm poppler-utils
need socat socat
need ss iproute2
need bwrap bubblewrap
/usr/bin/python3 -c "import seccomp" 2>/dev/null || missing+=(python3-seccomp)
need vips libvips-tools
need img2pdf img2pdf
need gs ghostscript
for part in writer:sw calc:sc impress:sd; do [ -e "/usr/lib/libreoffice/program/lib${part#*:}lo.so" ] || missing+=("libreoffice-${part%:*}-nogui"); done
need /usr/lib/cups/filter/rastertopdf cups-filters-core-drivers
need /usr/sbin/cupsd cups-daemon
need /usr/lib/cups/filter/gziptoany cups-core-drivers
need lp cups-client
need ipptool cups-ipp-utils
need /usr/sbin/dovecot dovecot-imapd
if [ -n "$slow" ]; then
    need systemd-nspawn systemd-container dbus procps
    need podman podman runc netavark aardvark-dns iptables catatonit
    need debootstrap debootstrap
fi
ls /usr/lib/postgresql/*/bin/initdb >/dev/null 2>&1 || missing+=(postgresql)

install_missing() {
    [ ${#missing[@]} = 0 ] && return
    echo "installing ${missing[*]}"
    local sudo=""; [ "$(id -u)" = 0 ] || sudo="sudo"
    { $sudo apt-get update -qq && $sudo env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${missing[@]}"; } \
        >"$results/apt.log" 2>&1 || { cat "$results/apt.log"; return 1; }
}
install_missing & installing=$! # while it builds

touch "$results/failed-steps"
step() { # step <title> <command ...>: a step that fails is named, the others still run; its output comes in one piece
    local began=$SECONDS log="$results/$1.log"
    "${@:2}" >"$log" 2>&1 || echo "FAILED: $1" | tee -a "$results/failed-steps" >>"$log"
    echo "== $1, $((SECONDS - began)) s"
    cat "$log"
}

audit() { # fails for a known vulnerable package that users get; a registry without such data says so by an error
    npm --prefix web audit --omit=dev --audit-level=high >"$results/audit.log" 2>&1 || grep "audit endpoint returned an error" "$results/audit.log" || { cat "$results/audit.log"; return 1; }
}

# programs that live for a minute gain nothing by being instrumented for later
export CI="${CI:-}" DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 DOTNET_TieredPGO=0
echo "== build"
dotnet build Actors.slnx -v q -clp:NoSummary
[ -z "$CI" ] || dotnet build-server shutdown --vbcscompiler >/dev/null # it goes on compiling itself for a minute
wait "$installing"

# compiling is much of what such programs do: only what is called 0x2000 times is compiled again (an eighth less processor time)
export DOTNET_TC_CallCountThreshold=2000 DOTNET_EnableWriteXorExecute=0

run() { # run <test project ...>
    local filter=(); [ -n "$slow" ] || filter=(--filter 'Speed!=Slow')
    for name; do
        step "$name tests" dotnet test "artifacts/bin/Actors.$name.Tests/debug/Actors.$name.Tests.dll" "${filter[@]}" \
            --logger "console;verbosity=minimal" --logger "trx;LogFileName=$name.trx" --results-directory "$results" --blame-hang-timeout 20m
    done
}

projects=("${@:-Unit Silo Grains Api System Browser Deploy}")
echo "== testing ${projects[*]}"
if [ $# = 0 ]; then
    step "web tests" npm --prefix web test --silent -- --reporter=default --reporter=json --outputFile="../$results/web.json"
    # what has no time limit takes the processor time that the tests leave
    {
        step "web lint" nice -n 19 npm --prefix web run lint --silent
        step "npm audit" audit
        step "format" nice -n 19 dotnet format whitespace Actors.slnx --no-restore --verify-no-changes
    } &
    run Unit Silo & beside=$!
    run Grains
    wait "$beside"
    run Api System Browser Deploy
    wait
    [ -z "$slow" ] || step "every command of the guides ran" awk '/NOT RUN/ { print; missed = 1 } END { exit missed }' "$results/executed-commands.md"
    [ -z "$slow" ] || grep -qE 'Deploy tests|every command' "$results/failed-steps" || echo "$covered" >$passed
else
    run "$@"
fi
cat "$results/failed-steps"
failed_steps=$(wc -l <"$results/failed-steps")

# Totals come from the result files: a project whose file is missing or empty counts as a failure. What failed is named
# again just above them: the end of a log is what people read, and often all that is kept of it.
node - "$results" "$failed_steps" "${projects[*]}" "$#" <<'JS'
const fs = require('node:fs');
const [dir, failedSteps, projects, only] = process.argv.slice(2);
let passed = 0, failed = 0;
const text = (xml) => xml.replace(/&(#x?[0-9a-f]+|\w+);/gi, (whole, name) =>
  ({ lt: '<', gt: '>', amp: '&', quot: '"', apos: "'" })[name] ??
  (name[0] === '#' ? String.fromCodePoint(name[1] === 'x' ? parseInt(name.slice(2), 16) : Number(name.slice(1))) : whole));
const tell = (name, why) => console.log(`FAILED: ${name}\n    ${why.trim().split('\n').slice(0, 6).join('\n    ')}`);
for (const name of projects.split(' ')) {
  const file = `${dir}/${name}.trx`;
  const results = fs.existsSync(file) ? fs.readFileSync(file, 'utf8') : '';
  const counters = /<Counters [^>]*>/.exec(results);
  const count = (key) => Number(new RegExp(` ${key}="(\\d+)"`).exec(counters[0])[1]);
  if (!counters || count('executed') === 0) { console.log(`${name}: no test ran`); failed++; continue; }
  passed += count('passed');
  failed += count('total') - count('passed');
  for (const [, attributes, body] of results.matchAll(/<UnitTestResult ([^>]*outcome="Failed"[^>]*)>(.*?)<\/UnitTestResult>/gs)) {
    tell(text(/testName="([^"]*)"/.exec(attributes)[1]), text(/<Message>(.*?)<\/Message>/s.exec(body)?.[1] ?? ''));
  }
}
if (only === '0') {
  const file = `${dir}/web.json`;
  const web = fs.existsSync(file) ? JSON.parse(fs.readFileSync(file, 'utf8')) : { numPassedTests: 0, numTotalTests: 0 };
  if (web.numTotalTests === 0) { console.log('web: no test ran'); failed++; }
  passed += web.numPassedTests;
  failed += web.numTotalTests - web.numPassedTests;
  for (const test of (web.testResults ?? []).flatMap((suite) => suite.assertionResults)) {
    if (test.status !== 'passed') tell(test.fullName, test.failureMessages.join('\n'));
  }
}
if (failed === 0 && Number(failedSteps) > 0) failed = Number(failedSteps);
console.log(`${passed} passed, ${failed} failed`);
process.exit(failed === 0 ? 0 : 1);
JS
