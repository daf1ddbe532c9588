//go:build e2e

package dashboard

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/cmd/internal/demo"
	"motcua/cmd/internal/demo/history"
	"motcua/cmd/internal/demo/tour"
	"motcua/crypto/cbor"
	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/evidence"
	"motcua/node/dossier/indicator"
	"motcua/node/dossier/indicator/published"
	"motcua/node/oversight/statistics"
	"motcua/node/result/approval"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/ledger"
	"motcua/replication/testrun"
)

// The first day has a new year behind it.
func TestATourHasThreeMonthsBehindIt(t *testing.T) {
	days := []string{"2027-01-12 10:30"}
	if testenv.Long() { // New Year's Day, Tết, the first minutes of a week, an evening
		days = append(days, "2027-01-01 09:00", "2027-02-08 15:00", "2027-05-10 07:05", "2029-09-20 21:00")
	}
	for i, day := range days {
		t.Run(day[:10], func(t *testing.T) {
			today, _ := time.ParseInLocation("2006-01-02 15:04", day, directory.Zone)
			checkTour(t, tour.Options{Port: unusedPorts(t), Seed: tour.DefaultSeed + uint64(i), Today: today})
		})
	}
}

// terminal takes the lines that a tour prints. The start is held while check runs.
type terminal struct {
	bytes.Buffer
	check func(line string)
}

func (w *terminal) Write(line []byte) (int, error) {
	w.check(string(line))
	return w.Buffer.Write(line)
}

// checkStarting wants the page and the commands to tell what the terminal tells.
func checkStarting(t *testing.T, d *Dashboard, dir, line string) {
	home := d.URL + "/en/"
	var date string
	var day, days int
	if _, err := fmt.Sscanf(line, "%s day %d of %d", &date, &day, &days); err == nil {
		answers(t, "GET", home, notReady, "Step 4 of 6.", fmt.Sprintf("working day %d of %d,", day, days))
	}

	if strings.HasPrefix(line, "Working") {
		answers(t, "GET", home, notReady, "Step 4 of 6.", `value="23"`)
		if _, err := demo.GetStatus(t.Context(), dir); !strings.Contains(fmt.Sprint(err), "still starting") {
			t.Errorf("status before the history: %v, want that the demo is still starting", err)
		}
	}
}

// checkHeldBack wants the offices to wait with their backups, copies and scans while the history is made.
func checkHeldBack(t *testing.T, running *tour.Tour) {
	home, err := running.Node(tour.Home)
	if err != nil {
		t.Error(err)
		return
	}
	s, _ := home.Status()
	waiting := 0
	for _, j := range s.Jobs {
		if slices.Contains([]string{"backup/stream", "copies/centre", "reading/pages"}, j.Name) && j.Last.IsZero() {
			waiting++
		}
	}
	if waiting != 3 {
		t.Errorf("jobs held back = %d, want 3", waiting)
	}
}

// checkCaughtUp wants a backup of each office that was made after the history, and the copies at the centre.
func checkCaughtUp(t *testing.T, running *tour.Tour) {
	for _, o := range running.Plan.Offices {
		n, err := running.Node(o.Slug)
		must(t, err)
		s, err := n.Status()
		must(t, err)
		if age := running.Clock.Now().Sub(s.Backup.Files); age > time.Hour {
			t.Errorf("the backup of %s is %v old", o.Slug, age)
		}
	}

	centre, err := running.Node(tour.Centre)
	must(t, err)
	var copies []cbor.Raw
	const fewest, patience = 150, 2 * time.Minute // on a busy machine, the last are on their way when it is ready
	for begun := time.Now(); len(copies) < fewest && time.Since(begun) < patience; time.Sleep(time.Second) {
		must(t, centre.Office().Store.View(func(tx *store.Tx) (err error) {
			copies, err = store.Book[cbor.Raw]("centrecopy/copies").List(tx, "", 1000)
			return err
		}))
	}
	tally{"copies at the centre": len(copies)}.within(t, map[string][2]int{"copies at the centre": {fewest, 330}})
}

func checkTour(t *testing.T, o tour.Options) {
	var progress terminal
	o.Dir, o.Progress = testrun.SocketDir(t), &progress
	running, page := openPage(t, o)
	progress.check = func(line string) {
		checkStarting(t, page, o.Dir, line)
		if strings.Contains(line, " day ") {
			checkHeldBack(t, running)
		}
	}

	begun := time.Now()
	must(t, running.Start(t.Context()))
	defer func() { running.Close() }()
	t.Logf("ready after %v", time.Since(begun))
	if n := strings.Count(progress.String(), "\n"); n < 9 || running.Clock.Now().Before(o.Today) {
		t.Errorf("%d lines of progress; the clock says %v", n, running.Clock.Now())
	}
	answers(t, "GET", page.EarlyURL+"/en/", http.StatusOK, "Six things to try")
	checkCaughtUp(t, running)

	s := takeStock(t, running)
	s.checkMix(t)
	s.checkWork(t)
	s.checkMoney(t)
	s.checkEvidence(t)
	s.checkResults(t)
	s.checkFigures(t)
	s.checkOffers(t)
	s.checkAudits(t)

	running.Close()
	page.Close()
	progress.Reset()
	again, _ := openPage(t, tour.Options{Dir: o.Dir, Seed: tour.DefaultSeed, Progress: &progress})
	answers(t, "GET", page.URL+"/en/", notReady, "Step 1 of 2.")
	must(t, again.Start(t.Context()))
	answers(t, "GET", page.URL+"/en/", http.StatusOK, "Six things to try")
	running = again
	if kept := takeStock(t, running); len(kept.all) != len(s.all) || progress.Len() > 0 || kept.now.Before(s.now) {
		t.Errorf("resumed with %d of %d dossiers at %v, and said %q", len(kept.all), len(s.all), kept.now, &progress)
	}
}

// stock is all that the offices of a tour answer for.
type stock struct {
	now     time.Time
	offices map[string]*history.Office
	home    *history.Office
	head    directory.Account
	all     []held
	unseen  []store.Row // online filings that wait to be accepted
}

type held struct {
	ledger.Held
	at *history.Office
}

func takeStock(t *testing.T, running *tour.Tour) *stock {
	s := &stock{now: running.Clock.Now(), offices: map[string]*history.Office{}}
	for _, plan := range running.Plan.Offices {
		o, err := running.Staffed(t.Context(), plan.Slug)
		must(t, err)
		s.offices[plan.Slug] = o
		var rows []store.Row
		must(t, o.Store.View(func(tx *store.Tx) (err error) { rows, _, err = tx.Rows().Newest("", 1000); return err }))
		for _, r := range rows {
			switch {
			case r.Root != string(o.Code) || r.Kind == store.RowChild:
			case r.Kind == store.RowSubmission && r.Status == string(dossier.StatusSubmitted):
				s.unseen = append(s.unseen, r)
			default:
				h, err := o.Ledger.Load("test", r.Chain)
				must(t, err)
				s.all = append(s.all, held{h, o})
			}
		}
	}
	s.home = s.offices[tour.Home]
	s.head = s.home.Signatories[1].Account
	return s
}

// tally counts by a name.
type tally map[string]int

func (n tally) add(name string, is bool) {
	if is {
		n[name]++
	}
}

// within wants counts between two bounds.
func (n tally) within(t *testing.T, want map[string][2]int) {
	t.Helper()
	t.Log(n)
	for _, name := range slices.Sorted(maps.Keys(want)) {
		if b := want[name]; n[name] < b[0] || n[name] > b[1] {
			t.Errorf("%s: %d, want %d to %d", name, n[name], b[0], b[1])
		}
	}
}

func (s *stock) checkMix(t *testing.T) {
	n := tally{"all": len(s.all)}
	for _, h := range s.all {
		state := h.State
		n[h.Plan.Procedure.Field]++
		n[string(h.Plan.StatusIn(state))]++
		n.add("online", state.Submission.Intake == nil)
		n.add("with scans", len(state.Papers()) > 0)
		n.add("with results", len(state.Results) > 0)
		n.add("across offices", len(state.Children) > 0)
		n.add("supplemented", len(state.Supplements) > 0)
		n.add("extended", state.Extended)
		n.add("rejected", state.Outcome == dossier.Rejected)
		n.add("decided late", state.DecidedAt > 1000*state.Due && state.Due > 0)
		n.add("in the future", state.At > s.now.UnixMilli())
	}
	n.within(t, map[string][2]int{
		"all": {560, 640}, "authentication": {310, 350}, "civil_status": {130, 170}, "land": {20, 35},
		"construction": {10, 20}, "social_protection": {20, 35}, "household_business": {15, 25}, "enterprise": {12, 20},
		"online": {70, 140}, "with scans": {220, 280}, "with results": {170, 260}, "across offices": {25, 40},
		"returned": {510, 600}, "refused": {1, 1}, "stopped": {1, 1}, "supplement": {1, 3}, "supplemented": {1, 25},
		"extended": {1, 1}, "rejected": {1, 1}, "decided late": {3, 20}, "in the future": {0, 0},
	})
}

// waitsFor names whom a dossier in progress waits for.
func waitsFor(t *testing.T, h held) string {
	if _, away := h.State.Open(); away {
		return "another office"
	}
	if slices.ContainsFunc(h.State.Referrals, dossier.Referral.Open) {
		return "the tax office"
	}
	if h.State.Outcome != 0 {
		return "the applicant"
	}
	c, err := h.at.Proposals.Drafts.Case(h.at.Signatories[0].Account, h.State.Chain)
	if errors.Is(err, approval.ErrNoDecision) { // it is yet to be forwarded
		return "the specialist"
	}
	if must(t, err); c.Proposal.Stage == approval.Proposed {
		return "the signatory"
	}
	return "the specialist"
}

func (s *stock) checkWork(t *testing.T) {
	days, err := s.home.Days()
	must(t, err)
	n, today := tally{"to accept": len(s.unseen)}, directory.DateOf(days.Roll(s.now.Add(time.Hour)))
	for _, h := range s.all {
		if h.at != s.home || h.State.Ended() || h.State.Paused() {
			continue
		}
		who, due := waitsFor(t, h), time.Unix(h.State.Due, 0)
		n["waits for "+who]++
		n.add("late at "+who, due.Before(s.now) && h.State.Outcome == 0)
		n.add("due today", due.After(s.now) && directory.DateOf(due) == today && h.State.Outcome == 0)
	}
	pile, err := s.home.Certification.Pile(s.home.Signatories[0].Account)
	must(t, err)
	n["certifications to sign"] = len(pile)
	from, to := s.home.Today().AddDays(-tour.PastDays), s.home.Today()
	letters, err := s.home.Complaints.Count(from, to)
	must(t, err)
	n["letters"], n["letters to answer"] = letters.Received, letters.Received-letters.Settled
	ratings, err := s.home.Ratings.Opinions(s.head, from, to)
	must(t, err)
	n["ratings"] = len(ratings)
	n.within(t, map[string][2]int{
		"late at the specialist": {1, 2}, "late at the signatory": {1, 2}, "late at another office": {1, 2},
		"late at the tax office": {1, 1}, "due today": {3, 12}, "to accept": {4, 10},
		"waits for the specialist": {4, 20}, "waits for the signatory": {6, 15}, "waits for another office": {3, 15},
		"waits for the applicant": {2, 20}, "certifications to sign": {3, 20},
		"letters": {5, 5}, "letters to answer": {2, 2}, "ratings": {60, 140},
	})
}

// checkMoney wants the same sums in dossiers, receipts, closings and books.
func (s *stock) checkMoney(t *testing.T) {
	var paid, certified, inBooks, receipted, closed, open int64
	n, inBook := tally{}, map[string][]uint32{}
	for _, h := range s.all {
		if h.at != s.home {
			continue
		}
		paid += int64(h.State.Bill.Received())
		c, err := s.home.Certification.CaseOf(h.State.Chain)
		must(t, err)
		if len(c.Entries) > 0 {
			certified += int64(h.State.Bill.Received())
		}
		for _, e := range c.Entries {
			inBooks += int64(e.Fee)
			n[string(e.Ref.Book)]++
			inBook[e.Ref.Series.String()] = append(inBook[e.Ref.Series.String()], e.Ref.Number)
		}
	}
	for day := s.home.Today().AddDays(-tour.PastDays); day <= s.home.Today(); day = day.AddDays(1) {
		receipts, _, err := s.home.Receipts.OfDay(s.head, day)
		must(t, err)
		for _, r := range receipts {
			receipted += int64(r.Amount)
			n.add("by transfer", r.Means == dossier.Transfer)
		}
		closings, unclosed, err := s.home.Cash.Day(s.head, day)
		must(t, err)
		for _, c := range closings {
			closed += c.Sum(dossier.Cash) + c.Sum(dossier.Transfer)
			n.add("closings that differ", int64(c.Count.Amount) != c.Sum(dossier.Cash))
		}
		for _, c := range unclosed {
			open += c.Sum(dossier.Cash) + c.Sum(dossier.Transfer)
			n.add("earlier days not closed", day < s.home.Today())
		}
	}
	if paid == 0 || receipted != paid || closed+open != paid || inBooks != certified {
		t.Errorf("paid %d, receipts %d, cash %d + %d; paid for certification %d, books %d",
			paid, receipted, closed, open, certified, inBooks)
	}
	for series, numbers := range inBook {
		if int(slices.Max(numbers)-slices.Min(numbers))+1 != len(numbers) {
			t.Errorf("book %s has a gap or a double: %v", series, numbers)
		}
	}
	n.within(t, map[string][2]int{
		"copies": {200, 320}, "signatures": {50, 65}, "translations": {8, 14}, "transactions": {18, 24},
		"by transfer": {40, 130}, "closings that differ": {0, 0}, "earlier days not closed": {0, 0},
	})
}

// checkEvidence checks the first dossier of each office, procedure and status.
func (s *stock) checkEvidence(t *testing.T) {
	seen := map[string]bool{}
	for _, h := range s.all {
		kind := string(h.at.Code) + h.State.Procedure + string(h.State.Status)
		if seen[kind] {
			continue
		}
		seen[kind] = true
		_, body, err := h.at.Prover.EvidenceOf(t.Context(), h.State.Chain)
		must(t, err)
		file, err := io.ReadAll(body)
		must(t, errors.Join(err, body.Close()))
		r, err := s.offices[tour.Island].Prover.CheckEvidence(t.Context(), file)
		if err != nil || !r.Good || len(r.Doubts) > 0 {
			t.Errorf("evidence of %s (%s): %v, faults %v, doubts %v", h.State.Code, kind, err, r.Faults, r.Doubts)
		}
		if h.State.Code != "" {
			s.checkCounted(t, file)
		}
	}
	t.Logf("the evidence of %d dossiers was checked", len(seen))
}

// checkCounted wants a dossier in the published figures at another portal, unless its month has not ended.
func (s *stock) checkCounted(t *testing.T, file []byte) {
	portal := s.offices[tour.Island]
	must(t, portal.Prover.OpenEvidence(t.Context(), file, func(o evidence.Opened) error {
		claim, err := published.FromEvidence(o)
		must(t, err)
		r, err := portal.Public.Check(claim)
		if r.Verdict != published.Right && (r.Verdict != published.Unknown || r.Lines[0].Month <= portal.Public.Last()) {
			t.Errorf("in the published figures: %+v", r)
		}
		return err
	}))
}

func (s *stock) checkFigures(t *testing.T) {
	for slug, o := range s.offices {
		held, err := o.Public.Held()
		must(t, err)
		if n := len(held.Offices[s.home.Code].Months); n < 3 {
			t.Errorf("the portal of %s has %d months of %s", slug, n, tour.Home)
		}
	}
	today := s.home.Today()
	table, err := s.home.Figures.Count(s.head, statistics.Query{From: today.AddDays(-tour.PastDays), To: today})
	must(t, err)
	zeros := 0
	for _, n := range table.Total {
		if n == 0 {
			zeros++
		}
	}
	if len(table.Lines) < 6 || slices.Max(table.Total[:]) < 400 || zeros > len(indicator.Count{})/3 {
		t.Errorf("figures of %d fields: %v", len(table.Lines), table.Total)
	}
}

// checkOffers wants the grandmother's pension granted and handed over, after a letter and a yes online.
func (s *stock) checkOffers(t *testing.T) {
	_, all, err := s.home.Outreach.Items(t.Context(), s.head)
	must(t, err)
	n := tally{}
	for _, it := range all {
		n[it.Rule.Matter+" "+string(it.State)]++
		if it.To.Name != history.GrandmotherName || it.Filed == nil {
			continue
		}
		h, err := s.home.Ledger.Load("test", it.Filed.Chain)
		must(t, err)
		n.add("grandmothers served", it.Offer.Way == "letter" && it.Offer.Answer == "yes" && it.Progress.Served &&
			h.State.Submission.Intake == nil && h.State.Status == dossier.StatusReturned && len(h.State.Results) > 0)
	}
	n.within(t, map[string][2]int{
		"grandmothers served": {1, 1}, "pension due": {10, 90}, "pension asked": {10, 15}, "funeral due": {1, 15},
		"pension_end due": {1, 15}, "after_birth due": {10, 30},
	})
}

// checkResults wants two good signatures and an outgoing number on each result that an office has made itself,
// and the office's alone on the scan of a ministry's form.
func (s *stock) checkResults(t *testing.T) {
	n, named := tally{}, map[string]bool{}
	for _, h := range s.all {
		for _, r := range h.State.Results {
			if r.MediaType != blob.PDF {
				continue
			}
			body, err := h.at.Blobs.Open(t.Context(), r.Blob, r.Key)
			must(t, err)
			file, err := io.ReadAll(body)
			must(t, errors.Join(err, body.Close()))
			signed, err := h.at.Signatures.File(t.Context(), file)
			must(t, err)
			if r.OfSheet() {
				n.add("badly signed", len(signed.Signatures) != 1 || signed.ConfirmedBy == "")
				continue
			}
			number := fmt.Sprint(h.at.Code, time.UnixMilli(h.State.DecidedAt).In(directory.Zone).Year(), r.Name)
			n["signed"]++
			n.add("badly signed", len(signed.Signatures) != 2 || signed.ConfirmedBy == "")
			n.add("without a number of its own", named[number] || !strings.Contains(r.Name, "-"))
			named[number] = true
		}
	}
	n.within(t, map[string][2]int{"signed": {55, 95}, "badly signed": {0, 0}, "without a number of its own": {0, 0}})
}

// BenchmarkStart founds a tour as the command does.
func BenchmarkStart(b *testing.B) {
	for b.Loop() {
		running, err := tour.Start(b.Context(), tour.Options{Port: unusedPorts(b), Seed: tour.DefaultSeed})
		if err != nil {
			b.Fatal(err)
		}
		b.StopTimer()
		running.Close()
		b.StartTimer()
	}
}

func (s *stock) checkAudits(t *testing.T) {
	for slug, o := range s.offices {
		found, err := o.SelfAudit().Whole(t.Context())
		must(t, err)
		for _, check := range found.Checks {
			if check.Error != "" {
				t.Errorf("%s: the check %s fails: %s", slug, check.Name, check.Error)
			}
			for _, d := range slices.Concat(check.Differences, check.Matters) {
				t.Errorf("%s: %s %v: %s", slug, d.Kind, d.Records, d.What.EN)
			}
		}
	}
}
