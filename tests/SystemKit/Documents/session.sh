# shellcheck shell=bash
# Initialises the bash session in which Document runs a document's commands.
exec 2>&1 8>&1 9<&0
set -Eeuo pipefail
mkdir -p "${_state:?}"
_servers=() _command=''
_server='^([[:alnum:]_]+=("[^"]*"|[^ ]*) +)*(actors|silo|dotnet run --project api( --)?)( +--[[:alpha:]][^&|#]*)? *(#.*)?$'

# set -e alone ignores a failure in a "$(…)" that is used as an argument.
trap ': >"$_state/failed"' ERR
# After a failure, keep the session open until the test closes it, so that the test can find and stop its processes.
trap '_ended $?' EXIT
_ended() {
    set +e
    tail -n 20 "$_state"/*.log >&8 2>/dev/null
    printf '\nended with code %s: %s\n@@failed\n' "$1" "$_command" >&8
    cat <&9 >/dev/null
    _stop
}

_program() { # _program <name> <dll>
    # A container has no .NET, and runs its installed programs, even if it can see the clone.
    [ -f "$2" ] && hash dotnet 2>/dev/null || return 0
    printf '#!/bin/bash\nexec dotnet %q "$@"\n' "$2" >"$_state/$1"
    chmod +x "$_state/$1"
}
PATH=$_state:$PATH

curl() {
    local fail=--fail-with-body
    if [[ " $* " =~ \ (-[a-zA-Z]*f[a-zA-Z]*|--fail)\  ]]; then fail=--fail; fi
    command curl --no-progress-meter --max-time 120 "$fail" "$@"
}

_serve() { # Runs a program in the background, as if in another terminal, and returns when it reports startup.
    local log=$_state/server-${#_servers[@]}.log
    : >"$log"
    set -m
    (set +me; trap - ERR; trap : TERM; eval "$1") >>"$log" 2>&1 8>&- 9<&- &
    set +m
    _servers+=($!)
    until grep -qE '^Actors is at | is active\.' "$log"; do
        kill -0 $! 2>/dev/null
        sleep 0.1
    done
    cat "$log"
}

_stop() {
    local i
    for ((i = ${#_servers[@]} - 1; i >= 0; i--)); do
        kill -TERM -- "-${_servers[i]}" 2>/dev/null || true
        wait "${_servers[i]}" || true
    done
    _servers=()
}

_run() { # Runs one command at a time, because set -e continues after "false && true".
    local _line _lines
    mapfile -t _lines <<<"$1"
    _command=''
    for _line in "${_lines[@]}"; do
        _command+=${_command:+$'\n'}$_line
        if [[ $_line == *\\ || -n $(bash -n <<<"$_command" 2>&1 || true) ]]; then continue; fi
        if [[ $_line == *' # fails'* ]]; then
            if eval "$_command"; then echo 'It should have failed.'; exit 1; fi
            rm -f "$_state/failed"
        elif [[ $_command =~ $_server && ! $_command =~ --help|--version ]]; then
            _serve "$_command"
        else
            eval "$_command"
        fi
        [ ! -e "$_state/failed" ]
        _command=''
    done
    bash -n <<<"$_command"
    [ -z "$_command" ]
    printf '\n@@done\n'
}
