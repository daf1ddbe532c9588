package dossier

import (
	"slices"
	"strings"
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier/action"
)

// The fees of a procedure: one of a fixed amount for each case, one that the province sets.
var fees = []directory.Fee{
	{Name: directory.Text{VI: "Phí cấp bản sao"}, Amount: 8000, Note: directory.Text{VI: "Mỗi bản sao"}},
	{Name: directory.Text{VI: "Lệ phí hộ tịch"}, ByRule: true},
}

// paying is a story of a dossier that costs something.
func paying(t testing.TB, fees ...directory.Fee) *scenario {
	s := story(t)
	s.plan.Procedure.Fees = fees
	return s
}

// paid is a life that meets everything about a fee.
const paid = `
	xa accept
	xa charge
	xa pay
	xa refund
	xa step
	xa withdraw
	xa pay`

// withMoney does the acts about the fee.
func (s *scenario) withMoney(st State, pl Plan, a Act, verb string) (e Event, known bool, err error) {
	in := Paid{Amount: 15_000, Means: Cash, Series: "AA/26P", Number: "0001234"}
	copies := []Charge{{fees[0].Name.VI, 16_000, 0}, {fees[1].Name.VI, 5000, 1}}
	last := digest.Digest{}
	if ps := st.Bill.Payments; len(ps) > 0 {
		last = ps[len(ps)-1].ID
	}
	switch verb {
	case "charge":
		e, err = Impose(st, pl, a, Charged{Items: copies})
	case "charge nothing":
		e, err = Impose(st, pl, a, Charged{Reason: " "})
	case "charge too little":
		e, err = Impose(st, pl, a, Charged{Items: []Charge{{fees[0].Name.VI, 7999, 0}}})
	case "charge something else":
		e, err = Impose(st, pl, a, Charged{Items: append(copies, Charge{"Phí bôi trơn", 1, 0}), Reason: "x"})
	case "exempt":
		e, err = Impose(st, pl, a, Charged{Reason: "Hộ nghèo"})
	case "pay":
		e, err = Pay(st, pl, a, in)
	case "pay the rest":
		in.Amount, in.Means, in.Number = pl.Bill(st).Left(), Transfer, "0001235"
		e, err = Pay(st, pl, a, in)
	case "pay too much":
		in.Amount = pl.Bill(st).Left() + 1
		e, err = Pay(st, pl, a, in)
	case "pay without receipt":
		in.Number = "số 7"
		e, err = Pay(st, pl, a, in)
	case "refund":
		e, err = Refund(st, pl, a, last, "Ghi nhầm số biên lai")
	case "refund without reason":
		e, err = Refund(st, pl, a, last, "")
	case "refund another":
		e, err = Refund(st, pl, a, st.Chain, "x")
	case "return unpaid":
		e, err = Return(st, pl, a, AtDesk, "Người nộp sẽ chuyển khoản trong ngày")
	default:
		return e, false, nil
	}
	return e, true, err
}

func TestAFeeIsChargedAndPaid(t *testing.T) {
	s := paying(t, fees...).run(`
		xa charge !not_begun
		xa accept
		xa pay !uncharged
		xa refund !no_payment
		huyen charge !office
		xa charge nothing !relief
		xa charge too little !relief
		xa charge something else !free
		xa charge
		xa pay too much !amount
		xa pay without receipt !receipt
		xa pay`)
	b := s.plan.Bill(s.root)
	if b.Total() != 21_000 || b.Received() != 15_000 || b.Left() != 6000 || b.Settled() ||
		b.Payments[0].Receipt() != "AA/26P 0001234" {
		t.Errorf("paid in part: %+v", b)
	}
	s.run("xa step\nxa forward\nhuyen receive\nhuyen pay !root_only\nxa pay the rest\nxa pay !settled")
	if b = s.plan.Bill(s.root); !b.Settled() || b.Payments[1].Means != Transfer {
		t.Errorf("paid while the district works on it: %+v", b)
	}
	s.run("xa refund without reason !reason\nxa refund another !no_payment\nxa refund")
	if b = s.plan.Bill(s.root); b.Left() != 6000 || b.Payments[1].Back == 0 ||
		b.Payments[1].Reason != "Ghi nhầm số biên lai" {
		t.Errorf("taken back: %+v", b)
	}
	s.run("xa exempt")
	if b = s.plan.Bill(s.root); !b.Settled() || b.Reason != "Hộ nghèo" || b.Received() != 15_000 {
		t.Errorf("exempt after a payment: %+v", b)
	}
	s.roles = []directory.Role{directory.Specialist}
	s.run("xa charge\nxa pay !role")
}

// TestAFeeMayBeSettledAfterTheEnd: somebody pays late, or a receipt was written down wrongly; nothing else follows an
// end.
func TestAFeeMayBeSettledAfterTheEnd(t *testing.T) {
	s := paying(t, fees...).run(
		"xa accept\nxa step\nxa forward\nhuyen receive\nhuyen step\nhuyen reject\nhuyen report\nxa note\n" +
			"xa return") // a rejection does not wait for its fee
	ended := s.root.EndedAt
	s.run("xa charge\nxa pay\nxa step !ended\nxa refund\nxa hand over !ended")
	if s.root.Status != StatusReturned || s.root.EndedAt != ended || ended == 0 || s.root.At == ended {
		t.Errorf("after the end: %+v", s.root)
	}
	paying(t, fees...).run("xa refuse\nxa charge !not_begun")
	paying(t, fees...).run(
		"xa accept\nxa step\nxa forward\nhuyen receive\nhuyen step\nhuyen approve\nhuyen report\nxa note\n" +
			"xa forward\ntinh receive\ntinh approve\ntinh report\nxa note\nxa return !owed\nxa return unpaid")
}

// TestTheCatalogueSaysWhatIsOwed where it leaves nothing to be said by an officer.
func TestTheCatalogueSaysWhatIsOwed(t *testing.T) {
	fixed := directory.Fee{Name: directory.Text{VI: "Phí"}, Amount: 50_000}
	for _, c := range []struct {
		fees []directory.Fee
		said bool
		left uint64
	}{{nil, true, 0}, {[]directory.Fee{fixed}, true, 50_000}, {[]directory.Fee{fixed, fixed}, false, 0},
		{fees[:1], false, 0}, {fees[1:], false, 0}} {
		s := paying(t, c.fees...).run("xa accept")
		if b := s.plan.Bill(s.root); b.Said != c.said || b.Left() != c.left {
			t.Errorf("%v: %+v", c.fees, b)
		}
	}
	online := fixed // the same fee for another way of filing
	online.Amount = 150_000
	s := paying(t, online, fixed).run("xa accept")
	a := Act{At: s.at, Office: xa, Roles: everyone}
	if _, err := Impose(s.root, s.plan, a, Charged{Items: []Charge{{"Phí", 50_000, 1}}}); err != nil {
		t.Errorf("the fee for this way of filing: %v", err)
	}
	for _, c := range []Charge{{"Phí", 50_000, 0}, {"Phí", 50_000, 2}, {"Phí khác", 50_000, 1}} {
		if _, err := Impose(s.root, s.plan, a, Charged{Items: []Charge{c}}); err == nil {
			t.Errorf("%+v was taken", c)
		}
	}
	for why, want := range map[string]bool{"": false, "Ba bộ hồ sơ": true} {
		if _, err := Impose(s.root, s.plan, a,
			Charged{Items: []Charge{{"Phí", 500_000, 1}}, Reason: why}); (err == nil) != want {
			t.Errorf("ten times the fixed fee for the reason %q: %v", why, err)
		}
	}
	paying(t, fixed).run("xa accept\nxa pay\nxa pay the rest\nxa pay !settled")
	paying(t).run("xa accept\nxa charge !free\nxa pay !settled")
}

// TestMoneyIsOnlyOnADossier: not even its own office can put a payment where nobody pays, or take back what was never
// paid.
func TestMoneyIsOnlyOnADossier(t *testing.T) {
	s := paying(t, fees...).run("xa accept\nxa charge\nxa pay\nxa step\nxa forward\nhuyen receive")
	child := s.kids[s.root.Children[0].ID]
	ok := Paid{Amount: 1, Means: Cash, Series: "A", Number: "1"}
	for what, c := range map[string]struct {
		state State
		kind  action.Kind
		body  any
	}{
		"":                         {s.root, action.Paid, ok},
		"on a child":               {child, action.Paid, ok},
		"on a refusal":             {paying(t, fees...).run("xa refuse").root, action.Paid, ok},
		"before the acceptance":    {paying(t, fees...).run("xa enter").root, action.Paid, ok},
		"nothing":                  {s.root, action.Paid, altered(ok, func(b *Paid) { b.Amount = 0 })},
		"by means to come":         {s.root, action.Paid, altered(ok, func(b *Paid) { b.Means = 3 })},
		"a payment never made":     {s.root, action.Refunded, Refunded{s.root.Head, "x"}},
		"more than there is":       {s.root, action.Charged, Charged{Items: []Charge{{"Phí", MaxMoney + 1, 0}}}},
		"an exemption for nothing": {s.root, action.Charged, Charged{}},
	} {
		e := Event{
			Version: 1, Chain: c.state.Chain, Seq: c.state.Length, Prev: c.state.Head, Office: c.state.Office,
			At: c.state.At, Kind: c.kind,
		}
		if _, err := Apply(c.state, forge(t, c.state.Office, e, c.body)); (err == nil) != (what == "") {
			t.Errorf("%s: %v", what, err)
		}
	}
}

// TestABillStaysShort, however often a payment is written down and taken back.
func TestABillStaysShort(t *testing.T) {
	s := paying(t, fees...).run("xa accept\nxa charge")
	for range MaxPayments {
		s.run("xa pay\nxa refund")
	}
	if s.run("xa pay !often"); s.plan.Bill(s.root).Validate() != nil {
		t.Error("no other office takes it")
	}
}

func TestReferences(t *testing.T) {
	for code, want := range map[string]string{
		"H32.22327-261124-0007": "HS223272611240007", "H32-261124-12345": "HSH3226112412345",
		"H32.ABCDEFGH-261124-123456789": "HSABCDEFGH261124123456789",
		"N4K7-Q2MX-8RTD":                "",
	} {
		if c, err := ParseCode(code); err == nil && want != "" && Referred(" "+strings.ToLower(want), c.Office) != code {
			t.Errorf("%s is found as %q", want, Referred(want, c.Office))
		}
		if got := Reference(code); got != want {
			t.Errorf("%s: %q, want %q", code, got, want)
		}
	}
}

// TestTakingBackChangesNoStateBefore: states share no memory that a later event changes.
func TestTakingBackChangesNoStateBefore(t *testing.T) {
	s := paying(t, fees...).run("xa accept\nxa charge\nxa pay")
	before, was := s.root, slices.Clone(s.root.Bill.Payments)
	s.run("xa refund")
	if !slices.Equal(before.Bill.Payments, was) {
		t.Error("a payment was taken back in the state before")
	}
}
