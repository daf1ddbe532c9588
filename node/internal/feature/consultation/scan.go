package consultation

import (
	"context"
	"strings"

	"motcua/crypto/digest"
	"motcua/node/blob"
	"motcua/node/dossier"
	"motcua/node/internal/base/cache"
	"motcua/node/internal/casework/warned"
	"motcua/node/internal/casework/warning"
	"motcua/node/internal/feature/desk"
	"motcua/node/internal/module"
	"motcua/node/internal/site"
	"motcua/node/internal/ui"
	"motcua/node/office"
	"motcua/node/pdf"
	"motcua/node/premises"
	"motcua/node/proposal"
)

// answerOfOther warns of an answer's file that names nobody of the dossier. Its fact is the name of the file.
const answerOfOther warning.Kind = "answer_person"

// scanChecks check the file of an answer: before it is recorded, and as a result until it is handed over.
type scanChecks struct {
	drafts  *proposal.Drafts
	checked cache.LRU[checkedScan, bool] // whether it names nobody
}

// checkedScan is a stored file, and the last event of the dossier that it was compared with.
type checkedScan struct{ file, head digest.Digest }

func mountScanChecks(o *office.Office) scanChecks {
	sc := scanChecks{o.Proposals.Drafts, cache.NewLRU[checkedScan, bool](1024)}
	o.Declare(module.Module{Name: "consultation/checks", Warnings: []warning.Check{sc.ofResults}})
	return sc
}

// ofUpload leaves the file unread, so that it stays chosen when the form shows a warning.
func (sc scanChecks) ofUpload(ctx context.Context, x *desk.ActRequest) (warning.List, error) {
	if x.Input.File == nil {
		return nil, nil
	}
	file, err := x.Parts.Files[0].Peek(office.MaxResult)
	if err != nil || len(file) > proposal.MaxFile || !pdf.Is(file) {
		return nil, err
	}
	held, err := sc.drafts.Ledger.Load("answer", x.Dossier.Chain)
	if err != nil {
		return nil, err
	}
	other, err := sc.drafts.NamesNobody(ctx, file, held.Root)
	if !other {
		return nil, err
	}
	return warning.List{warning.New(answerOfOther, premises.FileName(x.Input.File.Name, blob.PDF))}, nil
}

func (sc scanChecks) ofResults(ctx context.Context, s warning.Subject) (found warning.List, _ error) {
	if s.Dossier == nil || s.Dossier.Ended() {
		return nil, nil
	}
	for _, letter := range s.Dossier.Referrals {
		for _, result := range dossier.ResultsOfAnswer(*s.Dossier, letter) {
			other, err := sc.namesNobody(ctx, result.Files[0], *s.Root)
			if err != nil {
				return found, err
			}
			if other {
				found = append(found, warning.New(answerOfOther, result.Files[0].Name))
			}
		}
	}
	return found, nil
}

func (sc scanChecks) namesNobody(ctx context.Context, a dossier.Attachment, root dossier.State) (bool, error) {
	key := checkedScan{a.Blob, root.Head}
	other, known := sc.checked.Get(key)
	if known {
		return other, nil
	}
	other, err := sc.drafts.StoredNamesNobody(ctx, a, root)
	if err == nil {
		sc.checked.Add(key, other)
	}
	return other, err
}

// scanShownField has the IDs of the warnings that a form has shown about its file.
const scanShownField = "scan-shown"

func showingScan(ctx context.Context, x *desk.ActRequest) context.Context {
	shown := desk.Shown(x.Typed)
	shown.IDs = strings.Fields(x.Typed.Get(scanShownField))
	return warned.Showing(ctx, x.Actor, shown)
}

// scanFault puts the warning that has stopped a form beside its file.
func scanFault(x *desk.ActRequest, err error) []ui.Problem {
	if !warned.Arrived(err) {
		return nil
	}
	shown := ui.WarningsOf(x.Lang, entered(x).warnings)
	entered(x).shown = shown.IDs
	words := x.Lang.T("liaison.scan_confirm", strings.Join(shown.Lines, " "))
	return []ui.Problem{{Field: site.FileControl, Text: words}}
}

func addShownScan(_ *site.Request, s desk.ActSlot) error {
	if ids := entered(s.Act).shown; ids != "" {
		s.Page.Hidden = append(s.Page.Hidden, ui.Row{Label: scanShownField, Value: ids})
	}
	return nil
}
