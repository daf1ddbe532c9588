package server

import "context"

// This file keeps the names of release 0.1 for the programs that use them.

// Rotate gives this server new keys under its own name. They are used once a majority has signed the succession. The
// server then ends with [ErrRotated].
//
// Deprecated: use the admin handler, as the command "motcua directory rotate" does.
func (s *Server) Rotate(ctx context.Context) error { return s.member.Rotate(ctx) }
