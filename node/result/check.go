package result

import (
	"context"
	"errors"
	"io"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/workpool"
	"motcua/node/document/pades"
	"motcua/node/document/pdf"
	"motcua/node/document/signedqr"
	"motcua/node/dossier"
	"motcua/node/dossier/evidence"
	"motcua/node/signing"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// Checker checks signed files by the roots that the office trusts. It is safe for concurrent use.
type Checker struct {
	*env.Env
	Keys    *signing.Keys
	Ledger  *ledger.Ledger
	Recalls *Recalls
	// OfficeKeys fails with directory.NotFound at a node that knows no province.
	OfficeKeys func() (signedqr.Keys, error)
	Files      interface {
		OpenWhole(context.Context, dossier.Attachment) (io.ReadCloser, error)
	}

	mu    sync.Mutex
	known map[paperKey]Paper
}

// File checks a PDF that anybody brings. The error is the context's, the pool's, or one of package pdf.
func (ck *Checker) File(ctx context.Context, file []byte) (s evidence.Signed, err error) {
	err = ck.Blobs.Heavy.DoLarge(ctx, func(*workpool.Turn) (err error) {
		s, err = evidence.CheckSigned(file, ck.Keys.Roots().Trust, ck.Now())
		return err
	})
	if err != nil {
		return s, err
	}
	return ck.withStanding(ctx, s)
}

func (ck *Checker) withStanding(ctx context.Context, s evidence.Signed) (evidence.Signed, error) {
	if s.Ref == "" {
		return s, nil
	}
	keys, err := ck.OfficeKeys()
	if err != nil && directory.CodeOf(err) != directory.NotFound {
		return s, err
	}
	s.Confirm(keys)
	s.Standing, err = ck.Recalls.Ask(ctx, s.Office, s.Ref)
	return s, err
}

// Paper is what was found about a file of a dossier.
type Paper struct {
	evidence.Signed
	Err   error // of package pdf
	Later bool  // there was no time to check it
}

// paperKey has all that the check of signatures depends on.
type paperKey struct {
	blob, roots digest.Digest
	day         directory.Date
}

const (
	maxKnown = 4096
	pageTime = 2 * time.Second // after which a page goes without the files that are not yet checked
	maxPaper = 64 << 20
)

// Papers checks the PDFs of a chain, by their blobs. It leaves out those that nobody has signed or that are not at
// this node. The caller has checked who may see the chain.
func (ck *Checker) Papers(ctx context.Context, chain digest.Digest) (map[digest.Digest]Paper, error) {
	files, _, err := ck.Ledger.FilesOf(chain)
	if err != nil {
		return nil, env.AsNotFound("check signatures", err)
	}
	soon, cancel := context.WithTimeout(ctx, pageTime)
	defer cancel()
	out := map[digest.Digest]Paper{}
	for _, a := range files {
		if a.MediaType != "application/pdf" || ck.Blobs.IsUnsigned(a.Blob) {
			continue
		}
		p, err := ck.paper(ctx, soon, a)
		// After any other error, the page says that the file is not here.
		p.Later = errors.Is(err, context.DeadlineExceeded) || errors.Is(err, workpool.ErrBusy)
		if a.Requirement == "" || a.OfSheet() { // of its own results the dossier knows whether they hold
			p.Ref = ""
		}
		if p.Signed, err = ck.withStanding(soon, p.Signed); err != nil {
			return nil, err
		}
		if len(p.Signatures) > 0 || p.Err != nil || p.Later {
			out[a.Blob] = p
		}
	}
	return out, nil
}

// paper checks a file if its turn comes before soon ends.
func (ck *Checker) paper(ctx, soon context.Context, a dossier.Attachment) (Paper, error) {
	roots := ck.Keys.Roots()
	key := paperKey{a.Blob, roots.Version, ck.Today()}
	ck.mu.Lock()
	p, ok := ck.known[key]
	ck.mu.Unlock()
	if ok {
		return p, nil
	}
	switch {
	case a.Size > maxPaper:
		return Paper{Err: pdf.ErrTooLarge}, nil
	case soon.Err() != nil:
		return Paper{}, soon.Err()
	}
	open := func() (io.ReadCloser, error) { return ck.Files.OpenWhole(ctx, a) }
	err := ck.Blobs.Heavy.Read(soon, a.Size, open, func(t *workpool.Turn, file []byte) error {
		if !pades.LooksSigned(file) {
			return nil
		}
		if err := t.Large(); err != nil {
			return err
		}
		p.Signed, p.Err = evidence.CheckSigned(file, roots.Trust, ck.Now())
		return nil
	})
	if err != nil {
		return Paper{}, err
	}
	ck.mu.Lock()
	defer ck.mu.Unlock()
	if ck.known == nil || len(ck.known) == maxKnown {
		ck.known = map[paperKey]Paper{}
	}
	ck.known[key] = p
	return p, nil
}
