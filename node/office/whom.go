package office

import (
	"cmp"
	"context"
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/casework/attachment"
	"motcua/node/casework/mandate"
	"motcua/node/casework/query"
	"motcua/node/casework/reuse"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// Whom is the rooms that know for whom something is filed, and what is already held of them.
type Whom struct {
	Kinds    attachment.Kinds
	Mandates mandate.Register
	Access   mandate.Access
	Pointers reuse.Pointers
	Holder   reuse.Holder
	Finder   reuse.Finder

	drafts *Drafts
}

// Name says for whom a draft is; nil for the account itself. Papers go that have no place any more, and those that
// were taken from the dossiers of the person named before.
func (w *Whom) Name(ctx context.Context, c env.Citizen, id string, whom *ledger.Whom) error {
	return w.drafts.Edit(ctx, c, id, func(d *ledger.Draft) error {
		if d.Reply != nil || c.Agent != nil {
			return directory.Errorf("draft", directory.Conflict, "it is settled for whom this draft is")
		}
		before, _ := d.For.People(c)
		after, _ := whom.People(c)
		another := before.Name != after.Name && (before.Identity != after.Identity || after.Identity == "")
		d.For = whom
		return w.sortOut(d, another)
	})
}

// Pass moves a citizen's draft into the account of a giver, without what was taken from the citizen's dossiers.
func (w *Whom) Pass(ctx context.Context, c, role env.Citizen, id string) error {
	return w.drafts.Store.Update(ctx, func(t *store.Tx) error {
		d, _, err := ledger.GetDraft(t, c, id)
		if err = cmp.Or(err, roomForDrafts(t, role, 1)); err != nil {
			return err
		}
		before := d.Files()
		d.For = nil
		return cmp.Or(w.sortOut(&d, true), ledger.HoldFiles(t, id, before, d.Files()),
			w.drafts.putDraft(t, role, id, d), roomFor(t, role, 0))
	})
}

// sortOut drops the papers that have no place in a draft and, if it is for another person, those of earlier dossiers.
func (w *Whom) sortOut(d *ledger.Draft, another bool) error {
	p, _, err := w.drafts.formOf(*d)
	d.Papers = slices.DeleteFunc(d.Papers, func(a dossier.Attachment) bool {
		return a.Requirement != attachment.Requirement(p, a.Requirement).ID ||
			another && slices.ContainsFunc(d.Reused, func(r dossier.Reused) bool { return r.Blob == a.Blob })
	})
	return err
}

// renewed makes a relation anew from today's annex, for it may come from anybody's file. A ticket has its words alone.
// Where the procedure has no such relation, the filer is asked again.
func (w *Whom) renewed(old *ledger.Whom, p directory.Procedure) *ledger.Whom {
	if old == nil {
		return nil
	}
	book, was := w.Kinds.Book(), old.Filer
	firm := directory.KindOf(old.Subject.Identity) == directory.Business
	for _, r := range book.RelationsFor(p) {
		if r.ID == was.Relation ||
			was.Relation == "" && r.As.VI == was.Authority.Relation && (r.Organisation || !firm) {
			f := book.Filer(r, p, false)
			f.Authority.Number, f.Authority.Date = was.Authority.Number, was.Authority.Date
			return &ledger.Whom{Subject: old.Subject, Filer: f}
		}
	}
	return &ledger.Whom{}
}

// Offer is what earlier dossiers have for the empty places of a draft.
func (w *Whom) Offer(c env.Citizen, d query.Draft, found reuse.Found) reuse.Offer {
	if d.For.Open() {
		return nil
	}
	n := w.needOf(c, d)
	for i, want := range d.Ask.Wants {
		if want.Field == "" {
			name := cmp.Or(attachment.Requirement(d.Procedure, want.Requirement).Name, directory.Text{VI: want.Title})
			n.Papers = append(n.Papers, directory.Requirement{ID: query.Slot(i, want), Name: name, Optional: true})
		}
	}
	for _, has := range d.Papers {
		n.Papers = slices.DeleteFunc(n.Papers, func(r directory.Requirement) bool { return r.ID == has.Requirement })
	}
	found.Dossiers = slices.DeleteFunc(slices.Clone(found.Dossiers),
		func(p reuse.Past) bool { return p.Code == d.Code })
	return found.Offer(w.Kinds.Book(), n, w.drafts.Now())
}

// needOf is all that the procedure of a draft asks for, less the answers that are there. A reply asks for nothing.
func (w *Whom) needOf(c env.Citizen, d query.Draft) reuse.Need {
	n := reuse.Need{Procedure: d.Procedure.Code, Filer: env.Details(c.Person())}
	n.Subject, _ = d.For.People(c)
	if f, err := w.drafts.FormOf(d.Procedure); err == nil && d.Code == "" {
		n.Papers = slices.Clone(d.Procedure.Requirements)
		n.Ask(f, d.Answers)
	}
	return n
}

// Recall is what the citizen has told before and a form that is not done asks again. An agent has told nothing.
func (w *Whom) Recall(c env.Citizen, d query.Draft, found reuse.Found) reuse.Offer {
	if d.For.Open() || d.FormDone || c.Agent != nil {
		return nil
	}
	return found.Recall(w.Kinds.Book(), w.needOf(c, d))
}

// Use puts into a draft the items to which the citizen has agreed, and returns those that did not come. A repeat adds
// nothing, and no answer that is there is changed.
func (w *Whom) Use(ctx context.Context, c env.Citizen, v query.Draft, picked reuse.Offer) (reuse.Offer, error) {
	if err := w.drafts.Store.View(func(t *store.Tx) error { return roomFor(t, c, 0) }); err != nil {
		return nil, err
	}
	taken := w.Finder.Take(ctx, reuse.ClaimOf(c), picked)
	if taken.NoRoom != nil {
		return nil, taken.NoRoom
	}
	earlier := w.drafts.handedInBefore(ctx, c, taken.Papers...)
	return taken.Failed, w.drafts.Edit(ctx, c, v.ID, func(d *ledger.Draft) error {
		for _, a := range taken.Papers {
			same := func(has dossier.Attachment) bool {
				return has.Plain == a.Plain && has.Requirement == a.Requirement
			}
			if !slices.ContainsFunc(d.Papers, same) {
				d.Papers = append(d.Papers, a)
			}
		}
		if len(d.Papers) > ledger.MaxPapers {
			return tooManyPapers()
		}
		d.Reused = append(d.Reused, taken.Reused...)
		d.Share(earlier)
		d.Reused = d.StillReused()
		_, f, err := w.drafts.formOf(*d)
		if err == nil && len(taken.Values) > 0 {
			d.Answers = filledUp(f, d.Answers, taken.Values)
		}
		return err
	})
}

// withHolders makes the form of a draft refuse one number under two names, among them the account's. A supplement is
// not checked, for it cannot change all answers.
func withHolders(f *form.Form, c env.Citizen, d ledger.Draft) *form.Form {
	if d.Reply != nil && !d.Reply.Corrects() {
		return f
	}
	me := c.Person()
	holder := form.Holder{Name: me.Name, Number: me.Identity}
	if _, passport, ok := directory.ParsePassport(me.Identity); ok {
		holder.Number = passport
	}
	return f.WithHolders(holder)
}

// filledUp adds values to the answers of a form, where it has none and takes them.
func filledUp(f *form.Form, answers []byte, more map[string]string) []byte {
	had, values := f.Values(answers), url.Values{}
	for id, v := range more {
		begun := func(q form.Field) bool { return strings.HasPrefix(id, q.ID+".") && q.RowsIn(had) > 0 }
		if !slices.ContainsFunc(f.Fields(), begun) {
			values.Set(id, v)
		}
	}
	for id, v := range had {
		values.Set(id, v)
	}
	all, wrong := f.Decode(values)
	return f.Sound(all, answers, wrong)
}
