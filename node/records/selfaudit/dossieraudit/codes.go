package dossieraudit

import (
	"context"
	"errors"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/consistency"
	"motcua/node/store/damage"
	"motcua/node/store/ledger"
)

// checkCodes checks that each code and each submission has one dossier.
//
// A gap in the codes has three explanations: the dossier was destroyed, its loss is settled, or the number was never
// given. Numbers are skipped after a power cut or a restore. A code that was given has a track.
func (c Checks) checkCodes(ctx context.Context, scope consistency.Scope, f *consistency.Findings) error {
	damages, err := c.Store.Damages()
	if err != nil {
		return err
	}
	ofDay := func(k kind, code string, day directory.Date) {
		d := k.of(digest.Digest{}, code)
		d.Day = day
		f.Add(d)
	}
	for _, d := range damages {
		switch {
		case d.State() != damage.Open || d.Code == "":
		case d.Kind == damage.Code:
			ofDay(codeTwice, d.Code, c.Today())
		case d.Kind == damage.OldCopy:
			f.Add(c.lossOf(d.Code))
		}
	}
	err = c.eachChain(scope, func(t *store.Tx, id digest.Digest) error { return c.checkTwins(t, id, damages, f) })
	if err != nil {
		return err
	}
	return c.eachGap(ctx, scope, func(tr directory.Track) error {
		if !isNoted(damages, damage.OldCopy, tr.Code) {
			code, _ := dossier.ParseCode(tr.Code)
			ofDay(codeGap, tr.Code, code.Day)
		}
		return nil
	})
}

// lossOf tells a dossier that was lost from one that has lost its last actions.
func (c Checks) lossOf(code string) consistency.Difference {
	var r store.Row
	var found bool
	err := c.Store.View(func(t *store.Tx) (err error) {
		if found, err = findsDossier(t, code); found {
			r, err = t.Rows().ByCode(code)
		}
		return err
	})
	d := codeLost.of(digest.Digest{}, code)
	if found && err == nil {
		d = actionsLost.of(r.Chain, code)
	}
	d.Day = c.Today()
	return d
}

func isNoted(damages []damage.Damage, k damage.Kind, code string) bool {
	return slices.ContainsFunc(damages, func(d damage.Damage) bool { return d.Kind == k && d.Code == code && d.Open() })
}

// checkTwins looks for another dossier with the code, or the submission, of a chain.
func (c Checks) checkTwins(t *store.Tx, id digest.Digest, damages []damage.Damage, f *consistency.Findings) error {
	r, err := t.Rows().Get(id)
	if err != nil || r.Code == "" || !c.AnswersFor(r) {
		return ledger.UnlessGone(err)
	}
	f.Compared++
	sameCode, errCode := t.Rows().AllByCode(r.Code, ledger.MaxShared)
	if len(sameCode) > 1 && !isNoted(damages, damage.Code, r.Code) {
		f.Add(codeTwice.of(id, r.Code, r.Alias))
	}
	sameAlias, errAlias := t.Rows().AllByCode(r.Alias, ledger.MaxShared)
	for _, other := range sameAlias {
		if isOpen(r) && repeats(t, r, other) {
			f.Add(acceptedTwice.of(id, r.Code, other.Code))
		}
	}
	return errors.Join(ledger.UnlessGone(errCode), ledger.UnlessGone(errAlias))
}

// repeats tells whether another dossier with the same submission code is of the same filing, and was not stopped.
// Two portals may give one code to different filings.
func repeats(t *store.Tx, r, other store.Row) bool {
	stands := isOpen(other) || ledger.RowSummary(&other).Phase.HasResult()
	if other.Chain == r.Chain || other.Code == "" || !stands {
		return false
	}
	_, one, _ := ledger.ReadChain(t, r.Chain)
	_, two, _ := ledger.ReadChain(t, other.Chain)
	return one.Submission.Portal == two.Submission.Portal
}

// tracksAtOnce is how many tracks one transaction reads.
const tracksAtOnce = 200

// eachGap visits the tracks of this office's codes that find neither a dossier nor its grave, outside any transaction.
func (c Checks) eachGap(ctx context.Context, scope consistency.Scope, visit func(directory.Track) error) error {
	from := dossier.NewCode(c.Code, scope.From, 0)
	if scope.Whole {
		from = string(c.Code) + "-"
	}
	for from != "" && ctx.Err() == nil {
		var gaps []directory.Track
		err := c.Store.View(func(t *store.Tx) (err error) {
			gaps, from, err = c.gapsFrom(t, from)
			return err
		})
		if err != nil {
			return err
		}
		for _, tr := range gaps {
			if err := visit(tr); err != nil {
				return err
			}
		}
	}
	return ctx.Err()
}

// gapsFrom reads some tracks from a code on. Next is empty after the office's last.
func (c Checks) gapsFrom(t *store.Tx, from string) (gaps []directory.Track, next string, err error) {
	tracks, err := t.Tracks().From(from, tracksAtOnce+1)
	if err != nil {
		return nil, "", err
	}
	for i, tr := range tracks {
		if code, err := dossier.ParseCode(tr.Code); err != nil || code.Office != c.Code {
			break
		}
		if i == tracksAtOnce {
			return gaps, tr.Code, nil
		}
		found, err := findsDossier(t, tr.Code)
		if err != nil {
			return nil, "", err
		}
		if !found {
			gaps = append(gaps, tr)
		}
	}
	return gaps, "", nil
}

func findsDossier(t *store.Tx, code string) (bool, error) {
	r, err := t.Rows().ByCode(code)
	if err != nil {
		return errors.Is(err, store.ErrDestroyed), ledger.UnlessNotFound(err)
	}
	head, err := t.Head(r.Chain)
	return head.Length > 0, err
}
