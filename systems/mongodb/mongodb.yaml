summary: A MongoDB replica set of three members that keep one collection
install: micromamba install -c conda-forge mongodb; apt-get install python3-pymongo
variables: fixed

options:
  program:
    default: mongod
    summary: The program mongod, of any version
  w:
    default: majority
    values: [majority, "1"]
    summary: The write concern

nodes:
  count: 3
  command: mkdir -p data && exec {program} --replSet rs --bind_ip_all --dbpath data --wiredTigerCacheSizeGB 0.25
  ready: port 27017
  leader: output Transition to primary complete

setup: |
  python3 -c "
  import pymongo
  pymongo.MongoClient('n1', directConnection=True).admin.command('replSetInitiate', {
      '_id': 'rs', 'members': [{'_id': n, 'host': 'n%d' % n} for n in (1, 2, 3)],
      'settings': {'electionTimeoutMillis': 3000, 'heartbeatIntervalMillis': 500}})
  pymongo.MongoClient('mongodb://n1,n2,n3/?replicaSet=rs&w=3').test.create_collection('items')"

clients:
  count: 2
  environment:
    ITEMS: >-
      import pymongo;
      items = pymongo.MongoClient('mongodb://n1,n2,n3/?replicaSet=rs&w={w}&readConcernLevel=majority').test.items
  add: python3 -c "$ITEMS; items.insert_one(dict(_id={value}))"
  read: python3 -c "$ITEMS; print(items.distinct('_id'))"
  pause: 1s

faults: crash,partition
for: 30s
allow: disk-crashes # It aborts on purpose after an error of its disk.
