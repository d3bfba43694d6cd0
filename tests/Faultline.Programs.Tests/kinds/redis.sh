# A server, and three clients whose keys expire.
redis-server --save "" --port 7000 >/dev/null &
sleep 1
for key in a b c; do
    (redis-cli -p 7000 set $key early ex 30; sleep 60; redis-cli -p 7000 set $key hello nx; redis-cli -p 7000 get $key) &
done
sleep 100
redis-cli -p 7000 randomkey
