package query

import (
	"math"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/account/apikey"
	"motcua/node/casework/team"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/status"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// Filter says which part of which list. The zero value lists all dossiers of the office, the last changed first.
type Filter struct {
	Bucket  ledger.Bucket
	Open    bool // all buckets together
	Overdue bool // what is late; with no Bucket, of all buckets
	News    bool // what has news, in progress or not
	Taken   bool // what other offices have handed over to this one, in progress or not
	// The next three select among all buckets, by the definitions of [ledger.Bucket].
	InProgress, ToDo bool
	DueOn            directory.Date // what has to be finished on that day, and is not late yet
	// Unclaimed narrows to what nobody holds, and was not proposed to the signatories either.
	Unclaimed bool
	// Personal leaves out of one's own work what nobody holds while it waits for somebody outside the office.
	Personal bool
	// Search looks through all dossiers, whatever list is named: see [Lists.List].
	Search string
	// All shows whatever the officer may look at, not only his or her own work. A Holder implies it.
	All bool

	Procedure string           // its code; a program's search ignores it
	Field     string           // of work
	Received  directory.Period // either end may be open
	// The next three select among work in progress.
	Step   string              // the Value of one of Choices.Steps
	Holder directory.AccountID // or Nobody
	DueBy  time.Time           // the office has to finish by then

	Order Order
	From  store.Cursor
	N     int  // at most MaxPage, 0 means 50
	Whole bool // MaxWhole lines instead of N, for a printer or a workbook
}

// Nobody is the Holder of the common queue.
const Nobody directory.AccountID = "none"

// inMemory tells whether a filter selects only rows that the store keeps in memory.
func (f Filter) inMemory() bool {
	return f.Search == "" && !f.Taken &&
		(f.Bucket != "" || f.Open || f.Overdue || f.News || f.InProgress || f.ToDo || f.DueOn != "" || f.byWork())
}

func (f Filter) byWork() bool { return f.Step != "" || f.Holder != "" || !f.DueBy.IsZero() }

// needsAllRows tells whether no index of the store can answer a page.
func (f Filter) needsAllRows() bool {
	return f.Order != Order{} || f.Received != directory.Period{} || f.byWork()
}

// reading is one officer's look at one list. It remembers what it has looked up.
type reading struct {
	*Lists
	Filter
	actor      directory.Account
	now        time.Time
	roster     *team.Roster
	sees, mine func(*store.Row) bool
	holder     func(*store.Row) *directory.Account
	narrowed   bool  // by anything that passes asks for
	since, end int64 // of Received, Unix milliseconds
	dueDay     int64 // the beginning of DueOn, Unix seconds
	steps      map[stepKey]*stepFacts
	legalNames map[string]directory.Text // by code, of the procedures in steps
	open       []*store.Row              // the work in progress, where a running number is sought
}

func (ls *Lists) read(actor directory.Account, f Filter) (*reading, error) {
	if err := ls.RequireStaff("list", actor); err != nil {
		return nil, err
	}
	roster, err := ls.Team.Roster()
	if err != nil {
		return nil, err
	}
	rd := &reading{
		Lists: ls, actor: actor, now: ls.Now(), roster: roster, mine: roster.Mine(actor), holder: roster.Holder,
		sees:  team.PerTask(func(r store.Row) bool { return ls.Rights.SeesRow(actor, r) }),
		steps: map[stepKey]*stepFacts{}, legalNames: map[string]directory.Text{},
	}
	if actor.Kind == apikey.Kind { // assignments are among people
		rd.mine = team.PerTask(func(r store.Row) bool { return ls.Rights.WorksOn(actor, r) })
		if f.Search != "" {
			f.Procedure = ""
		}
	}
	rd.narrow(f)
	return rd, nil
}

// narrow sets the filter of a reading.
func (rd *reading) narrow(f Filter) {
	rd.Filter, rd.since, rd.end = f, math.MinInt64, math.MaxInt64
	rd.narrowed = f.Procedure != "" || f.Field != "" || f.Received != directory.Period{} || f.byWork()
	if f.Received.From != "" {
		rd.since = f.Received.From.Time().UnixMilli()
	}
	if f.Received.To != "" {
		rd.end = f.Received.To.Time().AddDate(0, 0, 1).UnixMilli()
	}
	if f.DueOn != "" {
		rd.dueDay = f.DueOn.Time().Unix()
	}
}

// listed tells whether a row in memory stands in the list, before that is narrowed.
func (rd *reading) listed(r *store.Row) bool {
	const day = 24 * 60 * 60
	b := ledger.Bucket(r.Bucket)
	var turn directory.Role
	if rd.ToDo || rd.Personal {
		turn = roleInTurn(r, rd.now)
	}

	switch {
	case rd.Bucket != "" && !rd.News && b != rd.Bucket, rd.ToDo && !b.AsksForWork() && turn == "",
		rd.InProgress && !b.InProgress() && !ledger.ClockRuns(r),
		rd.Overdue && !ledger.Late(r, rd.now),
		rd.Unclaimed && (r.Proposed() || rd.holder(r) != nil),
		rd.DueOn != "" && (!ledger.ClockRuns(r) || r.Due < max(rd.dueDay, rd.now.Unix()) || r.Due >= rd.dueDay+day):
		return false
	case rd.All || rd.Holder != "":
		return rd.sees(r)
	case turn != "" && slices.Contains(rd.Roles(rd.actor.In(rd.factsOf(r).field)), turn):
		return true
	case (rd.ToDo || rd.Personal) && !b.AsksForWork():
		return rd.Personal && rd.holderOf(r) == rd.actor.ID
	}
	return rd.mine(r)
}

// roleInTurn says who must act on a row that stands among those which wait for their applicants: the desk once the
// last day for a reply has passed, and a signatory where no result is signed or none holds. It is "" for other rows.
func roleInTurn(r *store.Row, now time.Time) directory.Role {
	switch ledger.Bucket(r.Bucket) {
	case ledger.BucketUnsigned:
		return directory.Signatory
	case ledger.BucketAsked, ledger.BucketReturn:
	default:
		return ""
	}

	switch ledger.RowSummary(r).At(now).Turn {
	case status.Desk:
		return directory.DeskOfficer
	case status.Signatory:
		return directory.Signatory
	default:
		return ""
	}
}

type stepKey struct {
	procedure, step string
	version         uint32
}

// stepFacts is what the catalogue says of the procedure and step of a row. Steps of one name have one Value.
type stepFacts struct {
	procedure, step Choice
	field           string
}

func (rd *reading) factsOf(r *store.Row) *stepFacts {
	k := stepKey{r.Procedure, r.Step, r.ProcVersion}
	if rd.steps[k] == nil {
		f := &stepFacts{procedure: Choice{r.Procedure, directory.Text{VI: r.Procedure}}}
		if p, ok := rd.Catalogue.Procedure(r.Procedure, r.ProcVersion); ok {
			f.procedure.Name, f.field, f.step.Name = rd.Routes.Cards().Name(p), p.Field, overview.StepName(p, r.Step)
			rd.legalNames[p.Code] = p.Name
			f.step.Value = strings.Join(normalize.Words(f.step.Name.VI), "-")
		}
		rd.steps[k] = f
	}
	return rd.steps[k]
}

// ofProcedure tells whether the procedure of a row is asked for, and the officer may see it.
func (rd *reading) ofProcedure(r *store.Row) bool {
	return (rd.Procedure == "" || r.Procedure == rd.Procedure) && rd.sees(r) &&
		(rd.Field == "" || rd.factsOf(r).field == rd.Field)
}

// passes applies the filters that narrow a list.
func (rd *reading) passes(r *store.Row) bool {
	if !rd.narrowed {
		return rd.sees(r)
	}
	return rd.ofProcedure(r) && r.Received() >= rd.since && r.Received() < rd.end &&
		(!rd.byWork() || r.Bucket != "") &&
		(rd.Step == "" || rd.factsOf(r).step.Value == rd.Step) &&
		(rd.Holder == "" || rd.holderOf(r) == rd.Holder) &&
		(rd.DueBy.IsZero() || ledger.Late(r, rd.DueBy.Add(time.Second)))
}

func (rd *reading) holderOf(r *store.Row) directory.AccountID {
	if holder := rd.holder(r); holder != nil {
		return holder.ID
	}
	return Nobody
}

// Choice is a value that a filter can take.
type Choice struct {
	Value string
	Name  directory.Text
}

// Choices are the values that occur in a list before it is narrowed, in no order.
type Choices struct {
	Procedures, Steps map[string]directory.Text // by value
	Fields            map[string]bool
	Holders           []directory.Account // all of the staff, by name
}

func (rd *reading) choicesOf(rows []*store.Row) Choices {
	c := Choices{map[string]directory.Text{}, map[string]directory.Text{}, map[string]bool{}, rd.roster.Members}
	seen := map[*stepFacts]bool{}
	for _, r := range rows {
		f := rd.factsOf(r)
		if seen[f] {
			continue
		}
		seen[f] = true
		c.Procedures[r.Procedure], c.Steps[f.step.Value], c.Fields[f.field] = f.procedure.Name, f.step.Name, true
	}
	delete(c.Steps, "")
	delete(c.Fields, "")
	return c
}
