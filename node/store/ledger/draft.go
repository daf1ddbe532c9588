package ledger

import (
	"errors"
	"slices"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/store"
	"motcua/node/store/env"
)

// Draft is a submission being written, as the store keeps it. Code is the submission code it will have, so that
// handing it in twice cannot make two.
type Draft struct {
	Version     uint8                `cbor:"1,keyasint"` // 1
	Code        string               `cbor:"2,keyasint"`
	Procedure   string               `cbor:"3,keyasint"`
	ProcVersion uint32               `cbor:"4,keyasint"`
	Office      string               `cbor:"5,keyasint"`
	Answers     []byte               `cbor:"6,keyasint,omitempty"`
	Papers      []dossier.Attachment `cbor:"7,keyasint,omitempty"`
	Reply       *ReplyTo             `cbor:"8,keyasint,omitempty"` // what it answers, if it is no submission
	Delivery    dossier.Delivery     `cbor:"130,keyasint,omitzero"`

	For    *Whom            `cbor:"170,keyasint,omitempty"` // nil: for the account itself
	Reused []dossier.Reused `cbor:"171,keyasint,omitempty"`

	Person *dossier.Applicant   `cbor:"180,keyasint,omitempty"` // who wrote it, where no account tells
	Pieces []dossier.Attachment `cbor:"181,keyasint,omitempty"` // of a paper that is being uploaded
	From   *DraftPlace          `cbor:"182,keyasint,omitempty"` // of a copy that a desk has opened
	Giver  *dossier.Applicant   `cbor:"260,keyasint,omitempty"` // under whose mandate Person wrote it last

	// Case has the answers about the case. It is stored and sent apart, because released nodes refuse further keys.
	Case map[string]string `cbor:"-"`
	// Ticks are the ids of the ticked shortcuts of its form. They are stored apart too, and stay on this node.
	Ticks []string `cbor:"-"`
}

// ReplyTo is what a draft answers: a question of the office about a dossier.
type ReplyTo struct {
	Chain  digest.Digest  `cbor:"1,keyasint"`
	Ask    digest.Digest  `cbor:"2,keyasint"`
	Code   string         `cbor:"3,keyasint"` // of the dossier or submission
	Wants  []dossier.Want `cbor:"4,keyasint"`
	Until  int64          `cbor:"5,keyasint"` // Unix seconds
	Before []byte         `cbor:"6,keyasint"` // the answers of the form as they were

	Note string `cbor:"180,keyasint,omitempty"` // why the reply lacks something
	// Had and Removed are the papers of a submission that a correction keeps, and takes back.
	Had     []overview.File `cbor:"181,keyasint,omitempty"`
	Removed []digest.Digest `cbor:"182,keyasint,omitempty"`

	Excerpt bool `cbor:"435,keyasint,omitempty"` // as in [dossier.Reply]
}

// DraftOwner names a draft as the holder of sealed files.
func DraftOwner(id string) string { return "draft/" + id }

// The bounds of drafts.
const (
	MaxPaper  = 20 << 20 // bytes of one paper
	MaxPapers = 40
	MaxDrafts = 20        // of one account on one node
	MaxHeld   = 400 << 20 // plain bytes of the papers in all of them
)

// DraftPlace names one version of a draft at an office.
type DraftPlace struct {
	Office string              `cbor:"1,keyasint"`
	Owner  directory.AccountID `cbor:"2,keyasint"`
	ID     string              `cbor:"3,keyasint"`
	Mark   digest.Digest       `cbor:"4,keyasint,omitzero"`
}

// DraftCodes hold the ids of drafts by the submission codes that they will have.
const DraftCodes = store.Book[string]("ledger/draft-codes")

// DraftCases hold the Case of each draft, by the draft's id.
const DraftCases = store.Book[map[string]string]("ledger/draft-cases")

// draftTicks hold the Ticks of each draft, by the draft's id.
const draftTicks = store.Book[[]string]("ledger/draft-ticks")

// Mark changes with all that would be handed in, except the case.
func (d Draft) Mark() digest.Digest {
	d.Pieces = nil
	b, _ := cbor.Marshal(d) // it was read from such bytes
	return digest.Of(b)
}

// Files are the sealed files that a draft holds.
func (d Draft) Files() []dossier.Attachment { return slices.Concat(d.Papers, d.Pieces) }

// Share has the papers of a draft name sealed files that hold the same bytes and are kept anyway. No file stands for
// two papers, since a dossier tells its papers apart by their files. So a reply shares none: its dossier may have it.
func (d *Draft) Share(kept []dossier.Attachment) {
	if d.Reply != nil {
		return
	}
	for _, k := range Without(kept, d.Papers) {
		i := slices.IndexFunc(d.Papers, func(p dossier.Attachment) bool {
			return p.Plain == k.Plain && len(Without([]dossier.Attachment{p}, kept)) > 0
		})
		if i < 0 {
			continue
		}
		p := &d.Papers[i]
		if j := slices.IndexFunc(d.Reused, func(r dossier.Reused) bool { return r.Blob == p.Blob }); j >= 0 {
			d.Reused[j].Blob = k.Blob
		}
		p.Blob, p.Key, p.Sealed = k.Blob, k.Key, k.Sealed
	}
}

// Without returns the files that are not among some others.
func Without(files, others []dossier.Attachment) []dossier.Attachment {
	return slices.DeleteFunc(slices.Clone(files), func(f dossier.Attachment) bool {
		return slices.ContainsFunc(others, func(o dossier.Attachment) bool { return o.Blob == f.Blob })
	})
}

// Corrects tells that nobody has asked for the reply: it corrects a submission. R may be nil.
func (r *ReplyTo) Corrects() bool { return r != nil && r.Ask.IsZero() }

// TakeBack has a correction remove a paper, if the submission has it. R may be nil.
func (r *ReplyTo) TakeBack(blob digest.Digest) {
	if r == nil {
		return
	}
	if i := slices.IndexFunc(r.Had, func(f overview.File) bool { return f.Blob == blob }); i >= 0 {
		r.Had, r.Removed = slices.Delete(r.Had, i, i+1), append(r.Removed, blob)
	}
}

// GetDraft reads a draft. That of somebody else is NotFound.
func GetDraft(t *store.Tx, c env.Citizen, id string) (d Draft, kept store.Draft, err error) {
	kept, err = t.Drafts().Get(id)
	if err == nil && !c.Is(directory.AccountID(kept.Account)) {
		err = store.ErrNotFound
	}
	if err != nil {
		return d, kept, env.AsNotFound("draft", err)
	}
	if err := cbor.Unmarshal(kept.Body, &d); err != nil {
		return d, kept, err
	}
	if d.Version != 1 {
		return d, kept, directory.Errorf("draft", directory.Newer,
			"the draft is of format %d; upgrade this node", d.Version)
	}

	d.Case, _, err = DraftCases.Get(t, id)
	if err == nil {
		d.Ticks, _, err = draftTicks.Get(t, id)
	}
	return d, kept, err
}

// PutDraft stores a draft for its owner. The caller holds its files.
func PutDraft(t *store.Tx, c env.Citizen, id string, d Draft, now time.Time) error {
	switch {
	case c.ID.IsGuest() || c.Agent != nil:
		d.WrittenBy(c)
	case c.Kind != directory.Staff:
		d.Person, d.Giver = nil, nil
	}
	b, err := cbor.Marshal(d)
	if err == nil && d.Reply == nil {
		err = DraftCodes.Put(t, d.Code, id)
	}
	if err == nil && len(d.Case) > 0 {
		err = DraftCases.Put(t, id, d.Case)
	}
	if err == nil {
		err = putTicks(t, id, d.Ticks)
	}
	if err != nil {
		return err
	}
	return t.Drafts().Put(store.Draft{ID: id, Account: string(c.ID), Updated: now.UnixMilli(), Body: b})
}

func putTicks(t *store.Tx, id string, ticks []string) error {
	if len(ticks) == 0 {
		return draftTicks.Delete(t, id)
	}
	return draftTicks.Put(t, id, ticks)
}

// HoldFiles has a draft hold the files that it names after a change, and no others.
func HoldFiles(t *store.Tx, id string, before, after []dossier.Attachment) error {
	var errs []error
	for _, f := range Without(before, after) {
		errs = append(errs, t.ReleaseBlob(f.Blob, DraftOwner(id)))
	}
	for _, f := range Without(after, before) {
		errs = append(errs, t.HoldBlob(f.Blob, DraftOwner(id)))
	}
	return errors.Join(errs...)
}

// DropDraft throws a draft away with its files.
func DropDraft(t *store.Tx, id string, d Draft) error {
	return errors.Join(HoldFiles(t, id, d.Files(), nil), DraftCodes.Delete(t, d.Code), DraftCases.Delete(t, id),
		draftTicks.Delete(t, id), t.Drafts().Delete(id))
}
