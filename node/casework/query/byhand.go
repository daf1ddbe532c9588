package query

import (
	"context"
	"slices"

	"motcua/crypto/digest"
	"motcua/node/base/i18n"
	"motcua/node/casework/attachment"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/status"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// AwaitsSignature tells whether a result is still to be signed by hand. An applicant's view has no such result.
func (v Dossier) AwaitsSignature() bool {
	return slices.ContainsFunc(v.Results, overview.File.AwaitsSignature)
}

// OnPaper tells whether the original of a valid result is a sheet that is signed by hand.
func (v Dossier) OnPaper() bool {
	return slices.ContainsFunc(v.Results, func(f overview.File) bool { return f.OnPaper() && f.Amended.IsZero() })
}

// HadPaper tells whether the original of any result, valid or not, is a sheet that is signed by hand.
func (v Dossier) HadPaper() bool { return slices.ContainsFunc(v.Results, overview.File.OnPaper) }

// deliverPaper rules out the electronic delivery of an original on paper.
func (v *Dossier) deliverPaper() {
	unscanned := v.Summary().Phase == status.Ready && v.Outcome == dossier.Approved && len(v.Results) == 0
	if !v.OnPaper() && !(unscanned && len(v.Exchanges) > 0) {
		return
	}

	v.Terms.Delivery = v.Terms.Delivery.Without(dossier.Electronic)
	if v.Delivery.Wished(v.Applicant, v.Intake).Method == dossier.Electronic && !v.Status.Ended() {
		v.Delivery = dossier.Delivery{Method: dossier.AtDesk}
	}
}

// deliverScans rules out the electronic delivery of a result that has come by letter, unless its sender has signed it
// digitally. No mark says so: it is not this office's to sign.
func (dk *Desk) deliverScans(ctx context.Context, v *Dossier, d ledger.Tree) {
	if len(v.Exchanges) == 0 || v.IsChild || v.Status.Ended() {
		return
	}

	states := []dossier.State{d.Root}
	for _, chain := range d.Kids {
		kid, _ := dossier.Replay(chain) // the tree has replayed it
		states = append(states, kid)
	}

	for _, s := range states {
		for _, is := range s.Issues {
			by := attachment.Signers{Body: attachment.SenderOf(&s, is.Ref), AnyOfficial: true}
			isScan := func(f dossier.Attachment) bool {
				signed, _ := dk.Signatures.IsSigned(ctx, f, by) // in doubt, the desk hands it out
				return !signed
			}
			if by.Body != "" && is.Amended.IsZero() && slices.ContainsFunc(is.Files, isScan) {
				v.Terms.Delivery = v.Terms.Delivery.Without(dossier.Electronic)
			}
		}
	}
}

// withheld tells whether a result is kept from its applicant. An unsigned one is, unless a program has returned it
// electronically: then the applicant has the file, which says that the original is on paper.
func withheld(d ledger.Tree, is dossier.Issue) bool {
	returnedAt := d.Root.PartsReturned[is.Step]
	if status.Ending(&d.Root) == status.Returned {
		returnedAt = d.Root.EndedAt
	}

	own := slices.ContainsFunc(d.Root.Issues, func(other dossier.Issue) bool { return other.Ref == is.Ref })
	sent := own && is.Amended.IsZero() && d.Chain[is.Seq].Event.At < returnedAt
	return is.Unsigned && !sent
}

// hideUnsigned takes what nobody has signed out of the applicant's sheet. No part is ready while an original travels.
func hideUnsigned(s *overview.Overview, d ledger.Tree) {
	s.PutSummary(s.Summary().ForApplicant())
	if dossier.PaperTravels(&d.Root) {
		for i, p := range s.Parts {
			s.Parts[i].Part.Ready = p.Part.ReturnedAt != 0
		}
	}

	for _, is := range d.Issues() {
		if !withheld(d, is) {
			continue
		}
		s.Results = slices.DeleteFunc(s.Results, func(f overview.File) bool { return f.Ref == is.Ref })
		for i, p := range s.Parts {
			if p.Part.Step == is.Step && is.AwaitsSignature() {
				s.Parts[i].Part.Ready = false
			}
		}
	}
}

// refuseUnsigned keeps an unsigned print, and the files of memos, from an applicant who knows its address.
func (pt *Portal) refuseUnsigned(root digest.Digest, a dossier.Attachment) error {
	if dossier.OfMemo(a.Requirement) {
		return errNoFile
	}
	if !a.OnPaper() {
		return nil
	}

	d, err := pt.Ledger.ReadTree("file", root)
	if is, _ := dossier.IssueOf(d.Issues(), a.Blob); withheld(d, is) {
		return errNoFile
	}
	return err
}

// namePrints says in the name of each print that it is no original. Its bytes stay, because evidence has their digest.
func namePrints(files []dossier.Attachment) []dossier.Attachment {
	files = slices.Clone(files)
	for i, a := range files {
		if a.Requirement == dossier.PaperPrint {
			files[i].Name = i18n.VI.T("by_hand.file_name", env.FileName(a.Name, a.MediaType))
		}
	}
	return files
}
