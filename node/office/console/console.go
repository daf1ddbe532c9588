package console

import (
	"bytes"
	"compress/flate"
	"context"
	"encoding/json"
	"errors"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/holiday"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
)

// Console keeps the drafts of the stewards who sign in at this node.
type Console struct {
	*env.Env
	// As asks the directory in a steward's name.
	As func(directory.Account) admin.Tool
}

// Head is what a list knows of a draft.
type Head struct {
	ID       string         `cbor:"1,keyasint"`
	Role     directory.Role `cbor:"2,keyasint"`
	Title    string         `cbor:"3,keyasint"`
	Saved    int64          `cbor:"4,keyasint"` // Unix milliseconds
	Revision int            `cbor:"5,keyasint"`
	// Once is the token of the form that changed it last.
	Once string `cbor:"6,keyasint"`
	// Proposal is the last one that was made of it.
	Proposal string `cbor:"7,keyasint,omitempty"`
}

// Both books are by ACCOUNT/ID. A body is deflated JSON.
const (
	heads  store.Book[Head]   = "centre/heads"
	bodies store.Book[[]byte] = "centre/bodies"
)

const (
	maxDrafts = 30        // of one person
	maxBody   = 900 << 10 // bytes: some hundred procedures
)

// What keeps a draft from being saved.
var (
	ErrTooLarge = errors.New("the draft is too large")
	ErrTooMany  = errors.New("too many drafts")
	ErrChanged  = directory.Errorf("save draft", directory.Conflict, "it was changed meanwhile: open it again")
)

func nameOf(a directory.Account, id string) string { return string(a.ID) + "/" + id }

// Drafts lists a person's drafts that are not with a second person. It forgets those that were published.
func (c *Console) Drafts(ctx context.Context, a directory.Account, all []directory.Proposal) (out []Head, err error) {
	mine, err := lifecycle.List(c.Store, heads, nameOf(a, ""), maxDrafts)
	for _, h := range mine {
		switch i := slices.IndexFunc(all, func(p directory.Proposal) bool { return p.ID == h.Proposal }); {
		case i < 0 || all[i].State == directory.ProposalReturned:
			out = append(out, h)
		case all[i].State == directory.ProposalPublished:
			err = errors.Join(err, c.Drop(ctx, a, h.ID))
		}
	}
	return out, err
}

func draftID(once string, role directory.Role) string {
	return digest.Of([]byte(once + string(role))).String()[:12]
}

// Begin makes an empty draft and returns its id. The same token makes it once.
func (c *Console) Begin(ctx context.Context, a directory.Account, role directory.Role, once string) (string, error) {
	d := &Draft{ID: draftID(once, role), Role: role}
	switch role {
	case directory.Editor:
		d.Terms.From = c.Today()
	case directory.Registrar:
		d.Terms.From = c.Today().AddDays(1)
	default:
		var now directory.Calendar
		if err := c.As(a).Get(ctx, "/calendar", &now); err != nil {
			return "", err
		}
		now.Version++
		d.Calendar = new(holiday.Complete(now))
	}
	if err := c.Save(ctx, a, d); !errors.Is(err, ErrChanged) {
		return d.ID, err
	}
	return d.ID, nil
}

// Open reads a draft. Only its author finds it.
func (c *Console) Open(a directory.Account, id string) (*Draft, error) {
	d := new(Draft)
	return d, c.Store.View(func(t *store.Tx) error {
		h, ok, err := heads.Get(t, nameOf(a, id))
		b, _, errBody := bodies.Get(t, nameOf(a, id))
		if err = errors.Join(err, errBody); err != nil {
			return err
		}
		if d.Head = h; !ok {
			return directory.Errorf("open draft", directory.NotFound, "you have no such draft")
		}
		return json.NewDecoder(flate.NewReader(bytes.NewReader(b))).Decode(d)
	})
}

// Save stores a draft as its next revision, unless it was changed since it was read.
func (c *Console) Save(ctx context.Context, a directory.Account, d *Draft) error {
	var body bytes.Buffer
	w, _ := flate.NewWriter(&body, flate.DefaultCompression) // the level is valid
	if err := errors.Join(json.NewEncoder(w).Encode(d), w.Close()); err != nil {
		return err
	}
	if body.Len() > maxBody {
		return ErrTooLarge
	}
	name, next := nameOf(a, d.ID), d.Head
	next.Title, next.Saved, next.Revision = d.title(), c.Now().UnixMilli(), d.Revision+1
	return c.Store.Update(ctx, func(t *store.Tx) error {
		old, known, err := heads.Get(t, name)
		mine, errList := heads.List(t, nameOf(a, ""), maxDrafts)
		switch err = errors.Join(err, errList); {
		case err != nil:
			return err
		case old.Revision != d.Revision:
			return ErrChanged
		case !known && len(mine) == maxDrafts:
			return ErrTooMany
		}
		return errors.Join(heads.Put(t, name, next), bodies.Put(t, name, body.Bytes()))
	})
}

// Drop deletes a draft.
func (c *Console) Drop(ctx context.Context, a directory.Account, id string) error {
	return c.Store.Update(ctx, func(t *store.Tx) error {
		return errors.Join(heads.Delete(t, nameOf(a, id)), bodies.Delete(t, nameOf(a, id)))
	})
}

// Propose hands the order of a draft to the directory. Its procedures go along as the author has seen them.
// A crash before the draft is saved leaves its revision, so that proposing it again leads to the same proposal.
func (c *Console) Propose(ctx context.Context, a directory.Account, d *Draft, o admin.Order) error {
	if err := refuseRival(ctx, c.As(a), o, c.Today()); err != nil {
		return err
	}

	if len(d.Catalogue.Entries) > 0 {
		o.Draft, _ = json.Marshal(d) // a draft is stored as JSON
	}
	var p directory.Proposal
	if err := c.As(a).Post(ctx, "/proposals", o, &p); err != nil {
		return err
	}
	d.Proposal = p.ID
	return c.Save(ctx, a, d)
}

// History is what stewards have done, newest first.
type History struct {
	Proposals  []directory.Proposal  `json:"proposals"`
	Operations []directory.Operation `json:"operations"`
}

// HistoryOf asks the directory for it.
func HistoryOf(ctx context.Context, t admin.Tool) (h History, err error) {
	if err = t.Get(ctx, "/proposals", &h.Proposals); err == nil {
		err = t.Get(ctx, "/operations", &h.Operations)
	}
	return h, err
}
