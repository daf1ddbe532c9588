package findings

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/doctor"
	"motcua/cmd/internal/pilot"
	"motcua/directory/health"
)

const maxOrder = 1 << 20 // bytes

// Accept has the warnings with some ids accepted. Items are from [Server.Review]. No id withdraws all acceptances.
func (s Server) Accept(ctx context.Context, items []Item, ids []string, by, reason string) error {
	var all []Acceptance
	for _, id := range ids {
		known := false
		for _, it := range items {
			if it.ID == id && it.Grade == health.Doubt {
				all = append(all, Acceptance{Key: it.Key, Words: it.Words, By: by, Reason: reason, At: time.Now()})
			}
			known = known || it.ID == id && (it.Grade == health.Doubt || it.Accepted != nil)
		}
		if !known {
			return cli.Usagef("no warning has the id %q, and errors cannot be accepted; nothing was changed", id)
		}
	}

	if len(ids) > 0 && len(all) == 0 { // all were accepted before
		return nil
	}
	return s.keeper().post(ctx, "/watch/accept", all)
}

// MailTo sets who gets mail about the machine's troubles.
func (s Server) MailTo(ctx context.Context, addresses []string) error {
	keeper := s.keeper()
	if err := keeper.post(ctx, "/watch/mail-to", addresses); err != nil || !keeper.onPilot() {
		return err
	}
	return keeper.beside(Directory).post(ctx, "/watch/mail-to", addresses)
}

// KeepSettings brings a pilot's settings into its backups, unless the findings say that its directory is silent.
func (s Server) KeepSettings(ctx context.Context, items []Item) error {
	keeper := s.keeper()
	if !keeper.onPilot() || severityIn(troublesOf(items), Key{ID: directoryPrefix + "running"}) > 0 {
		return nil
	}
	return pilot.KeepSettings(ctx, filepath.Dir(keeper.Dir))
}

// Refresh has the server look at once, so that its pages agree with the doctor.
func (s Server) Refresh(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()

	keeper := s.keeper()
	if keeper.Kind == Directory {
		return
	}

	// A silent server is a finding already.
	if machine, err := doctor.Examine(s.Dir); err == nil && machine.Adrift != keeper.load().Adrift {
		_ = keeper.post(ctx, "/watch/adrift", machine.Adrift)
	}
	_ = keeper.post(ctx, "/watch/look", nil)
}

// Admin adds the watcher's routes to those of its server's admin socket.
func (w *Watcher) Admin(others http.Handler) http.Handler {
	mux := http.NewServeMux()
	mux.Handle("/", others)
	mux.HandleFunc("POST /watch/look", func(http.ResponseWriter, *http.Request) { w.wake.Send() })
	mux.HandleFunc("POST /watch/adrift", order(w, w.setAdrift))
	mux.HandleFunc("POST /watch/accept", order(w, w.accept))
	mux.HandleFunc("POST /watch/mail-to", order(w, w.setRecipients))
	return mux
}

// order changes the record under the lock, and stores it.
func order[T any](w *Watcher, change func(context.Context, T) error) http.HandlerFunc {
	return func(out http.ResponseWriter, r *http.Request) {
		w.mu.Lock()
		defer w.mu.Unlock()

		var in T
		err := json.NewDecoder(http.MaxBytesReader(out, r.Body, maxOrder)).Decode(&in)
		if err == nil {
			err = errors.Join(change(r.Context(), in), w.save())
		}
		if err != nil {
			http.Error(out, err.Error(), http.StatusConflict)
		}
	}
}

// setAdrift keeps the doctor's word under systemd, where only its hourly unit may ask the kernel about the clock.
func (w *Watcher) setAdrift(_ context.Context, adrift bool) error {
	w.record.Adrift = adrift && os.Getenv("INVOCATION_ID") != ""
	return nil
}

func (w *Watcher) accept(_ context.Context, all []Acceptance) error {
	if len(all) == 0 {
		w.log.Info("all accepted risks are withdrawn")
		w.record.Accepted = nil
	}
	for _, a := range all {
		w.log.Info("a risk is accepted", "finding", a.ID, "office", a.Office)
	}
	w.record.Accepted = append(w.record.Accepted, all...)
	return nil
}
