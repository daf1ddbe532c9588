package middleware

import (
	"context"
	"log/slog"
	"regexp"
)

// This file anonymises the log: it keeps the network addresses of visitors out of it. Packages net and net/http write
// them into their errors, as in "write tcp 10.0.0.2:8080->203.0.113.7:51234: broken pipe".

// address matches an IP address with its port, as package net prints it.
var address = regexp.MustCompile(`(\b\d{1,3}(\.\d{1,3}){3}|\[[0-9a-fA-F:.]+(%[^\]]+)?\]):\d+`)

// HideAddresses returns a log that leaves addresses out of its messages and of the errors among its attributes.
func HideAddresses(log *slog.Logger) *slog.Logger { return slog.New(handler{log.Handler()}) }

type handler struct{ slog.Handler }

func (h handler) Handle(ctx context.Context, r slog.Record) error {
	out := slog.NewRecord(r.Time, r.Level, withoutAddresses(r.Message), r.PC)
	for a := range r.Attrs {
		if err, ok := a.Value.Any().(error); ok {
			a = slog.String(a.Key, withoutAddresses(err.Error()))
		}
		out.AddAttrs(a)
	}
	return h.Handler.Handle(ctx, out)
}

func (h handler) WithAttrs(a []slog.Attr) slog.Handler { return handler{h.Handler.WithAttrs(a)} }
func (h handler) WithGroup(name string) slog.Handler   { return handler{h.Handler.WithGroup(name)} }

func withoutAddresses(s string) string { return address.ReplaceAllLiteralString(s, "(address)") }
