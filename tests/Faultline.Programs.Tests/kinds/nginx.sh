# Two workers, a proxy in front of a server, and three clients.
cat >nginx.conf <<'END'
daemon off;
worker_processes 2;
pid nginx.pid;
events {}
http {
    access_log off;
    client_body_temp_path body;
    proxy_temp_path proxy;
    server { listen 7001; return 200 "hello $request_id $msec $pid\n"; }
    server { listen 7000; location / { proxy_pass http://127.0.0.1:7001; } }
}
END
nginx -p "$PWD" -e stderr -c nginx.conf &
sleep 1
for _ in 1 2 3; do curl -s --noproxy "*" http://127.0.0.1:7000/ & done
sleep 60
