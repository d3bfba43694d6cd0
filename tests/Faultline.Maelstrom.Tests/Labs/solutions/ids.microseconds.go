// IDs without a counter: the microseconds and the machine. Each is fsynced, in place and within one sector.
package main

import (
	"encoding/binary"
	"os"
	"time"
)

func main() {
	node := NewNode()
	file, err := os.OpenFile("latest", os.O_RDWR|os.O_CREATE, 0o644)
	Must(err)
	SyncDirectory(".")
	stored := make([]byte, 8)
	file.Read(stored)

	node.On("generate", func(request Message) {
		next := binary.BigEndian.Uint64(stored) + 1
		if now := uint64(time.Now().UnixMicro()); now > next {
			next = now
		}
		binary.BigEndian.PutUint64(stored, next)
		_, err := file.WriteAt(stored, 0)
		Must(err)
		Must(file.Sync())
		id := next<<4 | uint64(node.ID[1]-'0')
		node.After(time.Millisecond, func() { node.Reply(request, Body{"type": "generate_ok", "id": id}) })
	})

	node.Run()
}
