package server

import (
	"context"
	"math"
	"time"

	"motcua/directory"
	"motcua/directory/backuppolicy"
	"motcua/directory/server/s3"
	"motcua/directory/state"
	"motcua/replication"
)

const (
	// coverAge is for how long after its enrolment or change of keys a machine waits for the directory's backup.
	coverAge = 2 * watchLatest
	// coverTime bounds that wait. The machine gives up after two minutes.
	coverTime = time.Minute
)

// coverMachine backs the directory up before a machine that has just enrolled fetches its office's backup. A restored
// office skips numbers for each earlier machine, so a directory that forgets one lets it repeat them.
// It does the same before a machine signs with other keys, which a directory that lacks them takes for damage.
// A failure is only logged: a full store must not keep an office closed.
func (w *storeWatch) coverMachine(ctx context.Context, store, office replication.Name) {
	s, _ := w.policy.get(false).Store(store)
	if !s.Directory {
		return
	}
	var index uint64
	w.policy.store.lookOrLog("nodes", func(r state.Reader) error {
		n, _, err := state.NodeOf(r, directory.OfficeCode(office))
		if err != nil || w.policy.now().Sub(time.Unix(max(n.Enrolled, n.Rotated), 0)) > coverAge {
			return err
		}
		index, err = state.PublicIndex(r)
		return err
	})
	if index == 0 {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, coverTime)
	defer cancel()
	if err := w.tend(ctx, s, index); err != nil {
		w.policy.store.log.Warn("the directory's backup may lack a machine",
			"office", office, "guardian", store, "err", err)
	}
}

// coverSecondServer backs the directory up before a second server gets its welcome. A pilot's restore refuses to start
// beside other servers only if the store names them. Further servers do not wait, so a store that is down never holds
// up their repair.
func (w *storeWatch) coverSecondServer(ctx context.Context) error {
	if !w.policy.alone() {
		return nil
	}
	for _, s := range w.policy.get(true).Stores {
		if !s.Directory || w.namesSeveralServers(ctx, s) {
			continue
		}
		if err := w.tend(ctx, s, math.MaxUint64); err != nil {
			return directory.Errorf("join", directory.Conflict,
				"the directory cannot be backed up to %s: %v; repair that store, and repeat the command", s.Name, err)
		}
	}
	return nil
}

func (w *storeWatch) namesSeveralServers(ctx context.Context, s backuppolicy.Store) bool {
	b, err := w.policy.bucket(s.Name)
	if err != nil {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, listTime)
	defer cancel()
	origin, err := s3.Backups{Store: b, Genesis: w.genesis}.Origin(ctx)
	return err == nil && len(origin.Servers) > 1
}
