# shellcheck shell=bash
# Shared by the scripts in this directory. A script defines the function `trial`, and then calls `reproduce`.
#
# The trial runs twice: as a control, and with the fault. Each run has its own PID, mount, network and IPC namespaces
# and an empty tmpfs as its working directory. All of its processes and mounts end with it.
#
# The last line of output is SEEN (exit code 1), NOT SEEN (0), or UNDECIDED (2).

undecided() {
    echo "UNDECIDED: $*"
    exit 2
}

[ -n "${BASH_VERSION:-}" ] || undecided "run this script with bash"
[ $# = 0 ] || [ -d "$1" ] || undecided "the argument must be the directory that contains the programs"
export PATH=${1:+$(realpath "$1"):}$PATH:/usr/sbin:/sbin

# The exit codes of a trial. No failing command has them.
export WITH_SYMPTOM=111 WITHOUT_SYMPTOM=110

# Usage: needs PROGRAM...
needs() {
    local program
    for program; do
        command -v "$program" >/dev/null || undecided "$program is not installed, or not on the PATH"
    done
}

needs_root() {
    [ "$EUID" = 0 ] || undecided "run this script as root, because it mounts a loop device"
}

# Usage: reproduce SYMPTOM. Returns the exit code of the script.
reproduce() {
    needs setpriv unshare ip
    work=$(mktemp -d) || undecided "cannot create a temporary directory"
    trap 'rmdir "$work"' EXIT

    isolate control
    case $? in
        "$WITHOUT_SYMPTOM") ;;
        "$WITH_SYMPTOM") undecided "the control has the symptom too" ;;
        *) undecided "the control did not finish" ;;
    esac

    isolate fault
    case $? in
        "$WITHOUT_SYMPTOM") echo "NOT SEEN: it did not happen that $1"; return 0 ;;
        "$WITH_SYMPTOM") echo "SEEN: $1"; return 1 ;;
        *) undecided "the run with the fault did not finish" ;;
    esac
}

# Usage: isolate control|fault. This is the only way into a trial, so a trial cannot run outside its namespaces.
isolate() {
    local user=
    [ "$EUID" = 0 ] || user=--map-root-user
    echo "== $1"
    MODE=$1 HOME=$work TMPDIR=$work no_proxy='*' setpriv --pdeathsig KILL \
        unshare $user --pid --mount --net --ipc --mount-proc --kill-child bash -c "$(declare -f); run_trial" &
    wait $!
}

run_trial() {
    set -eu
    ip link set lo up
    mount -t tmpfs none "$TMPDIR"
    cd "$TMPDIR"
    (
        set -E
        trap 'echo "This command failed: $BASH_COMMAND" >&2' ERR
        trial
    ) &
    (sleep 600 && echo "The trial has not finished within 10 minutes.") &
    wait -n
}

# The remaining functions are for trials.

is_control() { [ "$MODE" = control ]; }

# Usage: symptom_if COMMAND... Ends the trial with the symptom if the command succeeds.
symptom_if() {
    if "$@"; then exit "$WITH_SYMPTOM"; fi
}

no_symptom() { exit "$WITHOUT_SYMPTOM"; }

# Usage: await COMMAND... Repeats the command until it succeeds, and fails after two minutes.
await() {
    local deadline=$((SECONDS + 120))
    until "$@" >/dev/null 2>&1; do
        if [ "$SECONDS" -ge "$deadline" ]; then
            echo "This command never succeeded: $*" >&2
            return 1
        fi
        sleep 0.2
    done
}

has_exited() { ! kill -0 "$1" 2>/dev/null; }

# Usage: exited_or PID COMMAND...
exited_or() { has_exited "$1" || "${@:2}"; }

# Usage: stop SIGNAL PID...
stop() {
    kill -s "$1" "${@:2}" || true
    wait "${@:2}" || true
} 2>/dev/null

# Usage: make_disk DIRECTORY SIZE. Mounts a new ext4 file system.
make_disk() {
    mkdir "$1"
    mkfs.ext4 -q -T default "$1.image" "$2" >/dev/null
    mount -o loop "$1.image" "$1"
}

# Usage: lose_power DIRECTORY PID... A copy of the image has only what has reached the disk, as after a power loss.
# The control syncs the file system first.
lose_power() {
    kill -STOP "${@:2}"
    if is_control; then sync -f "$1"; fi
    cp "$1.image" "$1.copy"
    stop KILL "${@:2}"
    umount --lazy "$1"
    mount -o loop "$1.copy" "$1"
}
