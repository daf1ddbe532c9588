package counter

import (
	"cmp"

	"motcua/crypto/digest"
	"motcua/node/base/i18n"
	"motcua/node/casework/counter"
	"motcua/node/dossier"
	"motcua/node/store/env"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// afterField names the dossier that was received in error, in the form's address and among its hidden fields.
const afterField = "after"

// openInError reads that dossier, if there is one, and at first chooses its procedure. It fills in no person.
func (f *visitForm) openInError() error {
	id := cmp.Or(f.Call.Param(afterField), f.Values.Get(afterField))
	if id == "" {
		return nil
	}
	chain, err := digest.Parse(id)
	if err != nil {
		return site.ErrNotFound
	}

	wrong, err := f.reception.InError(f.actor, chain)
	if err != nil {
		return err
	}

	if f.Values.Get(afterField) != id {
		f.Values.Set("q", wrong.State.Procedure)
	}
	f.inError = &wrong
	f.Hide(afterField, id)
	return nil
}

// askTakenOver asks what goes along from the dossier in error. Nothing is ticked in advance.
func (f *visitForm) askTakenOver() {
	if f.inError == nil {
		return
	}
	wrong := f.inError.State
	f.Begin(f.Lang.T("in_error.take", wrong.Code))

	taken := &counter.TakenOver{Chain: wrong.Chain}
	taken.Time = f.tickTaken("time", f.Lang.T("in_error.time", f.Lang.Time(env.Millis(wrong.AcceptedAt()))))
	if paid := wrong.Bill.Received(); paid > 0 {
		taken.Payment = f.tickTaken("payment", f.Lang.T("in_error.payment", f.Lang.Money(paid)))
		if !taken.Payment {
			f.Tell(i18n.Wait, "in_error.refund")
		}
	}
	for _, scan := range wrong.ValidScans() {
		if f.tickTaken(scan.File.Blob.Short(), f.Lang.T("in_error.scan", scan.Paper.Title)) {
			taken.Scans = append(taken.Scans, scan.File.Blob)
		}
	}

	f.visit.After = taken
}

func (f *visitForm) tickTaken(name, label string) bool {
	tick := f.Field("taken-"+name, label, ui.CheckField)
	f.Add(tick)
	return tick.Value != ""
}

// showTakenOver gives the page the due date and the sums that follow from what goes along.
func (f *visitForm) showTakenOver(out *Counter) {
	taken := f.visit.After
	if taken == nil || len(out.Sums) == 0 {
		return
	}

	if taken.Time {
		f.showDueFrom(out, dossier.Changed{Accepted: f.inError.State.AcceptedAt()})
	}
	if taken.Payment {
		f.showBalance(out, f.inError.State.Bill)
	}
}
