// A job service with planted failures. Build it with: CGO_ENABLED=0 go build -o queue queue.go
//
//	queue broker FOLDER   keeps the jobs in a log, which it syncs before each answer
//	queue worker HOST     processes jobs. It has no port, and fails when it loses the broker
//	queue client HOST     enqueues jobs, dequeues processed ones, and prints these operations as JSON lines
//	queue drain HOST      dequeues until the queue is empty, or gives up after 22 seconds
//
// Clients see one queue, first in and first out. A dequeue is refused while the oldest job is not processed.
// Requests and answers are single lines over TCP.
// The variable FLAW chooses a bug, or a habit that is awkward but correct. cases.tsv lists them.
package main

import (
	"bufio"
	"encoding/json"
	"flag"
	"fmt"
	"net"
	"os"
	"os/exec"
	"os/signal"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"
)

var starts int // how often the broker has started, which the worker learns from it

func flaw(name string) bool         { return os.Getenv("FLAW") == name }
func afterRestart(name string) bool { return starts > 1 && flaw(name) }
func say(words ...any)              { fmt.Fprintln(os.Stderr, words...) }
func quit(code int, why any)        { say(why); os.Exit(code) }
func hang(why string)               { say(why); time.Sleep(10000 * time.Hour) }

func must(err error) {
	if err != nil {
		quit(1, err)
	}
}

// runSelf runs this program as a child, in another role.
func runSelf(arguments ...string) error {
	child := exec.Command(os.Args[0], arguments...)
	child.Stdin, child.Stdout, child.Stderr = os.Stdin, os.Stdout, os.Stderr
	return child.Run()
}

func stopSignal() chan os.Signal {
	stop := make(chan os.Signal, 1)
	signal.Notify(stop, syscall.SIGTERM)
	return stop
}

// ---- The broker ----

type job struct {
	value string
	done  bool
	lease time.Time // until then a worker has it
}

var (
	lock    sync.Mutex
	journal *os.File
	jobs    []job
	head    int // the oldest job that is not dequeued
	offers  int
)

func apply(record string) {
	kind, argument, _ := strings.Cut(record, " ")
	switch number, _ := strconv.Atoi(argument); {
	case kind == "start":
		starts++
	case kind == "add":
		jobs = append(jobs, job{value: argument})
	case kind == "done" && number < len(jobs):
		jobs[number].done = true
	case kind == "out":
		head = number + 1
	}
}

func commit(record string) {
	_, err := journal.WriteString(record + "\n")
	must(err)
	// Bug: records are acknowledged while they are only in the page cache.
	if !flaw("no-fsync") {
		must(journal.Sync())
	}
	apply(record)
}

func load(folder string) {
	must(os.MkdirAll(folder, 0o755))
	content, err := os.ReadFile(folder + "/log")
	if !os.IsNotExist(err) {
		must(err)
	}
	journal, err = os.OpenFile(folder+"/log", os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o644)
	must(err)
	// Only the last record can be torn: it has zeros, or no end.
	text, _, _ := strings.Cut(string(content), "\x00")
	text = text[:strings.LastIndex(text, "\n")+1]
	if flaw("forgets") { // Bug: every start begins with an empty log.
		text = ""
	}
	must(journal.Truncate(int64(len(text))))
	for _, record := range strings.Split(text, "\n") {
		apply(record)
	}
	if flaw("delivers-twice") { // Bug: the replay ignores which jobs were handed out.
		head = 0
	}
	syscall.Sync() // for the names of the folder and the log
	commit("start")
	say("start", starts, "with", len(jobs)-head, "jobs")
}

func enqueue(value string) string {
	offers++
	switch {
	case afterRestart("wedged-enqueue"): // Bug: the broker never leaves the read-only mode of its recovery.
		return "refused read-only"
	case flaw("back-pressure") && offers%3 == 0: // Correct: some jobs are refused, and not stored.
		return "refused try later"
	case afterRestart("stores-twice"): // Bug: the job is stored a second time.
		commit("add " + value)
	}
	commit("add " + value)
	return "ok"
}

func dequeue() string {
	switch {
	case head == len(jobs) || afterRestart("says-empty"): // Bug, the latter: a queue with jobs is called empty.
		return "ok"
	case !jobs[head].done:
		return "refused not processed yet"
	}
	commit(fmt.Sprint("out ", head))
	return "ok " + jobs[head-1].value
}

// take lends the oldest free job to a worker.
func take() string {
	for i := head; i < len(jobs); i++ {
		// Bug: a lease never ends, so the job of a crashed worker blocks the queue.
		stuck := flaw("stuck-lease") && !jobs[i].lease.IsZero()
		if !jobs[i].done && !stuck && time.Now().After(jobs[i].lease) {
			jobs[i].lease = time.Now().Add(3 * time.Second)
			return fmt.Sprint("ok ", i)
		}
	}
	return "ok"
}

func handle(sender, verb, argument string) string {
	switch {
	case verb == "dequeue" && afterRestart("hanging-dequeue"): // Bug: it waits for an index that nobody builds.
		hang("waiting for the index")
	case strings.HasSuffix(sender, "2") && afterRestart("locks-out"): // Bug: one client's old session never ends.
		return "refused you have a session already"
	}
	lock.Lock()
	defer lock.Unlock()
	switch verb {
	case "hello":
		return fmt.Sprint("ok ", starts)
	case "enqueue":
		return enqueue(argument)
	case "dequeue":
		return dequeue()
	case "take":
		return take()
	case "done":
		commit("done " + argument)
		return "ok"
	}
	return "refused unknown request"
}

func converse(connection net.Conn) {
	defer connection.Close()
	for reader := bufio.NewReader(connection); ; {
		line, err := reader.ReadString('\n')
		if err != nil {
			return
		}
		words := append(strings.Fields(line), "", "", "")
		fmt.Fprintln(connection, handle(words[0], words[1], words[2]))
	}
}

func serve(address string) net.Listener {
	listener, err := net.Listen("tcp4", address)
	must(err)
	say("listening at", address)
	go func() {
		for connection, err := listener.Accept(); err == nil; connection, err = listener.Accept() {
			go converse(connection)
		}
	}()
	return listener
}

func broker(folder string) {
	load(folder)
	address := ":7000"
	switch {
	case afterRestart("stays-dead"): // Bug: the broker trips over the lock of its dead predecessor.
		quit(1, "the lock file exists")
	case afterRestart("exit-zero"): // Bug: it believes that it is running already, and ends with success.
		quit(0, "already running")
	case afterRestart("loopback-only"): // Bug: the port is open again, but only to this host.
		address = "127.0.0.1:7000"
	case flaw("slow-start"): // Correct: every start takes 20 seconds.
		time.Sleep(20 * time.Second)
	case afterRestart("temporary-port"): // Correct: a port shows the progress of recovery, and closes when it is over.
		listener := serve(":7002")
		time.Sleep(time.Second)
		listener.Close()
	case flaw("helper-retried"): // Correct: a helper panics at its first attempt, and is tried again.
		if runSelf("helper", "first") != nil {
			must(runSelf("helper", "second"))
		}
	}
	stop := stopSignal()
	listener := serve(address)
	if !afterRestart("second-port") { // Bug: the port for operators is opened only at the first start.
		serve(":7001")
	}
	<-stop
	say("stopping")
	listener.Close()
	if flaw("long-stop") { // Correct: the stop takes most of the grace period.
		seconds, _ := strconv.Atoi(os.Getenv("STOP_SECONDS"))
		time.Sleep(time.Duration(seconds) * time.Second)
	}
	lock.Lock()
	if flaw("stop-forgets") { // Bug: a graceful stop tidies away the log, with the jobs that still wait.
		must(journal.Truncate(0))
	}
	say("stopped")
}

// ---- The worker and the clients ----

var name, _ = os.Hostname()

func dial(host string) (net.Conn, error) { return net.DialTimeout("tcp4", host+":7000", time.Second) }

// ask sends a request, and returns the first word of the answer and the rest.
func ask(connection net.Conn, request string) (status, rest string, err error) {
	connection.SetDeadline(time.Now().Add(3 * time.Second))
	fmt.Fprintln(connection, name, request)
	line, err := bufio.NewReader(connection).ReadString('\n')
	status, rest, _ = strings.Cut(strings.TrimSpace(line), " ")
	return status, rest, err
}

func work(host string) {
	connection, err := dial(host)
	must(err)
	call := func(request string) string {
		_, answer, err := ask(connection, request)
		if err != nil && flaw("worker-panics") { // Correct: a rude way to fail, which the restart policy cures.
			panic(err)
		}
		if err != nil && flaw("worker-hangs") { // Bug: it waits for a new connection that nobody makes.
			hang("waiting to be connected again")
		}
		must(err)
		return answer
	}
	starts, _ = strconv.Atoi(call("hello"))
	switch {
	case afterRestart("worker-exit-zero"): // Bug: it ends with success, so nothing restarts it.
		quit(0, "this is another broker, so my work is over")
	case afterRestart("worker-loop"): // Bug: it fails at every start once the broker has restarted.
		quit(1, "the broker has the wrong generation")
	case afterRestart("late-jobs"): // Correct: it waits 10 seconds before it takes jobs again.
		time.Sleep(10 * time.Second)
	}
	for say("connected"); ; time.Sleep(500 * time.Millisecond) {
		for number := call("take"); number != ""; number = call("take") {
			say("working on", number)
			time.Sleep(100 * time.Millisecond)
			call("done " + number)
		}
	}
}

func worker(host string) {
	if !flaw("child-dies") && !flaw("child-replaced") {
		work(host)
	}
	time.Sleep(time.Second)
	for { // Correct: a parent does the work in a child, and replaces it when it fails.
		say("the child has ended:", runSelf("child", host))
		if flaw("child-dies") { // Bug: the parent lives on without a child.
			hang("all is well")
		}
		time.Sleep(time.Second)
	}
}

// operate does and prints one operation, and tells whether it found the queue empty.
func operate(host, f string, value any) (empty bool) {
	report := func(line map[string]any) { line["f"] = f; json.NewEncoder(os.Stdout).Encode(line) }
	report(map[string]any{"type": "invoke", "value": value})
	connection, err := dial(host)
	if err != nil {
		report(map[string]any{"type": "fail", "value": value, "error": err.Error()})
		return false
	}
	defer connection.Close()
	status, rest, err := ask(connection, fmt.Sprint(f, " ", value))
	switch {
	case err != nil:
		report(map[string]any{"type": "info", "value": value, "error": err.Error()})
	case status != "ok":
		report(map[string]any{"type": "fail", "value": value, "error": rest})
	case rest != "":
		report(map[string]any{"type": "ok", "value": rest})
	default:
		report(map[string]any{"type": "ok", "value": value})
		return f == "dequeue"
	}
	return false
}

func client(host string) {
	for turn, stop := 0, stopSignal(); ; turn++ {
		// Three jobs come first, so that the broker always has something to lose.
		adds := turn < 3 || turn%2 == 1
		if flaw("mostly-empty") { // Correct: most dequeues are told that the queue is empty.
			adds = turn%5 == 0
		}
		if adds {
			operate(host, "enqueue", fmt.Sprint(name, "-", turn))
		} else {
			operate(host, "dequeue", nil)
		}
		select {
		case <-stop:
			return
		case <-time.After(600 * time.Millisecond):
		}
	}
}

func main() {
	flag.Parse()
	switch role, argument := flag.Arg(0), flag.Arg(1); role {
	case "broker":
		broker(argument)
	case "worker":
		worker(argument)
	case "child":
		work(argument)
	case "client":
		client(argument)
	case "drain":
		for start := time.Now(); time.Since(start) < 22*time.Second && !operate(argument, "dequeue", nil); {
			time.Sleep(200 * time.Millisecond)
		}
	case "helper":
		if argument == "first" {
			panic("the helper is not ready")
		}
	default:
		quit(64, "usage: queue broker FOLDER | queue worker HOST | queue client HOST | queue drain HOST")
	}
}
