package standby

import (
	"context"
	"time"

	"motcua/directory"
)

// An office's term is a count at the directory that only grows. Dropping a standby raises it by one, and a forced
// takeover by two. So a standby that was dropped sees a higher term than its own, and so does a primary that was
// replaced, even if it has dropped its standby at the same moment.
const (
	dropStep     = 1
	takeoverStep = 2
)

// Registry is the directory. Its reads must be linearizable.
type Registry interface {
	Lookup(ctx context.Context, code string) (directory.Track, error)
	Report(context.Context, []directory.Track) error
}

const termTime = 5 * time.Second // for one call

func termTrack(office directory.OfficeCode, term int64) directory.Track {
	return directory.Revocations(office, "machine", term, time.Now().Unix())
}

func readTerm(ctx context.Context, r Registry, office directory.OfficeCode) (int64, error) {
	ctx, cancel := context.WithTimeout(ctx, termTime)
	defer cancel()
	t, err := r.Lookup(ctx, termTrack(office, 0).Code)
	if directory.CodeOf(err) == directory.NotFound {
		return 0, nil
	}
	term, _ := t.Revocations()
	return term, err
}

func raiseTerm(ctx context.Context, r Registry, office directory.OfficeCode, term int64) error {
	ctx, cancel := context.WithTimeout(ctx, termTime)
	defer cancel()
	return r.Report(ctx, []directory.Track{termTrack(office, term)})
}
