package server

import (
	"context"

	"motcua/directory"
	"motcua/directory/command"
)

// finishUpgrade returns the upgrade level once it is this program's, or names the server that holds it back.
func (s *Server) finishUpgrade(ctx context.Context) (uint32, error) {
	for _, m := range s.store.cluster.Servers() {
		if m.Level < command.Level && m.State != directory.Left.String() {
			return 0, directory.Errorf("finish upgrade", directory.Conflict,
				"%s has not answered with this release: upgrade and start it, or let it leave", m.Name)
		}
	}
	return command.Level, s.store.propose(ctx, &command.SetLevel{Level: command.Level})
}
