package web

import (
	"net/url"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/node/page"
	"motcua/node/people"
)

// delegatePages let staff lend a role and take it back.
type delegatePages struct {
	lookup  *lookup
	members *members
	staff   *people.Staff
}

func (h *delegatePages) delegate(c *call, a directory.Account) error {
	return h.askDelegate(c, a, url.Values{}, nil)
}

// askDelegate asks for a delegation of somebody's role: one's own, or another's for the admin.
func (h *delegatePages) askDelegate(c *call, from directory.Account, v url.Values, faults []page.Problem) error {
	others, err := h.staff.Colleagues(from)
	if err != nil {
		return err
	}
	var who, what []page.Option
	for _, x := range others {
		who = append(who, page.Option{Value: string(x.ID), Label: x.Name, Chosen: string(x.ID) == v.Get("to")})
	}
	grants := h.staff.Delegable(c.signed.Account, from)
	for i, g := range grants {
		what = append(what, page.Option{
			Value: strconv.Itoa(i), Label: h.lookup.grant(c, g), Chosen: strconv.Itoa(i) == v.Get("grant"),
		})
	}
	p := page.Ask{
		Heading: c.l.T("delegation.title"), Text: c.l.T("delegation.text"), Button: c.l.T("delegation.do"),
		Back:   c.base() + c.account(),
		Fields: page.DelegationFields(c.l, v, who, what, h.lookup.fieldOptions(c, grants, v.Get("field"))),
	}
	if from.ID != c.signed.Account {
		p.Heading, p.Back = c.l.T("delegation.for", from.Name), memberURL(c, from.ID)
	}
	return c.askForm(p, faults)
}

// typedDelegation reads a delegation of somebody's role.
func (h *delegatePages) typedDelegation(
	c *call, from directory.Account, v url.Values,
) (d directory.Delegation, faults []page.Problem) {
	d = directory.Delegation{From: from.ID, To: directory.AccountID(v.Get("to")), Decision: typed(v, "reason")}
	grants := h.staff.Delegable(c.signed.Account, from)
	i, err := strconv.Atoi(v.Get("grant"))
	if d.To == "" || d.To == d.From {
		faults = append(faults, page.Problem{Field: "to", Text: c.l.T("fault.who")})
	}
	if err != nil || i < 0 || i >= len(grants) {
		faults = append(faults, page.Problem{Field: "grant", Text: c.l.T("fault.what")})
	} else {
		d.Grant = grants[i]
	}
	if f := v.Get("field"); f != "" {
		d.Grant.Fields = []string{f}
	}
	var bad []page.Problem
	d.Grant.Valid, bad = typedPeriod(c.l, v, true)
	return d, slices.Concat(faults, bad, reasonFaults(c.l, d.Decision))
}

func (h *delegatePages) delegateDo(c *call, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	d, faults := h.typedDelegation(c, a, v)
	if len(faults) == 0 {
		err := h.members.onlyOnce(c, a, v, func() error { return h.staff.Delegate(c.r.Context(), a, d) })
		if err == nil {
			return c.seeDone("/desk/account", "delegated")
		}
		if faults, err = changeFault(c.l, "to", err); err != nil {
			return err
		}
	}
	return h.askDelegate(c, a, v, faults)
}

// endedDelegation is the one of the address, of one's own or, for the admin, of somebody's.
func (h *delegatePages) endedDelegation(
	c *call, a directory.Account,
) (from directory.Account, d directory.Delegation, err error) {
	from = a
	if c.r.PathValue("id") != "" {
		if from, err = h.members.about(c, a); err != nil {
			return from, d, err
		}
	}
	for _, d := range from.Given {
		if d.ID == c.r.PathValue("delegation") {
			return from, d, nil
		}
	}
	return from, d, errNotFound
}

func (h *delegatePages) endDelegation(c *call, a directory.Account) error {
	return h.askEnd(c, a, "", nil)
}

func (h *delegatePages) askEnd(c *call, a directory.Account, reason string, faults []page.Problem) error {
	from, d, err := h.endedDelegation(c, a)
	if err != nil {
		return err
	}
	return c.askForm(page.Ask{
		Heading: c.l.T("delegation.ending"), Text: c.l.T("delegation.endtext", h.staff.NameOf(d.To)),
		Button: c.l.T("delegation.end_do"), Danger: true,
		Back: ownerURL(c, a, from), Fields: []page.Field{page.DecisionField(c.l, "delegation.why", reason)},
	}, faults)
}

// ownerURL is the page of whose delegations are shown.
func ownerURL(c *call, a, from directory.Account) string {
	if c.r.PathValue("id") == "" {
		return c.base() + "/desk/account"
	}
	return memberURL(c, from.ID)
}

func (h *delegatePages) endDelegationDo(c *call, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	reason := typed(v, "reason")
	if faults := reasonFaults(c.l, reason); faults != nil {
		return h.askEnd(c, a, reason, faults)
	}
	from, d, err := h.endedDelegation(c, a)
	if err != nil {
		return err
	}
	if err = h.staff.EndDelegation(c.r.Context(), a, from.ID, d.ID, reason); err != nil {
		faults, err := changeFault(c.l, "reason", err)
		if err != nil {
			return err
		}
		return h.askEnd(c, a, reason, faults)
	}
	return c.seeDone(strings.TrimPrefix(ownerURL(c, a, from), c.base()), "undelegated")
}
