package casework_test

import (
	"slices"
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/result/delivery"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/testkit/officetest"
)

var (
	inPerson = delivery.Handing{Collector: dossier.Collector{Identity: "056199000001"}}
)

// deliveryStory is a dossier of the commune that the district has decided, and whose result waits at the island.
type deliveryStory struct {
	*officetest.Province
	who         env.Citizen
	code        string
	chain, part digest.Digest
}

func begin(t *testing.T, fees ...directory.Fee) deliveryStory {
	p := officetest.NewProvince(t)
	p.Fees, p.Patient = fees, true
	who, code, h, asked := p.UnderWay()
	s := deliveryStory{p, who, code, h.State.Chain, asked.ID}
	s.carry()
	s.choose(island)
	s.wantWaiting(island, 0)
	p.Decided(asked.ID)
	s.wantWaiting(island, 1)
	return s
}

func (s deliveryStory) carry() {
	for range 4 {
		s.Carry()
	}
}

func (s deliveryStory) choose(desk directory.OfficeCode) {
	s.T.Helper()
	d := dossier.Delivery{Method: dossier.AtDesk, Desk: string(desk)}
	must(s.T, s.Offices[island].Returns.ChooseMine(s.T.Context(), s.who, s.code, d))
}

func (s deliveryStory) wantWaiting(at directory.OfficeCode, n int) {
	s.T.Helper()
	s.carry()
	if all, err := s.Offices[at].Shelf.Waiting(s.Officer(at)); err != nil || len(all) != n {
		s.T.Fatalf("%d results wait at %s, want %d: %v", len(all), at, n, err)
	}
}

func (s deliveryStory) handOut(in delivery.Handing, token string) error {
	shelf, officer := &s.Offices[island].Shelf, s.Officer(island)
	i := officetest.MustOf(shelf.Item(s.T.Context(), officer, s.chain))
	return shelf.HandOut(s.T.Context(), officer, s.chain, i.Length, in, token)
}

func (s deliveryStory) wantEnd(at directory.OfficeCode, want ...action.Kind) {
	s.T.Helper()
	s.carry()
	var got []action.Kind
	for _, e := range officetest.MustOf(s.Offices[at].Ledger.Load("test", s.chain)).Chain {
		got = append(got, e.Event.Kind)
	}
	if !slices.Equal(got[len(got)-len(want):], want) {
		s.T.Fatalf("the chain is %v, want it to end in %v", got, want)
	}
}

func TestHandedOutOnceWithTheLineCut(t *testing.T) {
	s := begin(t)
	s.Cut[island] = true
	must(t, s.handOut(inPerson, "a"), s.handOut(inPerson, "a"))
	if s.handOut(inPerson, "b") == nil {
		t.Error("handed out twice")
	}
	s.Cut[island] = false
	s.wantEnd(commune, action.Noted, action.Collected, action.Returned)
	for _, cut := range []bool{true, false} {
		s.Cut[district] = cut
		s.Offices[commune].Post.Watches.Sweep(t.Context())
		m := officetest.MustOf(s.Offices[district].Returns.Heard(s.chain))
		if knows := m.Collected.Desk == string(island); knows == cut {
			t.Errorf("line cut: %v, and the district has heard %+v", cut, m)
		}
		s.Now = s.Now.AddDate(0, 0, 1)
	}
	must(t, s.Offices[commune].Endings.Reopen(t.Context(), s.Officer(commune), s.chain, "", "Ghi nhầm", ""))
	s.wantWaiting(island, 1)
}

func TestAHandOutIsRecordedAfterTheChoiceOfItsDeskWasLost(t *testing.T) {
	s := begin(t)
	root := s.Offices[commune]
	collected := dossier.Collected{
		Desk: string(district), Officer: "Lê Ba", At: s.Now.UnixMilli(), Collector: dossier.Collector{Name: "Lê An"},
	}
	m := delivery.Handed{Chain: s.chain, Collected: collected}
	if _, err := root.Returns.TakeHanded(t.Context(), string(district), m); err == nil {
		t.Fatal("a desk that nobody has chosen is believed without a loss")
	}

	rollBack := root.DiskImage()
	s.choose(district)
	s.wantWaiting(district, 1)
	s.Report()
	rollBack()
	s.Report()

	stranger := m
	stranger.Collected.Desk = string(successor)
	if _, err := root.Returns.TakeHanded(t.Context(), string(successor), stranger); err == nil {
		t.Error("a desk that nobody has chosen is believed after a loss")
	}

	change := officetest.MustOf(root.Returns.TakeHanded(t.Context(), string(district), m))
	officetest.MustOf(root.Post.Commit(t.Context(), change))
	s.wantEnd(commune, action.Collected)
}

func TestTheResultFollowsTheChoice(t *testing.T) {
	s := begin(t)
	s.choose(district)
	s.wantWaiting(island, 0)
	s.wantWaiting(district, 1)
	s.choose(island)
	s.wantWaiting(island, 1)
	must(t, s.Offices[commune].Acts.Return(t.Context(), s.Officer(commune), s.chain, dossier.AtDesk, ""))
	s.wantWaiting(island, 0)
	s.wantWaiting(district, 0)
}

func TestARecalledResultLeavesTheShelf(t *testing.T) {
	s := begin(t)
	s.Recalls(s.part)
	s.wantWaiting(island, 0)
}

func TestARecalledResultThatWasHandedOutEndsNothing(t *testing.T) {
	s := begin(t)
	s.Cut[island] = true
	s.Recalls(s.part)
	s.carry()
	must(t, s.handOut(inPerson, ""))
	s.Cut[island] = false
	s.wantEnd(commune, action.AmendmentNoted, action.Collected)
	s.Offices[commune].Only(ledger.BucketReturn)
}

func TestTheSuccessorHearsOfTheHandOut(t *testing.T) {
	s := begin(t)
	s.Enrol(successor)
	s.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{commune: successor})
	s.HandOver(commune, successor)
	must(t, s.handOut(inPerson, ""))
	s.wantEnd(successor, action.Taken, action.Collected, action.Returned)
}

func TestWhoMayHandOutAndToWhom(t *testing.T) {
	s := begin(t, directory.Fee{Name: directory.Text{VI: "Lệ phí"}, Amount: 8000})
	_, err := s.Offices[island].Shelf.Item(t.Context(), s.Staff("cv", island, directory.Specialist), s.chain)
	stranger := dossier.Collector{Name: "Lê An", Identity: "056199000002"}
	for rule, err := range map[dossier.RuleCode]error{
		dossier.RuleRole: err, dossier.RuleOwed: s.handOut(inPerson, ""),
		dossier.RuleCollector: s.handOut(delivery.Handing{Collector: stranger, Unpaid: "x"}, ""),
	} {
		if !officetest.Forbidden(err, rule) {
			t.Errorf("%v, want the rule %s", err, rule)
		}
	}
	_, _, err = s.Offices[district].Shelf.Fetch(s.AtDesk(district), s.Officer(district), s.code, "999999990001",
		officetest.Confirmed)
	if directory.CodeOf(err) != directory.Denied {
		t.Errorf("fetched by the last four digits alone: %v", err)
	}
	paid := dossier.Paid{Amount: 8000, Means: dossier.Cash, Series: "AA", Number: "1"}
	must(t, s.Offices[commune].Acts.Pay(t.Context(), s.Officer(commune), s.chain, paid, ""))
	s.carry()
	must(t, s.handOut(inPerson, ""))
}

func TestADeskFetchesOnlyTheResultsOfItsField(t *testing.T) {
	s := begin(t)
	fetch := func(field string) error {
		desk := officetest.OnlyIn(s.Officer(district), directory.DeskOfficer, field)
		_, _, err := s.Offices[district].Shelf.Fetch(s.AtDesk(district), desk, s.code, s.who.Identity,
			officetest.Confirmed)
		return err
	}
	if err := fetch("land"); !officetest.Forbidden(err, dossier.RuleRole) {
		t.Errorf("the desk for land: %v", err)
	}
	s.wantWaiting(island, 1)
	must(t, fetch("social"))
	s.wantWaiting(district, 1)
}

func TestAWaitingResultIsUnsettledWork(t *testing.T) {
	s := begin(t)
	for _, want := range []int{1, 0} {
		if got := officetest.MustOf(s.Offices[island].Giver.Remainder()).Unsettled; len(got) != want {
			t.Errorf("unsettled = %v, want %d", got, want)
		}
		if want == 1 {
			s.choose(commune)
			s.wantWaiting(island, 0)
		}
	}
}
