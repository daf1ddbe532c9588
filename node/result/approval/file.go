package approval

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"motcua/directory/filetype"
	"motcua/directory/normalize"
	"motcua/node/base/workpool"
	"motcua/node/document/docx"
	"motcua/node/document/layout"
	"motcua/node/document/pades"
	"motcua/node/document/pdf"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/result"
	"motcua/node/store/blob"
	"motcua/node/store/env"
)

func readUpload(u blob.Upload) ([]byte, error) {
	b, err := io.ReadAll(io.LimitReader(u.Body, MaxFile+1))
	if len(b) > MaxFile {
		return nil, blob.ErrTooLarge
	}
	return b, err
}

func isPDF(b []byte) bool { return !filetype.IsZIP(b) && pdf.Is(b) }

// seal stores a PDF or DOCX. Unless a commit holds it, a sweep removes it.
func (ts *Templates) seal(ctx context.Context, name string, b []byte) (dossier.Attachment, error) {
	a, err := ts.Blobs.Put(ctx, bytes.NewReader(b), int64(len(b)))
	if a.MediaType = blob.DOCX; isPDF(b) {
		a.MediaType = blob.PDF
	}
	a.Name = env.FileName(name, a.MediaType)
	return a, err
}

func (ts *Templates) read(ctx context.Context, a dossier.Attachment) ([]byte, error) {
	r, err := ts.Files.OpenWhole(ctx, a)
	if err != nil {
		return nil, err
	}
	defer r.Close()
	return io.ReadAll(r)
}

// withFilled opens a DOCX and fills it in: first by the filler, if there is one, then with the values. It gives the
// file to use with the names of the fields that are left.
func withFilled(
	ctx context.Context, ts *Templates, b []byte, fl *filler, values map[string]string,
	use func(f *docx.File, left []string) error,
) error {
	return ts.Blobs.Heavy.DoLarge(ctx, func(*workpool.Turn) error { return refusalOf(fill(b, fl, values, use)) })
}

func fill(b []byte, fl *filler, values map[string]string, use func(f *docx.File, left []string) error) error {
	f, err := docx.Open(b)
	if err == nil && fl != nil {
		err = fillIn(f, fl)
	}
	if err != nil {
		return err
	}
	left, err := f.Fill(values)
	if err != nil {
		return err
	}
	return use(f, left)
}

func unknownFields(names []string) error {
	if len(names) == 0 {
		return nil
	}
	return form.Wrong("file", "proposal.unknown_field", "{{"+strings.Join(names[:min(len(names), 5)], "}}, {{")+"}}")
}

// trialValues fill the [signingFields] of a draft that is printed only to be checked.
func (ts *Templates) trialValues(number string) map[string]string {
	return valuesOf(signingFields(number, ts.titled(Signatory{Day: ts.Today()})))
}

// print makes the PDF of a draft. The same arguments give the same bytes.
func (ts *Templates) print(
	ctx context.Context, draft []byte, fl *filler, values map[string]string,
) (out []byte, err error) {
	if isPDF(draft) {
		return draft, nil
	}
	err = ts.laidOut(ctx, draft, fl, values, func(d layout.Document) error { out, err = d.PDF(); return err })
	return out, err
}

func (ts *Templates) laidOut(
	ctx context.Context, draft []byte, fl *filler, values map[string]string, use func(layout.Document) error,
) error {
	return withFilled(ctx, ts, draft, fl, values, func(f *docx.File, left []string) error {
		d, err := f.Layout()
		if err = cmp.Or(err, unknownFields(left)); err != nil {
			return err
		}
		return use(layout.FitSigned(withClosing(d, values[closingValue]), values[docx.Key(titleField)]))
	})
}

// refusalOf words what is wrong with a file. Other errors stay as they are.
func refusalOf(err error) error {
	fault, isFault := errors.AsType[docx.Fault](err)
	letter, isLetter := errors.AsType[layout.MissingLetter](err)
	switch {
	case isFault:
		return form.Wrong("file", "docx."+string(fault))
	case isLetter:
		return form.Wrong("file", "proposal.letter", fmt.Sprintf("%#U", rune(letter)))
	case errors.Is(err, layout.ErrNoRoom), errors.Is(err, layout.ErrTooLong):
		return form.Wrong("file", "proposal.no_room")
	case errors.Is(err, pades.ErrCertified):
		return form.Wrong("file", "result.certified")
	case errors.Is(err, result.ErrSignedDraft):
		return form.Wrong("file", "result.signed_draft")
	case result.IsUnreadable(err):
		return form.Wrong("file", "result.bad_draft")
	}
	return err
}

// proofread prints a draft as it would be signed. It finds the file of another dossier, and fields left in a PDF.
func (ts *Templates) proofread(
	ctx context.Context, draft []byte, root dossier.State, number string,
) (doubts []Doubt, err error) {
	file, err := ts.print(ctx, draft, nil, ts.trialValues(number))
	if err != nil {
		return nil, err
	}
	var words string
	err = ts.Blobs.Heavy.DoLarge(ctx, func(*workpool.Turn) (err error) {
		words, err = result.Words(file)
		return cmp.Or(err, result.Draft{PDF: file}.CheckSignatures(ts.Now()))
	})
	switch {
	case err != nil:
		return nil, refusalOf(err)
	case strings.Contains(words, "{{"):
		return nil, form.Wrong("file", "proposal.field_left")
	case result.UnfilledIn(words) != "":
		return nil, form.Wrong("file", "draft_field.in_file", result.UnfilledIn(words))
	case words == "" && isPDF(draft):
		return nil, nil
	}
	return ts.doubtsOf(words, root, number), nil
}

// doubtsOf compares the words of a document with its dossier, and with the number that was typed.
func (ts *Templates) doubtsOf(words string, root dossier.State, number string) (doubts []Doubt) {
	if p, _ := ts.Catalogue.Procedure(root.Procedure, root.ProcVersion); bearsOldValue(words, root, p) {
		doubts = append(doubts, OldValue)
	}
	words = bare(words)
	has := func(s string) bool { return strings.Contains(words, bare(s)) }
	if !has(root.Submission.Applicant.Name) && !has(root.Code) {
		doubts = append(doubts, OtherPerson)
	}
	if !has(number) {
		doubts = append(doubts, OtherNumber)
	}
	return doubts
}

func bare(s string) string { return strings.Join(normalize.Words(s), "") }
