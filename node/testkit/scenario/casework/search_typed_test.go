package casework_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/node/casework/counter"
	"motcua/node/casework/query"
	"motcua/node/casework/subjects"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/party"
	ot "motcua/node/testkit/officetest"
)

// filedAbout takes in a dossier whose form names a child.
func filedAbout(n *ot.Node, applicant, identity, child string) dossier.State {
	p := n.Province
	v := counter.Visit{
		Procedure: "1.001193", InCharge: ot.Commune, Applicant: dossier.Applicant{Name: applicant, Identity: identity},
		Answers: fmt.Appendf(nil, `{"child":{"name":%q}}`, child),
	}
	return ot.MustOf(n.Reception.Receive(p.T.Context(), p.Officer(n.Code), v, ""))
}

func TestTheNameAsTypedComesFirst(t *testing.T) {
	p := ot.NewProvince(t).WithOfficialForms()
	n, officer := p.Offices[xa], p.Officer(xa)
	for i, given := range strings.Split("Thúy,Thúy Linh,Thủy,Thùy,Thụy,Thu Thủy", ",") {
		filedAbout(n, "Nguyễn Thị "+given, fmt.Sprintf("05619000%04d", i), "Lê "+given)
		p.Now = p.Now.Add(time.Minute)
	}

	const want = "Nguyễn Thị Thúy"
	for _, typed := range []string{want, "nguyễn thị thuý", "Nguyễn Thị Thuy\u0301"} {
		if got := found(n, typed); len(got) != 6 || got[0].Applicant != want || got[1].Applicant != want+" Linh" {
			t.Errorf("the list for %q begins with %q", typed, got[0].Applicant)
		}
		if got := ot.MustOf(n.Persons.Suggest(officer, typed)); got[0].Name != want {
			t.Errorf("the register suggests %q for %q", got[0].Name, typed)
		}
	}

	hits, _, err := subjects.Index{Store: n.Store, Rights: &n.Rights}.Search(officer, "Lê Thuý", 1)
	if err != nil || len(hits) != 1 || hits[0].Text != "Lê Thúy" {
		t.Errorf("the search by subjects finds %v: %v", hits, err)
	}
}

func TestPagesGoOnBehindTheRankedRows(t *testing.T) {
	const many = 130
	p := ot.NewProvince(t)
	n := p.Offices[xa]
	for i := range many {
		r := store.Row{
			Chain: digest.Of(fmt.Append(nil, i)), Kind: store.RowRoot, Procedure: "1.001776", ProcVersion: 1,
			Applicant: []string{"Phan Thanh Lam", "Phan Thành Lâm"}[i%2], Updated: int64(i),
		}
		must(t, n.Store.Update(t.Context(), func(t *store.Tx) error { return t.Rows().Put(r) }))
	}

	for _, size := range []int{30, 50} {
		var lines []query.Line
		seen := map[digest.Digest]bool{}
		for f := (query.Filter{Search: "Phan Thanh Lam", N: size}); ; {
			page := ot.MustOf(n.Lists.List(t.Context(), p.Officer(xa), f))
			for _, l := range page.Lines {
				lines, seen[l.Chain] = append(lines, l), true
			}
			if f.From = page.Next; f.From == "" {
				break
			}
		}
		if len(lines) != many || len(seen) != many || lines[49].Applicant != "Phan Thanh Lam" {
			t.Errorf("pages of %d have %d lines of %d dossiers", size, len(lines), len(seen))
		}
	}
}

func TestTheEndOfACodeFindsADossier(t *testing.T) {
	p := ot.NewProvince(t)
	_, code, _ := p.Returned()
	_, end, _ := strings.Cut(code, "-")
	for _, typed := range []string{end, strings.ReplaceAll(end, "-", " "), "0001"} {
		if got := found(p.Offices[xa], typed); len(got) != 1 || got[0].Code != code {
			t.Errorf("%q finds %d dossiers", typed, len(got))
		}
	}
	if got := found(p.Offices[huyen], end); len(got) != 1 || got[0].Kind != store.RowChild {
		t.Errorf("at the office that was asked, %q finds %d dossiers", end, len(got))
	}
	if got := found(p.Offices[xa], "0002"); len(got) != 0 {
		t.Errorf("another number finds %d dossiers", len(got))
	}
}

func TestRowsOfEarlierReleasesLearnWhomTheyAreAbout(t *testing.T) {
	p := ot.NewProvince(t).WithOfficialForms()
	n := p.Offices[xa]
	chain := filedAbout(n, "Lê Văn An", "056090001111", "Lê Bé Na").Chain
	about := func() []party.Person {
		page := ot.MustOf(n.Lists.List(t.Context(), p.Officer(xa), query.Filter{Open: true, All: true}))
		return party.OfRow(page.Lines[0].Row).Persons
	}
	want := []party.Person{{Role: "child", Name: "Lê Bé Na"}}

	must(t, n.Store.Update(t.Context(), func(t *store.Tx) error {
		r := ot.MustOf(t.Rows().Get(chain))
		r.Terms = slices.DeleteFunc(r.Terms, func(s string) bool { return strings.HasPrefix(s, store.MarkAbout) })
		return t.Rows().Put(r)
	}))
	if got := about(); got != nil {
		t.Fatalf("a row of release 0.5 is about %v", got)
	}
	relist(n)
	if got := about(); !slices.Equal(got, want) {
		t.Errorf("about %v, want %v", got, want)
	}
}
