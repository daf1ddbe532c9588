package outage

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
)

// The systems that offices most often wait for. A head may name any other.
const (
	National   = "Cổng Dịch vụ công quốc gia"
	Population = "Cơ sở dữ liệu quốc gia về dân cư"
)

// The bounds of an outage.
const (
	MaxNotice = 10 << 20            // bytes of the announcement
	MaxAge    = 60 * 24 * time.Hour // of its beginning, when it is declared or an order is given
	maxListed = 100
)

// Outage is a time in which a system was down. Times are Unix milliseconds.
type Outage struct {
	System string `cbor:"1,keyasint"`
	From   int64  `cbor:"2,keyasint"`
	To     int64  `cbor:"3,keyasint,omitempty"` // 0 while it lasts
	// By is the head who declared it; "" where a program noticed it.
	By     string              `cbor:"4,keyasint,omitempty"`
	Notice *dossier.Attachment `cbor:"5,keyasint,omitempty"`
	Order  *Order              `cbor:"6,keyasint,omitempty"`
}

// Order says that an outage does not count.
type Order struct {
	Number string   `cbor:"1,keyasint"`
	Fields []string `cbor:"2,keyasint,omitempty"` // of work; none for all
	By     string   `cbor:"3,keyasint"`
	At     int64    `cbor:"4,keyasint"`
	Moved  int      `cbor:"5,keyasint,omitempty"` // due dates so far
	Done   bool     `cbor:"6,keyasint,omitempty"`
}

// ID names an outage in addresses. The latest sorts first.
func (o Outage) ID() string {
	sum := digest.Of([]byte(o.System))
	return fmt.Sprintf("%012x%x", dossier.MaxAt-o.From, sum[:4])
}

// Both books are by ID. The second has the outages that last, or whose order is not carried out yet.
const (
	outages   store.Book[Outage] = "outage/all"
	unsettled store.Book[Outage] = "outage/unsettled"
)

func put(t *store.Tx, o Outage) error {
	if o.Notice != nil {
		if err := t.HoldBlob(o.Notice.Blob, "outage/"+o.ID()); err != nil {
			return err
		}
	}
	return outages.Put(t, o.ID(), o)
}

func indexOutage(_ *store.Tx, id string, o Outage) ([]lifecycle.Entry, error) {
	if o.To == 0 || o.Order != nil && !o.Order.Done {
		return []lifecycle.Entry{lifecycle.EntryIn(unsettled, id, o)}, nil
	}
	return nil, nil
}

func get(t *store.Tx, id string) (Outage, error) {
	o, ok, err := outages.Get(t, id)
	if err == nil && !ok {
		err = directory.Errorf("outage", directory.NotFound, "there is no such outage")
	}
	return o, err
}

// wrongField says that a part of a declaration or order is missing or out of bounds.
func wrongField(name string) error { return form.Wrong(name, "outage.fault."+name) }

// Register is the outages that an office knows of.
type Register struct {
	*env.Env
	Rights interface {
		Sees(directory.Account, directory.Procedure) bool
	}
	Files interface {
		OpenWhole(context.Context, dossier.Attachment) (io.ReadCloser, error)
	}
}

func (r *Register) requireHead(a directory.Account) error {
	if r.IsHead(a) {
		return nil
	}
	return directory.Errorf("outage", directory.Denied, "only a signatory of office %s may", r.Code)
}

// Note records what a program has noticed, or what another office has told of: once with to 0, and again with the
// end. A repeat changes nothing, nor does a beginning that comes after the end.
func Note(t *store.Tx, system string, from, to int64) error {
	return merge(t, Outage{System: system, From: from, To: to})
}

// Learn is Note for an outage that the head of another office may have declared.
func Learn(t *store.Tx, o Outage) error {
	return merge(t, Outage{System: o.System, From: o.From, To: o.To, By: o.By})
}

func merge(t *store.Tx, o Outage) error {
	old, _, err := outages.Get(t, o.ID())
	if err != nil {
		return err
	}
	o.To, o.By, o.Notice, o.Order = cmp.Or(old.To, o.To), cmp.Or(old.By, o.By), cmp.Or(old.Notice, o.Notice), old.Order
	return put(t, o)
}

// Declare records System, From and To of an outage by a head's word, with its announcement, and returns its ID.
func (r *Register) Declare(
	ctx context.Context, head directory.Account, in Outage, notice *blob.Upload,
) (id string, err error) {
	if err := r.requireHead(head); err != nil {
		return "", err
	}
	o := Outage{System: env.Visible(in.System), From: in.From, To: in.To, By: head.Name}
	if err := o.check(r.Now()); err != nil {
		return "", err
	}
	if o.Notice, err = r.seal(ctx, notice); err != nil {
		return "", err
	}
	return o.ID(), r.Store.Update(ctx, func(t *store.Tx) error { return merge(t, o) })
}

func (o Outage) check(now time.Time) error {
	switch {
	case o.System == "" || len(o.System) > dossier.MaxName:
		return wrongField("system")
	case o.From > now.UnixMilli() || o.From < now.Add(-MaxAge).UnixMilli():
		return wrongField("from")
	case o.To != 0 && (o.To <= o.From || o.To > now.UnixMilli()):
		return wrongField("to")
	}
	return nil
}

func (r *Register) seal(ctx context.Context, u *blob.Upload) (*dossier.Attachment, error) {
	if u == nil {
		return nil, wrongField("file")
	}
	f, err := r.Blobs.PutPaper(ctx, u.Body, MaxNotice)
	f.Name = env.FileName(u.Name, f.MediaType)
	return &f, err
}

// End records when a system worked again. An end that is known stays.
func (r *Register) End(ctx context.Context, head directory.Account, id string, to int64) error {
	if err := r.requireHead(head); err != nil {
		return err
	}
	return r.Store.Update(ctx, func(t *store.Tx) error {
		o, err := get(t, id)
		if err != nil || o.To != 0 {
			return err
		}
		if o.To = to; to <= o.From || to > r.Now().UnixMilli() {
			return wrongField("to")
		}
		return put(t, o)
	})
}

// Order gives the one order of an outage, with Number and Fields. It needs a notice where the outage has none.
// [Clocks] carries it out.
func (r *Register) Order(ctx context.Context, head directory.Account, id string, in Order, notice *blob.Upload) error {
	o, err := r.Get(head, id)
	if err = cmp.Or(r.requireHead(head), err); err != nil || o.Order != nil {
		return err
	}
	order := Order{Number: env.Visible(in.Number), Fields: in.Fields, By: head.Name, At: r.Now().UnixMilli()}
	if err := cmp.Or(o.check(r.Now()), r.checkOrder(head, order)); err != nil {
		return err
	}
	if o.Notice == nil {
		if o.Notice, err = r.seal(ctx, notice); err != nil {
			return err
		}
	}
	return r.Store.Update(ctx, func(t *store.Tx) error {
		now, err := get(t, id)
		if err != nil || now.Order != nil {
			return err
		}
		now.Order, now.Notice = &order, o.Notice
		return put(t, now)
	})
}

func (r *Register) checkOrder(head directory.Account, o Order) error {
	if o.Number == "" || len(o.Number) > dossier.MaxName {
		return wrongField("number")
	}
	foreign := func(field string) bool {
		return !r.Rights.Sees(head, directory.Procedure{Field: field}) || !r.IsHead(head.In(field))
	}
	if slices.Contains(o.Fields, "") || slices.ContainsFunc(o.Fields, foreign) || len(o.Fields) == 0 && foreign("") {
		return wrongField("field")
	}
	return nil
}

// Get returns an outage to a member of staff.
func (r *Register) Get(a directory.Account, id string) (o Outage, err error) {
	if err := r.RequireStaff("outage", a); err != nil {
		return o, err
	}
	return lifecycle.View(r.Store, func(t *store.Tx) (Outage, error) { return get(t, id) })
}

// OpenNotice opens the announcement of an outage. Close the reader.
func (r *Register) OpenNotice(ctx context.Context, o Outage) (io.ReadCloser, error) {
	if o.Notice == nil {
		return nil, directory.Errorf("outage", directory.NotFound, "it has no announcement")
	}
	return r.Files.OpenWhole(ctx, *o.Notice)
}

// Latest returns the last hundred outages, the latest first.
func (r *Register) Latest() ([]Outage, error) {
	return lifecycle.List(r.Store, outages, "", maxListed)
}

// Lasting returns the outages that are not over, the latest first.
func (r *Register) Lasting() (all []Outage, err error) {
	all, err = lifecycle.List(r.Store, unsettled, "", maxListed)
	return slices.DeleteFunc(all, func(o Outage) bool { return o.To != 0 }), err
}
