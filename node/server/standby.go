package server

import (
	"context"
	"errors"
	"io"
	"net/http"
	"time"

	"motcua/directory/admin"
	"motcua/directory/client"
	"motcua/directory/health"
	"motcua/node/server/standby"
	"motcua/node/web/site"
)

// ParseInvitation reads what [standby.Invitation.Text] has made.
func ParseInvitation(text string) (standby.Invitation, error) { return standby.ParseInvitation(text) }

// Wipe deletes a data folder that its office has left, or that of a standby. It refuses any other. With force it does
// not wait for the new machine to confirm a move, and deletes a standby's whole copy, which may be the only one.
func Wipe(dir string, force bool) error { return standby.Wipe(dir, force) }

func (n *parts) serveStandby() {
	n.primary.Serve(standby.Node{
		Office: n.enrolment.Office, Addr: n.enrolment.Addr, Ring: n.ring, Link: n.link, Store: n.store, Blobs: n.blobs,
		Registry: n.calls.With(client.Linearizable), Log: n.log, Recovered: n.replica.Recovered,
	})
}

var _ site.Failover = (*Server)(nil)

// Paused tells whether the node stores no actions, as while it hears neither its standby nor the directory.
func (n *Server) Paused() bool { return n.primary.Paused() }

// StandbyDown tells whether the office has a standby that has been silent for a minute.
func (n *Server) StandbyDown() bool { return n.primary.StandbyDown() }

// Run serves until ctx ends, or the office has left this machine. Then it closes everything. Call it once.
func (n *Server) Run(ctx context.Context) (err error) {
	if !n.hasLeft() {
		err = n.work(ctx)
	}
	if err == nil {
		err = n.primary.Depart(ctx)
	}
	return errors.Join(err, n.opened.close())
}

func standbyRoutes(mux *http.ServeMux, n *folder) {
	p := n.primary
	mux.HandleFunc("POST /standby/invite", func(w http.ResponseWriter, r *http.Request) {
		var q struct{ Move bool }
		if !readRequest(w, r, "invite a machine", 1024, &q) {
			return
		}
		n.copySettings(r.Context()) // their secrets travel in the store
		who, _ := admin.ShellOf(r.Context())
		n.log.Warn("an invitation for a second machine is asked for", "move", q.Move, "user", who.User, "login", who.Login)
		v, err := p.Invite(r.Context(), q.Move)
		answer(w, map[string]string{"invitation": v.Text()}, err)
	})
	mux.HandleFunc("POST /standby/drop", func(w http.ResponseWriter, r *http.Request) {
		var q struct{ RiskTwoWriters bool }
		if err := decodeRequest(w, r, 1024, &q); err != nil && err != io.EOF {
			http.Error(w, "drop standby: malformed request", http.StatusBadRequest)
			return
		}
		answer(w, struct{}{}, p.Drop(r.Context(), q.RiskTwoWriters))
	})
	mux.HandleFunc("POST /take-over", func(w http.ResponseWriter, _ *http.Request) {
		answer(w, nil, errors.New("take over: the office runs on this machine; type this command on its standby"))
	})
}

// pulseOfStandby counts the lag of a standby without a copy from this node's start.
func pulseOfStandby(n *parts, p *health.Pulse) {
	s := n.primary.Status()
	if s == nil || s.Move {
		return
	}
	lag := running(n.folder)
	if !s.Until.IsZero() {
		lag = time.Since(s.Until)
	}
	p.Standby = &health.Standby{Lag: int64(lag.Seconds()), Lacks: s.Lacks}
}
