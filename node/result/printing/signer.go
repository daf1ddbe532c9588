package printing

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/catalogue/printtemplate"
	"motcua/node/catalogue/resulttemplate"
	"motcua/node/document/layout"
	"motcua/node/document/letterhead"
	"motcua/node/dossier/letter"
)

// signsForOffice tells whether a form's place to sign is that of the office's head.
func signsForOffice(s printtemplate.Sign) bool {
	return strings.Contains(strings.ToLower(s.Role), "thủ trưởng cơ quan")
}

// formsFor are the forms that a draft takes.
func (p *Printer) formsFor(d draft) printtemplate.Set {
	return p.Forms(directory.DateOf(cmp.Or(d.formsOf, d.at)))
}

// signerOf returns who signs a sheet for this office: the signatory who acted, or the only one that it has. Otherwise
// it is the head's title without a name, because a deputy may sign instead. Role is "" where no title is known.
func (p *Printer) signerOf(d draft) (none layout.Sign, _ error) {
	ours := p.Titles != nil && d.office == string(p.Code)
	if !ours || !slices.ContainsFunc(p.formsFor(d).Forms[d.kind].Signs, signsForOffice) {
		return none, nil
	}

	all, err := p.Staff.Colleagues(directory.Account{})
	if err != nil {
		return none, fmt.Errorf("list the signatories: %w", err)
	}
	all = slices.DeleteFunc(all, func(a directory.Account) bool {
		return !a.HasOwn(p.Code, directory.Signatory, p.Today())
	})

	acted := func(a directory.Account) bool { return a.ID == d.actor.Account }
	if d.actor.Role == string(directory.Signatory) || slices.ContainsFunc(all, acted) {
		return layout.Sign{Role: p.Titles.TitleOf(d.actor.Account), Name: d.actor.Name}, nil
	}

	var signers []letterhead.Signer
	for _, a := range all {
		signers = append(signers, letterhead.Signer{Title: p.Titles.TitleOf(a.ID), Name: a.Name})
	}
	presumed := letterhead.PresumedSigner(signers)
	return layout.Sign{Role: presumed.Title, Name: presumed.Name}, nil
}

// entitle puts a title in the place of a form's caption: the signer's, or else that of the head of such an office.
func (p *Printer) entitle(s *layout.Sign, d draft, head letter.Head) {
	post := resulttemplate.On(p.Catalogue, directory.DateOf(d.at)).Post(head.Name)
	switch {
	case d.signer.Role != "":
		s.Role, s.Name = d.signer.Role, d.signer.Name
	case post != "":
		s.Role = strings.TrimSpace(d.values["deputy"] + " " + post)
	}
}
