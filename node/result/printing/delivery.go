package printing

import (
	"context"
	"slices"
	"time"

	"motcua/node/base/i18n"
	"motcua/node/document/layout"
	"motcua/node/dossier"
	"motcua/node/dossier/letter"
	"motcua/node/result"
	"motcua/node/store/ledger"
)

// ForReturn prints what another desk hands out beside the results: the cover, and the letter of a rejection that has
// no notice.
func (p *Printer) ForReturn(ctx context.Context, t ledger.Tree) (out []File, err error) {
	if !HasCover(t.Summary().Code) { // a part goes out early
		return nil, nil
	}
	kinds := []letter.Kind{letter.Cover}
	notice := slices.ContainsFunc(t.ValidResults(), func(a dossier.Attachment) bool { return result.IsRefusal(a.Name) })
	if t.Root.Outcome == dossier.Rejected && !notice {
		kinds = append(kinds, letter.Reject)
	}
	for _, k := range kinds {
		f, err := p.print(ctx, t.Root.Chain, letter.Which{Kind: k}, layout.A4)
		if err != nil {
			return nil, err
		}
		f.Name = i18n.VI.T("letter."+string(k)) + " " + t.Root.Code + ".pdf"
		out = append(out, f)
	}
	return out, nil
}

// deliveryWords say how a result is returned, "" for the root's own desk.
func (p *Printer) deliveryWords(s dossier.State, at time.Time) string {
	switch d := p.Routes.DeliveryOf(s); {
	case d.Desk != "":
		return i18n.VI.T("delivery.at", p.officeName(d.Desk, at))
	case d.Method != dossier.AtDesk:
		return i18n.Address(i18n.VI.T("method."+d.Method), s.Submission.Delivery.Address)
	}
	return ""
}
