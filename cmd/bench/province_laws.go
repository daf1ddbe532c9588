package bench

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"path/filepath"
	"slices"
	"time"

	"motcua/cmd/bench/workday"
	"motcua/cmd/internal/demo/invariants"
	"motcua/directory"
	"motcua/directory/edition"
	"motcua/directory/replica"
	"motcua/directory/server"
	"motcua/directory/server/cluster"
	"motcua/node/dossier"
)

// checkLaws stops the province and reads every store and file. A broken law is a figure, not an error.
func (r *provinceRun) checkLaws(ctx context.Context) error {
	tracks, err := r.askTracks(ctx)
	if err != nil {
		return err
	}
	r.demo.StopOffices()
	editions, err := r.stopDirectory(ctx)
	if err != nil {
		return err
	}
	r.say("reading all stores")
	r.got.laws = map[string]error{"least knowledge": r.readFiles(ctx)}
	c, catalogue, err := r.takeCensus(ctx)
	if err != nil {
		return err
	}
	c.Servers, c.Asked, c.Tracks = r.servers, len(r.servers)+1, tracks
	addOwnTracks(c)
	for _, name := range r.servers {
		c.Editions[name] = editions[name]
		if c.Tables[name], err = invariants.ReadTables(r.demo.Folder(name)); err != nil {
			return err
		}
	}
	for law, check := range invariants.Checks() {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		r.got.laws[law] = check(c)
	}
	r.got.laws["time is honest"] = c.CheckTimes(r.began, time.Now())
	r.got.laws["the State is data with dates"] = c.CheckVersions(catalogue.Current)
	return nil
}

func trackWords(alias, state, holder string) string { return alias + " " + state + " at " + holder }

// askTracks asks every server for every dossier, until it has heard of the return.
func (r *provinceRun) askTracks(ctx context.Context) (map[string]map[string]string, error) {
	tracks, left := map[string]map[string]string{}, r.day.Said.Handed
	return tracks, r.await(ctx, "the directory knows of every return", func() (string, error) {
		for ; len(left) > 0; left = left[1:] {
			code := r.day.Said.Accepted[left[0].Alias]
			tracks[code] = map[string]string{}
			for _, name := range r.servers {
				var t directory.Track
				if err := r.tools[name].Get(ctx, "/lookup?code="+code, &t); t.State != string(dossier.StatusReturned) {
					return fmt.Sprintf("%s has %s as %q (%v)", name, code, t.State, err), nil
				}
				tracks[code][name] = trackWords(t.Alias, t.State, string(t.Holder))
			}
		}
		return "", nil
	})
}

// addOwnTracks adds what each dossier's own office says of it.
func addOwnTracks(c *invariants.Census) {
	for code, h := range c.Offices {
		for _, row := range h.Rows {
			if answers := c.Tracks[row.Code]; answers != nil && row.Root == string(code) {
				answers[row.Root] = trackWords(row.Alias, row.Status, row.Holder)
			}
		}
	}
}

// stopDirectory stops the servers at one place in the log, and returns the body of each one's edition.
func (r *provinceRun) stopDirectory(ctx context.Context) (map[string][]byte, error) {
	err := r.await(ctx, "the servers are level", func() (string, error) {
		var places []uint64
		for _, name := range r.servers {
			var s server.Status
			if err := r.tools[name].Get(ctx, "/status", &s); err != nil {
				return "", err
			}
			places = append(places, s.Committed, s.LastLog)
		}
		if slices.Min(places) != slices.Max(places) {
			return fmt.Sprint("they stand at ", places), nil
		}
		return "", nil
	})
	editions := map[string][]byte{}
	for i := 0; i < len(r.servers) && err == nil; i++ {
		editions[r.servers[i]], err = r.editionAt(ctx, r.servers[i])
	}

	errCut := each(ctx, len(r.servers), len(r.servers), func(i int) error {
		_, err := r.demo.Order(ctx, "cut", r.servers[i]) // or the last two would elect a leader
		return err
	})
	r.demo.Close()
	return editions, cmp.Or(err, errCut)
}

func (r *provinceRun) editionAt(ctx context.Context, name string) ([]byte, error) {
	body, _, err := r.tools[name].Stream(ctx, http.MethodGet, "/edition", "", nil)
	if err != nil {
		return nil, err
	}
	defer body.Close()
	b, errRead := io.ReadAll(body)
	s, err := edition.Read(b)
	return s.Body, cmp.Or(errRead, err)
}

// readFiles measures the disks, and fails for each file, or row of the directory, that shows a dossier's content.
func (r *provinceRun) readFiles(ctx context.Context) error {
	var shown, errs []error
	look := func(where string, b []byte) {
		if bytes.Contains(b, []byte(workday.Secret)) {
			shown = append(shown, fmt.Errorf("%s shows the content of a dossier", where))
		}
	}
	steady := r.steady()
	for _, name := range slices.Concat(r.offices, r.servers) {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		size := 0.0
		errs = append(errs, r.eachFile(name, func(path string, b []byte) {
			look(path, b)
			size += float64(len(bytes.TrimRight(b, "\x00"))) // logs are made at their full size
		}))
		if r.got.allDisks += size; slices.Contains(steady, name) {
			r.got.disk += size / float64(len(steady))
		}
	}
	_, err := cluster.Folder{Dir: r.demo.Folder(r.servers[0])}.Rows(func(key string, value []byte) error {
		look("a row of the directory", value)
		r.got.tables += float64(len(key) + len(value))
		return nil
	})
	return errors.Join(append(slices.Concat(shown, errs), err)...)
}

// takeCensus opens the stores of the stopped nodes. It also returns one of their replicas.
func (r *provinceRun) takeCensus(ctx context.Context) (*invariants.Census, *replica.Replica, error) {
	folders := map[directory.OfficeCode]string{}
	for _, name := range r.offices {
		folders[directory.OfficeCode(name)] = r.demo.Folder(name)
	}
	return invariants.OfFoldersContext(ctx, filepath.Join(r.Dir, "genesis"), folders, r.day.Said)
}
