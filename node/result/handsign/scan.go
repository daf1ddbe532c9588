package handsign

import (
	"bytes"
	"context"
	"io"
	"slices"

	"motcua/directory"
	"motcua/node/base/workpool"
	"motcua/node/document/pdf"
	"motcua/node/document/signedqr"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/result"
	"motcua/node/result/approval"
	"motcua/node/signing/signer"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

func errNoScan() error { return form.Wrong("file", "by_hand.need_scan") }

// keepScan stores a scan under the name of its document, signed by the office if that has a key. It returns nil for
// none.
func (sv Service) keepScan(
	ctx context.Context, a directory.Account, h ledger.Held, s Sheet, u *blob.Upload,
) (*dossier.Attachment, error) {
	if u == nil {
		return nil, nil
	}

	f, err := sv.Blobs.PutPaper(ctx, u.Body, approval.MaxFile)
	if err != nil {
		return nil, err
	}
	isPrint := f.MediaType == blob.PDF && slices.ContainsFunc(slices.Concat(h.State.Results, s.Files),
		func(a dossier.Attachment) bool {
			return (a.Requirement == dossier.PaperPrint || a.Requirement == dossier.MemoPrint) && a.Plain == f.Plain
		})
	if isPrint || !slices.Contains([]string{blob.PDF, blob.JPEG, blob.PNG}, f.MediaType) {
		return nil, errNoScan()
	}

	switch {
	case sv.Issuer.SignsCopies(ctx):
		if f, err = sv.signCopy(ctx, a, h, s, f); err != nil {
			return nil, err
		}
	case isMemo(s.Ref): // the key has gone since the memo was issued
		return nil, signer.ErrNoKey
	}

	f.Name = env.FileName(s.Title(), f.MediaType)
	return &f, nil
}

// signCopy binds the pages of a scan anew, without all else that a PDF may hold, and has the office sign them.
func (sv Service) signCopy(
	ctx context.Context, a directory.Account, h ledger.Held, s Sheet, scan dossier.Attachment,
) (dossier.Attachment, error) {
	pages := pdf.NewBinder()
	open := func() (io.ReadCloser, error) { return sv.Blobs.Open(ctx, scan.Blob, scan.Key) }
	err := sv.Blobs.Heavy.Read(ctx, scan.Size, open, func(turn *workpool.Turn, file []byte) error {
		// A PDF without any picture is what was printed, and no scan.
		onlyText := scan.MediaType == blob.PDF && !bytes.Contains(file, []byte("/Image"))
		if (onlyText || bindPages(pages, turn, file) != nil) && turn.Err() == nil {
			return errNoScan()
		}

		if s.Entry != "" { // a ministry's form gets no code
			return turn.Err()
		}
		other, isCode := dossier.NormalCode(signedqr.TextIn(turn, file))
		if isCode && other != ledger.LineCode(s.Row) {
			return form.Wrong("file", "by_hand.other_scan", other)
		}
		return turn.Err()
	})
	if err != nil {
		return scan, err
	}

	of := result.CaseOf(h)
	of.Ref = s.Ref
	if isMemo(s.Ref) {
		of.Ref = ""
	}
	signed, err := sv.Issuer.CopySheet(ctx, a, of, pages.Bytes())
	if err != nil {
		return scan, err
	}

	copied, err := sv.Blobs.Put(ctx, bytes.NewReader(signed), int64(len(signed)))
	copied.MediaType = blob.PDF
	if !s.IsItself {
		copied.Requirement = dossier.PaperCopy
	}
	return copied, err
}
