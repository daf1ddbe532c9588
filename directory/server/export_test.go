package server

import (
	"context"

	"motcua/directory/client"
	"motcua/directory/command"
)

// Shelf is where editions are taken from.
func (s *Server) Shelf() client.Shelf { return &shelf{store: s.store, news: s.shelf.news} }

// AskedBy makes a request of the admin handler a steward's.
func AskedBy(ctx context.Context, by command.By) context.Context {
	a := asker{credential: command.Credential{By: by},
		Account: by.Actor.Account}
	return context.WithValue(ctx, askerKey{}, a)
}
