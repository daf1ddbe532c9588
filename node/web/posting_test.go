package web

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/web/site"
)

// withPosting is the directory with a posting as the first step of every procedure, and a holiday on 26 November.
type withPosting struct{ laterCalendar }

func (d withPosting) Procedure(code string, version uint32) (directory.Procedure, bool) {
	p, ok := d.Tables.Procedure(code, version)
	p.Route = slices.Clone(p.Route)
	p.Route[0].Name.VI = "Niêm yết công khai 2 ngày làm việc"
	return p, ok
}

func TestAPostingWaitsForTheWorkingDaysOfTheCalendar(t *testing.T) {
	t.Parallel()
	const until = "đến hết ngày 30/11/2026"
	p := newProvince(t)
	p.nodes[commune].Catalogue = withPosting{laterCalendar{p.tables()}}
	xa := acceptedAtCommune(t, p).sees(until)
	xa.part(`aria-current="step"`, "</li>").sees("Thông báo niêm yết công khai")
	at := xa.path
	step := formSeen{action: at + "/step", post: true, values: url.Values{"once": {site.NewOnce()}}}
	xa.send(step, "", nil).stuck(http.StatusConflict, until)
	p.later(6 * 24 * time.Hour)
	p.nodes[commune].officer(t, "xa").get(at).link("/step").fill("/step").sees("Đã ghi nhận bước xử lý")
}

func TestADraftIsSavedButNotProposedDuringAPosting(t *testing.T) {
	t.Parallel()
	p, n := officialProvince(t)
	xa := n.officer(t, "xa").link("/desk/counter").enter("identity", sauCard).enter("q", "1.014027").stores()
	at := xa.link("/desk/dossiers/").path
	if xa.get(at + "/draft").sees("trình ký sau ngày đó"); strings.Contains(xa.body, "?propose") {
		t.Error("a button that is refused, and saves nothing")
	}
	p.later(6 * 24 * time.Hour)
	n.officer(t, "xa").get(at + "/draft").omits("trình ký sau ngày đó").sees("Trình ký cũng hoàn thành bước")
}
