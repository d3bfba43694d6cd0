// Each node takes the first value that it hears of. What if two nodes propose at the same time?
package main

type Proposal struct {
	Instance int
	Value    string
}

func main() {
	node := NewNode()
	chosen := map[int]string{}

	learn := func(message Message) Proposal {
		var proposal Proposal
		message.Decode(&proposal)
		if _, found := chosen[proposal.Instance]; !found {
			chosen[proposal.Instance] = proposal.Value
		}
		return Proposal{proposal.Instance, chosen[proposal.Instance]}
	}

	node.On("propose", func(request Message) {
		first := learn(request)
		for _, peer := range node.Peers {
			node.Send(peer, Body{"type": "learn", "instance": first.Instance, "value": first.Value})
		}
		node.Reply(request, Body{"type": "propose_ok", "value": first.Value})
	})

	node.On("learn", func(message Message) { learn(message) })

	node.Run()
}
