package approval

import (
	"context"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/warnings"
	"motcua/node/dossier"
	"motcua/node/dossier/warning"
	"motcua/node/result/outgoing"
	"motcua/node/store/ledger"
)

// Given is a document that a signatory decides or corrects with, and that is not made from a template.
type Given struct {
	Outcome       dossier.Outcome // of a decision
	Replaces      digest.Digest   // see [Direct]
	Title, Number string
	File          []byte // nil for a text or a notice
	Sealed        bool   // this office signs and seals it
}

// foreignSeal warns that the office seals what another body has decided.
const foreignSeal warning.Kind = "foreign_seal"

// WarningsOf checks such a document like an uploaded draft. A file without readable text passes.
func (ds *Drafts) WarningsOf(
	ctx context.Context, actor directory.Account, chain digest.Digest, g Given,
) (found warning.List, _ error) {
	h, err := ds.load(actor, chain)
	if err != nil {
		return nil, err
	}
	words, err := ds.readableWords(ctx, g.File)
	if err != nil {
		return nil, err
	}
	var doubts []Doubt
	if bare(words) != "" {
		doubts = ds.Templates.doubtsOf(words, h.Root, g.Number)
	}
	if !outgoing.IsForeign(h.Plan, h.State, g.approvedStep(h)) {
		jump, err := ds.Outgoing.JumpOf(g.Number, g.Title)
		return append(doubtWarnings(doubts), jump...), err
	}
	if !namesNobody(words, h.Root) { // another body need not name the applicant
		doubts = slices.DeleteFunc(doubts, func(d Doubt) bool { return d == OtherPerson })
	}
	found = doubtWarnings(doubts)
	if g.Sealed && g.approvedStep(h) != h.Plan.Register.Step { // it came by letter
		found = append(found, warning.New(foreignSeal))
	}
	return found, nil
}

// approvedStep is the step whose approval the document is, "" for a rejection.
func (g Given) approvedStep(h ledger.Held) string {
	if old, ok := dossier.IssueOf(h.State.Issues, g.Replaces); ok {
		if decided, _ := decisionOf(h.Chain, old); decided.Outcome == dossier.Rejected {
			return ""
		}
		return old.Step
	}
	if i, left := h.Plan.Next(h.State); left && g.Outcome == dossier.Approved {
		return h.Plan.Procedure.Route[i].ID
	}
	return ""
}

func doubtWarnings(doubts []Doubt) (found warning.List) {
	for _, d := range doubts {
		found = append(found, warning.New(warning.Kind(warnings.OfDraft+d)))
	}
	return found
}
