// net/http with database/sql and lib/pq. The compiler inlines the small functions.
package main

import (
	"database/sql"
	"fmt"
	"net/http"

	_ "github.com/lib/pq"
)

var db, _ = sql.Open("postgres", "")

func total() (count int) {
	db.QueryRow("SELECT total FROM likes").Scan(&count)
	return count
}

func like() {
	count := total()                                // READ
	db.Exec("UPDATE likes SET total = $1", count+1) // WRITE
}

func main() {
	http.HandleFunc("/likes", func(response http.ResponseWriter, request *http.Request) {
		response.Header().Set("Content-Type", "application/json")
		if request.Method == "POST" {
			like()
			fmt.Fprint(response, "{}")
			return
		}
		fmt.Fprintf(response, `{"total": %d}`, total())
	})
	http.ListenAndServe(":8000", nil)
}
