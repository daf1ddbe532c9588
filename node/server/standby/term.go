package standby

import (
	"context"
	"time"

	"motcua/crypto/digest"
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

// count is a number at the directory that only grows.
type count struct {
	registry Registry
	office   directory.OfficeCode
	name     string // it is stored
}

func termOf(r Registry, office directory.OfficeCode) count { return count{r, office, "machine"} }

// barOf is the bar of the follower with a key.
func barOf(r Registry, office directory.OfficeCode, key digest.Digest) count {
	return count{r, office, "standby " + key.String()}
}

func (c count) track(n int64) directory.Track {
	return directory.Revocations(c.office, c.name, n, time.Now().Unix())
}

func (c count) read(ctx context.Context) (int64, error) {
	ctx, cancel := context.WithTimeout(ctx, termTime)
	defer cancel()
	t, err := c.registry.Lookup(ctx, c.track(0).Code)
	if directory.CodeOf(err) == directory.NotFound {
		return 0, nil
	}
	n, _ := t.Revocations()
	return n, err
}

func (c count) raise(ctx context.Context, n int64) error {
	ctx, cancel := context.WithTimeout(ctx, termTime)
	defer cancel()
	return c.registry.Report(ctx, []directory.Track{c.track(n)})
}
