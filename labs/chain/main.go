// A chain that takes any block that follows its last one. What if two blocks have the same parent?
package main

type Block struct {
	Parent string
	Bits   int
	Coin   string
	Nonce  int
	Hash   string
}

func main() {
	node := NewNode()
	tip := "genesis"

	extend := func(message Message) Block {
		var fields struct{ Block Block }
		message.Decode(&fields)
		if fields.Block.Parent == tip {
			tip = fields.Block.Hash
		}
		return fields.Block
	}

	node.On("submit", func(request Message) {
		block := extend(request)
		for _, peer := range node.Peers {
			node.Send(peer, Body{"type": "block", "block": block})
		}
		node.Reply(request, Body{"type": "submit_ok"})
	})

	node.On("block", func(message Message) { extend(message) })

	node.On("read", func(request Message) {
		node.Reply(request, Body{"type": "read_ok", "tip": tip})
	})

	node.Run()
}
