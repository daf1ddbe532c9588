package bridge

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/integration/national"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer"
)

// TaxNews is one notice of land tax with its lines, or one payment, as the nation has pushed it. It stands beside the
// chain and changes nothing in it: an officer records the notice and settles the duty.
type TaxNews struct {
	ID       string             `cbor:"1,keyasint"`
	Received int64              `cbor:"2,keyasint"` // by the bridge, Unix milliseconds
	Lines    []national.LandTax `cbor:"3,keyasint"` // at least one
}

// taxMessage goes from the bridge to the dossier's office. From there it goes to the offices that have a part of the
// work, to the applicant's portal, and to a successor.
type taxMessage struct {
	Root digest.Digest `cbor:"1,keyasint"`
	News []TaxNews     `cbor:"2,keyasint"`
}

const (
	taxes store.Book[TaxNews] = "bridge/taxes" // by root chain and ID
	// unrecorded are the root chains with news that an officer here may have to record.
	unrecorded store.Book[digest.Digest] = "bridge/taxes-unrecorded"
)

func taxesOf(t *store.Tx, root digest.Digest) ([]TaxNews, error) {
	all, err := taxes.List(t, root.String()+"/", national.MaxTaxes)
	sorting.SortStableFunc(all, func(a, b TaxNews) int { return cmp.Compare(a.Received, b.Received) })
	return all, err
}

// takeTaxes fails while the chain is not here, so the message comes again. What a predecessor hands over may
// overtake its dossier, and is taken at once.
func (br *Branch) takeTaxes(ctx context.Context, from string, m taxMessage) (c ledger.Change, err error) {
	d, errRead := br.Ledger.ReadTree("land tax", m.Root)
	sender, _ := br.Directory.Office(directory.OfficeCode(from))
	fromBridge, inherited := from == br.bridge() || br.wasBridge(from), br.Routes.TookOver(sender, br.Code)
	if !fromBridge && !inherited && from != d.Root.Answers() {
		return c, br.requireBridge(from)
	}
	if errRead != nil && !inherited {
		return c, errRead
	}
	m.News = slices.DeleteFunc(m.News, func(n TaxNews) bool { return len(n.Lines) == 0 })
	c.Extra = func(t *store.Tx) (err error) {
		for _, n := range m.News {
			name := m.Root.String() + "/" + n.ID
			if _, known, errGet := taxes.Get(t, name); !known {
				err = cmp.Or(err, errGet, taxes.Put(t, name, n), unrecorded.Put(t, m.Root.String(), m.Root))
			}
		}
		return err
	}
	if !d.Root.Holds(string(br.Code)) {
		return c, nil
	}
	err = br.Store.View(func(t *store.Tx) error { // an office that was asked lately lacks the earlier news
		earlier, err := taxesOf(t, m.Root)
		m.News = append(earlier, m.News...)
		return err
	})
	for _, to := range br.othersOf(d) {
		err = cmp.Or(err, br.Post.Send(ctx, &c, to, topicTaxes, m))
	}
	return c, err
}

// othersOf are the other offices that show a dossier: its portal, and those that do steps of it.
func (br *Branch) othersOf(d ledger.Tree) []string {
	all := []string{d.Root.Submission.Portal}
	for _, child := range d.Root.Children {
		if child.Question == "" {
			all = append(all, child.To)
		}
	}
	for _, e := range slices.Concat(slices.Collect(maps.Values(d.Kids))...) {
		if e.Event.Kind == action.DutyAsked {
			all = append(all, e.Event.Office)
		}
	}
	sorting.Sort(all)
	return slices.DeleteFunc(slices.Compact(all), func(o string) bool {
		return o == string(br.Code) || br.IsClosed(directory.OfficeCode(o))
	})
}

// Taxes returns what this office has of a dossier's land tax, the oldest first. The caller checks the right to it.
func (br *Branch) Taxes(root digest.Digest) ([]TaxNews, error) {
	return lifecycle.View(br.Store, func(t *store.Tx) ([]TaxNews, error) { return taxesOf(t, root) })
}

// TaxesAt is [Branch.Taxes] for an applicant to whom another office has just shown the dossier. It asks that office,
// and makes do with what is here if no answer comes at once.
func (br *Branch) TaxesAt(ctx context.Context, office string, root digest.Digest) ([]TaxNews, error) {
	if office != string(br.Code) && br.Joined() {
		ctx, cancel := context.WithTimeout(ctx, env.HurriedTime)
		defer cancel()
		if all, err := peer.CallPatiently[[]TaxNews](ctx, br.Asker, office, topicTaxesOf, root); err == nil {
			return slices.DeleteFunc(all, func(n TaxNews) bool { return len(n.Lines) == 0 }), nil
		}
	}
	return br.Taxes(root)
}

// serveTaxes answers an office through which the applicant has just looked at the dossier.
func (br *Branch) serveTaxes(_ context.Context, from string, root digest.Digest) (all []TaxNews, err error) {
	err = br.Store.View(func(t *store.Tx) error {
		looks, err := t.Looks(root, ledger.MaxLooks)
		for _, l := range looks {
			if l.Office == from && l.Purpose == ledger.LookApplicant && br.Now().Sub(time.UnixMilli(l.At)) < time.Hour {
				all, err = taxesOf(t, root)
				return err
			}
		}
		return cmp.Or[error](err, directory.Errorf("land tax", directory.Denied, "no applicant has asked through %s", from))
	})
	return all, err
}

// Unrecorded is a dossier whose financial duty is behind what the nation has told.
type Unrecorded struct {
	Chain     digest.Digest // of this office, which has the duty
	Code      string
	Procedure directory.Procedure
	Paid      bool  // a payment has come; else a notice
	Since     int64 // Unix milliseconds
}

// Unrecorded lists those at which an officer of this office has a notice or a payment to record.
func (br *Branch) Unrecorded() (out []Unrecorded, _ error) {
	out, _, err := br.sortUnrecorded()
	sorting.SortStableFunc(out, func(a, b Unrecorded) int { return cmp.Compare(a.Since, b.Since) })
	return out, err
}

// tidyTaxes takes the dossiers at which nothing is left to record off the list.
func (br *Branch) tidyTaxes(ctx context.Context) error {
	_, done, err := br.sortUnrecorded()
	for _, root := range done {
		err = cmp.Or(err, br.Store.Update(ctx, func(t *store.Tx) error {
			if _, waits, err := br.unrecordedAt(t, root); waits || err != nil { // news may have come meanwhile
				return err
			}
			return unrecorded.Delete(t, root.String())
		}))
	}
	return err
}

func (br *Branch) sortUnrecorded() (open []Unrecorded, done []digest.Digest, err error) {
	err = br.Store.View(func(t *store.Tx) error {
		return unrecorded.Each(t, "", "", func(_ string, root digest.Digest) (bool, error) {
			u, waits, err := br.unrecordedAt(t, root)
			if waits {
				open = append(open, u)
			} else {
				done = append(done, root)
			}
			return true, err
		})
	})
	return open, done, err
}

func (br *Branch) unrecordedAt(t *store.Tx, root digest.Digest) (u Unrecorded, waits bool, _ error) {
	d, err := br.Ledger.ReadInvolvement(t, root)
	if err != nil {
		return u, false, ledger.UnlessNotFound(err)
	}
	news, err := taxesOf(t, root)
	for _, chain := range append([]digest.Digest{root}, slices.Collect(maps.Keys(d.Kids))...) {
		_, s, errRead := ledger.ReadChain(t, chain)
		i := slices.IndexFunc(s.Referrals, func(r dossier.Referral) bool { return r.Duty && r.Open() })
		if last := len(s.Referrals) - 1; last >= 0 && s.Referrals[last].Open() && s.Referrals[last].IsDispatch() {
			i = last // the office that has the paper asks the tax office
		}
		if err = cmp.Or(err, ledger.UnlessNotFound(errRead)); i < 0 || s.Ended() || !s.Holds(string(br.Code)) {
			continue
		}
		for _, n := range news {
			l, duty := n.Lines[0], s.Referrals[i]
			if n.Received >= duty.At && (l.Paid || !l.IsPayment() && duty.AnsweredAt < n.Received) {
				u, waits = Unrecorded{chain, d.Root.Code, d.Plan.Procedure, u.Paid || l.Paid, n.Received}, true
			}
		}
	}
	return u, waits, err
}

// handOverTaxes sends a closed office's news of land tax after the dossiers that it has handed over.
func (br *Branch) handOverTaxes(ctx context.Context) error {
	var roots []digest.Digest
	err := lifecycle.Each(br.Store, taxes, "", func(name string, _ TaxNews) (bool, error) {
		root, err := digest.Parse(name[:len(digest.Digest{}.String())])
		roots = append(roots, root)
		return true, err
	})
	for _, root := range slices.Compact(roots) {
		err = errors.Join(err, br.giveTaxes(ctx, root))
	}
	return err
}

func (br *Branch) giveTaxes(ctx context.Context, root digest.Digest) error {
	d, err := br.Ledger.ReadTree("land tax", root)
	news, errNews := br.Taxes(root)
	to := d.Root.Answers()
	name := fmt.Sprint(to, "/taxes/", root, len(news))
	gone, errGiven := lifecycle.Get(br.Store, given, name)
	succeeds := slices.Contains(directory.Standing(br.Code, br.Today(), br.Directory.Office), directory.OfficeCode(to))
	if err = cmp.Or(err, errNews, errGiven); err != nil || gone || !succeeds {
		return err
	}
	c := ledger.Change{Extra: func(t *store.Tx) error { return given.Put(t, name, true) }}
	if err = br.Post.Send(ctx, &c, to, topicTaxes, taxMessage{root, news}); err == nil {
		_, err = br.Post.Commit(ctx, c)
	}
	return err
}
