// A set of numbers on hashicorp/raft, which logs nothing. Usage: server NAME NODES
//
//	POST /add       adds the number in the body; a follower redirects to the leader
//	GET /read       lists this node's numbers, once it has applied all that the leader had committed
//	POST /transfer  hands the leadership to another node
package main

import (
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"strconv"
	"sync"
	"time"

	"github.com/hashicorp/raft"
	boltdb "github.com/hashicorp/raft-boltdb"
)

const patience = time.Second

// set is the state machine. An empty command changes nothing, and only orders a read.
type set struct {
	sync.Mutex
	Numbers []int
	Index   uint64
}

func (s *set) Apply(entry *raft.Log) interface{} {
	s.Lock()
	defer s.Unlock()
	if number, err := strconv.Atoi(string(entry.Data)); err == nil {
		s.Numbers = append(s.Numbers, number)
	}
	s.Index = entry.Index
	return nil
}

func (s *set) Snapshot() (raft.FSMSnapshot, error) {
	s.Lock()
	defer s.Unlock()
	text, err := json.Marshal(s)
	return snapshot(text), err
}

func (s *set) Restore(source io.ReadCloser) error {
	s.Lock()
	defer s.Unlock()
	s.Numbers = nil
	return json.NewDecoder(source).Decode(s)
}

// numbersAt returns the numbers, if the entries up to an index are applied.
func (s *set) numbersAt(index uint64) ([]int, bool) {
	s.Lock()
	defer s.Unlock()
	return append([]int{}, s.Numbers...), s.Index >= index
}

type snapshot []byte

func (s snapshot) Persist(sink raft.SnapshotSink) error {
	if _, err := sink.Write(s); err != nil {
		_ = sink.Cancel()
		return err
	}
	return sink.Close()
}

func (snapshot) Release() {}

type server struct {
	node  *raft.Raft
	state *set
}

// atLeader returns the URL of a path at the leader; empty if none is known.
func (s server) atLeader(path string) string {
	host, _, err := net.SplitHostPort(string(s.node.Leader()))
	if err != nil {
		return ""
	}
	return "http://" + host + ":8000" + path
}

// add answers with the index of the committed entry.
func (s server) add(w http.ResponseWriter, r *http.Request) {
	if url := s.atLeader("/add"); s.node.State() != raft.Leader && url != "" {
		http.Redirect(w, r, url, http.StatusTemporaryRedirect)
		return
	}
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return
	}
	if future := s.node.Apply(body, patience); !failed(w, future.Error()) {
		fmt.Fprint(w, future.Index())
	}
}

func (s server) read(w http.ResponseWriter, _ *http.Request) {
	answer, err := (&http.Client{Timeout: patience}).Post(s.atLeader("/add"), "", nil)
	if failed(w, err) {
		return
	}
	defer answer.Body.Close()
	text, _ := io.ReadAll(answer.Body)
	index, err := strconv.ParseUint(string(text), 10, 64)
	if err != nil {
		failed(w, fmt.Errorf("the leader says: %s", text))
		return
	}
	for end := time.Now().Add(patience / 2); time.Now().Before(end); time.Sleep(20 * time.Millisecond) {
		if numbers, isCurrent := s.state.numbersAt(index); isCurrent {
			_ = json.NewEncoder(w).Encode(numbers)
			return
		}
	}
	failed(w, fmt.Errorf("this node has not caught up with the leader"))
}

func failed(w http.ResponseWriter, err error) bool {
	if err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
	}
	return err != nil
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	name, count := os.Args[1], must(strconv.Atoi(os.Args[2]))
	address := func(name string) *net.TCPAddr { return must(net.ResolveTCPAddr("tcp", name+":7000")) }
	config := raft.DefaultConfig()
	config.LocalID, config.LogOutput = raft.ServerID(name), io.Discard
	config.HeartbeatTimeout, config.ElectionTimeout = 500*time.Millisecond, 500*time.Millisecond
	config.SnapshotInterval, config.SnapshotThreshold, config.TrailingLogs = time.Second, 8, 8
	store := must(boltdb.NewBoltStore("raft.db"))
	snapshots := must(raft.NewFileSnapshotStore(".", 2, io.Discard))
	transport := must(raft.NewTCPTransport(":7000", address(name), 3, 2*patience, io.Discard))
	s := server{state: &set{}}
	s.node = must(raft.NewRaft(config, s.state, store, store, snapshots, transport))

	var members raft.Configuration
	for number := 1; number <= count; number++ {
		id := fmt.Sprint("n", number)
		member := raft.Server{ID: raft.ServerID(id), Address: raft.ServerAddress(address(id).String())}
		members.Servers = append(members.Servers, member)
	}
	if err := s.node.BootstrapCluster(members).Error(); err != nil && err != raft.ErrCantBootstrap {
		log.Fatal(err)
	}

	http.HandleFunc("/add", s.add)
	http.HandleFunc("/read", s.read)
	http.HandleFunc("/transfer", func(w http.ResponseWriter, _ *http.Request) {
		failed(w, s.node.LeadershipTransfer().Error())
	})
	log.Fatal(http.ListenAndServe(":8000", nil))
}
