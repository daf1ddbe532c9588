package delivery

import (
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/status"
	"motcua/node/store/ledger"
	"motcua/node/web/pages/desk"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// A result that the post has brought back waits at the return desk, though its dossier has ended.

// withCameBack adds such results to the list of all that waits. A search finds them by itself.
func (h *returnPages) withCameBack(c *site.Request, a directory.Account, s sought, found []entry) ([]entry, error) {
	if s.words != "" {
		return found, nil
	}

	rows, err := h.mailroom.Rows(a, ledger.CameBack)
	for _, row := range rows {
		if !slices.ContainsFunc(found, func(e entry) bool { return e.chain == row.Chain }) {
			found = append(found, ownEntry(c, h.lists.Line(row)))
		}
	}
	return found, err
}

// askCameBack adds the form that hands such a result over, or another print of a lost one.
func (r *returning) askCameBack(out *Handover, v query.Dossier) {
	if post := v.Summary().Post; post != status.CameBack && post != status.Lost {
		return
	}

	out.arrange(handingFields(r.Lang, r.filledIn(dossier.AtDesk))[1:], r.page.Problems) // without the tracking number
	out.Action = r.actionFor(v, "came_back")
	out.Button = r.Lang.T("act.return_do")
	out.Files = resultFiles(r.Request, v)
	out.Rows = append(out.Rows, entitledRow(r.Lang, r.entitled))
}

func (h *returnPages) handOverCameBack(c *site.Request, a directory.Account) error {
	return h.handOverEnded(c, a, func(r *returning, chain digest.Digest, who dossier.Collector) error {
		return h.mailroom.HandOver(c.R.Context(), a, chain, who, c.Token(a, r.typed))
	})
}

// handOverEnded takes a form that hands over a result of a dossier which has ended.
func (h *returnPages) handOverEnded(
	c *site.Request, a directory.Account, record func(*returning, digest.Digest, dossier.Collector) error,
) error {
	chain, err := c.PathDigest("chain")
	if err != nil {
		return err
	}
	r := h.begin(c, a)
	if r.typed, err = c.Post(); err != nil {
		return err
	}

	who, faults := typedCollector(r.Lang, r.typed)
	if who == (dossier.Collector{}) { // the applicant in person
		faults = nil
	}
	faults = append(faults, numberDoubt(r.Lang, r.typed, "item")...)
	faults = append(faults, ui.Overlong(r.Lang, handingFields(r.Lang, r.typed)...)...)
	if len(faults) == 0 {
		if faults, err = desk.RuleFault(c, record(r, chain, who)); err != nil {
			return err
		}
	}
	if len(faults) == 0 {
		return r.seeDone(chain)
	}

	r.page.Problems = faults
	if err := r.chooseOwn(chain); err != nil {
		return err
	}
	return r.show()
}
