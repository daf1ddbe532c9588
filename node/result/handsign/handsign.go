// Package handsign keeps the pile of what is signed with a pen. It lists and prints results, and records in their
// chains that their sheets are signed and stamped. It also lists each [Paper] until somebody confirms that.
//
// An office that has a key signs the scan of a sheet digitally. That copy goes to the next office and the applicant.
package handsign

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account"
	"motcua/node/base/i18n"
	"motcua/node/base/workpool"
	"motcua/node/document/layout"
	"motcua/node/document/pdf"
	"motcua/node/document/scan"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/form"
	"motcua/node/dossier/terms"
	"motcua/node/result/approval"
	"motcua/node/result/registry"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// Service is safe for concurrent use.
type Service struct{ *approval.Drafts }

// Sheet is a result whose original is on paper.
type Sheet struct {
	Row     store.Row
	Ref     string
	Files   []dossier.Attachment // that are to be signed; at least one
	Decided dossier.Event        // its actor signs, or has recorded what a ministry issued
	Entry   string               // cites the entry of a ministry's paper, "" for the office's own
	// IsItself tells that no copy takes its place: it is a ministry's form, or its procedure gives nothing online.
	IsItself bool
	// Travels tells that it must go to another office, or be fetched by an applicant who wished otherwise.
	Travels bool
}

// WantsCopy tells whether the office's copy would spare somebody a journey.
func (s Sheet) WantsCopy() bool { return s.Travels && !s.IsItself }

func (sv Service) sheetOf(h ledger.Held, is dossier.Issue) (Sheet, bool) {
	files := slices.DeleteFunc(slices.Clone(is.Files), func(a dossier.Attachment) bool { return !a.OfSheet() })
	s := Sheet{Row: h.Row, Ref: is.Ref, Files: files, Decided: h.Chain[is.Seq].Event}
	if entry, entered := dossier.EntryOf(h.State, is.Step); entered && h.Plan.Registers(h.State, is) {
		s.Entry = entry.Reference()
	}

	ways := sv.Routes.Terms(h.Plan.Procedure, terms.Recorded(h.Root)).Delivery.Ways
	s.IsItself = h.Plan.Registers(h.State, is) || len(ways) > 0 && !slices.Contains(ways, dossier.Electronic)

	wish := dossier.DeliveryOf(h.Root)
	s.Travels = !wish.Original && (h.State.IsChild || wish.Desk != "" || wish.Method == dossier.Electronic)
	return s, len(files) > 0
}

// Title is the kind and number of the document.
func (s Sheet) Title() string {
	if !s.Printable() {
		return i18n.VI.T("entry.result")
	}
	return strings.TrimSuffix(s.Files[0].Name, path.Ext(s.Files[0].Name))
}

// Printable is false for a ministry's paper whose file is not stored: that is printed from the ministry's system.
func (s Sheet) Printable() bool { return !registry.IsNote(s.Files[0].Name) }

// May tells whether somebody confirms the sheets of a procedure: its signatories and desk, any records clerk, and
// the specialists who print them from a ministry's system.
func (sv Service) May(a directory.Account, p directory.Procedure) bool {
	has := sv.Replacements().Has
	if has(a, directory.Signatory, p) || has(a, directory.DeskOfficer, p) || sv.Outgoing.IsClerk(a) {
		return true
	}
	return has(a, directory.Specialist, p) && sv.Routes.Register(p, sv.Today()).Step != ""
}

// Waiting lists the chains that have a sheet in somebody's pile.
func (sv Service) Waiting(a directory.Account) ([]store.Row, error) {
	rows, err := ledger.UnsignedRows(sv.Ledger)
	if err != nil {
		return nil, fmt.Errorf("list unsigned results: %w", err)
	}

	return slices.DeleteFunc(rows, func(r store.Row) bool {
		p, _ := sv.Catalogue.Procedure(r.Procedure, r.ProcVersion)
		return !sv.May(a, p)
	}), nil
}

// Pile lists at most [approval.MaxBatch] unsigned sheets that are wanted, the oldest first.
func (sv Service) Pile(a directory.Account, wanted func(Sheet) bool) (out []Sheet, err error) {
	rows, err := sv.Waiting(a)
	if err != nil {
		return nil, err
	}

	for _, r := range rows {
		h, err := sv.Ledger.Load("sign by hand", r.Chain)
		if ledger.UnlessDamaged(err) != nil {
			return nil, err
		}
		for _, is := range h.State.Issues {
			if s, _ := sv.sheetOf(h, is); is.AwaitsSignature() && wanted(s) {
				out = append(out, s)
			}
		}
		if len(out) >= approval.MaxBatch {
			return out[:approval.MaxBatch], nil
		}
	}

	letters, err := sv.Papers(a, digest.Digest{})
	for _, p := range letters {
		if p.Unsent && len(out) < approval.MaxBatch && wanted(p.sheet) {
			out = append(out, p.sheet)
		}
	}
	return out, err
}

// maxPrinted bounds the files of one print, in bytes.
const maxPrinted = 64 << 20

// Print binds sheets of the actor's pile into one PDF, and records the access to each. It leaves out, and returns
// apart, the files that only their own program prints: Word files, and PDFs that are locked or cannot be read. The
// PDF is nil if that leaves nothing. Each of the office's own documents gets the code of its dossier.
func (sv Service) Print(
	ctx context.Context, a directory.Account, sheets []Sheet,
) (bound []byte, apart []dossier.Attachment, _ error) {
	all, files := pdf.NewBinder(), 0
	for _, s := range sheets {
		if all.Size() > maxPrinted {
			return nil, nil, form.Wrong("", "by_hand.too_large")
		}

		root := cmp.Or(s.Row.Parent, s.Row.Chain)
		if err := sv.Looks.Record(ctx, root, a, sv.Looks.AtDesk(ledger.LookFile)); err != nil {
			return nil, nil, err
		}

		for _, f := range s.Files {
			files++
			open := func() (io.ReadCloser, error) { return sv.Templates.Files.OpenWhole(ctx, f) }
			err := sv.Blobs.Heavy.Read(ctx, f.Size, open, func(turn *workpool.Turn, file []byte) error {
				if s.Entry == "" { // a ministry's form stays as it is
					file = withCode(file, ledger.LineCode(s.Row))
				}
				if bindPages(all, turn, file) != nil && turn.Err() == nil {
					apart = append(apart, f)
				}
				return turn.Err()
			})
			if err != nil {
				return nil, nil, fmt.Errorf("print result %s: %w", s.Ref, err)
			}
		}
	}

	if len(apart) == files {
		return nil, apart, nil
	}
	return all.Bytes(), apart, nil
}

// codeSquare lies at the foot of the left margin, which Decree 30/2020 makes 30 mm wide.
var codeSquare = pdf.Rect{X: 22, Y: 28, W: 48, H: 48}

// withCode draws a dossier's code on the first page of a PDF, for the desks that receive and return the original. The
// code claims nothing, because the sheet is not signed yet. Any other file stays as it is.
func withCode(file []byte, code string) []byte {
	coded, err := layout.DrawCode(file, 0, codeSquare, code, "")
	if err != nil {
		return file
	}
	return coded
}

// bindPages adds the pages of a PDF or a picture.
func bindPages(to *pdf.Binder, turn *workpool.Turn, file []byte) error {
	budget := scan.Budget{Pixels: scan.MaxPixels, Meter: turn}
	document, err := budget.Open(file)
	for i := 0; err == nil && i < document.Pages(); i++ {
		err = document.Bind(to, i, 0)
	}
	return err
}

// anyMemo stands for the reference of the memo that waits in a chain.
const anyMemo = "memo"

// memoRef is the reference of a memo's sheet, by its print.
func memoRef(print digest.Digest) string { return anyMemo + "-" + print.Short() }

func isMemo(ref string) bool { return strings.HasPrefix(ref, anyMemo) }

// Load finds a sheet that the actor may confirm or scan, with its chain.
func (sv Service) Load(a directory.Account, chain digest.Digest, ref string) (Sheet, ledger.Held, error) {
	const op = "sign by hand"
	h, err := sv.Ledger.Load(op, chain)
	if err != nil {
		return Sheet{}, h, err
	}
	if !sv.May(a, h.Plan.Procedure) {
		return Sheet{}, h, directory.Errorf(op, directory.Denied, "this is for a signatory, the desk or a records clerk")
	}

	if m, waits := sv.UnsentMemo(h); waits && (ref == anyMemo || ref == memoRef(m.Files[0].Blob)) {
		s := Sheet{Row: h.Row, Ref: memoRef(m.Files[0].Blob), Files: m.Files[:1], Decided: m.Event, Travels: true}
		return s, h, nil
	}
	for _, is := range h.State.Issues {
		if s, onPaper := sv.sheetOf(h, is); onPaper && is.Ref == ref {
			return s, h, nil
		}
	}
	return Sheet{}, h, env.AsNotFound(op, store.ErrNotFound)
}

// Confirm records that a sheet is signed and stamped. A scan, which may be nil, becomes the file of the result. A
// memo is sent. The same token has no second effect.
func (sv Service) Confirm(
	ctx context.Context, a directory.Account, chain digest.Digest, ref string, upload *blob.Upload, token string,
) error {
	token = ledger.ActToken("by-hand/"+chain.Short()+ref, token)
	_, err := sv.Ledger.OnlyOnce(token, func() (string, error) {
		s, h, err := sv.Load(a, chain, ref)
		if err != nil {
			return "", err
		}
		if h.State.Ended() && sv.HasClosed() { // its successor has the chain, or is about to
			return "", form.Wrong("", "replacement.denied")
		}

		file, err := sv.keepScan(ctx, a, h, s, upload) // after a failure below, a sweep removes it
		if err != nil {
			return "", err
		}

		b := &ledger.Batch{Held: h}
		if err := sv.record(ctx, b, sv.actOf(a, h), ref, file); err != nil {
			return "", err
		}
		b.Change.Token, b.Change.Answer = token, "done"
		return sv.Post.Commit(ctx, b.Change)
	})
	return err
}

func (sv Service) actOf(a directory.Account, h ledger.Held) dossier.Act {
	by := sv.Rights.ActOn(a, account.WorksFor(action.HandSigned, h.Plan, h.State)...)
	if len(by.Roles)+len(by.Acting) == 0 { // a records clerk serves all fields of work
		by.Roles = sv.Roles(a)
	}
	return by
}

func (sv Service) record(
	ctx context.Context, b *ledger.Batch, by dossier.Act, ref string, scan *dossier.Attachment,
) error {
	if isMemo(ref) {
		b.Change.Also(func(t *store.Tx) error { return papers.Delete(t, Paper{Chain: b.State.Chain}.Ref()) })
		return sv.SendMemo(ctx, b, by, scan)
	}

	e, err := dossier.ConfirmSigned(b.State, by, ref, scan)
	if err != nil {
		return err
	}
	return sv.Acts.Add(ctx, b, e)
}
