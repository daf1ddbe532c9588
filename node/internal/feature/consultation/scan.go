package consultation

import (
	"context"
	"strings"

	"motcua/node/blob"
	"motcua/node/internal/casework/answercheck"
	"motcua/node/internal/casework/warned"
	"motcua/node/internal/casework/warning"
	"motcua/node/internal/feature/desk"
	"motcua/node/internal/site"
	"motcua/node/internal/ui"
	"motcua/node/office"
	"motcua/node/pdf"
	"motcua/node/premises"
	"motcua/node/proposal"
)

// scanChecks check the file of an answer before it is recorded.
type scanChecks struct{ drafts *proposal.Drafts }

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
	return warning.List{warning.New(answercheck.OtherPerson, premises.FileName(x.Input.File.Name, blob.PDF))}, nil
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
