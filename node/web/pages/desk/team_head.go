package desk

import (
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/casework/query"
	"motcua/node/casework/team"
	"motcua/node/store/ledger"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

const headsPath = "/desk/heads"

// heads lists the heads of division, and asks for one. A post replaces that person's fields.
func (h *teamPages) heads(c *site.Request, a directory.Account) error {
	return h.showHeads(c, a, c.R.URL.Query(), nil)
}

func (h *teamPages) showHeads(c *site.Request, a directory.Account, v url.Values, faults []ui.Problem) error {
	if !h.team.Rights.Leads(a) {
		return directory.Errorf("heads", directory.Denied, "only a signatory or admin of office %s may", c.Here)
	}
	roster, err := h.team.Roster()
	if err != nil {
		return err
	}

	list := ui.BoardSection{
		Text: c.Lang.T("heads.how"), Heads: ui.Heads(c.Lang, "heads.title", "search.field"),
	}
	for _, id := range sorting.Keys(roster.Divisions) {
		var names []string
		for _, field := range roster.Divisions[id] {
			names = append(names, c.Lookup.FieldName(c, field))
		}
		edit := url.Values{"officer": {string(id)}, "field": roster.Divisions[id]}
		who := ui.Cell{Text: h.team.Staff.NameOf(id), URL: c.Base() + headsPath + "?" + edit.Encode()}
		if roster.Member(id) == nil {
			who.Small = c.Lang.T("heads.gone")
		}
		list.Lines = append(list.Lines, ui.TableRow{Cells: []ui.Cell{who, {Text: strings.Join(names, "; ")}}})
	}

	// Any field is offered: consultations come in the fields of other offices.
	options := ui.Choose(c.Lookup.FieldOptions(c, nil, ""), v["field"]...)
	form := ui.BoardSection{Action: c.Base() + headsPath, Button: c.Lang.T("heads.save"), Fields: ui.Beside([]ui.Field{
		selectField("officer", c.Lang.T("heads.title"), v.Get("officer"), officerOptions(roster.Members)),
		{
			Name: "field", Label: c.Lang.T("search.field"), Hint: c.Lang.T("heads.end"), Kind: ui.TicksField,
			Options: options,
		},
	}, faults)}

	return c.Show(ui.Board{
		Form: site.NewForm(faults...), Heading: c.Lang.T("heads.title"),
		Sections: []ui.BoardSection{list, form},
	})
}

func (h *teamPages) setHead(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}

	var fields []string
	for _, o := range c.Lookup.FieldOptions(c, nil, "") {
		if slices.Contains(v["field"], o.Value) {
			fields = append(fields, o.Value)
		}
	}
	err = team.ErrMember
	if id := v.Get("officer"); id != "" && h.team.Rights.Leads(a) {
		err = h.team.SetHead(c.R.Context(), a, directory.AccountID(id), fields)
	}

	switch faults, err := refusalFault(c, "officer", err); {
	case err != nil:
		return err
	case faults != nil:
		return h.showHeads(c, a, v, faults)
	}
	return c.RedirectDone(headsPath, "heads")
}

// toAssign counts, for a head of division, what nobody holds in each field.
func (h *teamPages) toAssign(c *site.Request, a directory.Account) (out []ui.Count, _ error) {
	fields, err := h.team.Headed(a.ID)
	if len(fields) == 0 {
		return nil, err
	}

	var filters []query.Filter
	for _, field := range fields {
		name, narrow := c.Lookup.FieldName(c, field), "&holder=none&field="+url.QueryEscape(field)
		out = append(out,
			ui.Count{Label: c.Lang.T("heads.arrived", name), URL: officeList("requests").url(c) + narrow},
			ui.Count{Label: c.Lang.T("heads.to_assign", name), URL: officeList("unclaimed").url(c) + narrow})
		filters = append(filters,
			query.Filter{Bucket: ledger.BucketArrived, Holder: query.Nobody, Field: field},
			query.Filter{Bucket: ledger.BucketWork, Holder: query.Nobody, Field: field, Unclaimed: true})
	}

	counts, err := h.lists.Counts(a, filters...)
	for i, n := range counts {
		out[i].N = n
	}
	return out, err
}

// Division is the parameter that limits a page to the fields of which its reader is the head of division.
const Division = "division"

// InDivision limits the reader's roles, where the address has [Division].
func InDivision(c *site.Request, tm *team.Team, a directory.Account) directory.Account {
	if !c.HasParam(Division) {
		return a
	}

	if fields, _ := tm.Headed(a.ID); len(fields) > 0 {
		a.Grants = []directory.Grant{{Office: c.Here, Role: directory.Specialist, Fields: fields}}
		a.Acting = nil
	}
	return a
}
