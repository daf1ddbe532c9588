package host

import (
	"cmp"
	"context"
	"errors"
	"path/filepath"
	"time"

	"motcua/directory"
	"motcua/directory/datadir"
	"motcua/node/backup"
	"motcua/node/server"
	"motcua/node/store"
	"motcua/replication"
)

// fetchAttempts is small, so that one office does not hold up the others. The command can be repeated.
const fetchAttempts = 2

// Fetch is what POST /restore/fetch takes. It enrols an office and fetches its backup, still encrypted.
type Fetch struct {
	Enrolment
	At     time.Time `json:"at,omitzero"` // see [backup.Source]
	Newest bool      `json:"newest,omitempty"`
}

// Answer is what POST /restore/open takes: the officials' answer for one office.
type Answer struct {
	Office directory.OfficeCode `json:"office"`
	Answer []byte               `json:"answer"`
}

// Report is what both return: how far the restore of an office is. Its folder keeps it for a repeated command.
type Report struct {
	server.Restored
	Target     replication.Name   `json:"target,omitempty"` // "" where nothing was fetched
	Documents  int                `json:"documents"`
	PassedOver []backup.Kept      `json:"passed_over,omitempty"`
	Silent     []replication.Name `json:"silent,omitempty"`    // targets that may have a newer backup
	NoBackup   bool               `json:"no_backup,omitempty"` // all targets have answered, and have none
	Request    []byte             `json:"request,omitempty"`   // while it waits for the officials
}

func reportFile(dir string) datadir.JSONFile {
	return datadir.JSONFile{Path: filepath.Join(dir, "restore-report.json"), Remedy: "remove it"}
}

func (h *Host) fetch(ctx context.Context, q Fetch) (Report, error) {
	r, err := h.arrival(q.Enrolment)
	if err != nil {
		return Report{}, err
	}
	if hasArrived(r.Dir) || server.HasStore(r.Dir) {
		return h.open(ctx, Answer{Office: r.Token.Office}) // what is left of it needs no answer
	}
	r.At = q.At
	r.Newest = q.Newest
	r.Attempts = fetchAttempts
	var f backup.Found
	err = h.holding(&r, q.Enrolment, func() (err error) {
		f, err = r.Fetch(ctx)
		return err
	})
	v := Report{
		Office: r.Token.Office, Until: f.Until,
		Target: f.Guardian, Documents: f.Files, PassedOver: f.PassedOver, Silent: f.Silent,
		NoBackup: errors.Is(err, backup.ErrNoBackup) && len(f.Silent) == 0,
	}
	if v.NoBackup {
		return v, nil
	}
	if err != nil {
		return v, err
	}
	err = reportFile(r.Dir).Save(v)
	v.Request = f.Request
	return v, err
}

// open finishes a restore. The office then starts by itself.
func (h *Host) open(ctx context.Context, q Answer) (v Report, _ error) {
	if err := q.Office.Validate(); err != nil {
		return v, err
	}
	dir := h.folderOf(q.Office)
	if _, err := server.PlaceOf(dir); err != nil {
		return v, errors.New("it was not fetched on this server: give motcua restore the invitation first")
	}
	v.Office = q.Office
	if err := reportFile(dir).Load(&v); err != nil || !server.Restoring(dir) {
		return v, err
	}
	back, err := server.FinishRestore(ctx, dir, q.Answer, store.Options{Log: h.cfg.Log})
	if err != nil {
		return v, err
	}
	// A crash here leaves the report of the fetch, which does not count the missing documents.
	back.Until = cmp.Or(back.Until, v.Until)
	v.Restored = back
	return v, reportFile(dir).Save(v)
}
