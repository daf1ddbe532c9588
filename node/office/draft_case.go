package office

import (
	"context"
	"fmt"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/inbox"
	"motcua/node/dossier"
	"motcua/node/dossier/terms"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// SaveCase replaces the answers about a draft's case. Those that fit no question are not handed in.
func (dr *Drafts) SaveCase(ctx context.Context, c env.Citizen, id string, answers map[string]string) error {
	return dr.changeDraft(ctx, c, id, func(t *store.Tx, d *ledger.Draft) error {
		d.Case = answers
		if len(answers) == 0 {
			return ledger.DraftCases.Delete(t, id)
		}
		return nil
	})
}

// termsOf returns the terms of a draft, if it is sent today.
func (dr *Drafts) termsOf(c env.Citizen, d ledger.Draft) terms.Terms {
	_, filer := d.For.People(c)
	return dr.Routes.Terms(directory.Procedure{Code: d.Procedure, Version: d.ProcVersion}, terms.Situation{
		Day: dr.Today(), Channel: dossier.Online, Office: d.Office, Chosen: d.Case, Answers: d.Answers, Filer: filer,
		Unchecked: c.CheckedBy() == dossier.Nobody,
	})
}

// markOf names what an applicant checks before sending: the draft and, for a submission, what is in force.
func (dr *Drafts) markOf(d ledger.Draft, t terms.Terms) string {
	if d.Reply != nil {
		return d.Mark().Short()
	}

	current, _ := inbox.Offered(dr.Env, d.Procedure)
	checked := fmt.Appendln(nil, d.Mark(), current.Version, t.Chosen(), t.Procedure.Limit, t.Fees.Total())
	return digest.Of(checked).Short()
}
