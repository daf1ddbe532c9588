package handsign

import (
	"context"
	"fmt"
	"math"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/letter"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
)

// Paper is a letter or a memorandum that waits for the head's pen. No event tells of its signature, unless it is a
// memo that is sent only then. Keys are append only.
type Paper struct {
	Chain  digest.Digest `cbor:"1,keyasint"`
	At     int64         `cbor:"2,keyasint"` // Unix milliseconds
	Letter letter.Kind   `cbor:"3,keyasint,omitempty"`
	Memo   digest.Digest `cbor:"4,keyasint,omitzero"`  // its file
	N      int           `cbor:"5,keyasint,omitempty"` // counts the chain's letters to outside bodies, from 1

	Row    store.Row `cbor:"-"`
	Unsent bool      `cbor:"-"` // its dossier goes on when it is confirmed, as a [Sheet]

	sheet Sheet
}

// papers are by [Paper.Ref].
const papers = store.Book[Paper]("pen/papers")

// Ref names the paper. A later one of its kind takes its place.
func (p Paper) Ref() string {
	if p.N > 0 {
		return fmt.Sprint(p.Chain, "/", p.Letter, "/", p.N)
	}
	return p.Chain.String() + "/" + string(p.Letter)
}

// Module declares the papers.
func Module() module.Module {
	return module.Module{Name: "pen", Tables: []lifecycle.Table{{
		Place:   lifecycle.Book(papers),
		Title:   directory.Text{VI: "Văn bản chờ ký tay", EN: "Letters that wait for a pen"},
		Owner:   lifecycle.Dossier(lifecycle.BySegment(0)),
		Persons: lifecycle.Nobody,
		Kept:    lifecycle.WithOwner,
		Merger: lifecycle.Stays(directory.Text{
			VI: "Ký các văn bản này trước khi bàn giao.",
			EN: "Sign them before the hand-over.",
		}),
		Loss: lifecycle.Lost(directory.Text{VI: "In lại từ trang hồ sơ.", EN: "Print them from the dossier's page."}),
	}}}
}

// Follow lets an event put its paper into the pile. Before is the state of its chain.
func Follow(c *ledger.Change, before, next *dossier.State, e dossier.Event) {
	followReferrals(c, before, next, e.At)

	p := Paper{Chain: before.Chain, At: e.At, Letter: letter.KindOf(e)}
	switch p.Letter {
	case letter.Stop, letter.Discontinue, letter.Reopen, letter.Extend:
		if before.Code == "" && !before.IsChild { // no office has begun to work on it
			return
		}
	case letter.Recall:
		if !before.Ended() { // nobody has the result yet
			return
		}
	default:
		if e.Kind != action.MemoIssued {
			return
		}
		memo, err := dossier.BodyOf[dossier.Memo](e)
		if err != nil || !memo.IsPrint() {
			return
		}
		p.Memo = memo.Files[0].Blob
	}

	c.Also(func(t *store.Tx) error {
		if p.Letter == letter.Reopen { // the notice that it had ended must not go out any more
			for _, ended := range []letter.Kind{letter.Stop, letter.Discontinue} {
				if err := papers.Delete(t, Paper{Chain: p.Chain, Letter: ended}.Ref()); err != nil {
					return err
				}
			}
		}
		return papers.Put(t, p.Ref(), p)
	})
}

// followReferrals keeps a letter to an outside body in the pile until it is answered.
func followReferrals(c *ledger.Change, before, next *dossier.State, at int64) {
	waits := func(s *dossier.State, i int) bool {
		if i >= len(s.Referrals) || s.Ended() {
			return false
		}
		r := s.Referrals[i]
		return !r.IsDispatch() && dossier.IsSent(r.Question) && r.AnsweredAt == 0 && !r.Void
	}

	for i := range next.Referrals {
		p := Paper{Chain: next.Chain, At: at, Letter: letter.Refer, N: i + 1}
		switch {
		case i >= len(before.Referrals) && waits(next, i):
			c.Also(func(t *store.Tx) error { return papers.Put(t, p.Ref(), p) })
		case waits(before, i) && !waits(next, i):
			c.Also(func(t *store.Tx) error { return papers.Delete(t, p.Ref()) })
		}
	}
}

// Papers lists those in somebody's pile: of one chain, or of all for zero.
func (sv Service) Papers(a directory.Account, chain digest.Digest) (out []Paper, err error) {
	prefix := ""
	if !chain.IsZero() {
		prefix = chain.String()
	}

	err = sv.Store.View(func(t *store.Tx) error {
		all, err := papers.List(t, prefix, math.MaxInt)
		if err != nil {
			return err
		}
		for _, p := range all {
			if p.Row, err = t.Rows().Get(p.Chain); ledger.UnlessGone(err) != nil {
				return err
			}
			procedure, _ := sv.Catalogue.Procedure(p.Row.Procedure, p.Row.ProcVersion)
			if err == nil && sv.May(a, procedure) {
				out = append(out, p)
			}
		}
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("list the letters to sign: %w", err)
	}

	for i, p := range out {
		if !p.Memo.IsZero() {
			s, _, err := sv.Load(a, p.Chain, memoRef(p.Memo))
			out[i].sheet, out[i].Unsent = s, err == nil
		}
	}
	return out, nil
}

// ConfirmPapers takes those with some references out of the pile, and counts them.
func (sv Service) ConfirmPapers(ctx context.Context, a directory.Account, refs []string) (int, error) {
	all, err := sv.Papers(a, digest.Digest{})
	all = slices.DeleteFunc(all, func(p Paper) bool { return p.Unsent || !slices.Contains(refs, p.Ref()) })
	if err != nil || len(all) == 0 {
		return 0, err
	}

	return len(all), sv.Store.Update(ctx, func(t *store.Tx) error {
		for _, p := range all {
			if err := papers.Delete(t, p.Ref()); err != nil {
				return err
			}
		}
		return nil
	})
}
