package web

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"motcua/node/act"
	"motcua/node/dossier"
	"motcua/node/letter"
	"motcua/node/page"
	"motcua/node/proposal"
	"motcua/node/result"
	"motcua/node/sheet"
	"motcua/node/view"
)

// wantsNotice tells whether the form of a decision asks to sign or show the notice of a rejection. With a text or a
// file of its own, the signatory writes that notice instead.
func wantsNotice(x *actCall) bool {
	own := typed(x.typed, "content") != "" || x.got.file != nil
	return x.entry.Kind == act.Decided && typedOutcome(x.typed) == dossier.Rejected && !own && wantsSignature(x)
}

// rejectWithNotice shows the notice of a rejection, or signs it.
func (h *resultActs) rejectWithNotice(ctx context.Context, x *actCall, token string) error {
	r := proposal.Rejection{
		Reason: x.got.reason, Number: typed(x.typed, "number"), PIN: strings.TrimSpace(x.typed.Get(pinControl)),
	}
	if wantsPreview(x) {
		file, err := h.queue.NoticePDF(ctx, x.actor, x.shown.Chain, r)
		if err != nil {
			return err
		}
		return cmp.Or(sendPDF(x.call, result.RefusalTitle()+".pdf", file), errAnswered)
	}
	done, err := h.queue.Reject(ctx, x.actor, x.shown.Chain, r, token)
	x.got.done = map[proposal.How]string{proposal.AtClerk: "at_clerk", proposal.Recorded: "rejected_unsigned"}[done.How]
	return err
}

// noticeFault says why a notice was not signed, nil for any other error.
func noticeFault(x *actCall, err error) []page.Problem {
	if _, isRule := errors.AsType[*dossier.Rule](err); isRule || !wantsNotice(x) {
		return nil
	}
	faults, err := proposalFault(x.call, err)
	if err != nil {
		return nil
	}
	return faults
}

// withoutPlainRejection leaves out the unsigned letter of a rejection whose notice holds.
func withoutPlainRejection(v view.Dossier, all []letter.Letter) []letter.Letter {
	holds := func(f sheet.File) bool { return f.Amended.IsZero() && result.IsRefusal(f.Name) }
	last, found := letter.Find(all, letter.Reject, 0)
	if !found || !slices.ContainsFunc(v.Results, holds) {
		return all
	}
	plain := func(l letter.Letter) bool { return l.Kind == last.Kind && l.N == last.N }
	return slices.DeleteFunc(slices.Clone(all), plain)
}
