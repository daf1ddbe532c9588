package server

import (
	"net/http"

	"motcua/directory"
	"motcua/directory/release/depot"
)

// depotFolder holds the programs that this server hands out.
const depotFolder = "depot"

func depotRoutes(mux *http.ServeMux, d *depot.Depot) {
	mux.HandleFunc("POST /release", func(w http.ResponseWriter, r *http.Request) {
		if err := d.Take(r.Body); err != nil {
			fail(w, directory.Errorf("take program", directory.Invalid, "%s", err))
		}
	})
}
