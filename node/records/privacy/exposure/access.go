package exposure

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/breach"
	"motcua/node/account/apikey"
	"motcua/node/base/sorting"
	"motcua/node/casework/customer"
	"motcua/node/casework/mandate"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// What a node cannot know.
const (
	inForms = "Persons who are only named inside a form, a document or the text read from its scan, " +
		"such as a child or a spouse, are not listed."
	onScreen = "A list on the screen is not in the access log. Names may have been read there."
	oldRoles = "This node knows the account's roles as they are today. If one was taken or narrowed since, " +
		"see motcua account history and ask again with --any-field."
	atDesk = "A desk officer can look up any account by its identity number, " +
		"and can have documents and a person's own data fetched from other offices. Those offices have the access logs."
	asAdmin = "An admin can give roles, make program keys and issue reset codes for citizens' accounts. " +
		"See motcua account history and motcua account list --resets."
	feedKey = "Events about a dossier that has not changed are sent again without a second entry in the access log."
	ownLogs = "Control of a machine bypasses its access log, so no access is shown. A backup lacks what came after it."
	asNode  = "A machine with a valid key can ask the directory for accounts, " +
		"and each other office for the dossiers of up to 300 persons an hour. Those offices have the access logs: " +
		"ask them with --machine."
	otherNode = "This node knows what it has exchanged with that machine, and the requests that came through it. " +
		"It cannot tell a citizen's access at that portal from an intruder's."
	ownLists   = "The account's own lists and drafts are not in the access log. Drafts at other offices are not listed."
	noMandates = "The directory has not answered, so the account's mandates may be missing."
)

func (x *inquiry) findAccess(ctx context.Context) error {
	switch q := x.Query; {
	case q.Key != "":
		return x.key()
	case q.Machine == x.o.Code:
		x.ownMachine()
		return nil
	case q.Machine != "":
		return x.otherMachine()
	}
	a, err := x.account()
	if err != nil {
		return err
	}
	x.Subject, x.About = breach.OfAccount(a)
	x.looked = func(l overview.Look) bool { return a.Is(directory.AccountID(l.Account)) }
	if a.Login != "" {
		x.AddAccount(a, breach.Item{Kind: breach.Account, Code: a.Login, Why: "the account itself"})
	}
	if a.Kind == directory.Staff {
		x.staff(a)
	} else {
		x.citizen(ctx, a)
	}
	return nil
}

// accountID has the two forms of an id: of an account that registered itself, and of one that was made for somebody.
var accountID = regexp.MustCompile(`^([0-9a-f]{32}|[a-z2-7]{16})$`)

// account finds the copy of an account. One without a copy may have looked through another office: its id will do.
func (x *inquiry) account() (a directory.Account, err error) {
	name := x.Query.Account
	err = x.o.Store.View(func(t *store.Tx) (err error) {
		if a, _, err = t.Accounts().ByLogin(directory.NormalLogin(name)); errors.Is(err, store.ErrNotFound) {
			a, _, err = t.Accounts().ByID(directory.AccountID(name))
		}
		return err
	})
	switch {
	case !errors.Is(err, store.ErrNotFound):
		return a, err
	case accountID.MatchString(name):
		return directory.Account{ID: directory.AccountID(name)}, nil
	}
	return a, fmt.Errorf("this node knows no account %q: give its id, which motcua account show prints", name)
}

func worksIn(grants []directory.Grant, field string) bool {
	return slices.ContainsFunc(grants, func(g directory.Grant) bool {
		return g.Role != directory.Admin && (len(g.Fields) == 0 || slices.Contains(g.Fields, field))
	})
}

// inFields lets the dossiers be seen in which this office has a part, and whose field one of some grants has.
func (x *inquiry) inFields(grants []directory.Grant, why string) {
	x.dossier = func(t *store.Tx, r store.Row, _ dossier.Submission) (string, error) {
		if p, _ := x.o.Catalogue.Procedure(r.Procedure, r.ProcVersion); !worksIn(grants, p.Field) {
			return "", nil
		}
		if err := x.o.Ledger.RequirePart(t, r); err != nil {
			return "", ledger.UnlessNotFound(err)
		}
		return why, nil
	}
}

func (x *inquiry) staff(a directory.Account) {
	grants, here := slices.Clone(a.Grants), x.o.Code
	for _, d := range a.Acting {
		grants = append(grants, d.Grant)
	}
	grants = slices.DeleteFunc(grants, func(g directory.Grant) bool {
		return g.OfProvince() || !x.Query.Overlaps(g.Valid)
	})
	for _, g := range grants {
		x.Elsewhere = append(x.Elsewhere, g.Office)
	}
	grants = slices.DeleteFunc(grants, func(g directory.Grant) bool { return g.Office != here })
	why := "in a field of the account's roles"
	if x.Query.AnyField || !a.Serves(here) { // of staff who have left, a node keeps no role
		why = "of this office; the account's roles of that time are not known here"
		for _, role := range []directory.Role{directory.DeskOfficer, directory.Signatory} {
			grants = append(grants, directory.Grant{Office: here, Role: role})
		}
	} else {
		x.CannotKnow(oldRoles)
	}
	x.inFields(grants, why)
	has := func(r directory.Role) bool {
		return slices.ContainsFunc(grants, func(g directory.Grant) bool { return g.Role == r })
	}
	if x.CannotKnow(onScreen); has(directory.DeskOfficer) {
		x.CannotKnow(atDesk)
	}
	if has(directory.Admin) {
		x.CannotKnow(asAdmin)
	}
	x.table = x.byGrants(a.ID, grants)
}

func when(is bool, why string) string {
	if is {
		return why
	}
	return ""
}

func (x *inquiry) key() error {
	k, err := x.o.Keys.Find(x.Query.Key)
	if err != nil {
		return fmt.Errorf("key: %w; the desk's page of program keys shows how each key begins", err)
	}
	a := x.o.Keys.Actor(k)
	x.Subject, x.About = "key "+k.ID, fmt.Sprintf("%s (personal data: %s)", k.Name, k.Personal)
	valid := directory.Period{From: directory.DateOf(time.UnixMilli(k.Made.At)), To: k.Until}
	if k.Revoked != nil {
		valid.To = min(valid.To, directory.DateOf(time.UnixMilli(k.Revoked.At)))
	}
	switch {
	case !k.Sees(apikey.PersonalName):
		x.About += ", which sees no person"
		x.inFields(nil, "")
		return nil
	case !x.Query.Overlaps(valid):
		x.About += ", which was not in force in the period"
		a.Grants = nil
	}
	x.inFields(a.Grants, "in a field of the key")
	x.table = x.byGrants(a.ID, a.Grants)
	x.lastDay = min(x.lastDay, valid.To)
	x.looked = func(l overview.Look) bool { return l.Account == string(a.ID) }
	x.CannotKnow(feedKey)
	return nil
}

func (x *inquiry) citizen(ctx context.Context, a directory.Account) {
	list := x.o.Mandates.Of(ctx, a)
	held := slices.DeleteFunc(slices.Clone(list.All), func(m directory.Mandate) bool {
		return !mandate.Is(a, m.Agent) || !x.Query.InForce(m)
	})
	if x.CannotKnow(ownLists); list.Stale || a.Login == "" {
		x.CannotKnow(noMandates)
	}
	x.dossier = func(_ *store.Tx, r store.Row, s dossier.Submission) (why string, _ error) {
		p, _ := x.o.Catalogue.Procedure(r.Procedure, r.ProcVersion)
		covers := func(m directory.Mandate) bool {
			return string(m.Giver.Account) == r.Account && (m.Papers || m.Covers(p))
		}
		switch {
		case a.Is(directory.AccountID(r.Account)):
			why = "in the account"
		case slices.ContainsFunc(held, covers):
			why = "under a mandate"
		case a.Proved() && s.Applicant.Identity == a.Identity && customer.SameName(s.Applicant.Name, a.Name):
			why = "of the account's proved number"
		}
		if why != "" {
			x.Elsewhere = append(x.Elsewhere, directory.OfficeCode(r.Root))
		}
		return why, nil
	}
	x.owner = a
	x.table = func(lifecycle.Search) reason {
		return func(r lifecycle.Readers) string { return when(r.Account != "" && a.Is(r.Account), "in the account") }
	}
	for _, m := range list.All {
		for _, p := range []directory.Party{m.Giver, m.Agent} {
			x.Add(p.Identity, breach.Contact{Name: p.Name}, breach.Item{Kind: breach.Mandate, Why: "named in a mandate"})
		}
	}
}

func (x *inquiry) nameMachine() {
	code := string(x.Query.Machine)
	x.Subject, x.About = "machine "+code, x.o.Ref(code, x.Query.To).Name.VI
}

// ownMachine lets all be seen that this node holds.
func (x *inquiry) ownMachine() {
	x.nameMachine()
	x.CannotKnow(ownLogs, asNode)
	x.dossier = func(t *store.Tx, r store.Row, s dossier.Submission) (string, error) {
		switch err := x.o.Ledger.RequirePart(t, r); {
		case errors.Is(err, store.ErrNotFound):
			return "held as its portal", nil
		case !x.o.Ledger.AnswersFor(r):
			return "held as a consulted or deciding office", err
		case s.Office != r.Root:
			return "held as a successor", err
		default:
			return "the office answers for it", err
		}
	}
	x.table = func(s lifecycle.Search) reason {
		why := wordingOf(s.Kind).machine
		return func(lifecycle.Readers) string { return why }
	}
}

// otherMachine lets be seen what this node has exchanged with another.
func (x *inquiry) otherMachine() error {
	other := string(x.Query.Machine)
	if _, known := x.o.Directory.Office(x.Query.Machine); !known {
		return fmt.Errorf("no office has the code %s", other)
	}
	x.nameMachine()
	x.CannotKnow(otherNode)
	x.Elsewhere = append(x.Elsewhere, x.Query.Machine)
	// The looks of its own staff are their work, and have come with a report.
	x.looked = func(l overview.Look) bool {
		asked := []string{ledger.LookRights, ledger.LookOffer, ledger.LookReuse, ledger.LookApplicant}
		return (l.Office == other || l.SignedIn == other) && slices.Contains(asked, l.Purpose)
	}
	x.dossier = func(t *store.Tx, r store.Row, s dossier.Submission) (string, error) {
		d, err := x.o.Ledger.ReadInvolvement(t, r.Chain)
		var as []string
		for role, is := range map[string]bool{
			"its portal": s.Portal == other, "the office that answers for it": r.Root == other,
			"the desk that returns the result": dossier.DeliveryOf(d.Root).Desk == other,
			"an office that worked on it":      r.Root != other && workedOn(d.Tree, other),
		} {
			if is {
				as = append(as, role)
			}
		}
		sorting.Sort(as)
		return when(as != nil, "held as "+strings.Join(as, " and ")), err
	}
	x.table = func(lifecycle.Search) reason {
		return func(r lifecycle.Readers) string {
			return when(slices.Contains(r.Offices, other), "it went through that office")
		}
	}
	return nil
}

// workedOn tells whether an office has written, or was sent, an event or a message of a dossier.
func workedOn(d ledger.Tree, office string) bool {
	has := func(chain []dossier.Signed) bool {
		return slices.ContainsFunc(chain, func(e dossier.Signed) bool {
			return e.Event.Office == office || dossier.SentTo(e.Event) == office
		})
	}
	for _, m := range d.Root.Messages {
		if m.Office == office {
			return true
		}
	}
	for _, kid := range d.Kids {
		if has(kid) {
			return true
		}
	}
	return has(d.Chain)
}
