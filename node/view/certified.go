package view

import (
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/act"
	"motcua/node/internal/casework/status"
	"motcua/node/internal/certification/certbook"
	"motcua/node/ledger"
	"motcua/node/sheet"
	"motcua/node/store"
)

// books are those of certification. A counter ends a dossier when it enters it, so only they know who signs, and when.
type books interface {
	ProgressOf(chain digest.Digest, procedure string) certbook.Progress
}

// putSigner makes the steps from the decision on say what the books say. So it reaches the portals of other offices.
func (sh *Sheets) putSigner(out *sheet.Sheet, d ledger.Tree) {
	at := slices.IndexFunc(d.Plan.Procedure.Route, func(s directory.Step) bool { return s.Kind == directory.StepDecide })
	if sh.Books == nil || !d.Root.Served || at < 0 {
		return
	}
	p := sh.Books.ProgressOf(out.Chain, out.ProcCode)
	if p.State == "" {
		return
	}
	steps := out.Steps[at:]
	for i, s := range steps {
		switch p.State {
		case certbook.Unsigned, certbook.Unknown:
			steps[i] = sheet.Step{Office: s.Office, State: sheet.StepAhead}
		case certbook.Void:
			steps[i] = sheet.Step{Office: s.Office, State: sheet.StepSkipped}
		default:
			steps[i].At = sheet.Millis(p.At)
		}
	}
	steps[0].By = strings.Join(p.Signers, ", ")
	steps[0].For = ""
	steps[0].Note = strings.Join(p.Lines, "; ")
	if p.State == certbook.Unsigned {
		steps[0].State = sheet.StepCurrent
	}
}

// Certification tells whether a dossier that has ended at the counter is unsigned, void or unknown; else "".
func (v Dossier) Certification() certbook.State {
	served := slices.ContainsFunc(v.History, func(e sheet.Event) bool { return e.Kind == act.Served })
	at := slices.IndexFunc(v.Steps, func(s sheet.Step) bool { return s.Step.Kind == directory.StepDecide })
	if !served || at < 0 || v.Sheet.Summary().Phase != status.Returned {
		return ""
	}
	switch v.Steps[at].State {
	case sheet.StepCurrent:
		return certbook.Unsigned
	case sheet.StepSkipped:
		return certbook.Void
	case sheet.StepAhead:
		return certbook.Unknown
	}
	return ""
}

// Certification is what this office's books say of a returned dossier, "" for nothing.
func (ls *Lists) Certification(r store.Row) certbook.State {
	if ls.Books == nil || status.Phase(r.Status) != status.Returned {
		return ""
	}
	return ls.Books.ProgressOf(r.Chain, r.Procedure).State
}
