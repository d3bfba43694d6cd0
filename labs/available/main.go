// A store that sends each change to the other nodes. What if two nodes change one key at the same time?
package main

// Change is a write, or a delete if it has no value.
type Change struct {
	Type  string
	Key   string
	Value *string
}

func main() {
	node := NewNode()
	values := map[string]*string{}

	node.On("read", func(request Message) {
		var fields struct{ Key string }
		request.Decode(&fields)
		node.Reply(request, Body{"type": "read_ok", "value": values[fields.Key]})
	})

	change := func(request Message) {
		var fields Change
		request.Decode(&fields)
		values[fields.Key] = fields.Value
		for _, peer := range node.Peers {
			node.Send(peer, Body{"type": "replicate", "key": fields.Key, "value": fields.Value})
		}
		node.Reply(request, Body{"type": fields.Type + "_ok"})
	}
	node.On("write", change)
	node.On("delete", change)

	node.On("replicate", func(message Message) {
		var fields Change
		message.Decode(&fields)
		values[fields.Key] = fields.Value
	})

	node.Run()
}
