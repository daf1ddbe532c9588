package web

import (
	"motcua/node/act"
	"motcua/node/dossier"
	"motcua/node/page"
)

// lateControl confirms a question whose answer may come after the dossier is due.
const lateControl = "late"

// checkLate stops a form without other faults whose last day for an answer lies after the due date, until that is
// confirmed.
func (h *liaisonActs) checkLate(x *actCall, faults []page.Problem) []page.Problem {
	if len(faults) > 0 {
		return faults
	}
	late, is, _ := h.liaison.Late(x.entry.Kind, x.shown.Chain, inputOf[liaisonInput](x).addressees...) // the act meets the error too
	if inputOf[liaisonInput](x).late = is; !is || x.typed.Get(lateControl) != "" {
		return nil
	}
	words := late.Words(x.l) + " " + x.l.T("liaison.late_choose")
	if why, offered := allowed(x.shown, act.Extended); offered && why != nil && why.Code == dossier.RuleRole {
		words += " " + x.l.T("liaison.late_ask")
	}
	return []page.Problem{{Field: lateControl, Text: words}}
}

// lateFields ask for the confirmation, once the form has needed it.
func lateFields(x *actCall) []page.Field {
	if !inputOf[liaisonInput](x).late {
		return nil
	}
	return []page.Field{{
		Name: lateControl, Label: x.l.T("liaison.late_confirm"), Kind: page.CheckField, Value: x.typed.Get(lateControl),
	}}
}

// lateLinks offer the extension to who may grant it.
func lateLinks(x *actCall) []page.Link {
	if why, offered := allowed(x.shown, act.Extended); !inputOf[liaisonInput](x).late || !offered || why != nil {
		return nil
	}
	return []page.Link{{URL: x.base() + actPath(x.shown, act.Extended), Label: x.l.T("liaison.late_extend")}}
}
