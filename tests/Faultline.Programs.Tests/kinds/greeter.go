// A server that takes a minute for each greeting, and three clients.
package main

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"time"
)

func main() {
	server, _ := net.Listen("tcp", "127.0.0.1:7000")
	go http.Serve(server, http.HandlerFunc(func(answer http.ResponseWriter, _ *http.Request) {
		time.Sleep(time.Minute)
		answer.Write([]byte("hello"))
	}))
	lines := make(chan string)

	// The order of a map is random.
	for client := range map[int]bool{1: true, 2: true, 3: true} {
		go func(client int) {
			answer, _ := http.Get("http://127.0.0.1:7000/")
			text, _ := io.ReadAll(answer.Body)
			lines <- fmt.Sprintln(string(text), client, time.Now())
		}(client)
	}
	fmt.Print(<-lines, <-lines, <-lines)
}
