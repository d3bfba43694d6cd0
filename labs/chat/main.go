// A chat that sends each message once, and trusts the network. What if a message arrives twice, or never?
package main

func main() {
	node := NewNode()
	delivered := []string{}

	node.On("post", func(request Message) {
		var fields struct{ Text string }
		request.Decode(&fields)
		delivered = append(delivered, fields.Text)
		for _, peer := range node.Peers {
			node.Send(peer, Body{"type": "relay", "text": fields.Text})
		}
		node.Reply(request, Body{"type": "post_ok"})
	})

	node.On("relay", func(message Message) {
		var fields struct{ Text string }
		message.Decode(&fields)
		delivered = append(delivered, fields.Text)
	})

	node.On("read", func(request Message) {
		node.Reply(request, Body{"type": "read_ok", "messages": delivered})
	})

	node.Run()
}
