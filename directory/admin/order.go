package admin

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/command"
)

// Order is what POST /proposals takes: a change of the catalogue, of offices, or of the calendar.
// A person with both roles may change catalogue and calendar at once.
type Order struct {
	// Once is chosen by the sender. The same order with the same Once is the same proposal.
	Once        string                 `json:"once,omitempty"`
	Terms       directory.Terms        `json:"terms"`
	Fields      []directory.Field      `json:"fields,omitempty"`
	Procedures  []directory.Procedure  `json:"procedures,omitempty"`
	Annexes     []directory.Annex      `json:"annexes,omitempty"`
	Withdrawals []directory.Withdrawal `json:"withdrawals,omitempty"`
	Offices     *command.ChangeOffices `json:"offices,omitempty"`
	Reform      *command.Reform        `json:"reform,omitempty"`
	Calendar    *directory.Calendar    `json:"calendar,omitempty"`
	// Edits limit some of the annexes to their edited lines. Until all servers understand that, they count whole.
	Edits []directory.AnnexEdit `json:"edits,omitempty"`
	// Draft tells the second person what the author has seen and decided, in a form that only nodes read. It is never
	// published. Until all servers understand it, it is left out.
	Draft []byte `json:"draft,omitempty"`
}

// Case is what GET /proposal answers: a proposal, and what of it is not in force yet.
type Case struct {
	directory.Proposal
	Order Order `json:"order"`
	// Operation is set instead of the order while an operator's proposal waits.
	Operation *Operation `json:"operation,omitempty"`
}

// Operation is what a second operator approves. It holds no secret.
type Operation struct {
	// Action is token, account, grant, delegate, enable, reset or edit.
	Action string `json:"action"`
	// Subject is the code of the office, or the login and name of the account.
	Subject string `json:"subject"`
	// Identity is the number with which the national identity will open the account, if the change names one.
	Identity string `json:"identity,omitempty"`
	// Grants are the roles that are given, or else those of the account.
	Grants []directory.Grant `json:"grants,omitempty"`
}

// Decision is what POST /proposal/approve and /proposal/return take.
type Decision struct {
	ID     string `json:"id"`
	Reason string `json:"reason,omitempty"`
}

// MachineRequest is what POST /machines and /machines/revoke take.
type MachineRequest struct {
	Key   digest.Digest `json:"key"`
	Who   string        `json:"who,omitempty"`
	Label string        `json:"label,omitempty"`
}

// Machines is what GET /machines answers.
type Machines struct {
	Machines []directory.Machine `json:"machines"`
	Servers  string              `json:"servers"`
}

// Empty tells whether the order changes nothing.
func (o Order) Empty() bool {
	return len(o.Fields)+len(o.Procedures)+len(o.Annexes)+len(o.Withdrawals) == 0 &&
		o.Offices == nil && o.Reform == nil && o.Calendar == nil
}

// Rows are the rows that the order adds to the catalogue.
func (o Order) Rows() *command.Publish {
	return &command.Publish{
		Fields: o.Fields, Procedures: o.Procedures, Annexes: o.Annexes, Edits: o.Edits, Draft: o.Draft,
	}
}

// Commands cuts the order into the parts of the proposal of an id.
func (o Order) Commands(id string) (out []command.Command, _ error) {
	part := func(of string, i, n int) command.Part {
		d := digest.Of([]byte(id + "/" + of))
		return command.Part{ID: command.RequestID(d[:16]), Part: uint32(i), Parts: uint32(n), Terms: o.Terms}
	}
	parts, err := o.Rows().Split()
	if err != nil {
		return nil, err
	}
	for i, p := range parts {
		p.Publication = new(part("", i+1, len(parts)))
		out = append(out, p)
	}
	for some := range slices.Chunk(o.Withdrawals, command.MaxWithdrawals/5) { // with the longest notes they fit
		out = append(out, &command.Withdraw{Withdrawals: some, Publication: part(some[0].Code, 1, 1)})
	}
	if o.Offices != nil {
		c := *o.Offices
		c.On, c.Decision = o.Terms.From, o.Terms.Decision
		out = append(out, &c)
	}
	if o.Reform != nil {
		c := *o.Reform
		if c.Decision = o.Terms.Decision; len(out) > 0 {
			return nil, errors.New("a reform is proposed by itself")
		}
		out = append(out, &c)
	}
	if o.Calendar != nil {
		c := *o.Calendar
		c.Decision = o.Terms.Decision
		// It comes first, so that nothing is published if it is outdated, or if the second person lacks its role.
		out = append([]command.Command{&command.PublishCalendar{Calendar: c}}, out...)
	}
	if len(out) == 0 || len(out) > 1 && (o.Offices != nil || o.Reform != nil) {
		return nil, errors.New("change exactly one of these: catalogue, offices, calendar")
	}
	return out, nil
}

// CaseOf joins the stored parts of a proposal again.
func CaseOf(p directory.Proposal, parts []command.Inner) (Case, error) {
	o := Order{Terms: p.Terms}
	for _, part := range parts {
		c, err := part.Open()
		if err != nil {
			return Case{}, err
		}
		switch c := c.(type) {
		case *command.Publish:
			o.Fields, o.Annexes = append(o.Fields, c.Fields...), append(o.Annexes, c.Annexes...)
			o.Procedures = append(o.Procedures, c.Procedures...)
			o.Edits = append(o.Edits, c.Edits...)
			o.Draft = append(o.Draft, c.Draft...)
		case *command.Withdraw:
			o.Withdrawals = append(o.Withdrawals, c.Withdrawals...)
		case *command.ChangeOffices:
			o.Offices = c
		case *command.Reform:
			o.Reform = c
		case *command.PublishCalendar:
			o.Calendar = &c.Calendar
		}
	}
	return Case{Proposal: p, Order: o}, nil
}

// Until is the last day for approving the order, "" for any. Nothing of the catalogue holds before it is published,
// and a reform that was proposed for the future must not slip into the past.
func (o Order) Until(today directory.Date) directory.Date {
	if (o.Offices != nil || o.Reform != nil) && o.Terms.From > today {
		return o.Terms.From.AddDays(-1)
	}
	var days []directory.Date
	for _, p := range o.Procedures {
		days = append(days, max(p.Valid.From, today.AddDays(-1)))
	}
	for _, w := range o.Withdrawals {
		days = append(days, w.From)
	}
	for _, a := range o.Annexes {
		if a.From != "" {
			days = append(days, a.From)
		}
	}
	if len(days) == 0 {
		return ""
	}
	return slices.Min(days)
}

// Title names the first things that the order changes, by their codes and official names.
func (o Order) Title() string {
	var names []string
	for _, p := range o.Procedures {
		names = append(names, fmt.Sprintf("%s %.80s", p.Code, p.Name.VI))
	}
	for _, w := range o.Withdrawals {
		names = append(names, "− "+w.Code)
	}
	for _, a := range o.Annexes {
		names = append(names, a.Name)
	}
	if o.Offices != nil {
		for _, c := range o.Offices.Offices {
			names = append(names, strings.TrimSpace(fmt.Sprintf("%s %.80s", c.Office, c.Name.VI)))
		}
		for _, c := range o.Offices.Levels {
			names = append(names, string(c.Level.ID))
		}
	}
	if o.Reform != nil {
		for _, p := range o.Reform.Plans {
			names = append(names, p.On.Time().Format("02/01/2006"))
		}
		names = append(names, fmt.Sprintf("%.120s", o.Terms.Decision))
	}
	if o.Calendar != nil {
		names = append(names, fmt.Sprintf("v%d", o.Calendar.Version))
	}
	const shown = 3
	if len(names) > shown {
		names = append(names[:shown], fmt.Sprintf("… (%d)", len(names)))
	}
	return strings.Join(names, "; ")
}
