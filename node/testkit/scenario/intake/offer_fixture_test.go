package intake_test

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/casework/counter"
	. "motcua/node/casework/offer"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/mail"
	"motcua/node/store"
	"motcua/node/store/blob"
	. "motcua/node/testkit/officetest"
)

// story is a commune with the real forms of the built-in rules' procedures. Each has one step, which decides.
type story struct {
	*Province
	*testing.T
	n       *Node
	officer directory.Account
	post    post
	tokens  int
}

var builtinProcedures = sync.OnceValue(khanhhoa.TwoTiers.Procedures)

func newStory(t *testing.T) *story {
	p := NewProvince(t)
	s := &story{Province: p, T: t, n: p.Offices[Commune], officer: p.Officer(Commune)}
	used := strings.Fields("1.014027 1.014028 1.001731 1.000656 1.001193 1.013225 1.013227")
	for _, x := range builtinProcedures() {
		if slices.Contains(used, x.Code) {
			x.Fees, x.Route = nil, []directory.Step{
				{ID: "decide", Name: directory.Text{VI: "Duyệt"}, Kind: directory.StepDecide, Budget: 1},
				{ID: "hand", Name: directory.Text{VI: "Trả"}, Kind: directory.StepReturn},
			}
			p.Procedures = append(p.Procedures, x)
		}
	}
	s.n.Outreach.Carrier = &s.post
	return s
}

// post takes SMS, or refuses them with an error.
type post struct {
	sent      []string
	err       error
	afterSend func(to string)
}

func (p *post) Takes(c mail.Channel, _ mail.News) bool                { return c == mail.SMS }
func (p *post) TakesAll() bool                                        { return true }
func (p *post) Rests(mail.Channel, time.Time) time.Time               { return time.Time{} }
func (p *post) Open(context.Context, mail.Channel) (mail.Line, error) { return p, nil }
func (p *post) Close() error                                          { return nil }

func (p *post) Send(_ context.Context, to string, n mail.Notice) error {
	if p.err == nil {
		p.sent = append(p.sent, to+" "+n.Short())
	}
	if p.afterSend != nil {
		p.afterSend(to)
	}
	return p.err
}

func (s *story) must(errs ...error) { s.Helper(); Must(s.T, errs...) }

func (s *story) token() string { s.tokens++; return fmt.Sprint("token-", s.tokens) }

func (s *story) on(day directory.Date) { s.Now = day.Time().Add(9 * time.Hour) }

// The rows of a list: name, date of birth, number, telephone, poor, social pension and date of death.
const (
	lanh = "Võ Thị Lành,02/11/1951,056151000102,0905000102,,,"
	sen  = "Hồ Thị Sen,09/04/1939,056139000103,0905000103,,x,"
	phu  = "Cao Văn Phú,01/12/1955,056055000104,,x,,"
)

func (s *story) bring(rows ...string) {
	s.Helper()
	file := "Họ và tên,Ngày sinh,CCCD,Điện thoại,Hộ nghèo,Hưu trí xã hội,Ngày mất,Dân tộc,Địa chỉ\n" +
		strings.Join(rows, ",Kinh,\"Thôn An Ninh, xã Diên Khánh, tỉnh Khánh Hòa\"\n") +
		",Kinh,\"Thôn An Ninh, xã Diên Khánh, tỉnh Khánh Hòa\"\n"
	MustOf(s.n.Outreach.Bring(s.Context(), s.officer, []byte(file)))
}

func (s *story) items() []Item {
	s.Helper()
	_, all, err := s.n.Outreach.Items(s.Context(), s.officer)
	s.must(err)
	return all
}

// has checks all cases, each as "rule state".
func (s *story) has(want ...string) []Item {
	s.Helper()
	all, got := s.items(), []string(nil)
	for _, it := range all {
		got = append(got, it.Rule.ID+" "+string(it.State))
	}
	if !slices.Equal(got, want) {
		s.Fatalf("the cases are %q, want %q", got, want)
	}
	return all
}

// send orders the offers of all cases, and returns the first case.
func (s *story) send(way Way) Item {
	s.Helper()
	var ids []string
	for _, it := range s.items() {
		ids = append(ids, it.ID)
	}
	MustOf(s.n.Outreach.Send(s.Context(), s.officer, ids, way, s.token()))
	return s.items()[0]
}

func values(pairs ...string) url.Values {
	v := url.Values{}
	for pair := range slices.Chunk(pairs, 2) {
		v.Set(pair[0], pair[1])
	}
	return v
}

// yes agrees to a draft, with some answers.
func (s *story) yes(it Item, pairs ...string) Consent {
	d := MustOf(s.n.Outreach.Draft(it))
	return Consent{Values: d.With(values(pairs...)), Mark: d.Mark(), Phone: "0905 111 222", Lang: "vi"}
}

func (s *story) yesToThePension(it Item) Consent {
	return s.yes(it, "collected_by", "self", "payout.way", "cash", "declaration", "true")
}

var son = dossier.Applicant{Name: "Hồ Văn Tâm", Identity: "056050000105", Phone: "0905000105"}

// receive takes a dossier from the son at the counter, with as much of its form as is given.
func (s *story) receive(procedure string, pairs ...string) digest.Digest {
	s.Helper()
	p, _ := s.Tables().Current(procedure, "")
	answers, _ := MustOf(form.Compile(p.Form)).Decode(values(pairs...))
	return MustOf(s.n.Reception.Receive(s.Context(), s.officer, counter.Visit{
		Procedure: procedure, Applicant: son, Answers: form.OnlyTicked(answers),
	}, s.token())).Chain
}

func (s *story) receiveDeath(row string, name ...string) digest.Digest {
	s.Helper()
	cells := strings.Split(row, ",")
	return s.receive("1.000656",
		"requester.name", son.Name, "requester.residence.commune", "22651", "requester.paper.kind", "card",
		"requester.paper.number", son.Identity, "requester.relation", "child",
		"deceased.name", cmp.Or(append(name, cells[0])...), "deceased.born", cells[1], "deceased.sex", "female",
		"deceased.ethnicity", "01", "deceased.nationality", "VNM", "deceased.residence.commune", "22651",
		"deceased.paper.kind", "card", "deceased.paper.number", cells[2],
		"death.day", "20/11/2026", "death.place.commune", "22651", "death.cause", "Già yếu")
}

func (s *story) approve(chain digest.Digest) {
	s.Helper()
	result := &blob.Upload{Name: "kết quả.pdf", Body: bytes.NewReader(PDF)}
	s.must(s.n.Acts.Decide(s.Context(), s.officer, chain, dossier.Approved, "", result, s.token()))
}

func (s *story) submission(chain digest.Digest) dossier.Submission {
	return MustOf(s.n.Ledger.Load("test", chain)).State.Submission
}

// stored is how many rows a book has.
func (s *story) stored(book string) (n int) {
	s.must(s.n.Store.View(func(t *store.Tx) error {
		return store.Book[any]("offers/"+book).Each(t, "", "", func(string, any) (bool, error) { n++; return true, nil })
	}))
	return n
}

func (s *story) figures() (out []string) {
	for _, n := range MustOf(s.n.Outreach.Figures(s.Context(), s.officer, s.Now.Year())) {
		out = append(out, fmt.Sprintf("%s due %d offered %d filed %d served %d declined %d missed %d",
			n.Rule.ID, n.Due, n.Offered, n.Filed, n.Served, n.Declined, n.Missed))
	}
	return out
}
