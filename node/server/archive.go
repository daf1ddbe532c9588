package server

import (
	"context"
	"errors"
	"net/http"
	"sync"

	"motcua/crypto/digest"
	"motcua/node/dossier/evidence"
	"motcua/node/integration/dataset"
	"motcua/node/records/archive"
	"motcua/node/web/archivepack"
)

// What motcua node archive sends.
type (
	// ArchiveReceipt confirms that a package is stored and was read back.
	ArchiveReceipt struct {
		Number string        `json:"number"`
		Digest digest.Digest `json:"digest"`
	}
)

// ArchiveYears is what is for the archive, and what was handed to it.
type ArchiveYears struct {
	Years     []archive.Year     `json:"years"`
	HandOvers []archive.HandOver `json:"hand_overs"`
}

// ArchiveStanding is how far a hand-over has come.
type ArchiveStanding struct {
	archive.HandOver
	Name      string                    `json:"name"` // of its folder
	Password  string                    `json:"password"`
	Confirmed []evidence.ArchivePackage `json:"confirmed"`
	KeptOut   []archive.Item            `json:"kept_out"` // the first of the damaged dossiers
}

// keptOutNamed is how many damaged dossiers a standing names.
const keptOutNamed = 200

// archiveTools serves motcua node archive, one request at a time.
type archiveTools struct {
	archivepack.Packer
	busy sync.Mutex
}

func archiveRoutes(mux *http.ServeMux, p archivepack.Packer) {
	a := &archiveTools{Packer: p}
	mux.HandleFunc("GET /archive", func(w http.ResponseWriter, r *http.Request) {
		years, errYears := p.Register().Years(r.Context())
		all, err := p.Register().HandOvers()
		answer(w, ArchiveYears{append([]archive.Year{}, years...), append([]archive.HandOver{}, all...)},
			errors.Join(errYears, err))
	})
	mux.HandleFunc("POST /archive", inTurn(a, a.begin))
	mux.HandleFunc("POST /archive/package", a.write)
	mux.HandleFunc("POST /export/all", a.writeAll)
	mux.HandleFunc("POST /archive/standing", inTurn(a, a.standing))
	mux.HandleFunc("POST /archive/confirm", inTurn(a, a.confirm))
	mux.HandleFunc("POST /archive/finish", inTurn(a, a.finish))
}

func inTurn[In, Out any](a *archiveTools, do func(context.Context, In) (Out, error)) http.HandlerFunc {
	return withRequest(8<<10, func(ctx context.Context, in In) (Out, error) {
		a.busy.Lock()
		defer a.busy.Unlock()
		return do(ctx, in)
	})
}

func (a *archiveTools) begin(ctx context.Context, o archive.Order) (ArchiveStanding, error) {
	h, err := a.Register().Begin(ctx, o)
	if err != nil {
		return ArchiveStanding{}, err
	}
	a.Office.Log.Info("hand-over to the archive asked for", "number", h.Number(), "to", h.Recipient)
	return a.standing(ctx, archivepack.Request{Number: h.Number()})
}

func (a *archiveTools) standing(_ context.Context, q archivepack.Request) (s ArchiveStanding, err error) {
	if s.HandOver, s.Confirmed, err = a.Register().Find(q.Number); err != nil {
		return s, err
	}
	s.Name = a.Name(s.HandOver)
	s.Password = s.HandOver.Password
	if s.Damaged > 0 {
		s.KeptOut, err = a.Register().Waiting(q.Number, true, keptOutNamed)
	}
	s.Confirmed = append([]evidence.ArchivePackage{}, s.Confirmed...)
	s.KeptOut = append([]archive.Item{}, s.KeptOut...)
	return s, err
}

func (a *archiveTools) confirm(ctx context.Context, r ArchiveReceipt) (ArchiveStanding, error) {
	if err := a.Register().Confirm(ctx, r.Number, r.Digest); err != nil {
		return ArchiveStanding{}, err
	}
	return a.standing(ctx, archivepack.Request{Number: r.Number})
}

// finish answers with the files that lie beside the packages.
func (a *archiveTools) finish(ctx context.Context, q archivepack.Request) (map[string][]byte, error) {
	if err := a.Register().Finish(ctx, q.Number, q.AcceptDamage); err != nil {
		return nil, err
	}
	return a.Cover(q.Number)
}

// write answers with the next package as a tar stream.
func (a *archiveTools) write(w http.ResponseWriter, r *http.Request) {
	var q archivepack.Request
	if err := decodeRequest(w, r, 8<<10, &q); err != nil {
		answer(w, nil, err)
		return
	}
	a.busy.Lock()
	defer a.busy.Unlock()
	out := &begun{ResponseWriter: w}
	err := a.Write(r.Context(), out, q)
	if err != nil && !out.written {
		answer(w, nil, err)
	} else if err != nil {
		a.Office.Log.Error("a package for the archive has broken off", "number", q.Number, "err", err)
		panic(http.ErrAbortHandler)
	}
}

// writeAll answers with the books and all dossiers as a tar stream.
func (a *archiveTools) writeAll(w http.ResponseWriter, r *http.Request) {
	var terms dataset.Terms
	err := decodeRequest(w, r, 8<<10, &terms)
	terms.Purpose = dataset.Register
	if err = errors.Join(err, terms.Validate()); err != nil {
		answer(w, nil, err)
		return
	}

	a.Office.Log.Warn("export of all dossiers and books asked for", "to", terms.Recipient, "reason", terms.Basis)
	if err := a.WriteAll(r.Context(), w, terms.Look()); err != nil {
		a.Office.Log.Error("the export of all dossiers and books has broken off", "err", err)
		panic(http.ErrAbortHandler)
	}
}

// begun notes whether an answer has begun.
type begun struct {
	http.ResponseWriter
	written bool
}

func (b *begun) Write(p []byte) (int, error) {
	b.written = true
	return b.ResponseWriter.Write(p)
}
