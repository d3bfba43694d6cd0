# Prepares the data folder of a new server, unless it is there. Several processes may do this at once.
# $1: the script that fills a folder, $2: the data folder, $3: folder of the server's programs
set -eu
new=$(mktemp -d "$2.XXXXXX")

# When MariaDB starts, it deletes all temporary tables in TMPDIR, including those of other servers.
TMPDIR=$(mktemp -d "$2.XXXXXX")
export TMPDIR
exec 2>"$TMPDIR/log"
trap '[ $? = 0 ] || mv -fT "$TMPDIR/log" "$2.log" || true; rm -rf "$new" "$TMPDIR"' EXIT

if ! [ -e "$2" ]; then
    # Others must see all of it or nothing, and one of them may be faster.
    sh -euc "$1" sh "$new" "$3" >&2
    mv -T "$new" "$2" 2>/dev/null || true
fi

# Nobody else may have prepared it.
[ -O "$2" ] || { echo "$2 belongs to another user" >&2; exit 1; }
