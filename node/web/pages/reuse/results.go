package reuse

import (
	"cmp"
	"context"
	"slices"

	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/casework/query"
	"motcua/node/casework/reuse"
	"motcua/node/dossier"
	"motcua/node/dossier/documentkind"
	"motcua/node/store/env"
	"motcua/node/web/pages/portal"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// resultPages add to a citizen's wallet, and say where a result serves again.
type resultPages struct {
	whom   *WhomPages
	drafts func(context.Context, env.Citizen) ([]query.Draft, error)
}

func isResult(p reuse.Paper) bool { return p.Result || p.Certified() }

// fillWallet adds the certified copies, and the results of dossiers outside the account.
func (h *resultPages) fillWallet(c *site.Request, s portal.WalletSlot) error {
	if s.Who.ID.IsGuest() {
		return nil
	}
	if !s.Who.Proved() {
		s.Page.Advice = c.Link("/account/identity", "reuse.prove")
	}
	found := h.whom.findNow(c, s.Who)
	if found.Partial && s.Page.AsOf == "" && len(s.Page.Unreached) == 0 {
		s.Page.AsOf = c.Lang.T("reuse.partial")
	}
	for _, d := range found.Dossiers {
		i := slices.IndexFunc(s.Page.Results, func(r portal.Result) bool { return r.Code == d.Code })
		switch copies := copyLinks(c, d); {
		case i >= 0 && len(copies) > 0:
			s.Page.Results[i].Links, s.Page.Results[i].Note = copies, ""
		case d.Subject.Account == "" && s.Page.Pages.Before == "" && slices.ContainsFunc(d.Papers, isResult):
			s.Page.Results = append(s.Page.Results, h.outside(c, s.Who, d))
		}
	}
	return nil
}

// outside shows the result of a dossier outside the account. Only its certified copies are handed out.
func (h *resultPages) outside(c *site.Request, who env.Citizen, d reuse.Past) portal.Result {
	out := portal.Result{
		Code: d.Code, Title: present.WithSubject(h.whom.procedureName(c, d), d.Subject.Name, who),
		Office: c.Lookup.OfficeName(c, d.Office), Links: copyLinks(c, d),
		At: env.Millis(d.Papers[slices.IndexFunc(d.Papers, isResult)].At),
	}
	if len(out.Links) == 0 {
		out.Note = c.Lang.T("wallet.outside", d.Code)
	}
	out.Links = append(out.Links, c.Link("/results/"+d.Code+"/use", "wallet.use"))
	return out
}

// use lists the drafts and procedures that ask for the result of a dossier.
func (h *resultPages) use(c *site.Request, who env.Citizen) error {
	code, ok := dossier.NormalCode(c.R.PathValue("code"))
	if !ok {
		return site.ErrNotFound
	}
	found := h.whom.findNow(c, who)
	out := ui.Cards{Heading: c.Lang.T("use.title"), Lead: c.Lang.T("use.lead"), Back: c.Base() + "/results"}
	i := slices.IndexFunc(found.Dossiers, func(d reuse.Past) bool {
		return d.Code == code && slices.ContainsFunc(d.Papers, isResult)
	})
	if i < 0 {
		out.Lead = c.Lang.T("use.gone")
		if found.Partial {
			out.Lead = c.Lang.T("use.unreached")
		}
		return c.Show(out)
	}
	past := found.Dossiers[i]
	past.Papers = slices.DeleteFunc(slices.Clone(past.Papers), func(p reuse.Paper) bool { return !isResult(p) })
	drafts, err := h.draftsFor(c, who, past)
	if err != nil {
		return err
	}
	out.Heading += ": " + h.whom.procedureName(c, past)
	out.Sections = []ui.CardSection{
		{Title: c.Lang.T("use.drafts"), Cards: drafts},
		{Title: c.Lang.T("use.procedures"), Cards: h.askingFor(c, past), Empty: c.Lang.T("use.none")},
	}
	if past.Subject.Account != "" {
		out.Sections = append(out.Sections, ui.CardSection{Title: c.Lang.T("use.elsewhere"), Cards: proofCards(c, past)})
	}
	return c.Show(out)
}

func (h *resultPages) draftsFor(c *site.Request, who env.Citizen, past reuse.Past) (out []ui.Card, _ error) {
	drafts, err := h.drafts(c.R.Context(), who)
	for _, d := range drafts {
		offer := h.whom.drafts.Offer(who, d, reuse.Found{Dossiers: []reuse.Past{past}})
		if slices.ContainsFunc(offer, func(it reuse.Item) bool { return len(it.Fields) == 0 }) {
			out = append(out, ui.Card{Title: c.Short(d.Procedure), URL: c.Base() + "/drafts/" + d.ID + "/papers"})
		}
	}
	return out, err
}

// maxAsking bounds the procedures that are listed for one result.
const maxAsking = 12

// askingFor lists procedures that have a place for a dossier's papers, those with the shortest names first.
func (h *resultPages) askingFor(c *site.Request, past reuse.Past) (out []ui.Card) {
	book, fits := h.whom.Book(), map[string]bool{}
	var held []documentkind.Name
	for _, p := range past.Papers {
		held = append(held, book.Name(p.Title.VI))
	}
	takes := func(r directory.Requirement) bool {
		if _, judged := fits[r.Name.VI]; !judged {
			want := book.Name(r.Name.VI)
			fits[r.Name.VI] = !want.TooOld(env.Millis(past.Papers[0].At), c.Now()) &&
				slices.ContainsFunc(held, func(n documentkind.Name) bool { return want.Fit(n, true) != documentkind.None })
		}
		return fits[r.Name.VI]
	}
	for _, p := range c.Lookup.Procedures.Procedures(c.Date()) {
		if slices.ContainsFunc(p.Requirements, takes) {
			out = append(out, ui.Card{Title: c.Short(p), URL: c.Base() + "/procedures/" + p.Code})
		}
	}
	sorting.SortStableFunc(out, func(a, b ui.Card) int { return cmp.Compare(len(a.Title), len(b.Title)) })
	return out[:min(len(out), maxAsking)]
}

// proofCards hand out each result with the proof that an outsider can check.
func proofCards(c *site.Request, past reuse.Past) (out []ui.Card) {
	for _, p := range past.Papers {
		for _, f := range p.Files {
			if p.Certified() {
				continue
			}
			proof := c.Base() + "/dossiers/" + past.Code + "/files/" + f.Blob.String() + "/proof"
			out = append(out, ui.Card{
				Title: f.Name, Advice: c.Lang.T("use.proof"), Links: []ui.Link{{URL: proof, Label: c.Lang.T("result.proof")}},
			})
		}
	}
	return out
}
