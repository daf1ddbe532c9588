package account

import (
	"slices"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// Roles are given by field and step. What follows answers who may do which piece of work here today, by a grant of
// one's own or for somebody else; the law of the dossier (package dossier) then says whether it may be done at all.

// Rights knows what each member of staff may see and do.
type Rights struct {
	*env.Env
}

// IsAdmin tells whether an account is an admin of this office today, of its own: that role is not delegated.
func (rt *Rights) IsAdmin(a directory.Account) bool {
	return a.HasOwn(rt.Code, directory.Admin, rt.Today())
}

// RequireAdmin refuses an account that is no admin of this office today.
func (rt *Rights) RequireAdmin(op string, a directory.Account) error {
	if !rt.IsAdmin(a) {
		return directory.Errorf(op, directory.Denied, "only an admin of office %s may", rt.Code)
	}
	return nil
}

// Leads tells whether somebody leads this office or administers it.
func (rt *Rights) Leads(a directory.Account) bool {
	roles := rt.Roles(a)
	return slices.Contains(roles, directory.Signatory) || slices.Contains(roles, directory.Admin)
}

// workRoles are the roles that work on dossiers.
func workRoles() []directory.Role {
	return []directory.Role{directory.DeskOfficer, directory.Specialist, directory.Signatory}
}

// ActOn is who does something now, with the roles that he has for a piece of work: for one of several where it can be
// seen as either.
func (rt *Rights) ActOn(a directory.Account, ws ...directory.Work) dossier.Act {
	out := rt.Act(a)
	out.Roles = nil
	if days, err := rt.Days(); err == nil {
		out.Working = days.Working
	}
	for _, r := range append(workRoles(), directory.Admin) {
		for _, w := range ws {
			by, ok := a.May(rt.Code, r, w, rt.Today())
			switch {
			case ok && by.Delegation == nil:
				out.Roles = append(out.Roles, r)
			case ok && rt.trusted(by.Delegation):
				out.Acting = append(out.Acting, dossier.Acting{Role: r, For: rt.principal(*by.Delegation)})
			}
		}
	}
	if len(ws) > 0 {
		addDeskDuty(rt, &out, a, ws[0])
	}
	return out
}

// trusted tells whether who delegated is still trusted, as far as this node knows: the directory ends a delegation
// with its maker's account, and both come to know here together, but for a copy that is looked up alone.
func (rt *Rights) trusted(d *directory.Delegation) bool {
	a, err := rt.accountHere(d.From)
	return err != nil || !a.Disabled && !rt.Barred(a)
}

func (rt *Rights) principal(d directory.Delegation) dossier.Principal {
	p := dossier.Principal{Account: d.From, Name: string(d.From), Delegation: d.ID, Decision: d.Decision}
	if a, err := rt.accountHere(d.From); err == nil && a.Name != "" {
		p.Name = a.Name
	}
	return p
}

// accountHere is this node's copy of an account.
func (rt *Rights) accountHere(id directory.AccountID) (a directory.Account, err error) {
	err = rt.Store.View(func(t *store.Tx) (err error) { a, _, err = t.Accounts().ByID(id); return err })
	return a, err
}

// may tells whether an account has one of some roles for a piece of work.
func (rt *Rights) may(a directory.Account, roles []directory.Role, w directory.Work) bool {
	return slices.ContainsFunc(roles, func(r directory.Role) bool {
		by, ok := a.May(rt.Code, r, w, rt.Today())
		return ok && (by.Delegation == nil || rt.trusted(by.Delegation))
	})
}

// Sees tells whether an account may look at the dossiers of a procedure: whoever has work in its field, whichever
// step.
func (rt *Rights) Sees(a directory.Account, p directory.Procedure) bool {
	if a.Disabled {
		return false
	}
	in := func(g directory.Grant) bool {
		return g.Office == rt.Code && g.Role != directory.Admin && g.Valid.Contains(rt.Today()) &&
			(len(g.Fields) == 0 || slices.Contains(g.Fields, p.Field))
	}
	return slices.ContainsFunc(a.Grants, in) ||
		slices.ContainsFunc(a.Acting, func(d directory.Delegation) bool { return in(d.Grant) })
}

// RequireSight refuses whoever has no work in the field of a procedure. It names the field: who works here may know
// what there is.
func (rt *Rights) RequireSight(op string, a directory.Account, procedure string, version uint32) error {
	if err := rt.RequireStaff(op, a); err != nil {
		return err
	}
	p, _ := rt.Catalogue.Procedure(procedure, version)
	if rt.Sees(a, p) {
		return nil
	}
	return &NotMine{Field: p.Field, Op: op}
}

// NotMine is why somebody does not see a dossier of this office: it is in a field of work that is not his. Its code is
// Denied.
type NotMine struct{ Field, Op string }

func (e *NotMine) Error() string { return e.Op + ": no role in the field of work " + e.Field }

// Unwrap makes it a denial.
func (e *NotMine) Unwrap() error {
	return directory.Errorf(e.Op, directory.Denied, "no role in this field of work")
}

// rowWork is what a row of the desk's lists asks for now, and of whom; none where nothing is asked.
func (rt *Rights) rowWork(r store.Row, p directory.Procedure) (k action.Kind, ws []directory.Work) {
	i := slices.IndexFunc(p.Route, func(s directory.Step) bool { return s.ID == r.Step })
	switch ledger.Bucket(r.Bucket) {
	case ledger.BucketNew:
		return action.Accepted, []directory.Work{Accepting(p)}
	case ledger.BucketArrived:
		return action.Received, Receiving(p, r.Step)
	case ledger.BucketWork, ledger.BucketReturn:
	default:
		return 0, nil
	}
	switch {
	case i < 0:
		return action.Reported, []directory.Work{{Field: p.Field, Procedure: p.Code, Kind: directory.StepCheck}}
	case r.SentBack():
		return action.StepDone, []directory.Work{asking(p, p.Route[max(i-1, 0)])}
	case p.Route[i].Kind == directory.StepReturn:
		return action.Returned, []directory.Work{workOn(p, p.Route[i])}
	case r.Kind == store.RowRoot && r.Elsewhere: // the desk hands over what it received for another office
		return action.Requested, []directory.Work{asking(p, p.Route[i]), Accepting(p)}
	case r.Kind == store.RowRoot && p.Route[i].Elsewhere(), r.Elsewhere:
		return action.Requested, []directory.Work{asking(p, p.Route[i]), workOn(p, p.Route[i])}
	case dossier.IsDeskCheck(p.Route[i]):
		return action.StepDone, []directory.Work{workOn(p, p.Route[i]), Accepting(p)}
	case p.Route[i].Kind == directory.StepDecide:
		return action.Decided, []directory.Work{workOn(p, p.Route[i])}
	}
	return action.StepDone, []directory.Work{workOn(p, p.Route[i])}
}

// NextAct is the act that a row asks for, 0 for none.
func (rt *Rights) NextAct(r store.Row) action.Kind {
	p, _ := rt.Catalogue.Procedure(r.Procedure, r.ProcVersion)
	k, _ := rt.rowWork(r, p)
	return k
}

// WorksOn tells whether a row asks for something that the account may do; one that asks for nothing is shown to
// whoever sees it.
func (rt *Rights) WorksOn(a directory.Account, r store.Row) bool {
	p, ok := rt.Catalogue.Procedure(r.Procedure, r.ProcVersion)
	if !ok || !rt.Sees(a, p) {
		return !ok && rt.Sees(a, p) // a procedure that is not known here is for whoever may do all
	}
	k, ws := rt.rowWork(r, p)
	return k == 0 || slices.ContainsFunc(ws, func(w directory.Work) bool { return rt.may(a, action.Of(k).Roles, w) })
}

// SeesRow tells whether an account may look at the dossier of a row.
func (rt *Rights) SeesRow(a directory.Account, r store.Row) bool {
	p, _ := rt.Catalogue.Procedure(r.Procedure, r.ProcVersion)
	return rt.Sees(a, p)
}

// Unlimited tells whether an account has every role that works on dossiers for all work here: its lists are the
// office's own.
func (rt *Rights) Unlimited(a directory.Account) bool {
	for _, r := range workRoles() {
		if !slices.ContainsFunc(a.Grants, func(g directory.Grant) bool {
			return g.Office == rt.Code && g.Role == r && len(g.Fields)+len(g.Steps) == 0 && g.Valid.Contains(rt.Today())
		}) {
			return false
		}
	}
	return !a.Disabled
}
