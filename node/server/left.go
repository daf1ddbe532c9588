package server

import (
	"context"
	"errors"
	"net"
)

// ReadLeft serves the pages of a folder that its office has left, until ctx ends. Staff sign in as ever, and their
// access is logged there. The node stores no action, runs no job, and reaches no other node. It calls opened before it
// serves.
func ReadLeft(ctx context.Context, cfg Config, opened func()) error {
	silent, _ := net.Pipe()
	cfg.Conn = unplugged{silent}
	cfg.readOnly = true
	n, err := Open(cfg)
	if err != nil {
		return err
	}
	opened()
	err = n.servePages(ctx)
	return errors.Join(err, n.opened.close())
}

// ReadOnly tells whether the node was opened by [ReadLeft].
func (n *Server) ReadOnly() bool { return n.cfg.readOnly }
