//go:build e2e && long

package simulator_test

import (
	"crypto/rand"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/cmd/internal/builtin"
	"motcua/directory"
	"motcua/directory/server"
	"motcua/node/account/session"
	"motcua/node/dossier"
	node "motcua/node/server"
	"motcua/node/server/handler"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/env"
)

// The two wards do the same work on the same days. Only their histories differ.
const (
	youngWard = dienAn
	oldWard   = suoiHiep

	// recentDossiers is the young ward's history. The old one has as many, and nine times as many from years ago:
	// statistics read the last two years, and that does not grow with an office's age.
	recentDossiers = 20

	recentDay     directory.Date = "2029-03-19" // so the centre's copies expire on the first weekend
	firstOfSixty  directory.Date = "2029-06-11" // a Monday
	countedPeriod                = 60           // days
)

const drillRows = rowsReadBy + "backup/drill"

// wholeReadings are all the costs that may grow with the history, each with its reason and the days that pass at least
// until the next time. On the day of a rewrite or a drill, the whole backup travels too.
var wholeReadings = map[string]struct {
	days   int
	reason string
}{
	rowsReadBy + "store/check":     {7, "a disk damages old records, too"},
	rowsReadBy + "store/sweep":     {7, "a stop forgets which files have lost their owner"},
	rowsReadBy + "reuse/pointers":  {7, "a dossier may come back with an old date"},
	drillRows:                      {28, "only a restore shows that the backup is whole"},
	rowsReadBy + "forms/sweep":     {30, "used tokens are not stored by their age"},
	rewrites:                       {30, "expired rows must leave the files, and the backup, which begins anew"},
	rowsReadBy + "records/rewrite": {30, "the files without an owner go first"},
	rowsReadBy + "backup/forget":   {30, "the old backup goes once the new one has every file"},
}

// pageReadings read a fixed number of the newest dossiers, more than the young ward has. Each may read so many rows
// more at the old one.
var pageReadings = map[string]int64{
	rowsReadBy + "the start":            200,
	rowsReadBy + "the page /desk":       200,
	rowsReadBy + "oversight/escalation": 200,
	rowsReadBy + "records/audit":        250,
	rowsReadBy + "repair/dossiers":      400,
	rowsReadBy + "reuse/pointers":       200,
	rowsReadBy + "store/lists":          400,
}

// TestCountsOfSixtyDays has two wards work for sixty days, with appointments, mandates, offers and the centre's
// copies. All machines are off at night. With ten times the history, a day may cost a fifth more, but for
// [wholeReadings]. .ci/weigh holds its lines against the budgets.
func TestCountsOfSixtyDays(t *testing.T) {
	watch := time.AfterFunc(2*realTime, func() { hang(t.Name() + " does not end") })
	defer watch.Stop()
	inWorld(t, firstDay, func(w *world) {
		var failed *failure
		defer func() {
			if failed != nil {
				t.Error(failed)
			}
		}()
		defer catch(&failed)

		p := foundWards(w)
		p.day(firstDay.AddDays(1), func(t *turn) { p.fillHistory(t, oldWard, 9*recentDossiers) })
		p.day(recentDay, func(t *turn) {
			p.fillHistory(t, youngWard, recentDossiers)
			p.fillHistory(t, oldWard, recentDossiers)
		})
		p.day(firstOfSixty.AddDays(-3), p.workingDay) // after the long pause, every job has to catch up

		var days []countedDay
		for day := firstOfSixty; day < firstOfSixty.AddDays(countedPeriod); day = firstWorkingDay(day.AddDays(1)) {
			days = append(days, p.day(day, p.workingDay))
		}
		compareWards(t, days)
		compareWeeks(t, days)
		reportDays(t, days)
	})
}

// chance is how much more the old ward may spend without a reason. Who reads one row of each dossier has nearly twice
// as much.
const chance = 5 * recentDossiers

// hasGrown tells whether a cost was over a fifth higher at the old ward.
func (d countedDay) hasGrown(name string) bool {
	old := d.of[oldWard][name]
	if name == rewrites {
		return old > 0
	}

	isHigher := old > d.of[youngWard][name]*6/5+max(chance, pageReadings[name])
	if isEverydayReading(name) {
		// Jobs and pages share what they have loaded, and either may come first. That leaves the sum as it is.
		return isHigher && d.unexplainedRows() > chance
	}
	return isHigher
}

func isEverydayReading(name string) bool { return isRows(name) && wholeReadings[name].days == 0 }

// unexplainedRows is how many more rows the old ward has read, beyond [wholeReadings] and [pageReadings].
func (d countedDay) unexplainedRows() (sum int64) {
	either := maps.Clone(d.of[oldWard])
	maps.Copy(either, d.of[youngWard])
	for name := range either {
		if more := d.of[oldWard][name] - d.of[youngWard][name]; isEverydayReading(name) {
			sum += more - min(max(more, 0), pageReadings[name])
		}
	}
	return sum
}

// compareWards fails for each cost that grows with the history more often than it may.
func compareWards(t *testing.T, days []countedDay) {
	grown := map[string][]countedDay{}
	for i, d := range days {
		// An upload may end on the next day.
		backupTravels := d.hasGrown(drillRows) || d.hasGrown(rewrites) || i > 0 && days[i-1].hasGrown(rewrites)
		for name := range d.of[oldWard] {
			if d.hasGrown(name) && (name != kbSent || !backupTravels) {
				grown[name] = append(grown[name], d)
			}
		}
	}

	for _, name := range slices.Sorted(maps.Keys(grown)) {
		all := grown[name]
		last := all[len(all)-1]
		seen := fmt.Sprintf("%s, on %d days of %d; on %s: %d at the young ward, %d at the old one",
			name, len(all), len(days), last.day, last.of[youngWard][name], last.of[oldWard][name])

		whole, listed := wholeReadings[name]
		switch {
		case !listed:
			t.Errorf("grows with the history: %s", seen)
		case !areApart(all, whole.days):
			t.Errorf("comes again within %d days: %s", whole.days, seen)
		default:
			t.Logf("%s, because %s", seen, whole.reason)
		}
	}
	for name := range wholeReadings {
		if grown[name] == nil {
			t.Errorf("%q is listed, but does not grow with the history", name)
		}
	}
}

func areApart(days []countedDay, least int) bool {
	for i := 1; i < len(days); i++ {
		if days[i].day < days[i-1].day.AddDays(least) {
			return false
		}
	}
	return true
}

// compareWeeks fails if the offices ask more as the sixty days pass. The centre has only recent dossiers, so the two
// wards do not differ for it.
func compareWeeks(t *testing.T, days []countedDay) {
	const week = 5
	second, last := meanOf(days[week:2*week], oldWard, isQuestion), meanOf(days[len(days)-week:], oldWard, isQuestion)
	if last > second*6/5+1 {
		t.Errorf("questions a day = %.1f in the last week, and %.1f in the second", last, second)
	}
}

func reportDays(t *testing.T, days []countedDay) {
	named := func(want string) func(string) bool { return func(name string) bool { return name == want } }
	isWhole := func(name string) bool { return isRows(name) && !isEverydayReading(name) }

	t.Logf("count day-rows-read %.0f", meanOf(days, oldWard, isEverydayReading))
	t.Logf("count day-rows-of-whole-readings %.0f", meanOf(days, oldWard, isWhole))
	t.Logf("count day-rows-at-the-centre %.0f", meanOf(days, centre, isRows))
	t.Logf("count day-kb-sent %.0f", meanOf(days, oldWard, named(kbSent)))
	t.Logf("count day-questions %.1f", meanOf(days, oldWard, isQuestion))
	t.Logf("count sixty-days-rewrites %.0f", meanOf(days, oldWard, named(rewrites))*float64(len(days)))
}

// meanOf is the mean of an office's days, of the sum of some costs.
func meanOf(days []countedDay, code directory.OfficeCode, counts func(name string) bool) float64 {
	var sum int64
	for _, d := range days {
		for name, n := range d.of[code] {
			if counts(name) {
				sum += n
			}
		}
	}
	return float64(sum) / float64(len(days))
}

// twoWards is a province of one directory server, the centre and the wards.
type twoWards struct {
	*simulation
	costs      costMeter
	applicants int
}

var bothWards = []directory.OfficeCode{youngWard, oldWard}

func foundWards(w *world) *twoWards {
	p := &twoWards{simulation: newSimulation(w)}
	verifier, err := session.NewPasswords(1).Hash(w.t.Context(), password)
	w.fatal(err)
	p.verifier = verifier

	w.offices = []directory.OfficeCode{centre, youngWard, oldWard}
	w.configure = func(m *machine, c *node.Config) {
		c.HTTP = p.lan.ListenTCP(m.addr)
		c.Pages = handler.WithoutReading()
		c.Store.RowsRead = p.costs.rowsAt(directory.OfficeCode(m.name))
	}
	w.opened = func(m *machine) { p.costs.countQuestions(m.node.Office()) }

	w.foundServers(servers[:1])
	published := builtin.Tables()
	published.Procedures = slices.DeleteFunc(published.Procedures, func(q directory.Procedure) bool {
		return q.Code != funeral && q.Code != socialPension
	})
	for _, q := range published.Procedures {
		if q.Code == funeral {
			q.Route[1].Level = "" // the ward decides itself
		}
	}
	askAdmin[server.Published](w, servers[0], "/publish", published)
	w.ceremonyAt(servers[0])
	p.registerPersons()
	for _, code := range w.offices {
		p.addNode(code)
	}
	w.everybodyKnowsEverybody()
	for _, code := range bothWards {
		p.addSecondFactor(code, head)
	}
	w.end()
	return p
}

// day switches the machines on in the morning, has the work done and all jobs run, and switches them off.
func (p *twoWards) day(day directory.Date, work func(*turn)) countedDay {
	time.Sleep(time.Until(day.Time().Add(firstHour * time.Hour)))
	p.costs.take()

	p.heal(servers[0])
	p.start(p.machines[servers[0]])
	p.ready(servers[0])
	for _, code := range p.offices {
		p.heal(string(code))
		p.start(p.machines[string(code)])
	}
	for _, code := range p.offices {
		<-p.machines[string(code)].node.Ready()
		p.fatal(p.node(code).Clock.Ready())
	}
	p.addTotals(-1)

	p.must(string(day), work)
	for range 2 { // the second time for the jobs that the first has given work
		time.Sleep(pauseAfterForm)
		p.runJobs()
		time.Sleep(20 * time.Second)
	}

	p.addTotals(1)
	p.end()
	return countedDay{day, p.costs.take()}
}

// addTotals adds the wards' counts that never begin again, or takes them off.
func (p *twoWards) addTotals(sign int64) {
	for _, code := range bothWards {
		p.costs.counter(code, kbSent).Add(sign * (p.net.Sent(p.machines[string(code)].addr) / 1000))
		p.fatal(p.node(code).Store.View(func(t *store.Tx) error {
			_, done, err := t.Rewrites()
			p.costs.counter(code, rewrites).Add(sign * int64(done))
			return err
		}))
	}
}

func (p *twoWards) fillHistory(t *turn, code directory.OfficeCode, dossiers int) {
	for range dossiers {
		p.finish(code, p.acceptOne(code))
	}
	time.Sleep(time.Minute)
}

// workingDay is a dossier, an appointment and the everyday pages at each ward. A mandate and an offer come weekly.
func (p *twoWards) workingDay(t *turn) {
	for _, code := range bothWards {
		p.costs.step("a dossier")
		row := p.acceptOne(code)
		t.desk(code, clerk).get("/desk/dossiers/" + row.Chain.String()).shows(row.Code)
		p.finish(code, row)

		p.costs.step("an appointment")
		t.offerAppointments(code)
		b := t.guest(code).get("/appointments?office=" + string(code)).ok()
		b.fill("day=", "at", b.form("day=").Choices["at"][0], "name", "Võ Thị Hẹn", "phone", p.nextPhone()).ok()

		if isFriday(today()) {
			p.giveMandateAt(t, code)
			p.sendOfferAt(t, code)
		}

		desk := t.desk(code, head)
		for _, page := range []string{"", "/offers", "/money"} {
			p.costs.step("the page /desk" + page)
			if desk.get("/desk"+page).ok().status != http.StatusOK {
				t.fail("%v", desk)
			}
		}
	}
}

// giveMandateAt leaves copies at the ward that expire before the next Friday.
func (p *twoWards) giveMandateAt(t *turn, code directory.OfficeCode) {
	p.costs.step("a mandate")
	pair := 2 * slices.Index(bothWards, code)
	giver, agent := p.persons[pair], p.persons[pair+1]
	b := t.portal(code, giver).get("/mandates/give")
	b.fill("/give", "name", agent.Name, "identity", agent.Identity, "matter", "*", "power", "send").ok()
	t.portal(code, agent).get("/mandates").ok()
}

// sendOfferAt brings a list with an elder who is due a pension, and prints her letter.
func (p *twoWards) sendOfferAt(t *turn, code directory.OfficeCode) {
	p.costs.step("an offer")
	phone := p.nextPhone()
	elder := &person{Account: directory.Account{Name: "Võ Thị Mai", Identity: "056150" + phone[4:]}}
	t.lives.elders = []*person{elder}
	t.openOffer(code, elder).fill("/offers", "way", "letter").ok()
}

func (p *twoWards) nextPhone() string {
	p.applicants++
	return fmt.Sprintf("0907%06d", p.applicants)
}

// acceptOne has somebody apply who has no other dossier, and the ward accept it.
func (p *twoWards) acceptOne(code directory.OfficeCode) store.Row {
	ctx, o, phone := p.t.Context(), p.node(code), p.nextPhone()
	who := env.Citizen{SignedInAt: code, Account: directory.Account{
		ID: directory.AccountID("citizen-" + phone), Kind: directory.Citizen, Name: "Trần Thị Lan",
		Identity: "056190" + phone[4:], Phone: phone, Proofs: verified,
	}}
	draft, err := o.Drafts.Start(ctx, who, funeral, code)
	p.fatal(err)

	answers := maps.Clone(answersTo[funeral])
	answers.Set("deceased_name", "Trần Văn "+nameOfNumber(p.applicants))
	_, err = o.Drafts.SaveAnswers(ctx, who, draft, answers)
	p.fatal(err)
	p.fatal(o.Drafts.Attach(ctx, who, draft, paperFor[funeral], *smallScan()))
	alias, err := o.Drafts.Submit(ctx, who, draft, "vi")
	p.fatal(err)

	given, err := o.Acts.Accept(ctx, p.staff[code], alias, rand.Text())
	p.fatal(err)
	row, err := o.Ledger.RowByCode("test", given, func(store.Row) bool { return true })
	p.fatal(err)
	return row
}

func (p *twoWards) finish(code directory.OfficeCode, row store.Row) {
	ctx, acts, officer := p.t.Context(), &p.node(code).Acts, p.staff[code]
	p.fatal(acts.FinishStep(ctx, officer, row.Chain, "đủ giấy tờ", rand.Text()))
	p.fatal(acts.Decide(ctx, officer, row.Chain, dossier.Approved, "", smallScan(), rand.Text()))
	p.fatal(acts.Return(ctx, officer, row.Chain, dossier.AtDesk, rand.Text()))
}

func smallScan() *blob.Upload {
	return &blob.Upload{Name: "giấy tờ.pdf", Body: strings.NewReader("%PDF-1.7\n1 0 obj\n<<>>\nendobj\n%%EOF\n")}
}

// nameOfNumber spells a number in letters, since a name has no digits.
func nameOfNumber(n int) string {
	return "An" + strings.Map(func(digit rune) rune { return 'a' + digit - '0' }, fmt.Sprint(n))
}
