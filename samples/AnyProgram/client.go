// Writes and reads the value, and prints what happened: go build client.go && ./client http://n1:8000 c1 random
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"math/rand"
	"net/http"
	"os"
	"strconv"
	"strings"
	"time"
)

var (
	server, client, script = os.Args[1], os.Args[2], os.Args[3]
	second, _              = strconv.ParseInt(os.Getenv("FAULTLINE_START"), 10, 64)
	start                  = time.Unix(second, 0) // The time at which the run begins.
	web                    = http.Client{Timeout: 2 * time.Second, Transport: &http.Transport{DisableKeepAlives: true}}
	history                = json.NewEncoder(os.Stdout)
)

func send(value any) (result any, err error) {
	var answer *http.Response
	if value == nil {
		answer, err = web.Get(server)
	} else {
		answer, err = web.Post(server, "application/json", strings.NewReader(fmt.Sprintf("%q", value)))
	}
	if err != nil {
		return nil, err
	}
	defer answer.Body.Close()
	if answer.StatusCode != http.StatusOK {
		return nil, errors.New(answer.Status)
	}
	err = json.NewDecoder(answer.Body).Decode(&result)
	return result, err
}

func ask(f string, value any) {
	history.Encode(map[string]any{"type": "invoke", "f": f, "value": value})
	result, err := send(value)
	if err != nil { // A write may still take effect.
		history.Encode(map[string]any{"type": "info", "f": f, "value": value, "error": err.Error()})
		return
	}
	if value != nil {
		result = value
	}
	history.Encode(map[string]any{"type": "ok", "f": f, "value": result})
}

func main() {
	random := rand.New(rand.NewSource(time.Now().UnixNano()))
	for number := 0; script == "random"; number++ {
		ask("read", nil)
		ask("write", fmt.Sprintf("%s-%d", client, number))
		time.Sleep(time.Duration(200+random.Intn(800)) * time.Millisecond)
	}

	// From `faultline shrink`, such as "4s c1 write, 7.5s c2 read", or "none".
	for number, step := range strings.Split(script, ",") {
		words := strings.Fields(step)
		if len(words) < 3 || words[1] != client {
			continue
		}
		moment, _ := time.ParseDuration(words[0])
		time.Sleep(time.Until(start.Add(moment)))
		if words[2] == "write" {
			ask("write", fmt.Sprintf("%s-%d", client, number))
		} else {
			ask("read", nil)
		}
	}
}
