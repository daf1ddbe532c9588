package simulator_test

import (
	"cmp"
	"context"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"motcua/cmd/simulator/model"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/headline"
	"motcua/node/mail"
)

// This file reads all that tells of a dossier after each step of an ordinary story, and holds it against the model.

// handsets take the SMS of all offices.
type handsets struct {
	mu     sync.Mutex
	byCode map[string][]mail.Notice
}

func (h *handsets) Takes(c mail.Channel, n mail.News) bool  { return c == mail.SMS && n != mail.None }
func (h *handsets) TakesAll() bool                          { return true }
func (h *handsets) Rests(mail.Channel, time.Time) time.Time { return time.Time{} }
func (h *handsets) Close() error                            { return nil }

func (h *handsets) Open(context.Context, mail.Channel) (mail.Line, error) { return h, nil }

func (h *handsets) Send(_ context.Context, _ string, n mail.Notice) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.byCode[n.Code] = append(h.byCode[n.Code], n)
	return nil
}

// last is the latest message about a dossier with any of some news. It is zero for none.
func (h *handsets) last(code string, news ...mail.News) mail.Notice {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, n := range slices.Backward(h.byCode[code]) {
		if slices.Contains(news, n.News) {
			return n
		}
	}
	return mail.Notice{}
}

// tellersRead is how far a dossier was when its tellers were last read.
type tellersRead struct {
	changes int
	letters []string // their addresses
}

// readTellers reads those of the dossiers that have changed.
func (t *turn) readTellers() {
	if !t.ordinary || len(t.hardware.outages) > 0 {
		return
	}

	for _, d := range t.dossiers {
		changes := func() int { return 1 + len(d.seen.History) + len(d.actions) + len(d.requests) + len(d.priced) }
		if changes() == d.read.changes || d.code == "" || !d.isCasework() || d.changedTo != nil {
			continue
		}

		time.Sleep(3 * time.Second) // for transfers and messages
		t.try(func() { t.checkTellers(d, t.lookUp(d)) })
		d.read.changes = changes()
	}
}

func (t *turn) checkTellers(d *toldDossier, v chainView) {
	h := t.historyOf(d, v)
	at := t.published().PositionAt(h, time.Now())
	unknown := at.Unknown
	decisions := slices.DeleteFunc(slices.Clone(h.Route), func(s model.Step) bool { return s.Kind != "decide" })
	if h.Results > 1 || len(decisions) > 1 {
		unknown = "the model tells of one result"
	}
	if !t.reach.canAnswer("tellers", unknown) {
		return
	}

	want := model.Tell(h, at)
	desk := t.desk(v.at, head).get(v.page()).shows(v.Code)
	t.track(d, v).shows(v.Code).showsSteps(v, at, want)
	t.checkLetters(d, v, desk.links("/desk/sheets/"))
	t.checkLastMessages(d, v, want)
	t.checkOwnPage(d, v, at, want)
	t.checkWorkList(d, v, want)
}

var shownStep = regexp.MustCompile(`<li class="step-(\w+)"[^>]*>\s*<h3>[^<]*</h3>\s*<p class="step-meta"><strong>([^<]*)`)

// showsSteps wants the steps of a page to be as far as the model.
func (b *browser) showsSteps(v chainView, at model.Position, want model.Telling) {
	var states, labels []string
	for _, step := range shownStep.FindAllStringSubmatch(b.body, -1) {
		states = append(states, step[1])
		labels = append(labels, step[2])
	}
	if len(states) == 0 && v.Status == dossier.StatusStopped {
		return
	}
	if len(states) == 0 {
		b.t.fail("no steps: %v", b)
	}

	last := len(states) - 1
	isInPost := slices.Contains([]string{withCarrier, broughtBack, lostInPost}, v.Post)
	switch {
	case want.Outcome == "" && slices.Contains(states, "bad"):
		b.t.fail("%s is shown as rejected before that is signed: %v", v.Code, b)
	case at.Phase == "unsigned" && !slices.ContainsFunc(states[:last], func(s string) bool { return s == "now" }):
		b.t.fail("%s is not signed, and its steps are %v: %v", v.Code, states, b)
	case isInPost && states[last] == "done":
		b.t.fail("%s is %s, and its steps are %v: %v", v.Code, v.Post, states, b)
	case want.Duty != slices.Contains(labels, "Chờ người nộp hồ sơ nộp thuế"):
		b.t.fail("%s waits for a tax: %t, and its steps say %q: %v", v.Code, want.Duty, labels, b)
	}
}

// checkOwnPage reads the applicant's page at another portal than the keeper's.
func (t *turn) checkOwnPage(d *toldDossier, v chainView, at model.Position, want model.Telling) {
	if !d.hasAccount || d.applicant.closed {
		return
	}

	b := t.portal(landDepartment, d.applicant).get("/dossiers/"+d.alias).shows(v.Code).showsDue(d, v)
	b.showsSteps(v, at, want)
	card, _, _ := strings.Cut(b.body, "<details")
	if isRejected := strings.Contains(card, "Không được chấp thuận"); isRejected != (want.Outcome == "rejected") {
		t.fail("%s has the outcome %q: %v", v.Code, want.Outcome, b)
	}

	for _, line := range v.History {
		if at.Phase == "unsigned" && line.Event == "decided" && line.Note != "" && b.says(line.Note) {
			t.fail("%s tells the reason of a decision that nobody has signed: %v", v.Code, b)
		}
	}

	mustCome := at.Phase == "done" && want.Outcome == "approved" && v.Results[0].Paper != ""
	if place := t.nameOf(want.Place); mustCome && !strings.Contains(card, place) {
		t.fail("%s is to be collected at %s: %v", v.Code, place, b)
	}
	if owed := t.debtOf(d); owed > 0 && !v.Status.Ended() && t.whyBillIsUnknown(d) == "" {
		b.shows(i18n.VI.Number(int64(owed)))
	}
}

func (t *turn) nameOf(code string) string {
	return t.node(landDepartment).Ref(code, today()).Name.VI
}

// checkLetters prints the letters that are new. The last slip has the due date of its day.
func (t *turn) checkLetters(d *toldDossier, v chainView, addresses []string) {
	typed := t.filingOf(d).Form
	hasParcel := t.termsOf(d).Field == "land" && typed.Get("parcel")+typed.Get("old.1.number") != ""

	slip := ""
	for _, address := range addresses {
		if slices.Contains(d.read.letters, address) || strings.Contains(address, "paper=") {
			continue
		}
		d.read.letters = append(d.read.letters, address)

		b := t.desk(v.at, clerk).get(address)
		if !strings.HasPrefix(b.body, "%PDF") {
			continue
		}
		printed := strings.Join(strings.Fields(b.printedText()), "")
		isLetter := !strings.Contains(address, "/control") && !strings.Contains(address, "/cover")
		if isLetter && hasParcel && !strings.Contains(strings.ToLower(printed), "thửa") {
			t.fail("%s of %s names no parcel: %s", address, d.procedure, printed)
		}
		if strings.Contains(address, "/rectified") && strings.Contains(printed, "TRẢKẾTQUẢ") {
			slip = printed
		}
		t.reach.noteAnswer("letters", true)
	}

	e := t.expect(d, v)
	isLatest := !v.lastOf("rectified").Add(time.Second).Before(v.lastOf(dueEvents...))
	if slip == "" || !isLatest || e.unknown() != "" || !e.hasDate() {
		return
	}
	const layout = "15giờ04phút,?ngày02/01/2006"
	want := e.earliest.Promised.Format(layout) + "|" + e.latest.Promised.Format(layout)
	if !regexp.MustCompile(want).MatchString(slip) {
		t.fail("the new slip of %s does not promise %v: %s", v.Code, e, slip)
	}
	t.reach.noteAnswer("dates on corrected slips", true)
}

// checkLastMessages wants the last word on outcome, due date and fee to hold.
func (t *turn) checkLastMessages(d *toldDossier, v chainView, want model.Telling) {
	phone := &t.answers.handsets
	if n := phone.last(v.Code, mail.Ready, mail.Amended, mail.Stopped); n.News == mail.Ready && v.count("reopened") == 0 {
		if want.Outcome == "" || (n.Heading.Kind == headline.NotGranted) != (want.Outcome == "rejected") {
			t.fail("%s has the outcome %q, and was told %+v", v.Code, want.Outcome, n)
		}
		if place := t.nameOf(want.Place); v.count("delivery_chosen") == 0 && !strings.Contains(n.Office+n.Pickup, place) {
			t.fail("%s is handed out at %s, and was told %+v", v.Code, place, n)
		}
	}

	dated := phone.last(v.Code, mail.Accepted, mail.Arrived, mail.Completed, mail.Extended, mail.Resumed, mail.Changed)
	e := t.expect(d, v)
	isAtWork := want.Outcome == "" && !v.Status.Ended() && v.count("reopened", "case_corrected") == 0
	if !dated.Until.IsZero() && isAtWork && e.unknown() == "" && e.hasDate() && !e.allows(dated.Until) {
		t.fail("%s is due on %v, and was last told %+v: %v", v.Code, e, dated, v.timeline)
	}

	fee := phone.last(v.Code, mail.FeeDue, mail.FeeWaived)
	hasPaidSince := slices.ContainsFunc(t.money.bookings, func(x *booking) bool {
		return x.dossier == d && x.at.After(fee.At.Add(-time.Minute))
	})
	owed := max(t.chargeOf(d).total-t.paidFor(d), 0)
	if fee.News != mail.None && !hasPaidSince && !v.Status.Ended() && int(fee.Owed) != owed {
		t.fail("%s owes %d đồng, and was last told %+v", v.Code, owed, fee)
	}
	t.reach.noteAnswer("messages", cmp.Or(dated.News, fee.News) != mail.None)
}

// checkWorkList wants a dossier on the first page of whoever's turn it is, and in nobody's while the applicant's.
func (t *turn) checkWorkList(d *toldDossier, v chainView, want model.Telling) {
	who, has := map[string]post{"signatory": head, "desk": clerk, "applicant": clerk}[want.Turn]
	if !has || v.count("requested") > 0 || want.Duty {
		return
	}

	b := t.desk(v.at, who).get("/desk/list?view=todo&rows=200").shows()
	if isListed := len(b.links(d.page())) > 0; isListed != (want.Turn != "applicant") {
		t.fail("it is the turn of the %s in %s, which the %s's list has: %t", want.Turn, v.Code, who, isListed)
	}
	if want.Turn != "applicant" && len(b.get("/desk").links(d.page())) == 0 && !b.says("Đến lượt bạn") {
		t.fail("%s waits for the %s: %v", v.Code, want.Turn, b)
	}
	t.reach.noteAnswer("work lists", true)
}

// applyWithAccount files a procedure online at the office without a token, and has it accepted.
func (t *turn) applyWithAccount(procedure string) *toldDossier {
	d := t.newApplication(t.procedureOf(procedure))
	d.keeper, d.inCharge, d.channel = islandCommune, islandCommune, online
	d.wantsAccount = true
	t.applyOnline(d)
	t.workOn(d, 1)
	t.readTellers()
	return d
}

// refuseUnsigned leaves a rejection in the pile.
func (t *turn) refuseUnsigned() {
	const pension = "1.014027"
	d := t.applyWithAccount(pension)
	d.leftUnsigned = true
	t.openCase(d, t.lookUp(d), clerk).proposeRejection()
}

// waiveFee drops a fee that was demanded.
func (t *turn) waiveFee() {
	d := t.applyWithAccount(civilExtract)
	t.setFee(t.desk(d.keeper, head).get(d.page()), d, 0)
}
