// Each ID is the time in milliseconds. What if two requests come in the same millisecond?
package main

import "time"

func main() {
	node := NewNode()

	node.On("generate", func(request Message) {
		now := time.Now().UnixMilli()
		node.Reply(request, Body{"type": "generate_ok", "id": now})
	})

	node.Run()
}
