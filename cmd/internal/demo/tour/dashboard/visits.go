package dashboard

import (
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"motcua/cmd/internal/demo"
	"motcua/cmd/internal/demo/tour"
	"motcua/node/account/entrypoint"
	"motcua/node/store/ledger"
)

// offeredParts are those with a button of their own.
func offeredParts() []tour.Part {
	return []tour.Part{
		tour.Citizen, tour.Clerk, tour.Specialist, tour.Signatory, tour.Head, tour.Chairman, tour.Editor, tour.IT,
	}
}

// landings are the pages on which the parts begin.
var landings = map[tour.Part]string{
	tour.Citizen: "/dossiers", tour.Clerk: "/desk", tour.Specialist: "/desk", tour.Signatory: "/desk/signing",
	tour.Head: "/desk/lead", tour.Editor: "/desk/province", tour.IT: "/desk/province/health",
	tour.Second: "/desk/province", tour.Chairman: "/desk/lead",
}

// visit is who a button enters as, and the page that it opens.
type visit struct {
	part         tour.Part
	office, path string
}

// visits are what the things to try lead to, by the value of their buttons. Any login of the cast is such a value too.
var visits = map[string]visit{
	"new":      {tour.Clerk, tour.Home, "/desk/list?view=new"},
	"counter":  {tour.Clerk, tour.Home, "/desk/counter"},
	"signing":  {tour.Signatory, tour.Home, "/desk/signing"},
	"forward":  {tour.Specialist, tour.Home, "/desk/list?view=work&scope=all"}, // see toForward
	"requests": {tour.Clerk, tour.Land, "/desk/list?view=requests"},
	"lead":     {tour.Head, tour.Home, "/desk/lead"},
	"overdue":  {tour.Head, tour.Home, "/desk/list?view=overdue&scope=all"},
	"raised":   {tour.Head, tour.Home, "/desk/raised"},
	"books":    {tour.Signatory, tour.Home, "/desk/certify/books"},
	"certify":  {tour.Clerk, tour.Home, "/desk/certify"},
	"reforms":  {tour.IT, tour.Centre, "/desk/province/reforms"},
	"approve":  {tour.Second, tour.Centre, "/desk/province"},
	"offers":   {tour.Clerk, tour.Home, "/desk/offers"},
	"served":   {tour.Head, tour.Home, "/desk/offers?view=filed"},
	"taken":    {tour.Head, tour.Home, "/desk/list?view=taken&scope=all"},
}

// visitNamed returns the person and the path behind a button.
func visitNamed(name string) (_ tour.Person, path string, ok bool) {
	v := visits[name]
	for _, p := range tour.Cast() {
		if p.Login == name {
			return p, landings[p.Part], true
		}
		if p.Part == v.part && p.Office == v.office {
			return p, v.path, true
		}
	}
	return tour.Person{}, "", false
}

// arrival is a session on its way to the browser.
type arrival struct {
	host    string
	cookies []*http.Cookie
	next    string
}

// enter signs somebody in, and sends the browser for the session. A cookie belongs to a host name, whatever the port.
// So the dashboard can hand it over under the office's name.
func (d *Dashboard) enter(r request) error {
	name := r.PostFormValue("visit")
	person, path, ok := visitNamed(name)
	if !ok || !d.hasOffice(person.Office) {
		return refuse("refused.visit")
	}
	office := d.office(person.Office)
	cookies, err := d.signIns.signIn(r.Context(), person, office.Portal(), r.UserAgent())
	if errors.Is(err, tour.ErrStopped) {
		return refuse("refused.off", d.words.T(r.lang, "machine."+person.Office))
	}
	if errors.Is(err, errRefused) {
		return refuse("refused.sign_in", person.Name)
	}
	if err != nil {
		return err
	}
	if name == "forward" {
		path = d.toForward(path)
	}
	base := "/" + string(r.lang)
	if person.Part == tour.Citizen { // as after any sign-in, the province's address gets her session
		path = entrypoint.EnterPath + "?next=" + url.QueryEscape(base+path)
	}
	host := d.hostAt(office)
	ticket := d.arrivals.Put(arrival{host, cookies, office.Portal() + base + path})
	return r.redirect("http://" + host + "/arrive?ticket=" + url.QueryEscape(ticket))
}

// arrive gives a browser the session that enter has made for it, once.
func (d *Dashboard) arrive(w http.ResponseWriter, r *http.Request) {
	a, ok := d.arrivals.Take(r.FormValue("ticket"))
	if !ok || !strings.EqualFold(r.Host, a.host) {
		http.Redirect(w, r, d.URL, http.StatusSeeOther)
		return
	}
	for _, c := range a.cookies {
		http.SetCookie(w, c)
	}
	http.Redirect(w, r, a.next, http.StatusSeeOther)
}

// hasOffice is false for an office that a tour in an older folder was founded without.
func (d *Dashboard) hasOffice(slug string) bool {
	return slices.ContainsFunc(d.tour.Plan.Offices, func(o demo.OfficePlan) bool { return o.Slug == slug })
}

func (d *Dashboard) office(slug string) demo.OfficePlan {
	all := d.tour.Plan.Offices
	return all[slices.IndexFunc(all, func(o demo.OfficePlan) bool { return o.Slug == slug })]
}

// toForward is the path of a dossier at the commune whose step at hand is the last before the land department's.
// When none is left, it is the other path.
func (d *Dashboard) toForward(other string) string {
	n, err := d.tour.Node(tour.Home)
	if err != nil {
		return other
	}
	rows, _ := n.Office().Ledger.InProgress() // the desk's own list tells of an error
	for _, row := range rows {
		if row.Bucket != string(ledger.BucketWork) {
			continue
		}
		h, err := n.Office().Ledger.Load("tour", row.Chain)
		if err != nil {
			continue
		}
		i, left := h.Plan.Next(h.State)
		if left && slices.Index(h.Plan.Places, string(d.office(tour.Land).Code)) == i+1 {
			return "/desk/dossiers/" + row.Chain.String()
		}
	}
	return other
}
