package office

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/casework/inbox"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// The reasons for which a draft is outdated.
var (
	procedureWithdrawn = directory.Text{
		VI: "Thủ tục này đã bị bãi bỏ hoặc hết hiệu lực, nên không nộp được hồ sơ.",
		EN: "This procedure has been withdrawn or has ended, so the draft cannot be sent.",
	}
	officeNotInCharge = directory.Text{
		VI: "Cơ quan đã chọn không còn giải quyết thủ tục này, nên không nộp được hồ sơ đến đó.",
		EN: "The chosen office is no longer in charge of this procedure, so the draft cannot be sent there.",
	}
	procedureChanged = directory.Text{
		VI: "Thủ tục đã thay đổi từ khi lập hồ sơ nháp. Hãy cập nhật hồ sơ nháp trước khi nộp.",
		EN: "The procedure has changed since the draft was begun. Update the draft before you send it.",
	}
)

// whyOutdated returns one of the reasons, or false. A reply or correction keeps the version of its dossier.
func (dr *Drafts) whyOutdated(d ledger.Draft) (directory.Text, bool) {
	current, inForce := inbox.Offered(dr.Env, d.Procedure)
	switch {
	case d.Reply != nil:
	case !inForce:
		return procedureWithdrawn, true
	case !dr.InCharge(current, directory.OfficeCode(d.Office)):
		return officeNotInCharge, true
	case current.Version != d.ProcVersion:
		return procedureChanged, true
	}
	return directory.Text{}, false
}

// outdated compares a draft with what is in force. It returns nil where they agree.
func (dr *Drafts) outdated(c env.Citizen, d ledger.Draft) (*query.Outdated, error) {
	why, is := dr.whyOutdated(d)
	if !is {
		return nil, nil
	}

	next, err := dr.updated(d)
	if err != nil { // no office takes it, or this node cannot read the form: the answers stay readable
		return &query.Outdated{Why: why}, nil
	}

	unfit, err := dr.unfitAnswers(d, next)
	if err != nil {
		return nil, err
	}
	return &query.Outdated{
		Why: why, Office: dr.Ref(next.Office, dr.Today()), Terms: dr.termsOf(c, next), Unfit: unfit,
	}, nil
}

// Update moves an outdated draft to the version and the office in force. It keeps its code, its files and the answers
// that fit. Any other draft stays as it is.
func (dr *Drafts) Update(ctx context.Context, c env.Citizen, id string) error {
	return dr.Edit(ctx, c, id, func(d *ledger.Draft) error {
		if _, is := dr.whyOutdated(*d); !is {
			return nil
		}

		next, err := dr.updated(*d)
		if err == nil {
			*d = next
		}
		return err
	})
}

func (dr *Drafts) updated(d ledger.Draft) (ledger.Draft, error) {
	next, err := dr.Renew(d)
	next.Code, next.Reused, next.Pieces = d.Code, d.Reused, d.Pieces
	return next, err
}

// inForce returns a draft as it is sent today. It changes the version only if that changes no answer.
func (dr *Drafts) inForce(c env.Citizen, d ledger.Draft) (ledger.Draft, error) {
	why, is := dr.whyOutdated(d)
	if !is {
		return d, nil
	}

	refusal := &dossier.Rule{Code: dossier.RuleProcedure, Message: why}
	if why != procedureChanged {
		return d, refusal
	}

	next, err := dr.updated(d)
	if err != nil {
		return d, err
	}
	unfit, err := dr.unfitAnswers(d, next)
	if err != nil {
		return d, err
	}
	if len(unfit) > 0 || dr.isComplete(c, next) != nil {
		return d, refusal
	}
	return next, nil
}

// unfitAnswers lists the answers of a draft that its update lacks.
func (dr *Drafts) unfitAnswers(d, next ledger.Draft) ([]form.Row, error) {
	_, before, errBefore := dr.formOf(d)
	_, after, errAfter := dr.formOf(next)
	if err := errors.Join(errBefore, errAfter); err != nil {
		return nil, fmt.Errorf("compare the forms of procedure %s: %w", d.Procedure, err)
	}

	lost := before.Values(d.Answers)
	for id := range after.Values(next.Answers) {
		delete(lost, id)
		delete(lost, strings.ReplaceAll(id, ".", "_")) // see [form.Form.Fit]
	}

	isKept := func(r form.Row) bool { return !form.Field{ID: r.ID}.Among(lost) }
	return slices.DeleteFunc(before.Show(d.Answers), isKept), nil
}
