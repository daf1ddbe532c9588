package bundle

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"strconv"

	"motcua/replication"
)

// Handler writes and reads bundles for a tool, on the admin socket of a node or a directory server.
type Handler struct {
	// Gather returns what waits for some offices.
	Gather func(to []string) (Contents, error)
	// Take reads a bundle, as [Read] does.
	Take func(context.Context, io.Reader) (Report, error)
	Log  *slog.Logger
}

// Summary says what was taken from a bundle. Error is why the reading stopped before the end.
type Summary struct {
	From     string   `json:"from"`
	Parcels  int      `json:"parcels"`
	Receipts int      `json:"receipts"`
	Passed   int      `json:"passed"` // for other offices, or taken before
	Edition  bool     `json:"edition"`
	Complete bool     `json:"complete"`
	Faults   []string `json:"faults,omitempty"`
	Error    string   `json:"error,omitempty"`
	Foreign  bool     `json:"foreign,omitempty"` // nothing in it is for this office
	Files    int      `json:"files,omitempty"`   // of the catalogue
	Roster   bool     `json:"roster,omitempty"`  // it has changed accounts of the staff
}

// Mount adds GET /bundle and POST /bundle.
func (h Handler) Mount(mux *http.ServeMux) {
	mux.HandleFunc("GET /bundle", h.write)
	mux.HandleFunc("POST /bundle", h.read)
}

// write streams a bundle for the query's "to". With "size", in MiB, it is the "part" of several.
func (h Handler) write(w http.ResponseWriter, r *http.Request) {
	q := r.URL.Query()
	part, _ := strconv.Atoi(q.Get("part"))
	mebibytes, _ := strconv.ParseInt(q.Get("size"), 10, 32)

	all, err := h.Gather(q["to"])
	c, parts := all.Part(max(1, part), mebibytes<<20)
	if err == nil && part > parts {
		err = fmt.Errorf("write bundle: part %d of %d: that is all there is", part, parts)
	}
	var size int64
	if err == nil {
		size, err = c.Size()
	}
	if err != nil {
		http.Error(w, err.Error(), http.StatusUnprocessableEntity)
		return
	}

	w.Header().Set("Content-Type", "application/octet-stream")
	w.Header().Set("Content-Length", strconv.FormatInt(size, 10))
	w.Header().Set("X-Bundle-Name", FileName(c.From, c.Created))
	if err := Write(w, c); err != nil {
		h.Log.Error("bundle not written", "err", err)
		panic(http.ErrAbortHandler) // the reader must not take half a bundle for a whole one
	}
}

func (h Handler) read(w http.ResponseWriter, r *http.Request) {
	rep, err := h.Take(r.Context(), r.Body)
	out := Summary{
		From: string(rep.Index.From), Parcels: rep.Parcels, Receipts: rep.Receipts, Passed: rep.Passed,
		Edition: rep.Edition, Complete: rep.Complete, Files: rep.Files, Roster: rep.Roster,
	}
	for _, f := range rep.Faults {
		if errors.Is(f.Err, replication.ErrMalformed) { // the drive, rather than the sender: it checks what it writes
			f.Err = fmt.Errorf("%w; %w", f.Err, ErrDamaged)
		}
		out.Faults = append(out.Faults, f.Err.Error())
	}
	if err != nil {
		out.Error, out.Foreign = err.Error(), errors.Is(err, ErrForeign)
	}

	w.Header().Set("Content-Type", "application/json")
	json.NewEncoder(w).Encode(out)
}
