package result

import (
	"cmp"
	"context"
	"errors"
	"strings"

	"motcua/node/act"
	"motcua/node/dossier"
	"motcua/node/internal/feature/desk"
	"motcua/node/internal/site"
	"motcua/node/internal/ui"
	"motcua/node/proposal"
	"motcua/node/result"
)

// wantsNotice tells whether the form of a decision asks to sign or show the notice of a rejection. With a text or a
// file of its own, the signatory writes that notice instead.
func wantsNotice(x *desk.ActRequest) bool {
	own := !fromPage(x) && site.Typed(x.Typed, "content") != "" || x.Input.File != nil
	return x.Entry.Kind == act.Decided && desk.TypedOutcome(x.Typed) == dossier.Rejected && !own && wantsSignature(x)
}

// rejectWithNotice shows the notice of a rejection, or signs it.
func (h *resultActs) rejectWithNotice(ctx context.Context, x *desk.ActRequest, token string) error {
	r := proposal.Rejection{
		Reason: x.Input.Reason, Number: site.Typed(x.Typed, "number"), PIN: strings.TrimSpace(x.Typed.Get(site.PINControl)),
	}
	if wantsPreview(x) {
		file, err := h.queue.NoticePDF(ctx, x.Actor, x.Dossier.Chain, r)
		if err != nil {
			return err
		}
		return cmp.Or(site.SendPDF(x.Request, result.RefusalTitle()+".pdf", file), desk.ErrAnswered)
	}
	done, err := h.queue.Reject(ctx, x.Actor, x.Dossier.Chain, r, token)
	x.Input.Done = map[proposal.How]string{proposal.AtClerk: "at_clerk", proposal.Recorded: "rejected_unsigned"}[done.How]
	return err
}

// noticeFault says why a notice was not signed, nil for any other error.
func noticeFault(x *desk.ActRequest, err error) []ui.Problem {
	if _, isRule := errors.AsType[*dossier.Rule](err); isRule || !wantsNotice(x) {
		return nil
	}
	faults, err := proposalFault(x.Request, err)
	if err != nil {
		return nil
	}
	return faults
}
