// A store that has its values only in memory. What does a client read after a crash?
package main

func main() {
	node := NewNode()
	values := map[string]*string{}

	node.On("read", func(request Message) {
		var fields struct{ Key string }
		request.Decode(&fields)
		node.Reply(request, Body{"type": "read_ok", "value": values[fields.Key]})
	})

	node.On("write", func(request Message) {
		var fields struct{ Key, Value string }
		request.Decode(&fields)
		values[fields.Key] = &fields.Value
		node.Reply(request, Body{"type": "write_ok"})
	})

	node.Run()
}
