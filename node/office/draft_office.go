package office

import (
	"context"

	"motcua/directory"
	"motcua/node/casework/inbox"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// SetOffice moves a draft to another office in charge. Its code, answers, case and documents stay. The error's code
// is Conflict for a reply or correction, and else as with [Drafts.Start].
func (dr *Drafts) SetOffice(ctx context.Context, c env.Citizen, id string, office directory.OfficeCode) error {
	d, err := dr.Load(c, id)
	if err != nil || d.Office == string(office) {
		return err
	}
	if d.Reply != nil {
		return directory.Errorf("change office", directory.Conflict, "a reply goes to the office of its dossier")
	}
	if _, err := dr.newDraft(NewDraft{Procedure: d.Procedure, Office: office}); err != nil {
		return err
	}

	return dr.Edit(ctx, c, id, func(d *ledger.Draft) error {
		d.Office = string(office)
		d.Delivery = d.Delivery.At(inbox.For(dr.Env, d.Office))
		return nil
	})
}
