#!/bin/bash
# The checks are expanded by the shell that runs them.
# shellcheck disable=SC2016

# What the entrypoints of common images do. It runs as root in a Debian image.
check() {
    name=$1; shift
    if said=$(cd /tmp && timeout 60 bash -ec "$*" 2>&1); then
        echo "ok $name"
    else
        echo "FAILS $name: $(echo "$said" | tail -1)"
    fi
}
as='--reuid nobody --regid nogroup --clear-groups'
check gosu '[ $(gosu nobody id -u) = 65534 ]'
check setpriv "[ \$(setpriv $as id -u) = 65534 ]"
check setpriv-lists-capabilities 'setpriv -d | grep "bounding set:.*setuid"'
check setpriv-drops-capabilities "setpriv $as --nnp --inh-caps=-all --ambient-caps=-all --bounding-set=-all true"
check group-is-given-up '! gosu nobody setpriv --regid 0 --keep-groups true'
check chroot-userspec '[ $(chroot --userspec=1000:0 / id -u) = 1000 ]'
check su '[ $(su -s /bin/sh nobody -c "id -u") = 65534 ]'
check runuser '[ $(runuser -u nobody -- id -u) = 65534 ]'
check s6-applyuidgid '[ $(s6-applyuidgid -u 65534 -g 65534 id -u) = 65534 ]'
check capsh 'capsh --keep=1 --user=nobody --inh=cap_net_bind_service --addamb=cap_net_bind_service -- -c true'
check setcap 'cp /bin/true capped; setcap cap_net_bind_service=+ep capped; ./capped'
check useradd 'useradd -m abc; groupmod -o -g 911 abc; usermod -o -u 911 abc; [ $(stat -c %u /home/abc) = 911 ]'
check setuid-bit '[ $(gosu nobody /usr/local/bin/id-as-root -u) = 0 ]'
check find-owner 'mkdir -p d/e; touch d/e/f; find d ! -user nobody -exec chown nobody {} +
    [ -z "$(find d ! -user nobody)" ]'
check sticky-setgid 'mkdir g; chown nobody:nogroup g; gosu nobody chmod 3775 g; [ $(stat -c %a g) = 3775 ]'
check not-writable '! gosu nobody test -w /etc/passwd'
check root-writes-read-only-file 'echo a >cookie; chmod 400 cookie; echo b >cookie'
check root-writes-read-only-directory 'touch /opt/locked/new'
check root-edits-mode-000 'echo b >>/opt/shadow'
check process-substitution 'gosu nobody bash -c "cat <(echo a)" | grep a'
check chown-own-output 'chown --dereference nobody /proc/$$/fd/1
    gosu nobody sh -c "test -w /proc/\$\$/fd/1 && echo a >/proc/\$\$/fd/1"'
check link-to-stdout 'ln -s /dev/stdout access.log; (echo a >>access.log) | grep a'
check output-of-pid-1 'echo >/proc/1/fd/1'
check mountpoint 'mountpoint /volume; ! mountpoint /usr'
check findmnt 'findmnt /volume'
check df 'df -P /volume'
check avx 'grep -E "^flags.* avx( |$)" /proc/cpuinfo'
check x86-64-v3 '/lib64/ld-linux-x86-64.so.2 --help | grep "x86-64-v3 (supported"'
check hostname-i '[ "$(hostname -i)" != 127.0.0.1 ]; hostname -f; getent ahosts $(hostname)'
check if-inet6 'test -f /proc/net/if_inet6'
check cgroup 'test -r /proc/self/cgroup; test -r /proc/self/mountinfo'
check open-files '[ $(ulimit -Hn) -ge 4096 ]'
check container-mark 'test -e /.dockerenv -o -e /run/.containerenv'
check append-to-hosts 'echo "10.9.9.9 extra" >>/etc/hosts; getent hosts extra'
check dev-shm 'echo a >/dev/shm/a'
check dev-log 'ln -s /tmp/log /dev/log'
check copy-tree 'cp -a /etc/apt apt; mv apt /volume/; chmod -R g+rwX /volume/apt; ls -lR /volume; rm -r /volume/apt'
check tar 'tar -C /etc -cf - apt | tar -xpf - -C /volume'
check rename-image-directory 'mv /etc/skel /etc/skel.old'
check install 'install -d -o nobody -m 1777 i; install -m 600 /etc/passwd i/p; sed -i s/a/b/ i/p; shred -u i/p'
check ps 'ps aux | grep needs; pgrep -f needs; free; uptime; nproc'
check flock 'flock lock true; mkfifo fifo; (echo a >fifo) & grep a fifo'
check job-control 'set -m; sleep 1 & fg'
check tini 'tini -s -g -- true; dumb-init true'
check s6-supervise 'mkdir -p sv/a; printf "#!/bin/sh\nexec sleep 99\n" >sv/a/run; chmod +x sv/a/run
    s6-svscan sv & sleep 2; s6-svwait -t 5000 -u sv/a; s6-svscanctl -t sv; wait'
check rust-coreutils 'PATH=/usr/lib/cargo/bin/coreutils:$PATH; cp -a /etc/apt r; chown -R nobody r; chmod -R g+w r
    echo a | cat | sort | grep a; sleep 1; date; rm -r r'
check python 'python3 -Sc "import subprocess, os, threading; t = threading.Thread(target=os.urandom, args=[8])
t.start(); t.join(); subprocess.run([\"true\"], check=True, user=65534)"'
check own-seccomp-filter /usr/local/bin/filtered
check no-new-privileges "[ \$(setpriv $as --nnp /usr/local/bin/id-as-root -u) = 65534 ]"
check file-capability 'cp /bin/cat raw; setcap cap_net_raw=+ep raw; getcap raw | grep net_raw
    gosu nobody ./raw /proc/self/status | grep "CapEff:.0*2000$"'
check capabilities-stay-dropped '! gosu nobody capsh --caps=cap_chown=ep'
check writable 'test -w /opt/shadow; gosu nobody test -w /tmp -a -w /dev/shm -a -w /dev/null -a -w d/e/f'
check modes-stay '[ $(stat -c %a cookie) = 400 ]; test -u /usr/local/bin/id-as-root'
