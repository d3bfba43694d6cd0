#!/bin/bash
# After the clock is set back, beanstalkd -f 0 acknowledges a job without a sync.
# No root: unshare -Urnpf --mount-proc bash reproduce.sh beanstalkd
ip link set lo up && cd "$(mktemp -d)" && echo +0 >clock || exit 2
strace -qq -o syncs -e trace=fsync,fdatasync env LD_PRELOAD="$(echo /usr/lib/*/faketime/libfaketimeMT.so.1)" \
    FAKETIME_TIMESTAMP_FILE="$PWD/clock" FAKETIME_NO_CACHE=1 "$1" -b . -f 0 &
sleep 1
exec 3<>/dev/tcp/127.0.0.1/11300
put() { printf 'put 0 0 60 1\r\nx\r\n' >&3; head -1 <&3; echo "syncs so far: $(wc -l <syncs)"; }
put
echo -10 >clock
put
