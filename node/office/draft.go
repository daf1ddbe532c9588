package office

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"io"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account/techid"
	"motcua/node/base/sorting"
	"motcua/node/casework/inbox"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/dossier/localterms"
	"motcua/node/dossier/overview"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer"
	"motcua/node/store/peer/vouched"
	"motcua/node/store/quota"
	"motcua/node/store/retention"
	"motcua/replication"
)

// Drafts are what applicants write and send: submissions, replies and withdrawals.
type Drafts struct {
	*env.Env
	Acts     *Acts
	Arrivals *Arrivals
	Ledger   *ledger.Ledger
	Post     *Post
	Pointers interface{ Wake() }
	Notifier interface {
		Filed(digest.Digest, dossier.Submission) []store.Notice
	}
	Accounts interface {
		Account(context.Context, directory.AccountID) (directory.Account, error)
	}
	Asker interface {
		Admit(replication.Name, directory.AccountID) bool
	}
	Desk interface {
		Open(context.Context, []dossier.Attachment, digest.Digest) (peer.File, io.ReadCloser, error)
	}
	Mender interface {
		AreWhole(context.Context, []dossier.Attachment) error
		Mark(context.Context, []overview.File) error
	}
	Portal interface {
		MyDossier(ctx context.Context, c env.Citizen, code string) (query.Dossier, error)
	}

	whom    *Whom
	techIDs *techid.Register
	guard   *vouched.Guard
}

// InCharge tells whether an office may be handed a procedure: the one it names, its successor or branch, or any of
// its level.
func (dr *Drafts) InCharge(p directory.Procedure, code directory.OfficeCode) bool {
	level, office := dr.Routes.Heirs().InCharge(p)
	if office != "" {
		return office == code || dr.isBranchFor(p, code)
	}
	f, ok := dr.Directory.Office(code)
	return ok && f.Level == level && f.Valid.Contains(dr.Today())
}

// Start begins a submission to the office in charge and returns its id.
func (dr *Drafts) Start(
	ctx context.Context, c env.Citizen, procedure string, office directory.OfficeCode,
) (string, error) {
	ids, err := dr.StartAll(ctx, c, []NewDraft{{Procedure: procedure, Office: office}})
	if err != nil {
		return "", err
	}
	return ids[0], nil
}

// NewDraft is a submission to begin. Its answers may be incomplete: they are checked when it is handed in.
type NewDraft struct {
	Procedure string
	Office    directory.OfficeCode
	Answers   []byte
	AsksWhom  bool              // it may be for another person, so the citizen must say for whom it is
	Case      map[string]string // see [Drafts.SaveCase]
}

// StartAll begins several submissions, all or none, and returns their ids.
func (dr *Drafts) StartAll(ctx context.Context, c env.Citizen, all []NewDraft) (ids []string, err error) {
	drafts := make([]ledger.Draft, len(all))
	for i, n := range all {
		if drafts[i], err = dr.newDraft(n); err != nil {
			return nil, err
		}
		if n.AsksWhom && c.Agent == nil {
			drafts[i].For = &ledger.Whom{}
		}
		var random [16]byte
		rand.Read(random[:])
		ids = append(ids, hex.EncodeToString(random[:]))
		if err := quota.Draft(ctx, ids[i]); err != nil {
			return nil, err
		}
	}
	return ids, dr.Store.Update(ctx, func(t *store.Tx) error {
		err := roomForDrafts(t, c, len(all))
		for i := 0; err == nil && i < len(ids); i++ {
			err = dr.putDraft(t, c, ids[i], drafts[i])
		}
		return err
	})
}

func (dr *Drafts) newDraft(n NewDraft) (d ledger.Draft, err error) {
	p, ok := inbox.Offered(dr.Env, n.Procedure)
	if !ok {
		return d, directory.Errorf("start", directory.NotFound, "procedure %s is not in force today", n.Procedure)
	}
	if !dr.InCharge(p, n.Office) {
		return d, directory.Errorf("start", directory.Invalid, "office %s is not in charge of procedure %s",
			n.Office, n.Procedure)
	}
	if !inbox.Reaches(dr.Env, p, string(n.Office)) {
		return d, directory.Errorf("start", directory.NotFound,
			"office %s has no node in edition %d, so nothing can be handed in to it from here; go to its desk",
			n.Office, dr.Directory.Number())
	}
	var random [8]byte
	rand.Read(random[:])
	return ledger.Draft{
		Version: 1, Code: dossier.SubmissionCode(random),
		Procedure: p.Code, ProcVersion: p.Version, Office: string(n.Office), Answers: n.Answers, Case: n.Case,
	}, nil
}

func (dr *Drafts) putDraft(t *store.Tx, c env.Citizen, id string, d ledger.Draft) error {
	dr.Pointers.Wake()
	d.Office = dr.officeOfPlot(c, d)
	return ledger.PutDraft(t, c, id, d, dr.Now())
}

// changeDraft changes a draft in one transaction.
func (dr *Drafts) changeDraft(
	ctx context.Context, c env.Citizen, id string, f func(*store.Tx, *ledger.Draft) error,
) error {
	return dr.Store.Update(ctx, func(t *store.Tx) error {
		d, _, err := ledger.GetDraft(t, c, id)
		if err != nil {
			return err
		}
		if err := f(t, &d); err != nil {
			return err
		}
		return dr.putDraft(t, c, id, d)
	})
}

// View shows a draft.
func (dr *Drafts) View(ctx context.Context, c env.Citizen, id string) (v query.Draft, err error) {
	err = dr.Store.View(func(t *store.Tx) error {
		d, kept, err := ledger.GetDraft(t, c, id)
		if err != nil {
			return err
		}
		v, err = dr.draftView(c, d, kept)
		return err
	})
	return v, err
}

// List lists a citizen's drafts on this node, newest first.
func (dr *Drafts) List(ctx context.Context, c env.Citizen) (out []query.Draft, err error) {
	err = dr.Store.View(func(t *store.Tx) error {
		var kept []store.Draft
		var err error
		for _, id := range query.AccountIDs(c) {
			of, e := t.Drafts().Of(string(id), ledger.MaxDrafts)
			kept, err = append(kept, of...), errors.Join(err, e)
		}
		sorting.SortStableFunc(kept, func(a, b store.Draft) int { return cmp.Compare(b.Updated, a.Updated) })
		for _, k := range kept {
			d, _, err := ledger.GetDraft(t, c, k.ID)
			if err != nil {
				return err
			}
			v, err := dr.draftView(c, d, k)
			if err != nil {
				return err
			}
			out = append(out, v)
		}
		return err
	})
	return out, err
}

func (dr *Drafts) draftView(c env.Citizen, d ledger.Draft, kept store.Draft) (query.Draft, error) {
	_, f, err := dr.formOf(d)
	if err != nil {
		return query.Draft{}, err
	}

	demands := dr.termsOf(c, d)
	v := query.Draft{
		Delivery: demands.Delivery.Granted(d.Delivery), Case: d.Case, Ticks: d.Ticks, Terms: demands,
		ID: kept.ID, Procedure: demands.Procedure, Office: dr.Ref(d.Office, dr.Today()), Answers: d.Answers,
		Updated: env.Millis(kept.Updated),
		For:     d.For, Counter: dr.Ref(inbox.For(dr.Env, d.Office), dr.Today()),
		Alias: d.Code, Mark: dr.markOf(d, demands),
		Papers: query.SafeNames(overview.Files(d.Papers)),
	}
	if err := dr.Mender.Mark(context.Background(), v.Papers); err != nil {
		return v, err
	}
	if len(d.Answers) > 0 {
		problems, err := withHolders(f, c, d).Validate(d.Answers)
		v.FormDone = err == nil && len(problems) == 0
	}
	if a := d.Reply; a != nil {
		v.Code, v.Ask = a.Code, overview.Ask{ID: a.Ask, Until: overview.Seconds(a.Until), Wants: a.Wants}
		v.Changed = string(d.Answers) != string(a.Before)
		v.Excerpt = a.Excerpt
		if v.Corrects = a.Corrects(); !v.Corrects {
			v.Left, v.Note = lacking(a.Wants, a.Before, d.Answers, titled(a.Wants, d.Papers)), a.Note
			return v, nil
		}
		v.Changed = v.Changed || len(d.Papers)+len(a.Removed) > 0
		v.Had, v.Papers = a.Had, slices.Concat(a.Had, v.Papers)
	}

	v.Outdated, err = dr.outdated(c, d)
	if err != nil {
		return v, err
	}

	v.Missing = demands.Missing(func(id string) bool {
		return slices.ContainsFunc(v.Papers, func(file overview.File) bool { return file.Requirement == id })
	})
	if due, x, err := dr.Due(dr.Now(), v.Procedure.Limit); err == nil && d.ProcVersion != localterms.Unentered {
		v.IfToday, v.Explanation = due, x
	}
	return v, nil
}

// formOf returns the procedure version of a draft, and its form as it is filled in today.
func (dr *Drafts) formOf(d ledger.Draft) (directory.Procedure, *form.Form, error) {
	p, ok := dr.Catalogue.Procedure(d.Procedure, d.ProcVersion)
	if !ok {
		return p, nil, directory.Errorf("draft", directory.NotFound,
			"version %d of procedure %s is not in this node's edition", d.ProcVersion, d.Procedure)
	}
	f, err := form.CompileWith(p.Form, dr.Routes.SharedLists())
	if err != nil {
		return p, nil, err
	}
	if d.Reply != nil && !d.Reply.Corrects() {
		f = f.Amending(d.Reply.Before, wantedFields(d.Reply.Wants))
	}
	return d.For.Adjust(p), f.On(dr.Today()), nil
}

// Attach adds a paper to a draft. It is sealed and on disk before the draft names it; a crash in between leaves a file
// that a sweep removes.
func (dr *Drafts) Attach(ctx context.Context, c env.Citizen, id, requirement string, u blob.Upload) error {
	v, err := dr.View(ctx, c, id)
	if err != nil {
		return err
	}
	if !v.AsksFor(requirement) {
		return directory.Errorf("attach", directory.Invalid, "the procedure does not ask for such a document")
	}
	if len(v.Papers) >= ledger.MaxPapers {
		return tooManyPapers()
	}
	if err := dr.Store.View(func(t *store.Tx) error { return roomFor(t, c, 0) }); err != nil {
		return err
	}
	f, err := sealUpload(ctx, dr.Blobs, u, requirement, ledger.MaxPaper)
	if err != nil {
		return err
	}
	earlier := dr.handedInBefore(ctx, c, f)
	return dr.changeDraft(ctx, c, id, func(t *store.Tx, d *ledger.Draft) error {
		if err := roomFor(t, c, f.Size); err != nil {
			return err
		}
		if len(d.Papers) >= ledger.MaxPapers {
			return tooManyPapers()
		}
		before := d.Files()
		d.Papers = append(d.Papers, f)
		d.Share(earlier)
		return ledger.HoldFiles(t, id, before, d.Files())
	})
}

func tooManyPapers() error {
	return directory.Errorf("attach", directory.Exhausted,
		"a submission takes %d files; join some into one", ledger.MaxPapers)
}

// roomFor refuses a paper that an account has no room for in its drafts.
func roomFor(t *store.Tx, c env.Citizen, size int64) error {
	kept, err := t.Drafts().Of(string(c.ID), ledger.MaxDrafts)
	if err != nil {
		return err
	}
	for _, k := range kept {
		d, _, err := ledger.GetDraft(t, c, k.ID)
		if err != nil {
			return err
		}
		for _, a := range d.Papers {
			size += a.Size
		}
	}
	if size > ledger.MaxHeld {
		return directory.Errorf("attach", directory.Exhausted,
			"the documents in all your drafts here take over %d MB; hand in or delete a draft first", ledger.MaxHeld>>20)
	}
	return nil
}

// Detach takes a paper off a draft. One that is not there is no error.
func (dr *Drafts) Detach(ctx context.Context, c env.Citizen, id string, blob digest.Digest) error {
	return dr.changeDraft(ctx, c, id, func(t *store.Tx, d *ledger.Draft) error {
		d.Papers = slices.DeleteFunc(d.Papers, func(a dossier.Attachment) bool { return a.Blob == blob })
		d.Reply.TakeBack(blob)
		return t.ReleaseBlob(blob, ledger.DraftOwner(id))
	})
}

// Delete throws a draft away with its papers.
func (dr *Drafts) Delete(ctx context.Context, c env.Citizen, id string) error {
	return dr.Store.Update(ctx, func(t *store.Tx) error {
		d, _, err := ledger.GetDraft(t, c, id)
		if err != nil {
			return err
		}
		return ledger.DropDraft(t, id, d)
	})
}

// File opens a paper of a draft. Close the reader.
func (dr *Drafts) File(
	ctx context.Context, c env.Citizen, id string, blob digest.Digest,
) (peer.File, io.ReadCloser, error) {
	d, err := dr.Load(c, id)
	if err != nil {
		return peer.File{}, nil, err
	}
	return dr.Desk.Open(ctx, d.Papers, blob)
}

// sweepDrafts throws away drafts that nobody has touched for the days of their class, with their papers.
func (dr *Drafts) sweepDrafts(ctx context.Context) error {
	before := dr.Now().AddDate(0, 0, -retention.On(dr.Catalogue, dr.Today()).DraftDays()).UnixMilli()
	old, err := lifecycle.View(dr.Store, func(t *store.Tx) ([]store.Draft, error) {
		return t.Drafts().Old(before, sweptDrafts)
	})
	for _, k := range old { // one by one: a long draft has a hundred parts
		err = errors.Join(err, dr.Store.Update(ctx, func(t *store.Tx) error { return expire(t, k, before) }))
	}
	return err
}

// expire throws away one draft, unless it was touched after all.
func expire(t *store.Tx, k store.Draft, before int64) error {
	owner := env.Citizen{ID: directory.AccountID(k.Account)}
	d, kept, err := ledger.GetDraft(t, owner, k.ID)
	if directory.CodeOf(err) == directory.NotFound || err == nil && kept.Updated >= before {
		return nil
	}
	if err != nil {
		return err
	}
	return ledger.DropDraft(t, k.ID, d)
}
