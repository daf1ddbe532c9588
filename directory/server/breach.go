package server

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"motcua/directory"
	"motcua/directory/breach"
	"motcua/directory/server/cluster"
	"motcua/directory/state"
)

// inquiriesFile has a line of JSON for each inquiry into a breach. It is in the server's folder, not in the tables.
const inquiriesFile = "inquiries.jsonl"

// inquire answers POST /breach. The inquiry is recorded before its report leaves.
func (s *Server) inquire(ctx context.Context, q breach.Query) (out breach.Report, err error) {
	if err := q.Validate(); err != nil {
		return out, directory.Errorf("breach", directory.Invalid, "%v", err)
	}
	var a directory.Account
	if q.Account != "" {
		if a, err = s.store.who(ctx, q.Account); err != nil {
			return out, err
		}
	}
	path := filepath.Join(s.cfg.Dir, inquiriesFile)
	source := breach.Source{Name: "directory", At: s.cfg.Now(), Recorded: "the server's log, and " + path}
	err = s.store.read(ctx, cluster.Local, func(r state.Reader) (err error) {
		out, err = breach.FromTables(r, q, a, source)
		return err
	})
	if err != nil {
		return breach.Report{}, err
	}
	s.log.Warn("inquiry into a breach", "op", out.Subject, "count", len(out.Persons))
	run := breach.Run{At: source.At, Query: q, Subject: out.Subject, Persons: len(out.Persons)}
	if err := appendRun(path, run); err != nil {
		return breach.Report{}, fmt.Errorf("record the inquiry: %w", err)
	}
	return out, nil
}

func appendRun(path string, run breach.Run) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return err
	}
	_, err = f.WriteString("\n") // ends a line that a crash has cut short
	return errors.Join(err, json.NewEncoder(f).Encode(run), f.Sync(), f.Close())
}

// inquiries answers GET /breach/runs. It passes over a line that a crash has cut short: that report never left.
func (s *Server) inquiries(context.Context) ([]breach.Run, error) {
	b, err := os.ReadFile(filepath.Join(s.cfg.Dir, inquiriesFile))
	if errors.Is(err, os.ErrNotExist) {
		err = nil
	}
	out := []breach.Run{}
	for line := range bytes.Lines(b) {
		var run breach.Run
		if json.Unmarshal(line, &run) == nil {
			out = append(out, run)
		}
	}
	return out, err
}
