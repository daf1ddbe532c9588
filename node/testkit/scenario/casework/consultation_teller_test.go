package casework_test

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/casework/consultation"
	"motcua/node/casework/counter"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/letter"
	"motcua/node/dossier/overview"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/ledger"
	ot "motcua/node/testkit/officetest"
)

const (
	police    = "Công an cấp xã"
	insurance = "Bảo hiểm xã hội cơ sở"
	tax       = "Cơ quan thuế"
)

// story follows one dossier of the embedded catalogue. It begins on Wednesday, 25 November 2026, at nine. After each
// act, every parcel that can arrive does, twice.
type story struct {
	*ot.Province
	root    digest.Digest
	counter directory.OfficeCode
}

func open(t *testing.T, departments ...directory.OfficeCode) *story {
	s := &story{Province: ot.NewProvince(t)}
	s.Procedures = khanhhoa.Procedures()
	for _, d := range departments {
		s.Enrol(d)
	}
	return s
}

// handsIn has somebody come to a counter with a matter of some office.
func (s *story) handsIn(procedure string, at, inCharge directory.OfficeCode) *story {
	s.T.Helper()
	v := counter.Visit{
		Procedure: procedure, InCharge: inCharge,
		Applicant: dossier.Applicant{Name: "Trần Thị Sáu", Identity: "056150000123"},
		Intake:    dossier.Intake{CardSeen: true},
	}
	state, err := s.Offices[at].Reception.Receive(s.T.Context(), s.Officer(at), v, "")
	ot.Must(s.T, err)
	s.root, s.counter = state.Chain, at
	s.carry()
	return s
}

func (s *story) carry() {
	for s.Carry() > 0 {
	}
}

// on lets a day come, at nine.
func (s *story) on(day directory.Date) *story {
	s.Now = day.Time().Add(9 * time.Hour)
	return s
}

// desk is an office with the chain that it has open, or else the root chain.
type desk struct {
	*story
	n   *ot.Node
	ctx context.Context
	consultation.On
	refusal dossier.RuleCode // that the next act is to meet
}

func (s *story) at(c directory.OfficeCode) desk {
	d := desk{story: s, n: s.Offices[c], ctx: s.T.Context(), Actor: s.Officer(c), Chain: s.root}
	for _, r := range d.n.Rows() {
		if r.Kind == store.RowChild && r.Bucket != "" {
			d.Chain = r.Chain
		}
	}
	return d
}

// inVain expects a rule to refuse the next act.
func (d desk) inVain(why dossier.RuleCode) desk { d.refusal = why; return d }

func (d desk) did(err error) desk {
	d.T.Helper()
	if d.refusal == "" && err != nil || d.refusal != "" && !ot.Forbidden(err, d.refusal) {
		d.T.Fatalf("at %s: %v, want the refusal %q", d.n.Code, err, d.refusal)
	}
	d.carry()
	return d.inVain("")
}

func scan() *blob.Upload { return &blob.Upload{Name: "van-ban.pdf", Body: bytes.NewReader(ot.PDF)} }

func (d desk) sees() query.Dossier { return ot.MustOf(d.n.Desk.Dossier(d.ctx, d.Actor, d.Chain)) }

func (d desk) exchange(who string) (last overview.Exchange) {
	for _, x := range d.sees().Exchanges {
		if x.Body == who || string(x.Office.Code) == who {
			last = x
		}
	}
	return last
}

func (d desk) expects(what string, got, want any) desk {
	d.T.Helper()
	if fmt.Sprint(got) != fmt.Sprint(want) {
		d.T.Fatalf("at %s, %s: %v, want %v", d.n.Code, what, got, want)
	}
	return d
}

// returns hands out so many results. Then no list has the dossier, and every office can prove what it holds of it.
func (s *story) returns(results int) {
	s.T.Helper()
	d := s.at(s.counter).lists(ledger.BucketReturn)
	d.expects("results", len(d.sees().Results), results)
	for _, f := range slices.Concat(d.sees().Results, d.sees().Papers) {
		_, r, err := d.n.Desk.File(d.ctx, d.Actor, d.Chain, f.Blob)
		d.did(err).expects("file", ot.ReadAll(s.T, r), ot.PDF)
	}
	d.did(d.n.Acts.ReturnUnpaid(d.ctx, d.Actor, d.Chain, dossier.AtDesk, "Được miễn", ""))
	s.CheckEmpty(slices.Collect(maps.Keys(s.Offices))...)
	s.SameEverywhere(s.root)
}

func (d desk) prints(k letter.Kind, words ...string) desk {
	d.T.Helper()
	got := fmt.Sprint(ot.MustOf(d.n.Press.Sheet(d.ctx, d.Actor, d.Chain, letter.Which{Kind: k})))
	for _, w := range words {
		d.expects("the sheet has "+w, strings.Contains(got, w), true)
	}
	return d
}

func by(office directory.OfficeCode, day directory.Date) consultation.Addressee {
	return consultation.Addressee{Name: string(office), Day: day}
}

func (d desk) receives() desk {
	d.T.Helper()
	return d.did(d.n.Acts.Receive(d.ctx, d.Actor, d.Chain, ""))
}

func (d desk) checks() desk {
	d.T.Helper()
	return d.did(d.n.Acts.FinishStep(d.ctx, d.Actor, d.Chain, "", ""))
}

func (d desk) records(k action.Kind, words string) desk {
	d.T.Helper()
	return d.did(d.n.Acts.Record(d.ctx, d.Actor, k, d.Chain, words, ""))
}

func (d desk) forwards() desk {
	d.T.Helper()
	return d.did(d.n.Acts.Forward(d.ctx, d.Actor, d.Chain, "", ""))
}

func (d desk) reports() desk {
	d.T.Helper()
	return d.did(d.n.Acts.Report(d.ctx, d.Actor, d.Chain, "", ""))
}

func (d desk) approves() desk {
	d.T.Helper()
	return d.did(d.n.Acts.Decide(d.ctx, d.Actor, d.Chain, dossier.Approved, "", scan(), ""))
}

func (d desk) rejects() desk {
	d.T.Helper()
	return d.did(d.n.Acts.Decide(d.ctx, d.Actor, d.Chain, dossier.Rejected, "Không đủ điều kiện", nil, ""))
}

func (d desk) sendsBack() desk {
	d.T.Helper()
	return d.did(d.n.Acts.SendBack(d.ctx, d.Actor, d.Chain, []dossier.Want{{Title: "Ảnh", Reason: "Thiếu"}}, "", ""))
}

func (d desk) consults(to ...consultation.Addressee) desk {
	d.T.Helper()
	return d.did(d.n.Liaison.Consult(d.ctx, d.On, "Có phù hợp quy hoạch?", to...))
}

func (d desk) opines(v dossier.Verdict) desk {
	d.T.Helper()
	return d.did(d.n.Liaison.Opine(d.ctx, d.On, dossier.Opinion{Verdict: v, Text: "Đã xem"}, scan()))
}

func (d desk) writesOut() desk {
	d.T.Helper()
	return d.did(d.n.Liaison.Refer(d.ctx, d.On, action.Referred, consultation.Addressee{}, ""))
}

func (d desk) asksTax() desk {
	d.T.Helper()
	return d.did(d.n.Liaison.Refer(d.ctx, d.On, action.DutyAsked, consultation.Addressee{}, ""))
}

func (d desk) scansAnswer(of string, v dossier.Verdict) desk {
	d.T.Helper()
	return d.did(d.n.Liaison.Answer(d.ctx, d.On, dossier.Answered{
		Referral: d.exchange(of).ID, Opinion: dossier.Opinion{Verdict: v, Text: "Xem văn bản"}, Amount: 5_000_000,
	}, scan()))
}

func (d desk) typesAnswer(of, number string) desk {
	d.T.Helper()
	return d.did(d.n.Liaison.Answer(d.ctx, d.On, dossier.Answered{
		Referral: d.exchange(of).ID, Opinion: dossier.Opinion{Verdict: dossier.Agrees, Number: number},
	}, nil))
}

func (d desk) settles(how dossier.Settlement) desk {
	d.T.Helper()
	return d.did(d.n.Liaison.Settle(d.ctx, d.On, how, "", scan()))
}

func (d desk) stopsWaiting(of directory.OfficeCode, why string) desk {
	d.T.Helper()
	return d.did(d.n.Liaison.Lapse(d.ctx, d.On, d.exchange(string(of)).ID, why))
}

func (d desk) looksForSilence() desk {
	d.T.Helper()
	return d.did(d.n.Liaison.RecordSilences(d.ctx))
}

func (d desk) handsOut(step string) desk {
	d.T.Helper()
	return d.did(d.n.Liaison.ReturnPart(d.ctx, d.On, dossier.PartReturned{Step: step, Method: "desk", Note: "Mẹ"}, ""))
}

func (d desk) lists(b ledger.Bucket) desk {
	d.T.Helper()
	return d.expects("listed", d.n.Only(b).Chain, d.Chain)
}

func (d desk) isDue(day directory.Date) desk {
	d.T.Helper()
	return d.expects("due", directory.DateOf(d.sees().Due.Time()), day)
}

func (d desk) awaits(who string, day directory.Date) desk {
	d.T.Helper()
	return d.expects(who, directory.DateOf(d.exchange(who).Due.Time()), day)
}

func (d desk) stands() desk {
	d.T.Helper()
	return d.expects("stands", d.sees().Duty.From > 0 && d.n.Only(ledger.BucketWait).Due.IsZero(), true)
}
