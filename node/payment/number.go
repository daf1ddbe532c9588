package payment

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier/form"
	"motcua/node/payment/receipt"
	"motcua/node/store"
	"motcua/node/store/countersign"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/numbering"
)

// A number is taken in the commit of its payment, so a crash neither loses nor doubles one. A node that was restored
// from a backup does not know which numbers it gave since. It leaves out more than it can have given, and records that
// as a Gap. Somebody who knows the last number says so, and then nothing more is left out.

// Setup is how an admin has set up electronic receipts.
type Setup struct {
	Issuer receipt.Issuer `cbor:"1,keyasint"`
	By     string         `cbor:"2,keyasint"`
	At     int64          `cbor:"3,keyasint"` // Unix milliseconds
	Loss   int64          `cbor:"4,keyasint"` // ledger.LastLoss at that time
	Since  int64          `cbor:"5,keyasint"` // At of the first Setup
	// Provider numbers the receipts. Then only the Party of the Issuer counts.
	Provider receipt.Provider `cbor:"6,keyasint,omitempty"`
}

// count is how far a series has come.
type count struct {
	Last uint32 `cbor:"1,keyasint"`
	At   int64  `cbor:"2,keyasint"` // Unix milliseconds
	Loss int64  `cbor:"3,keyasint"` // the last ledger.LastLoss that Last allows for
}

// Gap is a run of numbers for which this node has made no receipts, or has lost them.
type Gap struct {
	First receipt.Ref `cbor:"1,keyasint"`
	Last  uint32      `cbor:"2,keyasint"`
	At    int64       `cbor:"3,keyasint"`           // when it was noted, Unix milliseconds
	By    string      `cbor:"4,keyasint,omitempty"` // the admin who set it; "" after a loss
	// Doubled is the code of a dossier whose payment came back after a loss, with a number that was given again.
	Doubled string `cbor:"5,keyasint,omitempty"`
}

// receiptNumbering is the state of one series within a transaction, or ahead of it.
type receiptNumbering struct {
	count
	setup  Setup
	series string
	lost   uint32 // numbers to leave out before the next
}

// numberingOn reads the series of a day, false where receipts are not set up.
func numberingOn(t *store.Tx, day directory.Date) (n receiptNumbering, ok bool, err error) {
	if n.setup, ok, err = setups.Get(t, ""); err != nil || !ok {
		return n, false, err
	}
	n, err = n.setup.numbering(t, day)
	return n, err == nil, err
}

func (s Setup) numbering(t *store.Tx, day directory.Date) (receiptNumbering, error) {
	n := receiptNumbering{setup: s, series: s.Issuer.Series(day)}
	newYear := (day[:4] + "-01-01").Time().UnixMilli()
	c, begun, err := counts.Get(t, n.series)
	if !begun {
		c = count{At: max(newYear, s.At), Loss: s.Loss}
	}
	loss, errLoss := ledger.LastLoss(t)
	if loss != c.Loss && loss >= newYear {
		n.lost, errLoss = numbering.GapAfterLoss(t, day.Time().Year(), c.At, loss)
	}
	n.count = count{max(c.Last, s.Issuer.First-1), c.At, loss}

	// A mere doubt must not use up the range.
	doubt, errDoubt := store.DoubtOf(t)
	n.lost += min(doubt.Skip(n.series, day.Time().Year()), n.left()/2)
	return n, errors.Join(err, errLoss, errDoubt)
}

func (n receiptNumbering) next() receipt.Ref {
	return receipt.Ref{Series: n.series, Number: n.Last + n.lost + 1}
}

// left is how many numbers of the range are free.
func (n receiptNumbering) left() uint32 {
	return n.setup.Issuer.Last - min(n.setup.Issuer.Last, n.Last+n.lost)
}

// owns tells whether a number is for this node to give.
func (s Setup) owns(r receipt.Ref, on directory.Date) bool {
	return r.Series == s.Issuer.Series(on) && s.Issuer.First <= r.Number && r.Number <= s.Issuer.Last
}

// skipTo notes the numbers up to last as a gap, if there are any.
func (n receiptNumbering) skipTo(t *store.Tx, last uint32, at int64, by string) error {
	if last <= n.Last {
		return nil
	}
	g := Gap{First: receipt.Ref{Series: n.series, Number: n.Last + 1}, Last: last, At: at, By: by}
	return errors.Join(gaps.Put(t, g.First.String(), g), ledger.NoteGap(t, n.series))
}

// SetIssuer sets up electronic receipts, as an admin. Used is the last number that was given in this year's series,
// by whatever machine; nil leaves the count as it is. A fault of the input is [motcua/node/dossier/form.Problems].
func (tl *Service) SetIssuer(ctx context.Context, actor directory.Account, is receipt.Issuer, used *uint32) error {
	return tl.SetUp(ctx, actor, Change{Issuer: is, Used: used})
}

// Change is a setup of receipts. Used is as in [Service.SetIssuer]. A nil Provider stays as it is.
type Change struct {
	Issuer   receipt.Issuer
	Used     *uint32
	Provider *receipt.Provider
}

// SetUp is SetIssuer with the choice of who numbers the receipts. Another provider or tax code needs a signatory's
// approval.
func (tl *Service) SetUp(ctx context.Context, actor directory.Account, ch Change) error {
	if err := tl.Rights.RequireAdmin("set up receipts", actor); err != nil {
		return err
	}
	if err := ch.validate(); err != nil {
		return err
	}
	old, err := lifecycle.Get(tl.Store, setups, "")
	if ledger.UnlessDamaged(err) != nil {
		return err
	}

	approved := countersign.Unrecorded
	provider, party := *cmp.Or(ch.Provider, &old.Provider), ch.Issuer.Party
	if provider != old.Provider || party.TaxCode != old.Issuer.Party.TaxCode {
		name := provider.Words(i18n.VI)
		if provider == receipt.Own {
			name = i18n.VI.T("bl.choose_own")
		}
		step := countersign.Setting("setting.receipts", name, party.TaxCode, party.Name)
		if approved, err = tl.SecondOfficer.Require(ctx, actor, step); err != nil {
			return err
		}
	}
	return tl.setUp(ctx, actor.Name, ch, approved)
}

func (ch Change) validate() error {
	if p := ch.Provider; p != nil && *p != receipt.Own && *p != receipt.Typed && !p.IsOnline() {
		return form.Wrong("provider", "bl.bad_provider")
	}
	return ch.Issuer.Validate()
}

// SetIssuerAs is SetIssuer for whoever runs the node.
func (tl *Service) SetIssuerAs(ctx context.Context, by string, is receipt.Issuer, used *uint32) error {
	return tl.SetUpAs(ctx, by, Change{Issuer: is, Used: used})
}

// SetUpAs is SetUp for whoever runs the node.
func (tl *Service) SetUpAs(ctx context.Context, by string, ch Change) error {
	if err := ch.validate(); err != nil {
		return err
	}
	return tl.setUp(ctx, by, ch, countersign.Unrecorded)
}

func (tl *Service) setUp(ctx context.Context, by string, ch Change, approved countersign.Write) error {
	d := tl.Drawer()
	defer d.Close()
	if err := d.lock(ctx); err != nil {
		return err
	}
	return tl.Store.Update(ctx, func(t *store.Tx) error {
		old, _, errOld := setups.Get(t, "")
		loss, err := ledger.LastLoss(t)
		if err = errors.Join(ledger.UnlessDamaged(errOld), err); err != nil {
			return err
		}
		now := tl.Now().UnixMilli()
		s := Setup{Issuer: ch.Issuer, By: by, At: now, Loss: loss, Since: cmp.Or(old.Since, now)}
		if s.Provider = *cmp.Or(ch.Provider, &old.Provider); s.Provider == receipt.Own {
			err = s.recount(t, tl.Today(), ch.Used)
		}
		return errors.Join(err, approved(t), setups.Put(t, "", s), setups.Put(t, fmt.Sprint(s.At), s))
	})
}

// recount takes an admin's word for the last number. It is needed for a series that this node has not counted yet.
func (s Setup) recount(t *store.Tx, day directory.Date, used *uint32) error {
	series := s.Issuer.Series(day)
	c, begun, err := counts.Get(t, series)
	if err == nil && used != nil && *used < c.Last {
		c.Last, err = takeBackGap(t, series, c.Last)
	}
	n := receiptNumbering{Last: cmp.Or(c.Last, s.Issuer.First-1), series: series}
	switch {
	case err != nil:
		return err
	case used == nil && begun:
	case used == nil || *used < c.Last || *used >= s.Issuer.Last:
		return receipt.ErrUsed
	default:
		c = count{*used, s.At, s.Loss}
		_, err = store.PassDoubt(t, series, day.Time().Year())
	}
	return errors.Join(err, n.skipTo(t, max(c.Last, s.Issuer.First-1), s.At, s.By), counts.Put(t, series, c))
}

// takeBackGap undoes a last number that somebody has set, unless a receipt has followed. It returns the one before.
func takeBackGap(t *store.Tx, series string, last uint32) (uint32, error) {
	all, err := gaps.List(t, series+" ", maxListed)
	for _, g := range all {
		if g.Last == last && g.By != "" {
			return g.First.Number - 1, gaps.Delete(t, g.First.String())
		}
	}
	return last, err
}
