package replacement

import (
	"context"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/warnings"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/label"
	"motcua/node/dossier/status"
	"motcua/node/store/ledger"
	"motcua/node/store/party"
)

// waitsSince is when the root learnt of a replacement that the applicant lacks; 0 for none. Before the return, a
// replacement is returned like any result. After an electronic return, the applicant has it at the portal, unless its
// original is on paper.
func (s Status) waitsSince(valid []issued, below [][]dossier.Signed) int64 {
	toCollect := slices.ContainsFunc(valid, func(is issued) bool {
		atPortal := s.State.Method == dossier.Electronic && !slices.ContainsFunc(is.Files, dossier.Attachment.OnPaper)
		return is.event.Kind == action.Corrected && !atPortal
	})
	if !toCollect || status.Ending(&s.State) != status.Returned {
		return 0
	}
	for _, signed := range slices.Backward(s.Chain[min(s.settled.Length, s.State.Length):]) {
		switch e := signed.Event; e.Kind {
		case action.Corrected, action.AmendmentNoted:
			if !NotesOnlySignature(s.Chain[:e.Seq+1], below) {
				return e.At
			}
		case action.Returned:
			return 0
		case action.Collected:
			if dossier.FactsOf(e).To == e.Office { // another desk has only the earlier result
				return 0
			}
		}
	}
	return 0
}

// Handing is how a replacement leaves the desk.
type Handing struct {
	Seen      uint64            // the length of the chain whose results the officer has printed
	Collector dossier.Collector // zero for the applicant in person, and for the post
	PostItem  string
}

// HandOver records that a replacement has left the desk. The successor of a closed office may only amend the chain, so
// its hand-over stands in the notes alone.
func (sv Service) HandOver(
	ctx context.Context, actor directory.Account, chain digest.Digest, in Handing, token string,
) error {
	return sv.settle(ctx, actor, directory.DeskOfficer, chain, token, func(s *Status, b *ledger.Batch) (string, error) {
		if s.Waits == 0 || in.Seen != s.State.Length {
			return "", label.Refusal(dossier.RuleNothing, "replacement.changed")
		}
		who, err := in.collector(s.State.Submission)
		if err != nil {
			return "", err
		}
		recordWarnings, err := warnings.Follow(ctx, sv.Ledger, chain, warnings.HandOver)
		if err != nil {
			return "", err
		}
		b.Change.Also(recordWarnings)
		s.settled.Length = in.Seen
		said := i18n.Address(who.Name, who.Authority.Relation, who.Authority.Number, in.PostItem)
		note := i18n.VI.T("replacement.noted_handed", said)
		if !s.State.Holds(string(sv.Code)) {
			return note, nil
		}
		by := sv.actOn(actor, s.Plan.Procedure)
		collected := dossier.Collected{Desk: by.Office, Officer: by.Name, At: by.At, Collector: who, PostItem: in.PostItem}
		e, err := dossier.Collect(s.State, by, collected)
		if err != nil {
			return "", err
		}
		return note, sv.Acts.Add(ctx, b, e)
	})
}

func (in Handing) collector(filed dossier.Submission) (dossier.Collector, error) {
	if in.Collector == (dossier.Collector{}) {
		return dossier.Collector{Name: filed.Applicant.Name}, nil
	}
	return in.Collector.Checked(party.Entitled(filed))
}
