package query

import (
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier/action"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/status"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// books are those of certification. A counter ends a dossier when it enters it, so only they know who signs, and when.
type books interface {
	ProgressOf(chain digest.Digest, procedure string) certentry.Progress
}

// putSigner makes the steps from the decision on say what the books say. So it reaches the portals of other offices.
func (sh *Sheets) putSigner(out *overview.Overview, d ledger.Tree) {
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
		case certentry.Unsigned, certentry.Unknown:
			steps[i] = overview.Step{Office: s.Office, State: overview.StepAhead}
		case certentry.Void:
			steps[i] = overview.Step{Office: s.Office, State: overview.StepSkipped}
		default:
			steps[i].At = overview.Millis(p.At)
		}
	}
	steps[0].By = strings.Join(p.Signers, ", ")
	steps[0].For = ""
	steps[0].Note = strings.Join(p.Lines, "; ")
	if p.State == certentry.Unsigned {
		steps[0].State = overview.StepCurrent
	}
}

// Certification tells whether a dossier that has ended at the counter is unsigned, void or unknown; else "".
func (v Dossier) Certification() certentry.State {
	served := slices.ContainsFunc(v.History, func(e overview.Event) bool { return e.Kind == action.Served })
	at := slices.IndexFunc(v.Steps, func(s overview.Step) bool { return s.Step.Kind == directory.StepDecide })
	if !served || at < 0 || v.Overview.Summary().Phase != status.Returned {
		return ""
	}
	switch v.Steps[at].State {
	case overview.StepCurrent:
		return certentry.Unsigned
	case overview.StepSkipped:
		return certentry.Void
	case overview.StepAhead:
		return certentry.Unknown
	}
	return ""
}

// Certification is what this office's books say of a returned dossier, "" for nothing.
func (ls *Lists) Certification(r store.Row) certentry.State {
	if ls.Books == nil || status.Phase(r.Status) != status.Returned {
		return ""
	}
	return ls.Books.ProgressOf(r.Chain, r.Procedure).State
}
