package desk

import (
	"errors"
	"net/url"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/document/pdf"
	"motcua/node/dossier/overview"
	"motcua/node/store/blob"
	"motcua/node/web/site"
)

// maxPrinted bounds the results of one PDF, in bytes.
const maxPrinted = 32 << 20

// print sends the valid results of the ticked dossiers as one PDF, in the order of the list. Where some cannot be
// printed it first says which, and offers the rest.
func (h *manyPages) print(c *site.Request, a directory.Account, t ticked) error {
	all, refused := pdf.NewBinder(), url.Values{}
	for _, r := range t.rows {
		if why := h.leftOut(c.R.Context(), c, a, r.Chain); why != "" {
			refused.Set(r.Chain.String(), why)
			continue
		}
		why, err := h.bindResults(c, a, r.Chain, all)
		if err != nil {
			return err
		}
		if why != "" {
			refused.Set(r.Chain.String(), c.Lang.T(why))
		}
	}
	good := len(t.rows) - len(refused)
	if len(refused) == 0 || good > 0 && c.HasParam("rest") {
		return site.SendPDF(c, string(c.Here)+"-"+string(c.Date())+".pdf", all.Bytes())
	}
	roster, err := h.team.Roster()
	if err != nil {
		return err
	}
	out := h.page(c, t, roster, refused)
	if out.Text = c.Lang.T("work.print_outcome", good, len(t.rows)); good > 0 {
		out.Rest.URL, out.Rest.Label = out.Action+"?rest", c.Lang.N("work.print_rest", good)
	}
	return c.Show(out)
}

// bindResults adds all pages of a dossier's results. Or it adds none, and returns the key of the reason.
func (h *manyPages) bindResults(
	c *site.Request, a directory.Account, chain digest.Digest, all *pdf.Binder,
) (why string, err error) {
	v, err := h.desk.Dossier(c.R.Context(), a, chain)
	if err != nil {
		return "", err
	}
	unbound := func(f overview.File) bool {
		return f.Amended.IsZero() && (f.MediaType != blob.PDF || !f.Here || f.Lost)
	}
	if slices.ContainsFunc(v.Results, unbound) {
		return "work.no_print", nil
	}
	b, err := h.slots.Results(c, a, v)
	switch _, refused := errors.AsType[*site.Refusal](err); {
	case refused:
		return "work.no_print", nil
	case err != nil || b == nil:
		return "work.no_result", err
	case all.Size()+len(b) > maxPrinted:
		return "work.no_room", nil
	}
	f, err := pdf.Open(b)
	if err != nil {
		return "", err
	}
	pages, err := f.Pages()
	for i := 0; err == nil && i < len(pages); i++ {
		err = all.CopyPage(f, pages[i], 0)
	}
	return "", err
}
