// Allocates 400 MB in steps, and keeps as many MB as its argument says.
package main

import (
	"bytes"
	"fmt"
	"os"
	"strconv"
	"time"
)

func main() {
	most, _ := strconv.Atoi(os.Args[1])
	kept := make([][]byte, most)
	for i := 0; i < 400; i++ {
		kept[i%most] = bytes.Repeat([]byte{1}, 1<<20)
		time.Sleep(10 * time.Millisecond)
	}
	fmt.Println("done")
}
