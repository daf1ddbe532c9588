package recovery_test

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/backup/recovery"
	"motcua/node/casework/query"
	"motcua/node/store"
	"motcua/node/store/damage"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/testkit/officetest"
)

// registry is the directory as an office's memory.
type registry struct {
	officetest.Calls
	firstRelease bool
}

func (r registry) Lookup(ctx context.Context, code string) (directory.Track, error) {
	if err := r.Line(); err != nil {
		return directory.Track{}, err
	}
	tr, err := r.Calls.Lookup(ctx, code)
	tr.Applicant, tr.Checks = "", nil
	return tr, err
}

func (r registry) OwnTracks(context.Context, client.OwnTracks) (p directory.TrackPage, err error) {
	if r.firstRelease {
		return p, directory.Errorf("own tracks", directory.NoLeader, "no server knows the question")
	}
	for _, tr := range r.Province.Tracks {
		if tr.Root == r.From && tr.Code != directory.BookmarkCode(r.From) {
			p.Tracks = append(p.Tracks, tr)
		}
	}
	return p, r.Line()
}

// vm is an office on a virtual machine.
type vm struct {
	*officetest.Node
	registry registry
}

func newVM(p *officetest.Province, firstRelease bool) vm {
	v := vm{p.Offices[xa], registry{p.Calls(xa), firstRelease}}
	v.Auditor.Registry = v.registry
	return v
}

func (v vm) snapshot() string {
	kept := backup(v.Node)
	v.Auditor.Registry = v.registry
	return kept
}

// revert goes back to a snapshot. Unlike a copied folder, it does not show that it is one.
func (v vm) revert(kept string) {
	restore(v.Node, kept)
	v.Auditor.Registry = v.registry
	sameRange := func(t *store.Tx) error { return t.Set(recovery.NumbersFrom(v.Today()), []byte{0}) }
	must(v.Province.T, v.Store.Update(v.Province.T.Context(), sameRange))
}

func (v vm) accepts(submission string) string {
	v.Province.T.Helper()
	code, err := v.Acts.Accept(v.Province.T.Context(), v.Province.Officer(xa), submission, "")
	must(v.Province.T, err)
	return code
}

// saidAt are the codes of a kind of damage that is open; "" stands for the whole.
func saidAt(n *officetest.Node, kind damage.Kind) (codes []string) {
	must(n.Province.T, n.Store.View(func(t *store.Tx) error {
		all, err := t.Damages()
		for _, d := range all {
			if d.Kind == kind && d.Open() {
				codes = append(codes, d.Code)
			}
		}
		return err
	}))
	slices.Sort(codes)
	return codes
}

func withEitherDirectory(t *testing.T, f func(*testing.T, *officetest.Province, vm)) {
	for name, first := range map[string]bool{"this version": false, "release 0.1": true} {
		t.Run(name, func(t *testing.T) {
			inVirtualTime(t, func(t *testing.T, p *officetest.Province) { f(t, p, newVM(p, first)) })
		})
	}
}

// The machine goes back before the dossier was reported: only the reservation tells of its code.
func TestASnapshotGivesNoCodeTwice(t *testing.T) {
	withEitherDirectory(t, func(t *testing.T, p *officetest.Province, v vm) {
		kept := v.snapshot()
		first := v.accepts(p.Submit(xa, p.Citizen("binh")))
		v.revert(kept)
		if second := v.accepts(p.Submit(xa, p.Citizen("chi"))); second == first {
			t.Errorf("%s was given twice", first)
		}
		p.Report()
		if got := saidAt(v.Node, damage.OldCopy); !slices.Equal(got, []string{"", first}) {
			t.Errorf("said to be lost: %q", got)
		}
	})
}

func TestAcceptedAgainADossierKeepsItsCode(t *testing.T) {
	withEitherDirectory(t, func(t *testing.T, p *officetest.Province, v vm) {
		a, b := p.Submit(xa, p.Citizen("anh")), p.Submit(xa, p.Citizen("binh"))
		p.Report()
		kept := v.snapshot()
		codeA, codeB := v.accepts(a), v.accepts(b)
		p.Report()
		v.revert(kept)
		p.Now = p.Now.Add(24 * time.Hour)
		if againB, againA := v.accepts(b), v.accepts(a); againA != codeA || againB != codeB {
			t.Errorf("%s and %s became %s and %s", codeA, codeB, againA, againB)
		}
	})
}

func TestThePagesOfALostDossierSaySo(t *testing.T) {
	withEitherDirectory(t, func(t *testing.T, p *officetest.Province, v vm) {
		ctx, binh, kept := t.Context(), p.Citizen("binh"), v.snapshot()
		submission := p.Submit(xa, binh)
		code := v.accepts(submission)
		p.Report()
		v.revert(kept)
		p.Report()
		for _, code := range []string{code, submission} {
			errs := map[string]error{}
			_, errs["search"] = v.Lists.List(ctx, p.Officer(xa), query.Filter{Search: code})
			for _, at := range []directory.OfficeCode{xa, bien} {
				n := p.Offices[at]
				_, errs["dossier at "+string(at)] = n.Portal.MyDossier(ctx, binh, code)
				_, errs["tracking at "+string(at)] = n.Portal.Track(ctx, code, "4567")
				_, wrong := n.Portal.Track(ctx, code, "9999")
				if _, other := n.Portal.MyDossier(ctx, officetest.Applicant, code); ledger.SaysLost(wrong) ||
					ledger.SaysLost(other) {
					t.Errorf("a stranger is told at %s: %v, %v", at, wrong, other)
				}
			}
			for page, err := range errs {
				if lost, ok := errors.AsType[*ledger.DossierLost](err); !ok || lost.Office.Code != xa {
					t.Errorf("%s of %s: %v", page, code, err)
				}
			}
		}
	})
}

// With the line cut the counter goes on, and doubles a code. Both dossiers go on, each for its own applicant.
func TestACodeDoubledWithTheLineCut(t *testing.T) {
	withEitherDirectory(t, func(t *testing.T, p *officetest.Province, v vm) {
		ctx, binh, chi, kept := t.Context(), p.Citizen("binh"), p.Citizen("chi"), v.snapshot()
		his := p.Submit(bien, binh)
		p.Carry()
		code := v.accepts(his)
		p.Carry()
		p.Report()
		v.revert(kept)
		p.Cut[xa] = true
		hers := p.Submit(xa, chi)
		if again := v.accepts(hers); again != code {
			t.Fatalf("the test doubles no code: %s, %s", code, again)
		}
		p.Cut[xa] = false
		p.Report()
		if got := saidAt(v.Node, damage.Code); !slices.Equal(got, []string{code}) {
			t.Errorf("said to be doubled: %q", got)
		}
		must(t, v.Regainer.BeginRegain(ctx))
		asksAround(v.Node)
		for submission, c := range map[string]env.Citizen{his: binh, hers: chi} {
			if d, err := v.Portal.MyDossier(ctx, c, code); err != nil || d.Alias != submission {
				t.Errorf("%s opens %s, want %s: %v", c.Login, d.Alias, submission, err)
			}
			chain, officer := v.ChainOf(submission), p.Officer(xa)
			must(t, v.Acts.FinishStep(ctx, officer, chain, "", ""), v.Acts.Forward(ctx, officer, chain, "", ""))
			d, err := v.Desk.Dossier(ctx, officer, chain)
			must(t, err)
			if slip, err := v.Desk.Slip(ctx, officer, d.SlipCode()); err != nil || slip.Applicant.Account != c.ID {
				t.Errorf("the slip of %s is that of %s: %v", submission, slip.Applicant.Account, err)
			}
		}
		p.Carry()
		arrived, err := p.Offices[huyen].Lists.List(ctx, p.Officer(huyen), query.Filter{Bucket: ledger.BucketArrived})
		if err != nil || arrived.Total != 2 {
			t.Errorf("%d have arrived at the district: %v", arrived.Total, err)
		}
	})
}

func TestAnOldCopySaysSinceWhenAndMarksItsDossiers(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, p *officetest.Province) {
		v, ctx, officer, copied := newVM(p, false), t.Context(), p.Officer(xa), p.Now
		chain := v.ChainOf(v.accepts(p.Submit(xa, p.Citizen("anh"))))
		p.Report()
		kept := v.snapshot()
		p.Now = p.Now.Add(time.Hour)
		must(t, v.Acts.FinishStep(ctx, officer, chain, "", ""))
		p.Report()
		v.revert(kept)
		p.Report()
		all, err := v.Store.Damages()
		if g := damage.Groups(all, p.Now); err != nil || len(g) != 1 || g[0].Count != 1 || !g[0].After.Equal(copied) {
			t.Errorf("%+v: %v", g, err)
		}
		before, errBefore := v.Desk.Dossier(ctx, officer, chain)
		must(t, errBefore, v.Acts.FinishStep(ctx, officer, chain, "", ""))
		if after, err := v.Desk.Dossier(ctx, officer, chain); err != nil || !before.ActsLost || after.ActsLost {
			t.Errorf("marked: %t; after the step was done again: %t: %v", before.ActsLost, after.ActsLost, err)
		}
	})
}

// Whoever numbers something compares first: a machine that runs on from a snapshot has not noticed it yet.
func TestComparingFindsASnapshot(t *testing.T) {
	withEitherDirectory(t, func(t *testing.T, p *officetest.Province, v vm) {
		p.Report()
		kept := v.snapshot()
		v.accepts(p.Submit(xa, p.Citizen("binh")))
		p.Report()
		if must(t, v.Auditor.Compare(t.Context())); len(saidAt(v.Node, damage.OldCopy)) > 0 {
			t.Error("data that are whole are taken for an old copy")
		}
		v.revert(kept)
		if must(t, v.Auditor.Compare(t.Context())); len(saidAt(v.Node, damage.OldCopy)) == 0 {
			t.Error("the snapshot is not found")
		}
	})
}
