package casework_test

import (
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store/env"
	"motcua/node/testkit/officetest"
)

// askedApplicant is asked for a supplement by 4 December, and has heard that.
type askedApplicant struct {
	*letterbox
	p    *officetest.Province
	who  env.Citizen
	code string
}

func newAskedApplicant(t *testing.T) askedApplicant {
	p := officetest.NewProvince(t)
	a := askedApplicant{letterbox: tells(p), p: p, who: addressed(p)}
	a.code = untold(p, a.who)

	root := p.Offices[xa]
	must(t, root.Acts.Ask(t.Context(), p.Officer(xa), root.ChainOf(a.code), officetest.Demand(officetest.NoForm), ""))
	a.on(0).says("cần bổ sung", "can bo sung")
	return a
}

// on restarts the node on a day of December, and lets it store and send what is due.
func (a askedApplicant) on(day int) askedApplicant {
	a.p.Now = time.Date(2026, 12, day, 10, 0, 0, 0, directory.Zone)
	root := a.p.Offices[xa]
	root.Close()
	root.Open(xa)
	for range 2 {
		tellAll(root, a.t.Context())
	}
	return a
}

func TestAnApplicantIsRemindedOnceAndToldOnce(t *testing.T) {
	a := newAskedApplicant(t)
	a.on(1).says()
	a.on(2).says("sắp hết hạn bổ sung, chậm nhất ngày 04/12/2026", "sap het han bo sung")
	a.on(4).says()
	a.on(5).says("đã hết hạn bổ sung, hạn cuối là ngày 04/12/2026", "da het han bo sung")
	a.on(6).says()
}

func TestALastDayThatIsLongPastIsNoNews(t *testing.T) {
	newAskedApplicant(t).on(28).says()
}

func TestAReminderThatWaitedIsStillTrueWhenItGoes(t *testing.T) {
	for name, meanwhile := range map[string]struct {
		do   func(askedApplicant)
		told []string
	}{
		"the day passes": {func(a askedApplicant) { a.on(5) }, []string{"đã hết hạn bổ sung"}},
		"the reply comes": {func(a askedApplicant) {
			a.p.Replies(xa, a.who, a.code)
			a.p.Carry()
		}, []string{"đã được bổ sung"}},
		"it is withdrawn": {func(a askedApplicant) {
			root := a.p.Offices[xa]
			must(a.t, root.Acts.Stop(a.t.Context(), a.p.Officer(xa), root.ChainOf(a.code), dossier.Withdrawn, "", ""))
		}, []string{"đã dừng giải quyết"}},
	} {
		t.Run(name, func(t *testing.T) {
			a := newAskedApplicant(t)
			a.settle(nil)
			a.die()
			meanwhile.do(a.on(2))
			a.listen()
			a.on(6).says(meanwhile.told...)
		})
	}
}
