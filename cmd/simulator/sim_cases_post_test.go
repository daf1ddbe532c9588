package simulator_test

import (
	"fmt"
	"slices"
	"time"

	"motcua/node/dossier"
)

const mailPage = "/desk/return/post"

// Where a posted result is, as the API names it. It is at none of them once it is delivered.
const withCarrier, broughtBack, lostInPost, voidInPost = "sent", "came_back", "lost", "recalled"

// isVoidInPost tells whether a grant was posted, is not delivered, and has had all its results recalled.
func (v chainView) isVoidInPost() bool {
	allRecalled := len(v.Results) > 0 && len(v.validResults()) == 0
	return v.Post != "" && v.Outcome == "approved" && allRecalled
}

// isWithCarrier tells whether the last news of a posted result is that the carrier has it.
func (v chainView) isWithCarrier() bool {
	for _, line := range slices.Backward(v.History) {
		switch line.Event {
		case undelivered.event, letterLost.event:
			return false
		case "returned", sentAgain.event, stillMailed.event:
			return true
		}
	}
	return false
}

// A carrierNews is what became of a posted result.
type carrierNews struct {
	event   string // in the history
	choice  string // on the page of the post
	inFile  string // in the carrier's file; "" if that does not tell it
	leadsTo string // the place
}

var (
	delivered   = carrierNews{event: "delivered", choice: "delivered", inFile: "Phát thành công"}
	undelivered = carrierNews{event: "undelivered", choice: "came_back", inFile: "Đã phát hoàn", leadsTo: broughtBack}
	letterLost  = carrierNews{event: "lost", choice: "lost", inFile: "Thất lạc", leadsTo: lostInPost}
	sentAgain   = carrierNews{event: "mailed", choice: "again", leadsTo: withCarrier}
	stillMailed = carrierNews{event: "still_mailed", choice: "under_way", leadsTo: withCarrier} // takes news back
)

// postResult gives a result to the carrier, whose news may come at once.
func (t *turn) postResult() {
	d := pick(t, t.dossiers, (*toldDossier).isAtWork)
	t.say("%s", d.name())
	c := t.openCase(d, t.workOn(d, allSteps, dossier.StatusDone), head)
	if c.offers["confirm_arrival"] != "" {
		c.do("confirm_arrival")
		c = t.openCase(d, t.lookUp(d), head)
	}
	if c.offers["return"] == "" || !slices.Contains(c.get(c.offers["return"]).form("/return").Choices["method"], "post") {
		t.pass("%s cannot go by post", d.name())
	}

	c.typed = []string{"method", "post"}
	c.do("return")
	t.checkPosted(d, withCarrier)
	for range t.IntN(3) {
		t.try(func() { t.followPosted(d) })
	}
}

func (d *toldDossier) isPosted() bool { return d.seen.Post != "" }

func (t *turn) hearFromCarrier() { t.followPosted(pick(t, t.dossiers, (*toldDossier).isPosted)) }

// followPosted records what became of a posted result. The clerk types it, or uploads the carrier's file twice.
func (t *turn) followPosted(d *toldDossier) {
	v := t.lookUp(d)
	news := oneOf(t, delivered, delivered, undelivered, letterLost)
	switch v.Post {
	case "":
		t.pass("%s is not in the post", v.Code)
	case broughtBack, lostInPost:
		news = oneOf(t, sentAgain, stillMailed)
	case voidInPost:
		if !v.isWithCarrier() {
			t.pass("%s has no result to send again", v.Code)
		}
	}

	b := t.desk(v.at, clerk).get(mailPage).ok().shows(v.Code)
	if news.inFile != "" && t.oneIn(2) {
		table := fmt.Appendf(nil, "Mã hồ sơ;Trạng thái;Lần\n%s;%s;%d\n", v.Code, news.inFile, t.Uint32())
		f := b.form("/post/file")
		b.send(f, upload("file", "buu-dien.csv", table)).ok()
		if !b.fill(b.url.Path).ok().says("có tin mới: 1") && !t.hasTime(v.at) {
			t.pass("%s doubts its clock", v.at)
		}
		f.Values.Del("preview") // as a script sends it
		b.send(f, upload("file", "buu-dien.csv", table))
	} else {
		number := fmt.Sprintf("VT%09d", t.IntN(1e9))
		b.complete(b.form("/post/news"), nil, "number-"+v.ID, number, "outcome-"+v.ID, news.choice)
	}

	d.actions = append(d.actions, toldAction{told: t.toldAt(v.at), chain: v.ID, event: news.event})
	t.say("%s %s", v.Code, news.event)
	if added := t.checkPosted(d, news.leadsTo).count(news.event) - v.count(news.event); added != 1 {
		t.fail("%s has gained %q %d times, want once", v.Code, news.event, added)
	}
}

// checkPosted wants a returned result at a place of the post, in the API and at its keeper's portal.
func (t *turn) checkPosted(d *toldDossier, place string) chainView {
	time.Sleep(time.Second) // for the portal to hear of it
	v := t.lookUp(d)
	if place != "" && v.isVoidInPost() {
		place = voidInPost
	}
	if v.Status != dossier.StatusReturned || v.Post != place {
		t.fail("%s is %s with the post at %q, want returned and %q: %v", v.Code, v.Status, v.Post, place, v.History)
	}

	t.track(d, v).shows(v.label())
	return v
}
