package replacement

import (
	"context"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/correction"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/label"
	"motcua/node/dossier/warning"
	"motcua/node/store/ledger"
)

// The warnings. Their fact is the name of the result's file.
const (
	KindOutdated warning.Kind = "result_outdated"
	// KindCrossed is for a correction that may have reached the deciding office after its signature.
	KindCrossed warning.Kind = "result_crossed"
)

// Outdated is a valid result that may bear a value from before a correction.
type Outdated struct {
	Kind        warning.Kind
	File        dossier.Attachment
	Own         bool // this chain gave it, so it is replaced here
	Corrections []dossier.Correction
}

func (s Status) outdated(tree ledger.Tree, valid []issued) (out []Outdated) {
	open := s.Root.Corrections[min(s.settled.Corrections, len(s.Root.Corrections)):]
	for _, is := range valid {
		var later, crossed []dossier.Correction
		for _, k := range open {
			if s.isLater(k, is.event) {
				later = append(later, k)
			} else if s.mayHaveCrossed(tree, k, is.event) {
				crossed = append(crossed, k)
			}
		}
		own := is.event.Chain == s.State.Chain
		if s.ofSubstance(later) {
			out = append(out, Outdated{KindOutdated, is.Files[0], own, later})
		} else if s.ofSubstance(crossed) {
			out = append(out, Outdated{KindCrossed, is.Files[0], own, crossed})
		}
	}
	return out
}

func (s Status) ofSubstance(some []dossier.Correction) bool {
	return slices.ContainsFunc(correction.Net(i18n.VI, s.Plan.Procedure, some), correction.Change.OfSubstance)
}

// isLater tells whether a correction followed an event. Between two chains, only the clocks tell.
func (s Status) isLater(k dossier.Correction, e dossier.Event) bool {
	if e.Chain == s.Root.Chain {
		return k.Seq > e.Seq
	}
	return k.At > e.At || k.At == e.At && e.Kind != action.Corrected
}

// mayHaveCrossed tells whether a correction was made while another office had the dossier to decide. No chain says
// when it arrived there. That office knows: it marks its chain if a correction finds a result on it.
func (s Status) mayHaveCrossed(tree ledger.Tree, k dossier.Correction, e dossier.Event) bool {
	request, _ := tree.Request(e.Chain)
	if request.ID.IsZero() || e.Kind == action.Corrected || k.At < request.At || k.From.Office == e.Office {
		return false
	}
	if s.State.IsChild {
		return s.marked
	}
	return !s.State.Ended()
}

func (sv Service) check(_ context.Context, about warning.Subject) (list warning.List, _ error) {
	d := about.Dossier
	if d == nil || !isChanged(*d) && !(d.IsChild && len(d.Issues) > 0) {
		return nil, nil
	}
	s, err := sv.Status(d.Chain)
	for _, o := range s.Outdated {
		list = append(list, warning.New(o.Kind, o.File.Name))
	}
	return list, err
}

// Stands records that the outdated results of a chain need no replacement. Seen is the number of the dossier's
// corrections when the signatory compared them.
func (sv Service) Stands(
	ctx context.Context, actor directory.Account, chain digest.Digest, seen int, reason, token string,
) error {
	return sv.settle(ctx, actor, directory.Signatory, chain, token, func(s *Status, _ *ledger.Batch) (string, error) {
		if len(s.Outdated) == 0 || seen != len(s.Root.Corrections) {
			return "", label.Refusal(dossier.RuleNothing, "replacement.changed")
		}
		if reason == "" || len(reason) > dossier.MaxNote {
			return "", label.Refusal(dossier.RuleReason, "replacement.need_reason")
		}
		s.settled.Corrections = seen
		return i18n.VI.T("replacement.noted_stands", reason), nil
	})
}
