package server

import (
	"context"
	"io"
	"slices"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/release/depot"
	"motcua/node/catalogue/formfile"
	"motcua/replication"
	"motcua/replication/bundle"
	"motcua/replication/job"
)

// formFilesJob fetches the files that the edition names. Its hourly pass replaces those that were found damaged.
func (n *Server) formFilesJob() job.Job {
	folder := formfile.Of(n.store)
	step := func(ctx context.Context) (time.Duration, error) {
		lacking := folder.Lacking(n.replica.Files())
		if len(lacking) > 0 && !n.DirectoryInReach() {
			return time.Minute, nil
		}
		return time.Hour, folder.Fetch(ctx, depot.Client{Link: n.link, Servers: n.servers}, lacking)
	}
	return job.Job{
		Name: "directory/files", Step: step, Wake: n.replica.Watch,
		Retry: job.Backoff{First: 10 * time.Second, Max: 15 * time.Minute},
	}
}

// bundleFiles are what a bundle for some offices carries of the catalogue's files, and asks for.
func (n *Server) bundleFiles(to []replication.Name) bundle.Files {
	files := formfile.Of(n.store).ForBundle(to, n.replica.Files(), n.cfg.Now())
	files.Asks = !n.DirectoryInReach()
	return files
}

// readBundle takes in a bundle with its files.
func (n *Server) readBundle(ctx context.Context, r io.Reader) (bundle.Report, error) {
	s := &fileSink{n: n, folder: formfile.Of(n.store), named: sync.OnceValue(n.replica.Files)}
	rep, err := bundle.Read(ctx, r, s)
	if err == nil && s.useless != nil {
		return bundle.Report{Index: rep.Index}, s.useless
	}
	return rep, err
}

// fileSink adds the catalogue's files to a sink.
type fileSink struct {
	sink
	folder formfile.Folder
	named  func() []digest.Digest // first called after the bundle's edition is installed
	from   replication.Name
	// addressed is set if the index names this office.
	addressed bool
	// useless refuses a bundle that is for nobody, unless it turns out to ask for files that are here.
	useless error
}

// Index reads on in a bundle for nobody.
func (s *fileSink) Index(i bundle.Index) error {
	s.from = i.From
	s.addressed = slices.Contains(i.To, s.n.self())
	if len(i.To) > 0 {
		if s.n.sendsOnFor(i.From) {
			s.onward = s.n.relay.Sink()
		}
		return s.sink.Index(i)
	}
	s.useless = s.sink.Index(i)
	return nil
}

// Held keeps the list of another office.
func (s *fileSink) Held(held []digest.Digest) error {
	if s.from == s.n.self() || s.n.knows(directory.OfficeCode(s.from)) != nil {
		return nil
	}
	now := s.n.cfg.Now()
	err := s.folder.NoteHeld(s.from, held, now)
	if len(s.folder.Owed(s.from, s.named(), now)) > 0 {
		s.useless = nil
	}
	return err
}

// File takes only what the signed edition names.
func (s *fileSink) File(file []byte) error {
	id := digest.Of(file)
	if !slices.Contains(s.named(), id) || s.folder.Has(id) {
		return bundle.ErrPassed
	}
	return s.folder.Put(file)
}
