package server

import (
	"context"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/provision"
	"motcua/replication/transport"
)

func openGateway(s *Server) {
	s.gateway = &provision.Service{
		Link: s.link, Look: s.store.look, Now: s.cfg.Now, Log: s.log,
		Allow: func(office string) bool { return s.limits.allow(directory.OfficeCode(office)) },
		Propose: func(ctx context.Context, c command.Command) error {
			// A deposit is in no steward's name: the publication that refers to it is, and has its second person.
			_, err := s.store.change(context.WithValue(ctx, askerKey{}, asker{}), c)
			return err
		},
	}
	s.link.Handle(provision.Protocol, transport.Known, s.gateway.Serve)
}
