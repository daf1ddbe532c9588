package consultation

import (
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/web/pages/desk"
	"motcua/node/web/ui"
)

// LateControl confirms a question whose answer may come after the dossier is due.
const LateControl = "late"

// checkLate stops a form without other faults whose last day for an answer lies after the due date, until that is
// confirmed.
func (h *liaisonActs) checkLate(x *desk.ActRequest, faults []ui.Problem) []ui.Problem {
	if len(faults) > 0 {
		return faults
	}
	// the act meets the error too
	late, is, _ := h.liaison.Late(x.Entry.Kind, x.Dossier.Chain, entered(x).addressees...)
	if entered(x).late = is; !is || x.Typed.Get(LateControl) != "" {
		return nil
	}
	words := late.Words(x.Lang) + " " + x.Lang.T("liaison.late_choose")
	if why, offered := desk.Allowed(x.Dossier, action.Extended); offered && why != nil && why.Code == dossier.RuleRole {
		words += " " + x.Lang.T("liaison.late_ask")
	}
	return []ui.Problem{{Field: LateControl, Text: words}}
}

// lateFields ask for the confirmation, once the form has needed it.
func lateFields(x *desk.ActRequest) []ui.Field {
	if !entered(x).late {
		return nil
	}
	return []ui.Field{{
		Name: LateControl, Label: x.Lang.T("liaison.late_confirm"), Kind: ui.CheckField, Value: x.Typed.Get(LateControl),
	}}
}

// lateLinks offer the extension to who may grant it.
func lateLinks(x *desk.ActRequest) []ui.Link {
	if !entered(x).late || !desk.May(x.Dossier, action.Extended) {
		return nil
	}
	return []ui.Link{x.Link(desk.ActPath(x.Dossier, action.Extended), "liaison.late_extend")}
}
