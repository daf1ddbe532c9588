package office

import (
	"context"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/result/outgoing"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// numbered tells whether a result stands in the register of outgoing documents.
func (g Given) numbered() bool { return g.Draft != nil || g.File != nil && g.Number != "" }

// origin says of a result which step's approval it is, and which result it replaces; "" for none. The notice of a
// rejection is the office's own at any step.
type origin func(ledger.Held) (approved, replaces string)

func ofDecision(outcome dossier.Outcome) origin {
	return func(h ledger.Held) (approved, _ string) {
		if i, left := h.Plan.Next(h.State); left && outcome == dossier.Approved {
			approved = h.Plan.Procedure.Route[i].ID
		}
		return approved, ""
	}
}

func inPlaceOf(file digest.Digest) origin {
	return func(h ledger.Held) (approved, replaces string) {
		is, _ := dossier.IssueOf(h.State.Issues, file)
		if is.Step == h.Plan.Register.Step && !h.Plan.Registers(h.State, is) { // the notice of a rejection
			return "", is.Ref
		}
		return is.Step, is.Ref
	}
}

// number gives a draft its number, or checks the one that was typed. It returns what enters the number in the
// register, nil for nothing. The caller holds the register's lock.
func (rs *Results) number(
	ctx context.Context, actor directory.Account, h ledger.Held, g *Given, from origin,
) (enter func(*store.Tx) error, err error) {
	d := outgoing.DocumentOf(h, i18n.VI.T("outgoing.file"), g.Number, actor.Name)
	if g.Draft != nil {
		d = outgoing.DocumentOf(h, g.Draft.Title, g.Draft.Number, actor.Name)
		d.Digital = true
	}
	step, replaces := from(h)
	d.Corrects = replaces
	foreign := outgoing.IsForeign(h.Plan, h.State, step)
	settings, err := rs.Outgoing.Settings()
	switch {
	case err != nil || !g.numbered() || foreign && d.Typed:
		return nil, err
	case d.Typed:
	case foreign:
		return nil, outgoing.Refusal("outgoing.need_foreign")
	case g.Draft.PDF != nil:
		return nil, outgoing.Refusal("outgoing.need_printed")
	case len(settings.Clerks) > 0:
		return nil, outgoing.Refusal("outgoing.need_clerk")
	}
	n, err := rs.Outgoing.Number(ctx, d)
	if err == nil && g.Draft != nil {
		draft := *g.Draft
		draft.Number, g.Draft = n.Text(), &draft
	}
	return n.Write, err
}
