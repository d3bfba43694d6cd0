# A server stores a dynamic update durably before it responds: RFC 2136, section 3.5
nodes:
  command: knotd -c knot.conf
  files:
    set.zone: "@ 60 SOA ns.example. admin 1 60 60 60 60\n@ 60 NS ns.example.\n"
    knot.conf: |
      server:
        listen: 0.0.0.0@5353
        rundir: .
      database:
        storage: .
      acl:
        - id: all
          action: update
      zone:
        - domain: set
          storage: .
          acl: all
  ready: port 5353
clients:
  count: 2
  add: printf 'server {node} 5353\nzone set\nadd x.set. 60 TXT {value}\nsend\n' | knsupdate -v
  read: { request: "kdig @{node} -p 5353 +tcp x.set TXT", answer: 'match TXT\s+"(\d+)"' }
faults: crash,power-loss,io-error,disk-full,slow-disk,clock-jump
for: 20s
