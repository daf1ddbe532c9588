package attachment

import (
	"context"
	"fmt"
	"io"
	"slices"

	"motcua/crypto/cbor"
	"motcua/node/base/workpool"
	"motcua/node/document/pades"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store/blob"
)

// This file decides which results are to be signed by hand. Package handsign keeps the pile of them.

// MarkForHandSigning puts the result of an event into the pile, unless its files bear digital signatures. Every event
// of an office passes here before it is signed. The mark is in the event, so all releases and offices read the same
// from it.
//
// What has come by letter was signed by another body, and so is what takes its place. It is not marked.
func MarkForHandSigning(
	ctx context.Context, blobs *blob.Store, s *dossier.State, e dossier.Event,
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
		if !cameByLetter(s, b.Ref) {
			body, files = &b, b.Results
		}
	}
	if err != nil || len(files) == 0 {
		return e, err
	}

	for i, f := range files {
		signed, err := IsSigned(ctx, blobs, f)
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

// cameByLetter tells whether an outside body, or an office without a node, has decided the step of a result.
func cameByLetter(s *dossier.State, ref string) bool {
	i := slices.IndexFunc(s.Issues, func(is dossier.Issue) bool { return is.Ref == ref })
	return i >= 0 && slices.ContainsFunc(s.Referrals, func(r dossier.Referral) bool {
		return !r.Void && r.Answer.Step == s.Issues[i].Step
	})
}

// IsSigned tells whether a stored file bears a digital signature. Only a PDF can. The signature is not verified.
func IsSigned(ctx context.Context, blobs *blob.Store, f dossier.Attachment) (signed bool, err error) {
	if f.MediaType != blob.PDF || blobs.IsUnsigned(f.Blob) {
		return false, nil
	}

	open := func() (io.ReadCloser, error) { return blobs.Open(ctx, f.Blob, f.Key) }
	err = blobs.Heavy.Read(ctx, f.Size, open, func(_ *workpool.Turn, file []byte) error {
		signed = pades.LooksSigned(file)
		return nil
	})
	if err != nil {
		return false, fmt.Errorf("look for the signature of file %s: %w", f.Blob.Short(), err)
	}
	return signed, nil
}
