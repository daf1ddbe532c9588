// Package securitylog writes security events to a server's log, in one shape for nodes and directory servers.
//
// Each event is one line with the message "security". It holds ids and a network address, but no name, login,
// identity number, contact or secret. The manual lists the events.
package securitylog

import (
	"context"
	"log/slog"
	"net"

	"motcua/directory"
)

// The outcomes of an event.
const (
	OK      = "ok"
	Failed  = "failed"  // a password, code or key was wrong, or the action broke off
	Refused = "refused" // a rule or a limit has stopped it
)

type originKey struct{}

type origin struct {
	office directory.OfficeCode
	source string
}

// WithOrigin returns a context whose events happen at an office, and come from a network address. Its port is left
// out. The servers call it for each request.
func WithOrigin(ctx context.Context, office directory.OfficeCode, source string) context.Context {
	if host, _, err := net.SplitHostPort(source); err == nil {
		source = host
	}
	return context.WithValue(ctx, originKey{}, origin{office, source})
}

// Write logs an event of an account, which may be "". More are further keys and values.
func Write(ctx context.Context, log *slog.Logger, event, outcome string, account directory.AccountID, more ...any) {
	from, _ := ctx.Value(originKey{}).(origin)
	fields := []any{
		"event", event, "outcome", outcome, "account", string(account), "office", string(from.office),
		"source", from.source,
	}
	log.InfoContext(ctx, "security", append(fields, more...)...)
}
