package server

import (
	"context"
	"encoding/json"
	"net/http"

	"motcua/node/movein"
)

const maxMoveOrder = 16 << 20

// moveInRoutes serve motcua movein.
func moveInRoutes(mux *http.ServeMux, m *movein.Mover) {
	mux.HandleFunc("POST /move-in/check", withMoveOrder(m.Check))
	mux.HandleFunc("POST /move-in", withMoveOrder(m.Move))
	mux.HandleFunc("POST /move-in/scan", func(w http.ResponseWriter, r *http.Request) {
		sealed, err := m.Seal(r.Context(), r.Body)
		answer(w, sealed, err)
	})
}

func withMoveOrder[T any](do func(context.Context, movein.Order) (T, error)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		var in movein.Order
		var out T
		err := json.NewDecoder(http.MaxBytesReader(w, r.Body, maxMoveOrder)).Decode(&in)
		if err == nil {
			out, err = do(r.Context(), in)
		}
		answer(w, out, err)
	}
}
