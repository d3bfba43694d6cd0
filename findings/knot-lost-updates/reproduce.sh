#!/bin/bash
# Knot DNS drops updates from its journal before the zone file is durable.
# The control syncs the disk before the power loss.
# Usage: sudo bash reproduce.sh [DIRECTORY-OF-THE-PROGRAMS]
# shellcheck source=../harness.sh
. "$(dirname "$0")/../harness.sh" || exit 2
needs knotd knsupdate kdig
needs_root

serial() { kdig @127.0.0.1 -p 5353 +tcp +short set SOA | cut -d " " -f 3 | grep .; }

start() {
    knotd -c knot.conf >log 2>&1 &
    server=$!
    await serial
}

# Usage: update FIRST LAST
update() {
    for number in $(seq "$1" "$2"); do
        printf 'server 127.0.0.1 5353\nzone set\nadd x.set. 60 TXT %s\nsend\n' "$number" | knsupdate -v
    done
}

trial() {
    make_disk disk 256M
    printf '@ 60 SOA ns.example. admin 1 60 60 60 60\n@ 60 NS ns.example.\n' >disk/set.zone
    cat >knot.conf <<END
server:
  listen: 127.0.0.1@5353
  rundir: $PWD
database:
  storage: $PWD/disk
acl:
  - id: all
    action: update
zone:
  - domain: set
    storage: $PWD/disk
    acl: all
END
    start

    # The journal first grows to its full size. While it grows, each of its commits makes the zone file durable too.
    update 1 100
    sync -f disk
    update 101 122
    acknowledged=$(serial)

    lose_power disk "$server"
    start
    recovered=$(serial)
    echo "The serial was $acknowledged before the power loss, and is $recovered after it."
    symptom_if [ "$recovered" -lt "$acknowledged" ]
    no_symptom
}

reproduce "acknowledged updates are lost"
