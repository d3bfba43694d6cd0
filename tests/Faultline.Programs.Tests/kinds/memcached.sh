# A server with four threads, and three clients.
memcached -u "$(id -un)" -p 7000 -t 4 &
sleep 1
for key in a b c; do
    (exec 3<>/dev/tcp/127.0.0.1/7000; printf 'set %s 0 0 5\r\nhello\r\nget %s\r\nquit\r\n' $key $key >&3; cat <&3) &
done
sleep 60
