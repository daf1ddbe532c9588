package server

import (
	"context"
	"maps"
	"net/http"

	"motcua/directory/catalogue"
	"motcua/node/integration/mapping"
	"motcua/node/integration/migrate"
	"motcua/node/integration/national/bridge"
)

const maxMoveOrder = 2 * migrate.MaxList

// moveInRoutes serve motcua movein.
func moveInRoutes(mux *http.ServeMux, m *migrate.Mover) {
	mux.HandleFunc("POST /move-in/check", withRequest(maxMoveOrder, m.Check))
	mux.HandleFunc("POST /move-in", withRequest(maxMoveOrder, m.Move))
	mux.HandleFunc("POST /move-in/list", withRequest(maxMoveOrder, func(ctx context.Context, o listOrder) (any, error) {
		return o.run(ctx, m)
	}))
	mux.HandleFunc("POST /move-in/meanings",
		withRequest(maxMoveOrder, func(ctx context.Context, o listOrder) (any, error) {
			return o.answers(ctx, m, migrate.OfDossiers)
		}))
	mux.HandleFunc("GET /move-in/province", func(w http.ResponseWriter, _ *http.Request) {
		answer(w, m.Province(), nil)
	})
	mux.HandleFunc("POST /move-in/scan", func(w http.ResponseWriter, r *http.Request) {
		sealed, err := m.Seal(r.Context(), r.Body)
		answer(w, sealed, err)
	})
}

// listOrder is a list, with the answers that the command was given.
type listOrder struct {
	List    migrate.List
	Answers map[string]string
	Publish bool
}

// answers adds the given answers to those that the office remembers. Only publishing stores them.
func (o listOrder) answers(ctx context.Context, m *migrate.Mover, kind migrate.Kind) (*catalogue.Meanings, error) {
	said, err := mapping.Load(m.Store, string(kind))
	maps.Copy(said.Answers, o.Answers)
	if err != nil || !o.Publish {
		return said, err
	}
	return said, mapping.Save(ctx, m.Store, string(kind), o.Answers)
}

func (o listOrder) run(ctx context.Context, m *migrate.Mover) (migrate.Report, error) {
	said, err := o.answers(ctx, m, migrate.OfList)
	if err != nil {
		return migrate.Report{}, err
	}

	r, news, err := m.ReadList(o.List, said)
	r.Questions = said.Asked
	if err != nil || !o.Publish {
		return r, err
	}
	return r, bridge.Lists{Env: m.Env}.Take(ctx, news)
}
