package server

import (
	"bytes"
	"cmp"
	"context"
	"io"
	"log/slog"
	"net/http"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/command"
	"motcua/directory/datadir"
	"motcua/replication/job"
)

// maxUnsent bounds the lines that wait for the journal. Further ones are in the server's log alone.
const maxUnsent = 5000

func typedFile(dir string) datadir.JSONFile {
	return datadir.JSONFile{Path: filepath.Join(dir, "typed.json"), Remedy: "move the file away"}
}

// RecordTyped notes a command that has changed the folder of a stopped server. The server brings it into the journal.
func RecordTyped(dir string, who admin.Shell, words string, at time.Time) error {
	var lines []directory.Operation
	if err := typedFile(dir).Load(&lines); err != nil {
		return err
	}
	return typedFile(dir).Save(append(lines, typedLine(who, words, "", at)))
}

// typist brings what is typed on this server into the journal. A line is on this server's disk before its command
// runs. It waits there for a majority, so no command needs one for its line's sake.
type typist struct {
	store  *store
	log    *slog.Logger
	now    func() time.Time
	file   datadir.JSONFile
	server string
	wake   job.Signal

	mu      sync.Mutex
	unsent  []directory.Operation
	running map[int64]bool // by the time of the line
	last    int64          // no two lines have the same time
}

func openTypist(s *Server) *typist {
	t := &typist{
		store: s.store, log: s.log, now: s.cfg.Now, file: typedFile(s.cfg.Dir), server: s.Name(),
		running: map[int64]bool{},
	}
	if err := t.file.Load(&t.unsent); err != nil {
		t.log.Error("typed commands are lost to the history", "err", err)
		t.unsent = nil
	}
	for i := range t.unsent {
		by := &t.unsent[i].By
		by.Machine, t.last = cmp.Or(by.Machine, t.server), max(t.last, by.At)
	}
	return t
}

// watch records the changing requests that come from a shell.
func (t *typist) watch(mux *http.ServeMux) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		who, typed := admin.ShellOf(r.Context())
		words := commandOf(r.URL.Path)
		if !typed || words == "" {
			mux.ServeHTTP(w, r)
			return
		}
		about, dryRun := subjectOf(peekJSON(r))
		if dryRun {
			mux.ServeHTTP(w, r)
			return
		}
		answer := &statusWriter{w, http.StatusOK}
		at, status := t.begin(typedLine(who, words, about, t.now())), http.StatusInternalServerError
		defer func() { t.end(at, status) }()
		mux.ServeHTTP(answer, r)
		status = answer.status
	})
}

// peekJSON returns the body of a request if it is JSON, and leaves it to be read again.
func peekJSON(r *http.Request) []byte {
	if r.Header.Get("Content-Type") != "application/json" {
		return nil
	}
	b, _ := io.ReadAll(io.LimitReader(r.Body, maxAdminBody)) // the handler meets the error again
	r.Body = io.NopCloser(io.MultiReader(bytes.NewReader(b), r.Body))
	return b
}

type statusWriter struct {
	http.ResponseWriter
	status int
}

func (w *statusWriter) WriteHeader(status int) {
	w.status = status
	w.ResponseWriter.WriteHeader(status)
}

// begin keeps the line of a command that is about to run, and returns its time.
func (t *typist) begin(o directory.Operation) int64 {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.last = max(t.last+1, o.By.At)
	o.By.At, o.By.Machine, o.Unsure = t.last, t.server, true
	if len(t.unsent) >= maxUnsent {
		t.log.Error("the history lacks a typed command: too many wait for it", "op", o.Command+", by "+o.By.Name)
		return t.last
	}
	t.unsent, t.running[t.last] = append(t.unsent, o), true
	t.save()
	// A crash from here on leaves a line that is marked as unsure.
	return t.last
}

// end settles a line by the status of the answer. A command that was refused leaves none.
func (t *typist) end(at int64, status int) {
	t.mu.Lock()
	defer t.mu.Unlock()
	delete(t.running, at)
	switch i := slices.IndexFunc(t.unsent, func(o directory.Operation) bool { return o.By.At == at }); {
	case i < 0:
		return
	case status/100 == 4:
		t.unsent = slices.Delete(t.unsent, i, i+1)
	default:
		t.unsent[i].Unsure = status/100 != 2
	}
	t.save()
	t.wake.Send()
}

// save is called under the lock. A full disk must not hold up the command that frees it.
func (t *typist) save() {
	if err := t.file.Save(t.unsent); err != nil {
		t.log.Warn("a crash would lose typed commands to the history", "err", err)
	}
}

// waiting returns the lines of ended commands that may not be in the journal yet.
func (t *typist) waiting() []directory.Operation {
	t.mu.Lock()
	defer t.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(t.unsent), func(o directory.Operation) bool { return t.running[o.By.At] })
}

func (t *typist) job() job.Job {
	return job.Job{
		Name: "history/typed", Step: t.send, Wake: t.wake.Sent, Quiet: true,
		Retry: job.Backoff{First: time.Second, Max: time.Minute},
	}
}

func (t *typist) send(ctx context.Context) (next time.Duration, _ error) {
	for some := range slices.Chunk(t.waiting(), command.MaxTyped) {
		r, err := t.store.change(ctx, &command.RecordTyped{Lines: some})
		if err == nil {
			err = t.store.await(ctx, r.Index)
		}
		if err != nil {
			return 0, err
		}
		// A crash here has the lines sent again, which changes nothing.
		t.mu.Lock()
		t.unsent = slices.DeleteFunc(t.unsent, func(o directory.Operation) bool { return slices.Contains(some, o) })
		t.save()
		t.mu.Unlock()
	}
	return 0, nil
}

// joinTyped returns the journal together with lines that may not be in it yet, newest first.
func joinTyped(journal, waiting []directory.Operation) []directory.Operation {
	for _, o := range waiting {
		if !slices.Contains(journal, o) {
			journal = append(journal, o)
		}
	}
	slices.Reverse(journal)
	slices.SortStableFunc(journal, func(a, b directory.Operation) int { return cmp.Compare(b.By.At, a.By.At) })
	return journal
}
