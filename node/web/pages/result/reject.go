package result

import (
	"cmp"
	"context"
	"strings"

	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/form"
	"motcua/node/result"
	"motcua/node/result/approval"
	"motcua/node/signing"
	"motcua/node/web/pages/desk"
	"motcua/node/web/site"
)

// wantsNotice tells whether the form of a decision asks to sign or show the notice of a rejection. With a file
// of its own, the signatory writes that notice instead.
func wantsNotice(x *desk.ActRequest) bool {
	return x.Entry.Kind == action.Decided && desk.TypedOutcome(x.Typed) == dossier.Rejected && x.Input.File == nil
}

// rejectWithNotice shows the notice of a rejection, or signs it.
func (h *resultActs) rejectWithNotice(ctx context.Context, x *desk.ActRequest, token string) error {
	r := approval.Rejection{
		Reason: x.Input.Reason, Number: site.Typed(x.Typed, "number"), PIN: strings.TrimSpace(x.Typed.Get(site.PINControl)),
	}
	if wantsPreview(x) {
		file, err := h.queue.NoticePDF(ctx, x.Actor, x.Dossier.Chain, r)
		if err != nil {
			return err
		}
		return cmp.Or(site.SendPDF(x.Request, result.RefusalTitle()+".pdf", file), desk.ErrAnswered)
	}
	if in := entered(x); besideDraft(x) && in.role != "" && in.place == signing.AtNode && r.PIN == "" {
		return form.Wrong(site.PINControl, "proposal.need_pin") // else it would be signed by hand
	}

	done, err := h.queue.Reject(ctx, x.Actor, x.Dossier.Chain, r, token)
	x.Input.Done = map[approval.How]string{approval.AtClerk: "at_clerk", approval.Recorded: "rejected_unsigned"}[done.How]
	return err
}
