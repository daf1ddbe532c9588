package web

import (
	"slices"
	"testing"
	"time"

	"motcua/node/internal/feature/search"
	"motcua/node/internal/site"
	"motcua/node/internal/ui"
)

func TestAFinishedPageIsMadeOnceAMinute(t *testing.T) {
	t.Parallel()
	var pages site.PageCache
	made, at := 0, time.Date(2026, 11, 25, 9, 0, 0, 0, time.UTC)
	for _, step := range []struct {
		after time.Duration
		name  string
		made  int
	}{{0, "a", 1}, {59 * time.Second, "a", 1}, {59 * time.Second, "b", 2}, {time.Minute, "b", 3}} {
		f := ui.Frame{Path: "/procedures/1", Now: at.Add(step.after), Fresh: ui.Fresh{Synced: at.Add(step.after)}}
		body, err := pages.Page(f, search.Procedure{Name: step.name}, func() ([]byte, error) {
			made++
			return []byte(step.name), nil
		})
		if err != nil || string(body) != step.name || made != step.made {
			t.Errorf("%+v: %q, made %d times: %v", step, body, made, err)
		}
	}
}

func TestAFinishedPageFollowsTheLineAndTheClock(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	b, path := p.nodes[commune].browser(t), "/vi/procedures/1.001776"
	morning := b.get(path).sees("25/11/2026").body
	p.setLine(commune, false)
	if b.get(path).sees("đang gián đoạn"); b.status != 200 {
		t.Fatal(b.status)
	}
	p.setLine(commune, true)
	if b.get(path).body != morning {
		t.Error("with the line back the page is another")
	}
	p.later(24 * time.Hour)
	b.get(path).sees("26/11/2026")
}

func TestAFinishedPageFollowsItsFormAndLanguage(t *testing.T) {
	t.Parallel()
	p, n := officialProvince(t)
	b, path := n.browser(t), "/procedures/"+birthCode
	b.get("/vi" + path).omits("Bên nữ; Bên nam")
	marriage, _ := p.full.Procedure("1.000894")
	changed := slices.Clone(p.full.Procedures)
	for i := range changed {
		changed[i].Form = marriage.Form
	}
	p.full.Procedures = changed
	b.get("/vi" + path).sees("Bên nữ; Bên nam")
	b.get("/en" + path).sees("Several people")
}
