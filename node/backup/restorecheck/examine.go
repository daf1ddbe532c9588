package restorecheck

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"motcua/crypto/digest"
	"motcua/node/backup/scrub"
	"motcua/node/backup/settingscopy"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/damage"
	"motcua/node/store/ledger"
)

// Examine reads a restored store through, counts into r, and returns the papers that it names.
func (r *Report) Examine(
	ctx context.Context, dir string, o store.Options, keys scrub.Keys,
) (papers map[digest.Digest]bool, err error) {
	s, err := store.Open(dir, o)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, s.Close()) }()
	x := examination{Report: r, store: s, keys: keys, damaged: map[store.Subject]bool{}}
	for page, first := (store.Page{}), true; first || page.Next != ""; first = false {
		if page, err = s.Care().Page(page.Next); err != nil || ctx.Err() != nil {
			return nil, errors.Join(err, ctx.Err())
		}
		for _, e := range page.Entries {
			x.entry(e)
		}
	}
	// What the office itself has lost has its own alarm, and no backup can mend it any more.
	known, err := s.Damages()
	if err != nil {
		return nil, err
	}
	for _, d := range known {
		if d.State() != damage.Mended {
			delete(x.damaged, store.Subject(d.Key))
		}
	}
	r.Lacking = strings.Join(settingscopy.Lacking(s), ", ")
	papers = map[digest.Digest]bool{}
	err = s.Blobs(func(name digest.Digest) error { papers[name] = true; return nil })
	r.Papers, r.Damaged = len(papers), len(x.damaged)
	return papers, err
}

type examination struct {
	*Report
	store   *store.Store
	keys    scrub.Keys
	chain   digest.Digest // the last that was replayed: the events of one lie together
	damaged map[store.Subject]bool
}

func (x *examination) entry(e store.Entry) {
	x.Rows++
	switch verified, broken := scrub.Check(e, x.keys); {
	case broken:
		x.damaged[e.Subject()] = true
	case verified:
		x.Signed++
	}
	if e.Label() != dossier.EventLabel {
		return
	}
	if chain, ok := e.Subject().Chain(); ok && chain != x.chain {
		x.chain = chain
		x.Dossiers++
		if x.store.View(func(t *store.Tx) error { _, _, err := ledger.ReadChain(t, chain); return err }) != nil {
			x.damaged[e.Subject()] = true
		}
	}
}

// Conclude says by the counts whether the backup has passed.
func (r *Report) Conclude() {
	if r.Problem == "" && r.Damaged+r.Missing > 0 {
		r.Problem = fmt.Sprintf("dossiers or values damaged: %d; documents missing or damaged: %d", r.Damaged, r.Missing)
	}
	r.Passed = r.Problem == ""
}
