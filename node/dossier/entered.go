package dossier

import (
	"errors"
	"slices"

	"motcua/node/dossier/localterms"
)

func (s Submission) validLocal() error {
	switch {
	case s.Local == nil && s.ProcVersion != localterms.Unentered:
		return nil
	case s.Local == nil || s.Local.Code != s.Procedure || s.Local.Version() != s.ProcVersion:
		return errors.New("submission: the entered procedure has another code or version")
	case s.Local.NoTerms != (s.Intake == nil):
		return errors.New("submission: only a counter enters a procedure, and it enters the terms too")
	case s.Local.NoTerms:
		return s.Local.ValidateName()
	}
	return s.Local.Validate()
}

// underTerms puts a dossier that was filed without terms under those of its acceptance.
func (s State) underTerms(b Accepted) (State, error) {
	if s.ProcVersion != localterms.Unentered {
		if b.ProcVersion != 0 || b.Local != nil {
			return s, chainError("a dossier keeps the terms that it was filed under")
		}
		return s, nil
	}

	named := b.ProcVersion != 0 && !localterms.IsVersion(b.ProcVersion)
	if e := b.Local; e != nil {
		named = e.Validate() == nil && e.Code == s.Procedure && e.Version() == b.ProcVersion
	}
	if !named {
		return s, chainError("the acceptance of a listed procedure names its terms")
	}

	s.FiledWithoutTerms = true
	s.ProcVersion = b.ProcVersion
	s.Submission.ProcVersion = b.ProcVersion
	s.Submission.Local = b.Local

	s.Submission.Attachments = asOthers(s.Submission.Attachments)
	s.Supplements = slices.Clone(s.Supplements)
	for i := range s.Supplements {
		s.Supplements[i].Attachments = asOthers(s.Supplements[i].Attachments)
	}
	return s, nil
}

// asOthers returns files that answer no requirement: they were uploaded before there was one.
func asOthers(files []Attachment) []Attachment {
	files = slices.Clone(files)
	for i := range files {
		files[i].Requirement = ""
	}
	return files
}
