package outgoing

import (
	"context"
	"slices"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/numbering"
)

// Other is a document of the office that belongs to no dossier.
type Other struct {
	Kind                          string // the Sign of one of [Kinds]
	Subject, Signatory, Recipient string
	// Lost and LostOn are the number and the day on a document whose entry was lost; 0 asks for the next number.
	Lost   uint32
	LostOn directory.Date
}

// IsOther tells whether the document was entered by [Register.NumberOther].
func (d Document) IsOther() bool { return d.Chain.IsZero() && d.Clerk != "" }

// MayNumberOther tells whether somebody takes numbers for other documents. Without a records clerk, all staff do.
func (r *Register) MayNumberOther(a directory.Account) bool {
	s, err := r.Settings()
	return r.Leads(a) || r.IsClerk(a) || err == nil && len(s.Clerks) == 0 && len(r.Roles(a)) > 0
}

// NumberOther gives a document the next number of its kind. A repeat with the same token gets the same number.
func (r *Register) NumberOther(ctx context.Context, actor directory.Account, o Other, token string) (uint32, error) {
	if !r.MayNumberOther(actor) {
		return 0, ErrDenied
	}
	i := slices.IndexFunc(Kinds(), func(k Kind) bool { return k.Sign == o.Kind })
	if i < 0 {
		return 0, Refusal("outgoing.bad_kind")
	}
	unlock, err := r.Lock(ctx)
	if err != nil {
		return 0, err
	}
	defer unlock()
	n, err := r.Number(ctx, Document{
		Title: Kinds()[i].Name, Signatory: o.Signatory, Recipient: o.Recipient, Clerk: actor.Name,
		Ref: dossier.RefAfter(digest.Of([]byte(token))),
	})
	if err != nil {
		return 0, err
	}
	if o.Lost > 0 {
		n.At = o.LostOn.Time()
	}
	if earlier, err := r.numberOfRef(n.series(), n.Ref); err != nil || earlier != 0 {
		return earlier, err
	}
	n.Title += ": " + o.Subject
	if o.Lost > 0 {
		return o.Lost, r.Store.Update(ctx, func(t *store.Tx) error { return n.writeLost(t, o) })
	}
	return n.Place.Number, r.Store.Update(ctx, n.Write)
}

func (n Number) writeLost(t *store.Tx, o Other) error {
	at, no, err := book.CheckLost(t, n.series(), o.Lost, o.LostOn)
	if err != nil {
		return err
	}
	if no != "" {
		return Refusal(no)
	}

	n.Document.Number = Digits(o.Lost) + strings.TrimPrefix(n.Document.Number, Digits(n.Place.Number))
	n.Place.Number = o.Lost
	n.At = time.UnixMilli(at)
	n.Typed = true
	return n.Write(t)
}

// numberOfRef is 0 where no document of a series has the reference.
func (r *Register) numberOfRef(s numbering.Series, ref string) (number uint32, err error) {
	err = r.Store.View(func(t *store.Tx) error {
		return book.Each(t, s, 1, func(e numbering.Entry[Document]) (bool, error) {
			if e.Of.Ref == ref {
				number = e.Number
			}
			return number == 0, nil
		})
	})
	return number, err
}

// Strike says why a number has no document. Keys are append only.
type Strike struct {
	At     int64  `cbor:"1,keyasint"` // Unix milliseconds
	By     string `cbor:"2,keyasint"`
	Reason string `cbor:"3,keyasint"`
}

// StrikeOther marks a number that was taken by mistake. It is not given again.
func (r *Register) StrikeOther(
	ctx context.Context, actor directory.Account, s numbering.Series, number uint32, reason string,
) error {
	if !r.MayNumberOther(actor) {
		return ErrDenied
	}
	return r.Store.Update(ctx, func(t *store.Tx) error {
		e, _, err := book.Find(t, s, number, "")
		if err != nil || e.Of.Struck.At != 0 {
			return err
		}
		if !e.Of.IsOther() {
			return Refusal("outgoing.not_other")
		}
		e.Of.Struck = Strike{At: r.Now().UnixMilli(), By: actor.Name, Reason: reason}
		return book.Replace(t, s, number, e.Of)
	})
}
