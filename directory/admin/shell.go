package admin

import "context"

// Shell is who types a command on a server itself.
type Shell struct {
	User  string // whom the command runs as; the kernel tells it
	Login string // who has signed in before sudo or su; the command tells it, so it can be false
}

type shellKey struct{}

// WithShell marks the context of a request that has come through a server's own socket.
func WithShell(ctx context.Context, s Shell) context.Context {
	return context.WithValue(ctx, shellKey{}, s)
}

// ShellOf returns what WithShell was given.
func ShellOf(ctx context.Context) (s Shell, ok bool) {
	s, ok = ctx.Value(shellKey{}).(Shell)
	return s, ok
}
