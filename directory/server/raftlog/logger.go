package raftlog

import (
	"context"
	"fmt"
	"log/slog"
	"strings"

	"github.com/hashicorp/go-hclog"
)

// logger passes Raft's own log on. That a peer cannot be reached is its daily bread and goes to debug; errors that
// have no peer are about this server and are warnings.
type logger struct {
	hclog.Logger
	log *slog.Logger
}

// NewLogger returns a logger for hashicorp's libraries that writes to l.
func NewLogger(l *slog.Logger) hclog.Logger { return &logger{hclog.NewNullLogger(), l} }

// Log implements hclog.Logger.
func (l *logger) Log(level hclog.Level, msg string, args ...any) {
	to := slog.LevelDebug
	if level >= hclog.Error && !aboutPeer(args) && !strings.Contains(msg, "incoming command") {
		to = slog.LevelWarn
	}
	if !l.log.Enabled(context.Background(), to) {
		return
	}
	l.log.Log(context.Background(), to, "raft", "message", strings.TrimSpace(msg+" "+fmt.Sprintln(args...)))
}

// aboutPeer tells whether a message has to do with another server or with the lack of a leader.
func aboutPeer(args []any) bool {
	for i := 0; i+1 < len(args); i += 2 {
		switch args[i] {
		case "peer", "target", "remote-address", "server-id", "leader-address", "leader-id", "address", "local-addr":
			return true
		}
	}
	return false
}

// Debug implements hclog.Logger.
func (l *logger) Debug(msg string, args ...any) { l.Log(hclog.Debug, msg, args...) }

// Info implements hclog.Logger.
func (l *logger) Info(msg string, args ...any) { l.Log(hclog.Info, msg, args...) }

// Warn implements hclog.Logger.
func (l *logger) Warn(msg string, args ...any) { l.Log(hclog.Warn, msg, args...) }

// Error implements hclog.Logger.
func (l *logger) Error(msg string, args ...any) { l.Log(hclog.Error, msg, args...) }

// With implements hclog.Logger.
func (l *logger) With(...any) hclog.Logger { return l }

// Named implements hclog.Logger.
func (l *logger) Named(string) hclog.Logger { return l }

// ResetNamed implements hclog.Logger.
func (l *logger) ResetNamed(string) hclog.Logger { return l }
