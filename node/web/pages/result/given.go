package result

import (
	"context"

	"motcua/node/casework/warnings"
	"motcua/node/office"
	"motcua/node/result"
	"motcua/node/result/approval"
	"motcua/node/web/pages/desk"
	"motcua/node/web/site"
)

// checkGiven reads the file of a result that is not made from the template. It returns the context that records the
// warnings about file and number, or refuses if the page has not shown them.
func (h *resultActs) checkGiven(ctx context.Context, x *desk.ActRequest) (_ context.Context, err error) {
	in := entered(x)
	g := approval.Given{Outcome: x.Input.Outcome, Replaces: replacedFile(x)}
	if x.Input.File != nil {
		g.Number = in.given.Number
		g.File, err = x.Parts.Files[0].Peek(office.MaxResult)
		if err != nil {
			return ctx, err
		}
	}
	if d := in.given.Draft; d != nil {
		d.PDF = g.File
		g.Sealed = true
		g.Title, g.Number = d.Title, d.Number
	}
	if wantsNotice(x) {
		g.Title, g.Number = result.RefusalTitle(), site.Typed(x.Typed, "number")
	}
	if !desk.May(x.Dossier, x.Entry.Kind) || wantsPreview(x) {
		return ctx, nil // nothing is issued: a repeat finds its answer
	}
	in.warnings, err = h.queue.Drafts.WarningsOf(ctx, x.Actor, x.Dossier.Chain, g)
	if err != nil {
		return ctx, err
	}
	return warnings.WithDocument(ctx, in.warnings)
}
