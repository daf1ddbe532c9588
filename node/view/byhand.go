package view

import (
	"slices"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/internal/casework/status"
	"motcua/node/ledger"
	"motcua/node/premises"
	"motcua/node/sheet"
	"motcua/node/text"
)

// AwaitsSignature tells whether a result is still to be signed by hand. An applicant's view has no such result.
func (v Dossier) AwaitsSignature() bool {
	return slices.ContainsFunc(v.Results, sheet.File.AwaitsSignature)
}

// OnPaper tells whether the original of a valid result is a sheet that is signed by hand.
func (v Dossier) OnPaper() bool {
	return slices.ContainsFunc(v.Results, func(f sheet.File) bool { return f.OnPaper() && f.Amended.IsZero() })
}

// deliverPaper rules out the electronic delivery of an original on paper.
func (v *Dossier) deliverPaper() {
	unscanned := v.Summary().Phase == status.Ready && v.Outcome == dossier.Approved && len(v.Results) == 0
	if !v.OnPaper() && !(unscanned && len(v.Exchanges) > 0) {
		return
	}

	ways := &v.Terms.Delivery.Ways
	*ways = slices.DeleteFunc(slices.Clone(*ways), func(way string) bool { return way == dossier.Electronic })
	if v.Delivery.Wished(v.Applicant, v.Intake).Method == dossier.Electronic {
		v.Delivery = dossier.Delivery{Method: dossier.AtDesk}
	}
}

// hideUnsigned takes what nobody has signed out of the applicant's sheet.
func hideUnsigned(s *sheet.Sheet, d ledger.Tree) {
	s.PutSummary(s.Summary().ForApplicant())
	s.Results = slices.DeleteFunc(s.Results, func(f sheet.File) bool { return f.Unsigned })

	for i, p := range s.Parts {
		waits := func(is dossier.Issue) bool { return is.Step == p.Part.Step && is.AwaitsSignature() }
		if slices.ContainsFunc(d.Issues(), waits) {
			s.Parts[i].Part.Ready = false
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
	if is, _ := dossier.IssueOf(d.Issues(), a.Blob); is.Unsigned {
		return errNoFile
	}
	return err
}

// namePrints says in the name of each print that it is no original. Its bytes stay, because evidence has their digest.
func namePrints(files []dossier.Attachment) []dossier.Attachment {
	files = slices.Clone(files)
	for i, a := range files {
		if a.Requirement == dossier.PaperPrint {
			files[i].Name = text.VI.T("by_hand.file_name", premises.FileName(a.Name, a.MediaType))
		}
	}
	return files
}
