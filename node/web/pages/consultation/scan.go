package consultation

import (
	"context"
	"strings"

	"motcua/node/casework/warnings"
	"motcua/node/document/pdf"
	"motcua/node/dossier/warning"
	"motcua/node/office"
	"motcua/node/result/approval"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/web/pages/desk"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// scanChecks check the file of an answer before it is recorded.
type scanChecks struct{ drafts *approval.Drafts }

// ofUpload leaves the file unread, so that it stays chosen when the form shows a warning.
func (sc scanChecks) ofUpload(ctx context.Context, x *desk.ActRequest) (warning.List, error) {
	if x.Input.File == nil {
		return nil, nil
	}
	file, err := x.Parts.Files[0].Peek(office.MaxResult)
	if err != nil || len(file) > approval.MaxFile || !pdf.Is(file) {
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
	return warning.List{warning.New(approval.AnswerOfOtherPerson, env.FileName(x.Input.File.Name, blob.PDF))}, nil
}

// scanShownField has the IDs of the warnings that a form has shown about its file.
const scanShownField = "scan-shown"

func showingScan(ctx context.Context, x *desk.ActRequest) context.Context {
	shown := desk.Shown(x.Typed)
	shown.IDs = strings.Fields(x.Typed.Get(scanShownField))
	return warnings.Showing(ctx, x.Actor, shown)
}

// scanFault puts the warning that has stopped a form beside its file.
func scanFault(x *desk.ActRequest, err error) []ui.Problem {
	if !warnings.Arrived(err) {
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
