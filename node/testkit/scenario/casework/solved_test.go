package casework_test

import (
	"bytes"
	"net/url"
	"slices"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/catalogue/summary"
	"motcua/node/casework/counter"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/indicator"
	"motcua/node/dossier/indicator/published"
	"motcua/node/dossier/status"
	"motcua/node/integration/national"
	"motcua/node/office"
	"motcua/node/oversight/statistics"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/consistency"
	"motcua/node/store/ledger"
	ot "motcua/node/testkit/officetest"
)

func itemAt(n *ot.Node, chain digest.Digest) indicator.Item {
	return of(indicator.Unpack(rowOf(n, chain).Figure))
}

// wantCounted checks some cells of the only dossier of an office, and that the lists and the self-audit agree.
func wantCounted(n *ot.Node, chain digest.Digest, cells ...indicator.Cell) {
	t := n.Province.T
	t.Helper()
	total := n.CheckFigures(statistics.Query{From: "2026-11-01", To: n.Today()})
	for _, cell := range cells {
		equal(t, cell.String(), total[cell], 1)
	}
	inProgress, overdue := query.Filter{InProgress: true, All: true}, query.Filter{Overdue: true, All: true}
	listed := of(n.Lists.Counts(n.Province.Officer(n.Code), inProgress, overdue))
	equal(t, "listed as in progress", listed[0], total[indicator.Open])
	equal(t, "listed as overdue", listed[1], total[indicator.Overdue])

	var found consistency.Findings
	scope := consistency.Scope{
		From: "2026-11-01", To: n.Today(),
		Chains: func(visit func(digest.Digest) error) error { return visit(chain) },
	}
	for _, check := range slices.Concat(n.Figures.Module().Audits, n.Public.Module().Audits) {
		must(t, check.Run(t.Context(), scope, &found))
	}
	equal(t, "differences", len(found.Differences), 0)
}

func wantTold(n *ot.Node, code string, want dossier.Status) {
	t := n.Province.T
	t.Helper()
	must(t, n.ReportTracks(t.Context()))
	equal(t, "state at the directory", of(n.Province.Calls(n.Code).Lookup(t.Context(), code)).State, string(want))
}

func signEntry(n *ot.Node, e certentry.Entry) {
	of(n.Certification.Confirm(n.Province.T.Context(), n.Province.Officer(n.Code), []certentry.Ref{e.Ref}))
}

// countAsEarlier gives a row the figure of release 0.5: settled by its last step, and without the targets' marks.
func countAsEarlier(n *ot.Node, chain digest.Digest) {
	row, item := rowOf(n, chain), itemAt(n, chain)
	item.Settled = row.Decided
	item.Marks &^= indicator.NoVisit | indicator.ByLetter | indicator.Tardy | indicator.Early
	row.Figure = item.Judged().Pack()
	if row.Returned != 0 {
		row.Bucket = ""
	}
	must(n.Province.T, n.Store.Update(n.Province.T.Context(), func(t *store.Tx) error { return t.Rows().Put(row) }))
}

// refund adds an event to a certification that has ended.
func refund(n *ot.Node, chain digest.Digest) {
	t := n.Province.T
	paid := of(n.Ledger.Load("test", chain)).State.Bill.Payments[0]
	must(t, n.Acts.Refund(t.Context(), n.Province.Officer(n.Code), chain, paid.ID, "Thu nhầm", ""))
}

// decideByHand approves the step at hand with a result that is printed to be signed.
func decideByHand(n *ot.Node, chain digest.Digest) {
	t, batches := n.Province.T, office.Batches{Acts: &n.Acts}
	sheet := of(n.Blobs.Put(t.Context(), bytes.NewReader(ot.PDF), dossier.MaxFile))
	sheet.Name, sheet.MediaType, sheet.Requirement = "a.pdf", "application/pdf", dossier.PaperPrint

	decision := dossier.Decision{Outcome: dossier.Approved, Results: []dossier.Attachment{sheet}}
	decide := func(b *ledger.Batch, by dossier.Act) error {
		b.Change.Files = decision.Results
		return batches.Add(t.Context(), b, of(dossier.Decide(b.State, b.Plan, by, decision)))
	}
	must(t, batches.Do(t.Context(), n.Province.Officer(n.Code), action.Decided, chain, "", decide))
}

// unsignedResult is a dossier that the commune has decided by itself, and not signed.
func unsignedResult(p *ot.Province) (*ot.Node, dossier.State) {
	local, _ := p.Tables().Current(procedure, "")
	local.Code = "1.000001"
	local.Route = []directory.Step{local.Route[1], local.Route[2]}
	local.Route[0].Level = ""
	p.Procedures = []directory.Procedure{local}

	n := p.Offices[commune]
	visit := counter.Visit{Procedure: local.Code, Applicant: dossier.Applicant{Name: "Già", Identity: "056145000001"}}
	visit.Intake.Channel = dossier.InPerson
	s := of(n.Reception.Receive(p.T.Context(), p.Officer(commune), visit, ""))
	decideByHand(n, s.Chain)
	return n, s
}

func TestACertificationIsSolvedWhenItIsSigned(t *testing.T) {
	n := ot.NewProvince(t).Certifying()
	w := worldOf(n.Province, func(*national.Settings) {})
	e := n.CertifiesCopies("Học bạ")
	wantCounted(n, e.Chain, indicator.InTime)
	wantTold(n, e.Code, dossier.StatusDecided)
	w.shows(e.Code, national.Processing)

	w.Now = day(time.November, 30)
	refund(n, e.Chain)
	wantCounted(n, e.Chain, indicator.Overdue)
	wantTold(n, e.Code, dossier.StatusDecided)
	follow(n).has(t, "ngay_giai_quyet_xong", "", "tien_do", "")
	cause, _ := indicator.Cause(of(n.Figures.CourseOf(e.Chain)).Legs)
	equal(t, "who keeps it", cause.By, e.Signer.Name)
	w.shows(e.Code, national.Processing)

	signEntry(n, e)
	signed := w.Now.UnixMilli()
	equal(t, "settled", itemAt(n, e.Chain).Settled, signed)
	wantCounted(n, e.Chain, indicator.Late, indicator.Granted)
	wantTold(n, e.Code, dossier.StatusReturned)
	follow(n).has(t, "tien_do", "Quá hạn")
	equal(t, "settled at the nation", w.shows(e.Code, national.Returned).Settled, national.TimeOf(signed))

	must(t, n.Certification.Strike(t.Context(), w.officer, e.Ref, "sai"))
	equal(t, "settled after the strike", itemAt(n, e.Chain).Settled, signed)
	wantCounted(n, e.Chain, indicator.Ended)
	wantTold(n, e.Code, dossier.StatusStopped)
	w.shows(e.Code, national.Stopped)
}

func TestTheTrackOfACertificationFollowsItsBookToTheSuccessor(t *testing.T) {
	p := ot.NewProvince(t)
	e := p.Certifying().CertifiesCopies("Học bạ")
	p.CloseOffices(nil)
	p.Merge(commune, ot.Successor)
	heir := p.Offices[ot.Successor]
	wantTold(heir, e.Code, dossier.StatusDecided)

	must(t, of(heir.Certification.Of(commune)).Strike(t.Context(), p.Officer(heir.Code), e.Ref, "sai"))
	wantTold(heir, e.Code, dossier.StatusStopped)
}

func TestAClosedOfficeStopsCountingWhatItsKeeperStrikesOut(t *testing.T) {
	p := ot.NewProvince(t)
	closed := p.Certifying()
	e := closed.CertifiesCopies("Học bạ")
	p.CloseOffices(nil)
	p.Merge(commune, ot.Successor)
	equal(t, "settled before the strike", itemAt(closed, e.Chain).Settled, indicator.Never)

	heir := p.Offices[ot.Successor]
	must(t, of(heir.Certification.Of(commune)).Strike(t.Context(), p.Officer(heir.Code), e.Ref, "sai"))
	p.Carry()
	equal(t, "settled after the strike", itemAt(closed, e.Chain).Settled, p.Now.UnixMilli())
}

func TestTheUpgradeReopensWhatIsUnsigned(t *testing.T) {
	for name, unsigned := range map[string]func(*ot.Province) digest.Digest{
		"certification": func(p *ot.Province) digest.Digest { return p.Certifying().CertifiesCopies("Học bạ").Chain },
		"result": func(p *ot.Province) digest.Digest {
			_, s := unsignedResult(p)
			return s.Chain
		},
	} {
		t.Run(name, func(t *testing.T) {
			p := ot.NewProvince(t)
			n, chain := p.Offices[commune], unsigned(p)
			countAsEarlier(n, chain)
			p.Now = day(time.December, 20)
			must(t, n.Public.Sign(t.Context()))

			p.Now = p.Now.Add(time.Hour)
			relist(n)
			wantCounted(n, chain, indicator.Overdue)
		})
	}
}

func TestTheUpgradeLeavesWhatWasSigned(t *testing.T) {
	p := ot.NewProvince(t)
	n := p.Certifying()
	e := n.CertifiesCopies("Học bạ")
	p.Now = day(time.November, 30)
	signEntry(n, e)
	countAsEarlier(n, e.Chain)

	relist(n)
	refund(n, e.Chain)
	wantCounted(n, e.Chain, indicator.Timely)
	follow(n).has(t, "tien_do", "Đúng hạn")
}

func TestAMonthIsCheckedByTheRuleThatItWasSignedBy(t *testing.T) {
	p := ot.NewProvince(t)
	p.Chart()
	n, s := unsignedResult(p)
	decided := uint32((rowOf(n, s.Chain).Decided + 999) / 1000)
	p.Now = day(time.December, 15)

	for _, c := range []struct {
		name     string
		change   func(*published.Entry)
		want     published.Verdict
		unsigned bool
	}{
		{"as counted", func(*published.Entry) {}, published.Right, false},
		{"settled by its decision", func(e *published.Entry) { e.Settled = decided }, published.Wrong, false},
		{"as release 0.5", func(e *published.Entry) { e.Settled, e.BySignature = decided, false }, published.Right, true},
		{"sooner still", func(e *published.Entry) { e.Settled, e.BySignature = decided-60, false }, published.Wrong, false},
	} {
		p.Now = p.Now.Add(time.Hour)
		ot.Miscount(t, n.Office, december, ot.Changing(s.Code, c.change))
		result := of(n.Public.Check(byEvidence(n, s.Chain)))
		if result.Verdict != c.want {
			t.Errorf("%s: got %+v, want %s", c.name, result, c.want)
		}
		equal(t, c.name+", noted", result.Lines[0].Unsigned, c.unsigned)
	}
}

func TestAMonthWithACertificationVerifies(t *testing.T) {
	p := ot.NewProvince(t)
	p.Chart()
	n := p.Certifying()
	unsigned, late := n.CertifiesCopies("Học bạ"), n.CertifiesCopies("Hộ chiếu")
	p.Now = day(time.November, 30)
	signEntry(n, late)
	p.Now = day(time.December, 15)
	must(t, n.Public.Sign(t.Context()))

	for chain, want := range map[digest.Digest]published.Pile{unsigned.Chain: published.Overdue,
		late.Chain: published.Late} {
		result := of(n.Public.Check(byEvidence(n, chain)))
		equal(t, "verdict", result.Verdict, published.Right)
		equal(t, "pile", result.State, want)
	}
}

func TestTheTargetsCountNoVisitAndNoPaper(t *testing.T) {
	const whole, partly = `"online":"whole","why":"nothing_in_person"`, `"online":"partly","why":"site"`
	for _, c := range []struct {
		name, card, way   string
		cash, atDesk, pen bool
		want              indicator.Mark
	}{
		{name: "all online", card: whole, way: dossier.Electronic, want: indicator.NoVisit},
		{name: "an inspection", card: partly, way: dossier.Electronic},
		{name: "not known", card: `"rank":1`, way: dossier.Electronic},
		{name: "collected", card: whole, way: dossier.AtDesk},
		{name: "paid in cash", card: whole, way: dossier.Electronic, cash: true},
		{name: "completed at the desk", card: whole, way: dossier.Electronic, atDesk: true},
		{name: "signed by hand", card: whole, way: dossier.Electronic, pen: true, want: indicator.ByLetter},
	} {
		t.Run(c.name, func(t *testing.T) {
			p, ctx := ot.NewProvince(t), t.Context()
			p.Fees = []directory.Fee{{Name: directory.Text{VI: "Phí"}, Amount: 1000}}
			body := `{"cards":[{"procedure":"` + procedure + `",` + c.card + `}]}`
			p.Annexes = []directory.Annex{{Name: summary.AnnexOf(procedure), Body: []byte(body)}}
			n, officer, chain := p.Offices[commune], p.Officer(commune), accepted(p, 1)[0]
			must(t, n.Returns.Choose(ctx, officer, chain, dossier.Delivery{Method: c.way}, ""))

			if c.cash {
				must(t, n.Acts.Charge(ctx, officer, chain, []dossier.Charge{{Name: "Phí", Amount: 1000}}, "Phí", ""))
				paid := dossier.Paid{Amount: 1000, Means: dossier.Cash, Series: "A", Number: "1"}
				must(t, n.Acts.Pay(ctx, officer, chain, paid, ""))
			}
			if c.atDesk {
				wants := []dossier.Want{{Title: "Ảnh", Reason: "Thiếu"}}
				must(t, n.Acts.Ask(ctx, officer, chain, office.Demand{Wants: wants, Until: n.Acts.NextDay(3)}, ""))
				noFile := func() (*blob.Upload, error) { return nil, nil }
				must(t, n.Acts.Complete(ctx, officer, chain, url.Values{"note": {"Đã nộp"}}, noFile, ""))
			}

			must(t, n.Acts.FinishStep(ctx, officer, chain, "", ""), n.Acts.Forward(ctx, officer, chain, "", ""))
			p.Carry()
			part := stateAt(p, commune, chain).Children[0].ID
			if district := p.Offices[ot.District]; c.pen {
				must(t, district.Acts.Receive(ctx, p.Officer(ot.District), part, ""))
				decideByHand(district, part)
				must(t, district.Acts.Report(ctx, p.Officer(ot.District), part, "", ""))
			} else {
				p.Decided(part)
			}
			p.Carry()

			marks := func() indicator.Mark { return itemAt(n, chain).Marks & (indicator.NoVisit | indicator.ByLetter) }
			equal(t, "marks", marks(), c.want)

			countAsEarlier(n, chain)
			relist(n)
			equal(t, "marks after the upgrade", marks(), c.want)
		})
	}
}

func TestTheUpgradeTellsOfARecall(t *testing.T) {
	p := ot.NewProvince(t)
	n, s := unsignedResult(p)
	result := of(n.Ledger.Load("test", s.Chain)).State.Issues[0].Files[0]
	must(t, n.Results.Recall(t.Context(), p.Officer(commune), s.Chain, result.Blob, "Cấp nhầm", ""))

	row := rowOf(n, s.Chain)
	row.Extra, row.Withheld = nil, false // as release 0.5 leaves a signed result that is recalled
	must(t, n.Store.Update(t.Context(), func(tx *store.Tx) error { return tx.Rows().Put(row) }))
	equal(t, "before", ledger.RowSummary(&row).Phase, status.Ready)

	relist(n)
	row = rowOf(n, s.Chain)
	equal(t, "after", ledger.RowSummary(&row).Phase, status.Recalled)
}
