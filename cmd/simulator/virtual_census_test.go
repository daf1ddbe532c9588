package simulator_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"time"

	"motcua/cmd/internal/demo/invariants"
	"motcua/directory"
	"motcua/directory/edition"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/store"
)

// rest waits until nothing is on its way: no parcel, no track, no edition, and nothing on any desk.
func (w *world) rest(within time.Duration) error {
	return eventually(within, "the province comes to rest", func() error {
		var errs []error
		for _, code := range w.running() {
			errs = append(errs, w.officeRests(code))
		}
		return errors.Join(append(errs, w.directoryRests())...)
	})
}

func (w *world) officeRests(code directory.OfficeCode) error {
	lines, err := w.toDo(w.t.Context(), code)
	if err != nil || len(lines) > 0 {
		return fmt.Errorf("%s: %d lines on the desk: %w", code, len(lines), err)
	}
	err = w.node(code).Store.View(func(t *store.Tx) error {
		peers, err := t.Parcels().OutgoingPeers()
		if err != nil || len(peers) > 0 {
			return fmt.Errorf("%s: parcels wait for %v: %w", code, peers, err)
		}
		return nil
	})
	return errors.Join(err, w.hasSentTracks(code))
}

func (w *world) hasSentTracks(code directory.OfficeCode) error {
	return w.node(code).Store.View(func(t *store.Tx) error {
		tracks, err := t.Tracks().Pending("", 1)
		if err != nil || len(tracks) > 0 {
			return fmt.Errorf("%s: tracks wait: %w", code, err)
		}
		return nil
	})
}

func (w *world) directoryRests() error {
	numbers, applied := map[uint64]bool{}, map[uint64]bool{}
	for _, name := range servers {
		s, err := w.machines[name].server.Status()
		if err != nil {
			return err
		}
		if s.Pending || s.LastLog != s.Committed {
			return fmt.Errorf("%s: an edition or a change is under way", name)
		}
		numbers[s.Edition], applied[s.Applied] = true, true
	}
	for _, code := range w.running() {
		numbers[w.machines[string(code)].node.Replica().Number()] = true
	}
	if len(numbers) > 1 || len(applied) > 1 {
		return fmt.Errorf("editions %v, log %v", slices.Sorted(maps.Keys(numbers)), slices.Sorted(maps.Keys(applied)))
	}
	return nil
}

// census counts everything. The directory servers are off afterwards: their tables are read from the disk.
func (w *world) census() *invariants.Census {
	w.t.Helper()
	nodes := invariants.Nodes{}
	for _, code := range w.running() {
		nodes[code] = invariants.Node{Store: w.node(code).Store, Replica: w.machines[string(code)].node.Replica()}
	}
	c, err := invariants.Take(nodes, w.said)
	w.fatal(err)
	c.Servers, c.Asked = servers, len(servers)+len(nodes)
	for _, name := range servers {
		b, err := w.ask(name, http.MethodGet, "/edition", nil)
		w.fatal(err)
		s, err := edition.Read(b)
		w.fatal(err)
		c.Editions[name] = s.Body
	}
	for code, digits := range w.said.Codes() {
		c.Tracks[code] = w.tracks(code, digits)
	}
	// Nodes tell the directory things by themselves, so all servers must hear their last at one quiet moment.
	w.fatal(eventually(time.Minute, "the directory comes to rest", w.directoryRests))
	for _, name := range servers {
		w.cut(name)
		defer w.heal(name)
	}
	for _, name := range servers {
		w.off(w.machines[name])
		t, err := invariants.ReadTables(w.machines[name].dir)
		w.fatal(err)
		c.Tables[name] = t
	}
	return c
}

// tracks asks everybody where a dossier is.
func (w *world) tracks(code, digits string) map[string]string {
	out := map[string]string{}
	for _, at := range w.running() {
		v, err := w.node(at).Portal.Track(w.t.Context(), code, digits)
		out[string(at)] = trackLine(v, err)
	}
	for _, name := range servers {
		b, err := w.ask(name, http.MethodGet, "/lookup?code="+code, nil)
		var tr directory.Track
		if err == nil {
			err = json.Unmarshal(b, &tr)
		}
		v := query.Track{Code: tr.Code, Alias: tr.Alias, Status: dossier.Status(tr.State),
			Holder: overview.Ref{Code: tr.Holder}}
		if tr.Due > 0 {
			v.Due = time.Unix(tr.Due, 0)
		}
		out[name] = trackLine(v, err)
	}
	return out
}

func trackLine(v query.Track, err error) string {
	if err != nil {
		return "error: " + err.Error()
	}
	state := v.Summary().ForDirectory()
	return fmt.Sprintf("%s alias %s %s at %s, due %d", v.Code, v.Alias, state, v.Holder.Code, v.Due.Unix())
}
