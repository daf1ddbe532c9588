package web

import (
	"errors"
	"fmt"
	"html"
	"math/rand/v2"
	"net/http"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/node/casework/counter"
	"motcua/node/casework/team"
	"motcua/node/dossier"
	"motcua/node/integration/migrate"
	"motcua/node/office"
	"motcua/node/store"
)

// movesIn moves a dossier into the commune. It was accepted 11 days ago, and since is when it came to its step.
func (p *province) movesIn(code string, due, since time.Time) digest.Digest {
	n := p.nodes[commune]
	codes, err := n.Mover.Move(p.t.Context(),
		migrate.Order{System: "Một cửa cũ", By: "Thử", Dossiers: []*migrate.Dossier{{
			Code: code, Procedure: funeral, Applicant: dossier.Applicant{Name: "Võ Văn Minh"}, Status: "processing",
			Accepted: p.clock().AddDate(0, 0, -11), Due: due, Since: since,
		}}})
	must(p.t, err)
	row, err := n.Ledger.RowByCode("test", codes[code], func(store.Row) bool { return true })
	must(p.t, err)
	return row.Chain
}

func TestTheHeadReadsTheTrueCauseOfWhatWasMovedIn(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	p.staff("tuan", commune)
	p.nodes[commune].officer(t, "tuan") // a node knows who has signed in
	n, week := p.nodes[commune], p.clock().AddDate(0, 0, -7)
	chain := p.movesIn("CU-1", week, time.Time{})
	head := n.officer(t, "xa").get("/vi/desk/lead")
	head.sees("Đang quá hạn 1", "Võ Văn Minh", "Quá hạn 4 ngày", "Ở bước “",
		"; chưa giao cho ai. Trước đó ở hệ thống cũ").
		omits("Không có hồ sơ nào đang quá hạn").omits("Chờ chuyển đi")
	head.link("/desk/time/").sees("Quá hạn 4 ngày. Hồ sơ ở hệ thống cũ (Một cửa cũ) 6 ngày").
		omits("chờ nhận hoặc chờ chuyển")
	head.get("/vi/desk/raised").sees("1 Quá hạn toàn cơ quan")

	head.get("/vi/desk/lead").link("/assign").fill("/assign", "to", "id-tuan")
	head.get("/vi/desk/lead").sees("Cán bộ tuan đang giữ", "Giao người khác", "Xin lỗi vì quá hạn")
	away := team.Absence{Officer: "id-tuan", Deputy: "id-xa", Days: directory.Period{From: n.Today(), To: n.Today()}}
	must(t, n.Team.Away(t.Context(), p.Accounts["xa"], away, ""))
	head.get("/vi/desk/lead").sees("Cán bộ xa làm thay Cán bộ tuan đang vắng")
	must(t, n.Acts.Stop(t.Context(), p.Accounts["xa"], chain, dossier.Withdrawn, "", ""))

	p.movesIn("CU-2", week, p.clock().AddDate(0, 0, -9)) // the system before has said since when it is at its step
	head.get("/vi/desk/lead").sees("” đã 6 ngày").omits("Trước đó")
}

// anythingHappens gives the commune some weeks in which dossiers come, and whatever is allowed is done with them.
func (p *province) anythingHappens(r *rand.Rand) {
	ctx, n, who := p.t.Context(), p.nodes[commune], p.Accounts["xa"]
	var chains []digest.Digest
	for i := range 70 {
		p.later(time.Duration(r.IntN(14*60)) * time.Minute)
		if i%7 == 0 {
			visit := counter.Visit{Procedure: []string{funeral, "1.014027"}[r.IntN(2)]}
			visit.Applicant = dossier.Applicant{Name: "Trần Thị Sáu", Identity: fmt.Sprintf("0561500001%02d", i)}
			s, err := n.Reception.Receive(ctx, who, visit, "")
			must(p.t, err)
			chains = append(chains, s.Chain)
		} else if i%30 == 1 {
			chains = append(chains, p.movesIn(fmt.Sprint("CU-", i), p.clock().AddDate(0, 0, r.IntN(14)-9), time.Time{}))
		}
		err := p.anyAct(r, chains[r.IntN(len(chains))])
		if _, forbidden := errors.AsType[*dossier.Rule](err); !forbidden && !errors.Is(err, team.ErrEnded) {
			must(p.t, err)
		}
	}
	p.sweepAfter(p.t, time.Minute)
}

func (p *province) anyAct(r *rand.Rand, chain digest.Digest) error {
	ctx, n, who := p.t.Context(), p.nodes[commune], p.Accounts["xa"]
	switch r.IntN(12) {
	case 0, 1, 2, 3:
		return n.Acts.FinishStep(ctx, who, chain, "", "")
	case 4:
		return n.Acts.Forward(ctx, who, chain, "", "")
	case 5, 6, 7:
		for n.Acts.FinishStep(ctx, who, chain, "", "") == nil { // up to the decision, if that is this office's
			p.later(time.Duration(r.IntN(180)) * time.Minute)
		}
		return n.Acts.Decide(ctx, who, chain, dossier.Rejected, "Không đủ điều kiện", nil, "")
	case 8:
		wants := []dossier.Want{{Title: "Sổ", Reason: "thiếu"}}
		return n.Acts.Ask(ctx, who, chain, office.Demand{Wants: wants, Until: n.Acts.NextDay(3)}, "")
	case 9:
		return n.Acts.Extend(ctx, who, chain, n.Acts.NextDay(20), "bận", "")
	case 10:
		return n.Team.Assign(ctx, who, chain, "id-tuan", "", "")
	}
	return n.Acts.Stop(ctx, who, chain, dossier.Withdrawn, "", "")
}

var (
	// A number of the head's page: in the table of a chart, before "hồ sơ", after "Xem cả", or as the first figure.
	leadNumber = regexp.MustCompile(`<a href="([^"]+)">(?:Xem cả |Đang quá hạn <b>)?(\d+)(?:</a>|</b>| hồ sơ| việc)`)
	leadShare  = regexp.MustCompile(`(?s)<a href="([^"]+/figures/list[^"]+)">[^<]+<b>.*?<small>(\d+) trong`)
	leadAct    = regexp.MustCompile(`<a class="button second" href="([^"]+)">([^<]+)<span class="hide">`)
	listedLink = regexp.MustCompile(`/desk/(?:dossiers|time)/([0-9a-f]{64})`)
)

// listed counts the dossiers that the page has links to.
func (b *browser) listed() int {
	chains := map[string]bool{}
	for _, m := range listedLink.FindAllStringSubmatch(strings.Join(b.links[b.around:], " "), -1) {
		chains[m[1]] = true
	}
	return len(chains)
}

func headsNumbersAreTheirLists(t *testing.T, seed uint64) {
	p := newProvince(t)
	p.staff("xa", commune)
	p.staff("tuan", commune)
	p.nodes[commune].officer(t, "tuan") // a node knows who has signed in
	p.anythingHappens(rand.New(rand.NewPCG(seed, 38)))
	const at = "/vi/desk/lead?from=2026-11-01&to=2027-01-31"
	head := p.nodes[commune].officer(t, "xa")
	page, seen := head.get(at).body, map[string]bool{}
	for _, m := range append(leadNumber.FindAllStringSubmatch(page, -1), leadShare.FindAllStringSubmatch(page, -1)...) {
		address := html.UnescapeString(m[1])
		if got := head.get(address).listed(); strconv.Itoa(got) != m[2] {
			t.Errorf("seed %d: the head reads %s, and %s lists %d", seed, m[2], address, got)
		}
		list, _, _ := strings.Cut(address, "?")
		seen[list] = true
	}
	if len(seen) < 4 {
		t.Errorf("seed %d: numbers lead only to %v", seed, seen)
	}
	late := head.get("/vi/desk/list?view=overdue&scope=all").listed()
	if calm := strings.Contains(page, "Không có hồ sơ nào đang quá hạn"); calm && late > 0 {
		t.Errorf("seed %d: the head reads that nothing is overdue, and %d dossiers are", seed, late)
	}
	acts := leadAct.FindAllStringSubmatch(head.get("/vi/desk/lead/decide").body, -1)
	if len(acts) < late {
		t.Errorf("seed %d: %d acts for %d overdue dossiers", seed, len(acts), late)
	}
	for _, m := range acts {
		if head.get(m[1]); head.status != http.StatusOK || head.path != m[1] {
			t.Errorf("seed %d: %q leads to %s, status %d", seed, m[2], head.path, head.status)
		}
	}
}

func TestTheHeadsNumbersAreTheirLists(t *testing.T) {
	t.Parallel()
	headsNumbersAreTheirLists(t, testenv.Seed())
}
