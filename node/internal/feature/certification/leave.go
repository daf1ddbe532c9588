package certification

import (
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/internal/site"
	"motcua/node/internal/ui"
)

// takenKey names, in the pile's address, the entries that were just taken over.
const takenKey = "taken"

func (p *pages) describeLeave(c *site.Request, a directory.Account, out *Pile) error {
	if taken := c.R.URL.Query()[takenKey]; len(taken) > 0 {
		out.Done = c.Lang.T("certify.taken_over", len(taken))
	}
	entries, err := p.books.Unattended(a)
	var names []string
	for _, e := range entries {
		if !slices.Contains(names, e.Signer.Name) {
			names = append(names, e.Signer.Name)
		}
	}
	if len(entries) > 0 {
		out.Unattended = c.Lang.T("certify.unattended", strings.Join(names, ", "), len(entries))
	}
	return err
}

// takeOver moves to the reader all that waits for signers on leave. If it can move nothing, it says why.
func (p *pages) takeOver(c *site.Request, a directory.Account) error {
	entries, err := p.books.Unattended(a)
	if err != nil {
		return err
	}
	taken := url.Values{}
	var faults []ui.Problem
	for _, e := range entries {
		err := p.books.Reassign(c.R.Context(), a, e.Ref, a.ID)
		switch refused := site.RefusedAt(c, err, ""); {
		case refused != nil:
			faults = refused
		case err != nil:
			return err
		default:
			taken.Add(takenKey, e.Ref.String())
		}
	}
	if len(taken) == 0 && len(faults) > 0 {
		return p.showPile(c, a, 0, nil, faults)
	}
	return c.Redirect(pilePath + "?" + taken.Encode())
}
