package dashboard

import (
	"bytes"
	"net/http"
	"time"

	"motcua/cmd/internal/demo/tour"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/testkit/mock/trustmock"
)

// page is what the templates show.
type page struct {
	Lang    i18n.Lang
	Problem string
	Now     time.Time

	Offices, Servers []machine
	Letters          []letter
	AllLetters       bool
	Cast             []member

	Start *start // nil once the tour is ready

	Password, Entrance, Nation, Folder string

	words i18n.Words
}

// member is somebody of the cast, with the code that the person's phone shows. Not everybody has a second factor.
type member struct {
	tour.Person
	Code string
}

// T is a message in the page's language.
func (p page) T(key string, args ...any) string { return p.words.T(p.Lang, key, args...) }

// Parts are the people whom the page offers first.
func (p page) Parts() (out []tour.Person) {
	for _, part := range offeredParts() {
		if person := tour.Playing(part); p.Office(person.Office).Name != "" {
			out = append(out, person)
		}
	}
	return out
}

// PIN opens the keys of the signatories.
func (page) PIN() string { return trustmock.PIN }

// Tomorrow is the first day to which the clock can go.
func (p page) Tomorrow() directory.Date { return directory.DateOf(p.Now).AddDays(1) }

// Groups are the offices and the directory's servers.
func (p page) Groups() [][]machine { return [][]machine{p.Offices, p.Servers} }

// Office is the machine of an office, by its short name.
func (p page) Office(slug string) machine {
	for _, m := range p.Offices {
		if m.Name == slug {
			return m
		}
	}
	return machine{}
}

// provincePage has the time and the machines.
func (d *Dashboard) provincePage(r request) page {
	p := page{Lang: r.lang, Now: d.tour.Clock.Now(), words: d.words}
	p.Offices, p.Servers = machinesOf(d.tour.Status(r.Context()), d.tour.Runs)
	return p
}

func (d *Dashboard) wholePage(r request) page {
	t, p := d.tour, d.provincePage(r)
	p.Password, p.Entrance, p.Nation, p.Folder = t.Password(), t.Address, t.Nation.URL, t.Dir()
	count := fewLetters
	if p.AllLetters = r.URL.Query().Has("letters"); p.AllLetters {
		count = manyLetters
	}
	var err error
	if p.Letters, err = lastLetters(t.LetterFolder(), count); err != nil {
		p.Problem = p.T("refused.other", err)
	}
	for _, person := range tour.Cast() {
		if d.hasOffice(person.Office) {
			p.Cast = append(p.Cast, member{person, d.signIns.shownCode(r.Context(), person)})
		}
	}
	return p
}

func (d *Dashboard) home(r request) error {
	return d.render(r, "page.html", http.StatusOK, d.wholePage(r))
}

// mapAlone is for a frame that loads itself again, where no script runs.
func (d *Dashboard) mapAlone(r request) error {
	r.w.Header().Set("Refresh", "3")
	return d.render(r, "map.html", http.StatusOK, d.provincePage(r))
}

func (d *Dashboard) render(r request, name string, status int, p page) error {
	var b bytes.Buffer
	if err := d.pages.ExecuteTemplate(&b, name, p); err != nil {
		return err
	}
	r.w.Header().Set("Content-Type", "text/html; charset=utf-8")
	r.w.WriteHeader(status)
	r.w.Write(b.Bytes())
	return nil
}
