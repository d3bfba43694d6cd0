// Messages and timers for a node; see nodes.md. Handlers and timers run one at a time, so they need no locks.
package main

import (
	"encoding/json"
	"io"
	"log"
	"os"
	"sync"
	"time"
)

// Body is the content of a message to send.
type Body = map[string]any

// Message is a message that the node has received.
type Message struct {
	Src  string
	Body json.RawMessage
}

// Decode fills a struct with the fields of the body.
func (message Message) Decode(fields any) {
	Must(json.Unmarshal(message.Body, fields))
}

type Node struct {
	ID    string
	Nodes []string
	Peers []string

	handlers map[string]func(Message)
	turn     sync.Mutex
}

func NewNode() *Node {
	return &Node{handlers: map[string]func(Message){"init": func(Message) {}}}
}

// On registers the handler for one type of message. That of "init" runs at each start, and does not reply.
func (node *Node) On(kind string, handler func(Message)) {
	node.handlers[kind] = handler
}

func (node *Node) Send(dest string, body Body) {
	Must(json.NewEncoder(os.Stdout).Encode(Body{"src": node.ID, "dest": dest, "body": body}))
}

func (node *Node) Reply(request Message, body Body) {
	var fields map[string]json.RawMessage
	request.Decode(&fields)
	body["in_reply_to"] = fields["msg_id"]
	node.Send(request.Src, body)
}

func (node *Node) After(delay time.Duration, action func()) {
	time.AfterFunc(delay, func() {
		node.turn.Lock()
		defer node.turn.Unlock()
		action()
	})
}

func (node *Node) Every(interval time.Duration, action func()) {
	node.After(interval, func() {
		action()
		node.Every(interval, action)
	})
}

func (node *Node) Run() {
	input := json.NewDecoder(os.Stdin)
	for {
		var message Message
		err := input.Decode(&message)
		if err == io.EOF {
			return
		}
		Must(err)
		node.receive(message)
	}
}

func (node *Node) receive(message Message) {
	node.turn.Lock()
	defer node.turn.Unlock()
	var fields struct{ Type string }
	message.Decode(&fields)
	handler, found := node.handlers[fields.Type]
	if !found {
		log.Fatalf("no handler for messages of the type %s", fields.Type)
	}
	if fields.Type == "init" {
		node.learnNames(message)
	}
	handler(message)
	if fields.Type == "init" {
		node.Reply(message, Body{"type": "init_ok"})
	}
}

func (node *Node) learnNames(message Message) {
	var fields struct {
		ID    string   `json:"node_id"`
		Nodes []string `json:"node_ids"`
	}
	message.Decode(&fields)
	node.ID, node.Nodes = fields.ID, fields.Nodes
	for _, other := range node.Nodes {
		if other != node.ID {
			node.Peers = append(node.Peers, other)
		}
	}
}

// SyncDirectory makes the creation, renaming and removal of the directory's files durable.
func SyncDirectory(path string) {
	directory, err := os.Open(path)
	Must(err)
	Must(directory.Sync())
	Must(directory.Close())
}

// Must ends the node if there is an error.
func Must(err error) {
	if err != nil {
		panic(err)
	}
}
