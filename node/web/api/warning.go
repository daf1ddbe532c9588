package api

import (
	"cmp"
	"time"

	"motcua/node/base/i18n"
	"motcua/node/casework/warnings"
	casewarning "motcua/node/dossier/warning"
)

type warningRecord struct {
	Action   string    `json:"action" doc:"accept, register, propose, review, sign, decide, correct or hand_over."`
	At       time.Time `json:"at"`
	Actor    string    `json:"actor,omitempty"`
	Shown    []warning `json:"shown"`
	NotShown []warning `json:"not_shown" doc:"The action came from a program, not from a page."`
}

// warningOf leaves out the names and numbers unless the key sees all personal data.
func (c *call) warningOf(w casewarning.Warning) warning {
	facts := each(w.Facts, func(fact string) any { return cmp.Or(c.private(fact), "…") })
	return warning{string(w.Kind), i18n.EN.T("warning."+string(w.Kind), facts...)}
}

func (c *call) warningRecordOf(r warnings.Record) warningRecord {
	return warningRecord{
		Action: string(r.Action), At: local(time.UnixMilli(r.At)), Actor: c.name(r.Name),
		Shown: each(r.Shown, c.warningOf), NotShown: each(r.NotShown, c.warningOf),
	}
}
