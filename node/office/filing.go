package office

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"net/url"

	"motcua/directory"
	"motcua/node/casework/filing"
	"motcua/node/casework/inbox"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/quota"
)

// Filing is the room in which applicants go on from anywhere.
type Filing struct {
	Pointers filing.Pointers
	Mover    filing.Mover
	Guests   filing.Guests
	Carrier  filing.Carrier
	Uploads  filing.Uploads
}

// Load reads a draft as it is stored.
func (dr *Drafts) Load(c env.Citizen, id string) (d ledger.Draft, err error) {
	err = dr.Store.View(func(t *store.Tx) (err error) { d, _, err = ledger.GetDraft(t, c, id); return err })
	return d, err
}

// Add stores a draft whose papers are sealed here. One that has the id already stays as it is.
func (dr *Drafts) Add(ctx context.Context, c env.Citizen, id string, d ledger.Draft) error {
	if _, _, err := dr.formOf(d); err != nil {
		return err
	}
	if err := quota.Draft(ctx, id); err != nil {
		return err
	}
	d.Share(dr.handedInBefore(ctx, c, d.Papers...))
	var size int64
	for _, f := range d.Papers {
		size += f.Size
	}
	return dr.Store.Update(ctx, func(t *store.Tx) error {
		if _, err := t.Drafts().Get(id); !errors.Is(err, store.ErrNotFound) {
			_, _, err := ledger.GetDraft(t, c, id)
			return err
		}
		if err := cmp.Or(roomForDrafts(t, c, 1), roomFor(t, c, size)); err != nil {
			return err
		}
		return errors.Join(ledger.HoldFiles(t, id, nil, d.Files()), dr.putDraft(t, c, id, d))
	})
}

func roomForDrafts(t *store.Tx, c env.Citizen, more int) error {
	mine, err := t.Drafts().Of(string(c.ID), ledger.MaxDrafts)
	if err == nil && len(mine)+more > ledger.MaxDrafts {
		err = directory.Errorf("start", directory.Exhausted,
			"the account has %d drafts here; hand in or delete one first", len(mine))
	}
	return err
}

// Edit changes a draft in one transaction, and keeps the files that it names afterwards.
func (dr *Drafts) Edit(ctx context.Context, c env.Citizen, id string, change func(*ledger.Draft) error) error {
	return dr.changeDraft(ctx, c, id, func(t *store.Tx, d *ledger.Draft) error {
		before, code := d.Files(), d.Code
		err := change(d)
		if err == nil && d.Code != code {
			err = ledger.DraftCodes.Delete(t, code)
		}
		return errors.Join(err, ledger.HoldFiles(t, id, before, d.Files()))
	})
}

// Renew makes a draft of an older one, with a code of its own, for the procedure and office as they are today. It
// drops the answers that today's form does not take, and where papers came from: the old one may be anybody's file.
func (dr *Drafts) Renew(old ledger.Draft) (ledger.Draft, error) {
	p, _ := inbox.Offered(dr.Env, old.Procedure)
	_, office := dr.Routes.Heirs().InCharge(p)
	office = cmp.Or(office, dr.Routes.StandsFor(directory.OfficeCode(old.Office)))
	d, err := dr.newDraft(NewDraft{Procedure: old.Procedure, Office: office, Case: old.Case})
	if err != nil {
		return d, &dossier.Rule{Code: dossier.RuleProcedure, Message: directory.Text{
			VI: "Thủ tục này không còn hiệu lực hoặc đã chuyển cho cơ quan khác. Hãy tìm thủ tục và lập hồ sơ mới.",
			EN: "This procedure has ended, or has gone to another office. Search for it and begin anew.",
		}}
	}
	d.For, d.Person, d.Giver, d.From = dr.whom.renewed(old.For, p), old.Person, old.Giver, old.From
	desk := directory.OfficeCode(old.Delivery.Desk)
	if old.Delivery.Validate() == nil && (desk == "" || dr.Routes.IsOpen(desk) && !dr.Routes.IsGone(string(desk))) {
		d.Delivery = old.Delivery.At(inbox.For(dr.Env, d.Office))
	}
	p, f, err := dr.formOf(d)
	if err != nil {
		return d, err
	}
	for _, paper := range old.Papers {
		if !(query.Draft{Procedure: p}).AsksFor(paper.Requirement) {
			paper.Requirement = ""
		}
		d.Papers = append(d.Papers, paper)
	}
	d.Answers = f.Fit(old.Answers)
	return d, nil
}

// SaveAnswers keeps the answers of a form that are right, and says what is wrong with the others. A reply keeps all or
// none. What another window has saved meanwhile is merged in, also into the values: see [form.Form.Merge].
func (dr *Drafts) SaveAnswers(
	ctx context.Context, c env.Citizen, id string, values url.Values,
) (problems []form.Problem, err error) {
	var merged url.Values
	err = dr.Edit(ctx, c, id, func(d *ledger.Draft) error {
		_, f, err := dr.formOf(*d)
		if err != nil {
			return err
		}
		if merged, problems = f.Merge(values, d.Answers); len(problems) > 0 {
			return nil
		}
		if d.Reply == nil && values.Has(form.SeenField) { // any other post gives all answers anew
			form.ForgetReplaced(f, merged, d.Answers)
		}

		answers, wrong := withHolders(f, c, *d).Decode(merged)
		if problems = wrong; len(wrong) == 0 {
			d.Answers = answers
		} else if d.Reply == nil {
			d.Answers = f.Sound(answers, d.Answers, wrong)
		}
		if d.Reply == nil {
			d.Ticks = form.SameAsTicks(f, merged, d.Answers)
		}
		return nil
	})
	if merged = maps.Clone(merged); merged != nil && values.Has(form.SeenField) {
		clear(values) // the other window may have taken rows and ticks away
		maps.Copy(values, merged)
	}
	return problems, err
}
