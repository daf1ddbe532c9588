package delivery

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/input"
	"motcua/node/account"
	"motcua/node/base/sorting"
	"motcua/node/casework/warnings"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/label"
	"motcua/node/store"
	"motcua/node/store/custody"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/message"
	"motcua/node/store/peer"
)

// Shelf holds the results that other offices have sent to be collected at this desk.
type Shelf struct {
	*env.Env
	Returns *Returns
	Looks   *ledger.Looks
	Post    Post
	Mender  interface {
		OpenWhole(context.Context, dossier.Attachment) (io.ReadCloser, error)
	}
	Rights interface {
		ActOn(directory.Account, ...directory.Work) dossier.Act
	}
}

// Item is a packet on the shelf.
type Item struct {
	Packet    `cbor:"1,keyasint"`
	Root      string            `cbor:"2,keyasint"`
	Arrived   int64             `cbor:"3,keyasint"` // Unix milliseconds
	Collected dossier.Collected `cbor:"4,keyasint,omitzero"`
	HasPaper  bool              `cbor:"5,keyasint,omitempty"` // this desk has confirmed the original
}

// Waits tells whether the result can be collected.
func (i Item) Waits() bool { return i.Offer.Code != "" && i.Collected.At == 0 }

// reprintTime is how long the files of a result can be printed after it was handed out.
const reprintTime = 24 * time.Hour

// Printable tells whether the files are given out at a moment.
func (i Item) Printable(now time.Time) bool {
	return i.Waits() || now.Sub(time.UnixMilli(i.Collected.At)) < reprintTime
}

const (
	items   store.Book[Item]          = "delivery/shelf"   // by chain
	waiting store.Book[digest.Digest] = "delivery/waiting" // by chain: index
)

func (i Item) put(t *store.Tx) error { return items.Put(t, i.Chain.String(), i) }

func indexItem(_ *store.Tx, name string, i Item) ([]lifecycle.Entry, error) {
	if !i.Waits() {
		return nil, nil
	}
	return []lifecycle.Entry{lifecycle.EntryIn(waiting, name, i.Chain)}, nil
}

// Take puts a packet on the shelf, in the place of an earlier one.
func (sh *Shelf) Take(ctx context.Context, from string, p Packet) (ledger.Change, error) {
	if len(p.Files()) > dossier.MaxAttachments {
		return ledger.Change{}, message.Refuse("the result has too many files", nil)
	}
	code, err := dossier.ParseCode(p.Offer.Code)
	if p.Offer.Code != "" && (err != nil || !sh.Routes.MayHold(from, string(code.Office), p.Offer.Code)) {
		return ledger.Change{}, fmt.Errorf("edition %d does not say that office %s has this dossier",
			sh.Directory.Number(), from)
	}
	if err := custody.ConfirmDossier(ctx, sh.Returns.Asker, from, p.Offer.Code, p.Chain); err != nil {
		return ledger.Change{}, err
	}

	return ledger.Change{Chain: p.Chain, Files: p.Files(), Extra: func(t *store.Tx) error {
		old, known, err := items.Get(t, p.Chain.String())
		if err != nil || known && (old.Length > p.Length || !sh.Routes.MayHold(from, old.Root, old.Offer.Code)) {
			return err
		}
		same := p.Offer.Reopenings == old.Offer.Reopenings && p.Offer.result() == old.Offer.result() &&
			slices.Equal(p.Offer.Parts, old.Offer.Parts)
		if old.Collected.At > 0 && (p.Offer.Code == "" || same) {
			old.Length = p.Length
			return old.put(t)
		}
		return Item{Packet: p, Root: from, Arrived: sh.Now().UnixMilli(), HasPaper: old.HasPaper && same}.put(t)
	}}, nil
}

// mayReturn tells whether somebody returns the results of an offer's procedure at this desk.
func (sh *Shelf) mayReturn(a directory.Account, o Offer) bool {
	p, _ := sh.Catalogue.Procedure(o.Procedure, o.ProcVersion)
	by := sh.Rights.ActOn(a, account.WorksFor(action.DeliveryChosen, dossier.Plan{Procedure: p}, dossier.State{})...)
	return slices.Contains(by.Roles, directory.DeskOfficer) ||
		slices.ContainsFunc(by.Acting, func(d dossier.Acting) bool { return d.Role == directory.DeskOfficer })
}

// Waiting lists the results that an officer can hand out, the oldest first.
func (sh *Shelf) Waiting(a directory.Account) (out []Item, err error) {
	err = sh.Store.View(func(t *store.Tx) error {
		return waiting.Each(t, "", "", func(name string, _ digest.Digest) (bool, error) {
			i, _, err := items.Get(t, name)
			out = append(out, i)
			return true, err
		})
	})
	out = slices.DeleteFunc(out, func(i Item) bool { return !sh.mayReturn(a, i.Offer) })
	sorting.SortFunc(out, func(a, b Item) int { return cmp.Compare(a.Arrived, b.Arrived) })
	return out, err
}

func denied() error { return label.Refusal(dossier.RuleRole, "delivery.desk_only") }

// Fetch has the result of a dossier of the officer's fields sent to this desk, for somebody who stands at it. Number
// is the applicant's identity or phone number. That proves nothing, so the result is asked for only through allow.
// Own tells that the dossier is this office's, and nothing was changed.
func (sh *Shelf) Fetch(
	ctx context.Context, a directory.Account, code, number string, allow func(ask func() error) error,
) (g Granted, own bool, _ error) {
	if !slices.Contains(sh.Roles(a), directory.DeskOfficer) {
		return g, false, denied()
	}
	w := Wish{
		Code: code, Number: number, By: a.Name,
		Delivery: dossier.Delivery{Method: dossier.AtDesk, Desk: string(sh.Code)},
	}
	at, err := sh.Returns.Portal.Track(ctx, code, w.lastFour())
	if err != nil {
		return g, false, err
	}
	if at.Office.Code == sh.Code {
		h, err := sh.Returns.proven(string(sh.Code), w)
		return Granted{Chain: h.State.Chain}, true, err
	}
	switch {
	case sh.mayReturn(a, Offer{Procedure: at.ProcCode, ProcVersion: at.ProcVersion}):
	case at.ProcCode == "": // its office has not said of which field it is
		return g, false, label.Refusal(RuleDelivery, "delivery.cut")
	default:
		return g, false, label.Refusal(dossier.RuleRole, "delivery.other_field")
	}
	if !sh.IsOfficersVoucher(client.VoucherIn(ctx)) {
		return g, false, label.Refusal(RuleDelivery, "local.desk")
	}

	err = allow(func() (err error) {
		g, err = sh.Returns.wish(ctx, at.Office.Code, w)
		return err
	})
	return g, false, err
}

// Item shows a result on the shelf, and records the look. It is NotFound before it came, and once it is taken back.
func (sh *Shelf) Item(ctx context.Context, a directory.Account, chain digest.Digest) (i Item, err error) {
	i, err = lifecycle.Get(sh.Store, items, chain.String())
	switch {
	case err != nil:
		return Item{}, err
	case i.Offer.Code == "":
		return Item{}, env.AsNotFound("hand out", store.ErrNotFound)
	case !sh.mayReturn(a, i.Offer):
		return Item{}, denied()
	}
	return i, sh.Looks.Record(ctx, chain, a, sh.Looks.AtDesk(ledger.LookWork))
}

// File opens a file of an item. Close the reader.
func (sh *Shelf) File(
	ctx context.Context, a directory.Account, chain, blob digest.Digest,
) (peer.File, io.ReadCloser, error) {
	i, err := sh.Item(ctx, a, chain)
	if err != nil {
		return peer.File{}, nil, err
	}
	for _, f := range i.Files() {
		if f.Blob == blob && i.Printable(sh.Now()) {
			r, err := sh.Mender.OpenWhole(ctx, f)
			return peer.File{Name: env.FileName(f.Name, f.MediaType), MediaType: f.MediaType, Size: f.Size}, r, err
		}
	}
	return peer.File{}, nil, env.AsNotFound("file", store.ErrNotFound)
}

// HandOut gives a result to who may collect it, and tells the root office. Seen is the Length of the packet whose
// files the officer has printed.
func (sh *Shelf) HandOut(
	ctx context.Context, a directory.Account, chain digest.Digest, seen uint64, in Handing, token string,
) error {
	token = ledger.ActToken("hand-out", token)
	_, err := sh.Returns.Ledger.OnlyOnce(token, func() (string, error) {
		i, err := sh.Item(ctx, a, chain)
		if err != nil {
			return "", err
		}
		m, err := sh.handed(a, i, in)
		if err != nil {
			return "", err
		}
		c := ledger.Change{Token: token, Extra: func(t *store.Tx) error {
			now, _, err := items.Get(t, chain.String())
			if err != nil || !now.Waits() || now.Length != seen {
				return cmp.Or(err, error(label.Refusal(RuleDelivery, "delivery.changed")))
			}
			now.Collected = m.Collected
			return now.put(t)
		}}
		list, _ := sh.WarningsOf(ctx, a, i)
		recordWarnings, err := warnings.FollowList(ctx, sh.Returns.Ledger, chain, warnings.HandOver, list)
		if err != nil {
			return "", err
		}
		c.Also(recordWarnings)
		if err := sh.Post.Send(ctx, &c, i.Root, HandedTopic, ledger.ForRoot(m.Chain, m)); err != nil {
			return "", err
		}
		return sh.Post.Commit(ctx, c)
	})
	return err
}

func (sh *Shelf) handed(a directory.Account, i Item, in Handing) (Handed, error) {
	who, err := in.Collector.Checked(i.Offer.Entitled)
	m := Handed{
		Chain: i.Chain, Result: i.Offer.result(), Unpaid: input.Text(in.Unpaid), Parts: i.Offer.Parts,
		Collected: dossier.Collected{Desk: string(sh.Code), Officer: a.Name, At: sh.Now().UnixMilli(), Collector: who},
	}
	switch {
	case err != nil:
		return m, err
	case i.Offer.Unsettled && m.Unpaid == "":
		return m, label.Refusal(dossier.RuleOwed, "delivery.why_unpaid")
	case m.Collected.Validate() != nil || len(m.Unpaid) > dossier.MaxNote:
		return m, directory.Errorf("hand out", directory.Invalid, "a detail of who collects is too long")
	}
	err = sh.Store.View(func(t *store.Tx) (err error) {
		m.Looks, err = ledger.ToCarry(sh.Looks.RecordedHere(t, i.Chain))
		return err
	})
	return m, err
}
