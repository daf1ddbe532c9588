package attachment

import (
	"context"
	"slices"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
)

// This file decides which results are to be signed by hand. Package handsign keeps the pile of them.

// Signatures checks the digital signatures of stored files.
type Signatures interface {
	// IsSigned tells whether a file is unchanged since one of the signers signed it, under a trusted authority.
	IsSigned(context.Context, dossier.Attachment, Signers) (bool, error)
}

// Signers are those whose signature counts on a file.
type Signers struct {
	Body     string                // the outside body that has issued it; "" for this office
	Names    []string              // of those who decided
	Accounts []directory.AccountID // whose keys at this office count, whatever names their certificates bear
	// AnyOfficial is for a file on which somebody else has decided: in a ministry's register, or at an outside body.
	AnyOfficial bool
}

// signersOf names those who have decided by an event. The state is the one before it.
func signersOf(s *dossier.State, e dossier.Event) Signers {
	by := Signers{
		Names: []string{e.Actor.Name}, Accounts: []directory.AccountID{e.Actor.Account}, AnyOfficial: len(s.Entries) > 0,
	}
	if principal := e.Actor.For; principal != nil {
		by.Names = append(by.Names, principal.Name)
		by.Accounts = append(by.Accounts, principal.Account)
	}
	return by
}

// MarkForHandSigning puts the result of an event into the pile, unless the office or its decider has signed the files
// digitally. Every event of an office passes here before it is signed. The mark is in the event, so all releases and
// offices read the same from it.
//
// What has come by letter was signed by another body, and so is what takes its place. It is not marked.
func MarkForHandSigning(
	ctx context.Context, check Signatures, s *dossier.State, e dossier.Event,
) (dossier.Event, error) {
	var body any
	var files []dossier.Attachment
	var err error
	switch e.Kind {
	case action.Decided:
		var b dossier.Decided
		b, err = dossier.BodyOf[dossier.Decided](e)
		body, files = &b, b.Results
	case action.Corrected:
		var b dossier.Corrected
		b, err = dossier.BodyOf[dossier.Corrected](e)
		if SenderOf(s, b.Ref) == "" {
			body, files = &b, b.Results
		}
	}
	if err != nil || len(files) == 0 {
		return e, err
	}

	for i, f := range files {
		signed, err := check.IsSigned(ctx, f, signersOf(s, e))
		if err != nil {
			return e, err
		}
		if !signed {
			files[i].Requirement = dossier.PaperPrint
		}
	}

	e.Body, err = cbor.Marshal(body)
	return e, err
}

// SenderOf names the outside body, or the office without a node, that has decided the step of a result. It is "" for
// any other result.
func SenderOf(s *dossier.State, ref string) string {
	i := slices.IndexFunc(s.Issues, func(is dossier.Issue) bool { return is.Ref == ref })
	for _, r := range s.Referrals {
		if i >= 0 && !r.Void && r.Answer.Step == s.Issues[i].Step {
			return r.Body
		}
	}
	return ""
}
