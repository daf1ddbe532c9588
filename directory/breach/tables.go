package breach

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"time"

	"motcua/directory"
	"motcua/directory/state"
)

// What the directory cannot know.
const (
	noLooks = "The directory has no access log, and no form or document. It names only who has an account: " +
		"the nodes know the persons of the other dossiers, and what was accessed."
	noCopies = "The directory knows where a dossier is today. It does not know which copies a machine holds as a " +
		"portal or from an earlier consultation, nor its drafts, complaints, books and list of residents. " +
		"A restored backup of the machine does, and the other offices know what they have sent it."
	noCache = "The directory does not list the accounts that a node has cached. Its servers' logs have a line " +
		"\"sign_in\" or \"read_account\" for each, with the office's code."
	noFields   = "The directory does not know a dossier's field of work, so it counts all dossiers of these offices."
	noProvince = "The account has had a role of the province. What it has read at the directory is only in the " +
		"servers' logs; province IT can read every account."
	// Destroyed holds for every source.
	Destroyed = "Dossiers that were destroyed and accounts that were closed since have left no name."
)

// FromTables makes the report of the directory about a machine, or about an account that the caller has looked up.
func FromTables(r state.Reader, q Query, a directory.Account, source Source) (Report, error) {
	x := tables{r: r, Query: q, Sources: []Source{source}}
	x.CannotKnow(noLooks)
	var err error
	switch {
	case q.Key != "":
		err = errors.New("a program's key is known to its office's node alone: ask there, or in its restored backup")
	case q.Machine != "":
		err = x.machine()
	case a.Kind == directory.Staff:
		err = x.staff(a)
	default:
		err = x.citizen(a)
	}
	x.CannotKnow(Destroyed)
	return x.Done(), err
}

// OfAccount are the Subject and About of a report about an account.
func OfAccount(a directory.Account) (subject, about string) {
	if a.Login == "" {
		return "account " + string(a.ID), "an account of which this machine has no copy"
	}
	return "account " + string(a.ID), fmt.Sprintf("%s (%s, %s)", a.Name, a.Login, a.Kind)
}

type tables struct {
	Builder
	r state.Reader
}

func (x *tables) machine() error {
	code := x.Query.Machine
	chart, errOffices := state.ChartOf(x.r)
	office, known := chart.Offices[code]
	if errOffices != nil || !known {
		return cmp.Or(errOffices, fmt.Errorf("no office has the code %s", code))
	}
	x.Subject, x.About = "machine "+string(code), office.NameOn(x.Query.To).VI
	x.CannotKnow(noCopies, noCache)
	staff, err := state.StaffOf(x.r, code)
	for _, a := range staff {
		x.AddAccount(a, Item{Kind: Account, Code: a.Login, Why: "staff of the office"})
	}
	why := map[directory.OfficeCode]string{code: "the office answers for it"}
	for _, act := range office.Acts {
		for _, former := range act.Others {
			if act.Kind == directory.ActAbsorb {
				why[former] = "of an office that it has taken over"
			}
		}
	}
	nodes, errNodes := state.Nodes(x.r)
	for _, n := range nodes {
		x.Elsewhere = append(x.Elsewhere, n.Office)
	}
	return errors.Join(err, errNodes, x.addTracks(why))
}

// addTracks adds the dossiers that some offices answer for or work on.
func (x *tables) addTracks(why map[directory.OfficeCode]string) error {
	return state.EachTrack(x.r, func(tr directory.Track) error {
		switch {
		case !describesDossier(tr):
		case why[tr.Root] != "":
			return x.addTrack(tr, why[tr.Root])
		case why[tr.Holder] != "":
			return x.addTrack(tr, "the office works on it")
		}
		return nil
	})
}

// describesDossier is false for the four kinds of track that an office leaves for the day of a restore.
func describesDossier(tr directory.Track) bool {
	if revocations, _ := tr.Revocations(); revocations > 0 || tr.IsReservation() {
		return false
	}
	return tr.Code != directory.BookmarkCode(tr.Root) && tr.Code != directory.LeaseCode(tr.Holder)
}

// dayOfCode finds the day of acceptance in a dossier code.
var dayOfCode = regexp.MustCompile(`^[A-Z0-9.]+-([0-9]{6})-[0-9]{4,}$`)

func (x *tables) addTrack(tr directory.Track, why string) error {
	// What was filed online was there before its acceptance, for a time that the directory does not know.
	if m := dayOfCode.FindStringSubmatch(tr.Code); m != nil && tr.Applicant == "" {
		if day, err := time.ParseInLocation("060102", m[1], directory.Zone); err == nil &&
			directory.DateOf(day) > x.Query.To {
			return nil
		}
	}
	item := Item{Kind: Dossier, Code: tr.Code, Why: why}
	a, ok, err := state.Person(x.r, tr.Applicant)
	if ok && !a.Erased() {
		x.AddAccount(a, item)
	} else {
		x.Unnamed = append(x.Unnamed, item)
	}
	return err
}

func (x *tables) staff(a directory.Account) error {
	x.Subject, x.About = OfAccount(a)
	x.CannotKnow(noFields)
	x.AddAccount(a, Item{Kind: Account, Code: a.Login, Why: "the account itself"})
	grants := slices.Clone(a.Grants)
	for _, d := range a.Acting {
		grants = append(grants, d.Grant)
	}
	history, err := state.HistoryOf(x.r, a)
	for _, c := range history {
		since := directory.DateOf(time.UnixMilli(c.At)) >= x.Query.From
		if c.Act == directory.ActUngranted && since || c.Act == directory.ActDelegated {
			grants = append(grants, c.Grants...)
		}
	}
	why := map[directory.OfficeCode]string{}
	for _, g := range grants {
		if g.OfProvince() {
			x.CannotKnow(noProvince)
		} else if x.Query.Overlaps(g.Valid) {
			why[g.Office], x.Elsewhere = "of an office where the account had a role", append(x.Elsewhere, g.Office)
		}
	}
	return errors.Join(err, x.addTracks(why))
}

func (x *tables) citizen(a directory.Account) error {
	x.Subject, x.About = OfAccount(a)
	x.AddAccount(a, Item{Kind: Account, Code: a.Login, Why: "the account itself"})
	err := x.addTracksOf(a.ID, "in the account")
	mandates, errMandates := state.Mandates(x.r, a.Identity)
	for _, m := range mandates {
		gives := a.Is(m.Giver.Account) || a.Proved() && m.Giver.Identity == a.Identity
		holds := a.Is(m.Agent.Account) || a.Proved() && m.Agent.Identity == a.Identity
		if gives {
			err = errors.Join(err, x.addParty(m.Agent, Item{Kind: Mandate, Why: "named in a mandate of the account"}))
		}
		if holds {
			err = errors.Join(err, x.addParty(m.Giver, Item{Kind: Mandate, Why: "has given the account a mandate"}))
		}
		if holds && x.Query.InForce(m) {
			err = errors.Join(err, x.addTracksOf(m.Giver.Account, "of the giver of a mandate"))
		}
	}
	return errors.Join(err, errMandates)
}

// InForce tells whether a mandate held on a day of the query.
func (q Query) InForce(m directory.Mandate) bool {
	return q.Overlaps(m.Valid) && (m.Ended.At == 0 || directory.DateOf(time.UnixMilli(m.Ended.At)) >= q.From)
}

func (x *tables) addParty(p directory.Party, item Item) error {
	a, ok, err := state.AccountByIdentity(x.r, p.Identity)
	if ok && (a.Proved() || a.Is(p.Account)) {
		x.AddAccount(a, item)
	} else {
		x.Add(p.Identity, Contact{Name: p.Name}, item)
	}
	return err
}

func (x *tables) addTracksOf(id directory.AccountID, why string) error {
	tracks, err := state.TracksOfPerson(x.r, id)
	for _, tr := range tracks {
		x.Elsewhere, err = append(x.Elsewhere, cmp.Or(tr.Root, tr.Holder)), errors.Join(err, x.addTrack(tr, why))
	}
	return err
}
