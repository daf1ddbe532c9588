package privacy

import (
	"cmp"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/label"
	"motcua/node/oversight/complaint"
	"motcua/node/records/privacy"
	"motcua/node/store/retention"
	"motcua/node/web/present"
	"motcua/node/web/ui"
)

// wording puts a survey into words, for the page and for the index of the download.
type wording struct {
	i18n.Lang
	base, home string // the addresses of the language, and of the page that shows what is held
	here       directory.OfficeCode
	now        time.Time
	today      directory.Date
	schedule   retention.Schedule
	office     func(directory.OfficeCode) string
	procedure  func(code string, version uint32) string
}

// maxShown bounds each list of the page. The download has all.
const maxShown = 30

// page says what is held, and offers what the person can do.
func (w wording) page(v privacy.Survey, once string) ui.Ways {
	out := ui.Ways{Once: once, Heading: w.T("rights.title"), Text: w.lead(v), Back: w.base + "/account"}
	if v.AtDesk() {
		out.Heading, out.Back = w.T("rights.of", v.Name), w.base+deskPath
	}
	out.Parts = slices.Concat(w.gaps(v), w.downloads(v, once))
	dossierLink := func(d privacy.Dossier) ui.Link {
		if v.AtDesk() || d.Tie != privacy.ByAccount {
			return ui.Link{URL: w.requestURL(v, d.Code, d.Root), Label: w.T("rights.ask_correct")}
		}
		return ui.Link{URL: w.base + "/dossiers/" + d.Code, Label: w.T("rights.open_dossier")}
	}
	for _, part := range w.held(v, dossierLink) {
		if more := len(part.Items) - maxShown; more > 0 {
			part.Items = append(part.Items[:maxShown], ui.WayItem{Name: "…", Note: w.N("rights.more", more)})
		}
		out.Parts = append(out.Parts, part)
	}
	out.Parts = append(out.Parts, w.purposes(), w.correcting(v))
	if v.Account.ID != "" {
		closing := ui.Link{URL: w.base + closePath, Label: w.T("rights.close_own")}
		if v.AtDesk() {
			closing = ui.Link{URL: w.home + "/close", Label: w.T("rights.close")}
		}
		out.Parts = append(out.Parts, ui.Way{
			Title: w.T("rights.close"), Text: w.T("rights.close_text"), Links: []ui.Link{closing},
		})
	}
	return out
}

func (w wording) lead(v privacy.Survey) string {
	return w.T("rights.lead", w.Time(v.At.Time()), v.Asked-len(v.Gaps), v.Asked, len(v.Holdings))
}

// gaps says what the survey lacks.
func (w wording) gaps(v privacy.Survey) (out []ui.Way) {
	if len(v.Gaps) > 0 {
		silent := ui.Way{Title: w.T("rights.gaps"), Warning: w.N("rights.gaps_text", len(v.Gaps))}
		for _, g := range v.Gaps {
			note := w.T("rights.gap." + string(g.Why))
			if g.Codes != nil {
				note += " " + w.T("rights.gap_codes", strings.Join(g.Codes, ", "))
			}
			silent.Items = append(silent.Items, ui.WayItem{Name: w.office(g.Office), Note: note})
		}
		out = append(out, silent)
	}
	warn := func(words string) { out = append(out, ui.Way{Warning: words}) }
	if v.Unfound != nil {
		warn(w.T("rights.unfound", strings.Join(v.Unfound, ", ")))
	}
	if v.NoDirectory {
		warn(w.T("rights.no_directory"))
	}
	if !v.ByNumber {
		warn(w.whyNotByNumber(v))
	}
	for _, h := range v.Holdings {
		if h.Cut {
			warn(w.T("rights.cut", w.office(h.Office), privacy.MaxListed))
		}
		if h.Namesakes > 0 {
			warn(w.T("rights.namesakes", w.office(h.Office), h.Namesakes))
		}
		if h.OtherName > 0 {
			warn(w.T("rights.other_name", w.office(h.Office), h.OtherName))
		}
	}
	return out
}

func (w wording) whyNotByNumber(v privacy.Survey) string {
	switch wait := v.Account.Proofs.NumberWait; {
	case wait.Runs(w.now):
		return w.T("rights.number_waits", w.Time(time.Unix(wait.Until, 0)))
	case v.Identity == "":
		return w.T("rights.unproved")
	}
	return w.T("rights.number_unheard")
}

func (w wording) downloads(v privacy.Survey, once string) (out []ui.Way) {
	for part := 1; part <= v.Parts(); part++ {
		way := ui.Way{
			Action: w.home, Once: once, Button: w.T("rights.download_do"),
			Hidden: []ui.Row{{Label: "part", Value: strconv.Itoa(part)}},
		}
		if v.Parts() > 1 {
			way.Button = w.T("rights.download_part", part, v.Parts())
		}
		out = append(out, way)
	}
	out[0].Title, out[0].Text = w.T("rights.download"), w.T("rights.download_text")
	if v.AtDesk() {
		out[0].Text += " " + w.T("rights.download_desk")
	}
	return out
}

// held lists the records by their kind. Kinds of which there is nothing are left out, but for dossiers.
func (w wording) held(v privacy.Survey, link func(privacy.Dossier) ui.Link) []ui.Way {
	dossiers := ui.Way{Title: w.T("rights.dossiers")}
	for _, d := range slices.Backward(v.Dossiers) {
		dossiers.Items = append(dossiers.Items, ui.WayItem{Name: d.Code, Note: w.dossierNote(d), Do: link(d)})
	}
	if dossiers.Items == nil {
		dossiers.Text = w.T("rights.no_dossier")
	}
	drafts, complaints := ui.Way{Title: w.T("rights.drafts")}, ui.Way{Title: w.T("complaint.title")}
	entries, visits := ui.Way{Title: w.T("rights.entries")}, ui.Way{Title: w.T("rights.visits")}
	add := func(to *ui.Way, name string, notes ...string) {
		to.Items = append(to.Items, ui.WayItem{Name: name, Note: sentences(notes...)})
	}
	for _, k := range complaintsOf(v) {
		name, withheld := w.T("complaint.kind."+string(k.Kind)), w.T("rights.withheld")
		if k.Case != nil {
			name, withheld = name+" "+k.Case.Code, ""
		}
		add(&complaints, name, w.Date(k.Filed.Time()), w.heldAt(k.holders), w.keep(k.Keep), withheld)
	}
	for _, h := range v.Holdings {
		at := w.office(h.Office)
		for _, d := range h.Drafts {
			add(&drafts, w.procedure(d.Procedure, d.ProcVersion), at, w.T("rights.draft_until", w.Day(d.Keep.Until)))
		}
		for _, e := range h.Entries {
			book := w.T("certify.series", w.T("certify.book."+string(e.Book)), e.Year)
			entry := w.T("rights.entry", book, certentry.Digits(e.Number), w.Date(e.At.Time()))
			add(&entries, e.Paper, entry, w.struck(e), w.inheritedFrom(e.From), at, w.keep(e.Keep))
		}
		for _, x := range slices.Backward(h.Visits) {
			add(&visits, w.T("rights.errand."+string(x.Errand)), i18n.Address(w.Time(x.At.Time()), x.ClerkName, at))
		}
	}
	others := slices.DeleteFunc(
		[]ui.Way{drafts, complaints, w.mandates(v), entries, visits}, func(x ui.Way) bool { return x.Items == nil })
	return slices.Concat([]ui.Way{w.account(v), dossiers}, w.outreach(v), others, w.records(v))
}

func (w wording) struck(e privacy.Entry) string {
	if e.Struck {
		return w.T("rights.struck")
	}
	return ""
}

// sentences joins phrases with full stops.
func sentences(all ...string) (out string) {
	for _, s := range all {
		if s != "" {
			out += strings.TrimSuffix(s, ".") + ". "
		}
	}
	return strings.TrimSpace(out)
}

func (w wording) heldAt(offices []directory.OfficeCode) string {
	return w.T("rights.held_at", w.officeNames(offices))
}

func (w wording) officeNames(offices []directory.OfficeCode) string {
	var names []string
	for _, o := range offices {
		names = append(names, w.office(o))
	}
	return strings.Join(names, "; ")
}

func (w wording) account(v privacy.Survey) ui.Way {
	a, out := v.Account, ui.Way{Title: w.T("account.title")}
	if a.ID == "" {
		if out.Text = w.T("rights.no_account"); v.AccountUnknown {
			out.Text = w.T("rights.account_unknown")
		}
		return out
	}
	var copies []directory.OfficeCode
	for _, h := range v.Holdings {
		if h.Account {
			copies = append(copies, h.Office)
		}
	}
	out.Rows = append(ui.Rows(w.Lang, "register.login", a.Login),
		present.ApplicantRows(w.Lang, a.Name, a.Identity, a.Phone, a.Email, a.Address)...)
	if out.Text = w.T("rights.account_text"); copies != nil {
		out.Text = sentences(out.Text, w.T("rights.account_copies"), w.heldAt(copies))
	}
	return out
}

func (w wording) dossierSummary(d privacy.Dossier) string {
	summary := d.Summary().At(w.now)
	return sentences(w.procedure(d.Procedure, d.ProcVersion), label.Summary(w.Lang, summary).Label,
		label.Continuation(w.Lang, summary))
}

func (w wording) dossierNote(d privacy.Dossier) string {
	var tie, stale string
	if d.Tie != privacy.ByAccount {
		tie = w.T("rights.tie." + string(d.Tie))
	}
	if !d.Fresh() {
		stale = w.T("rights.copy_only", w.office(directory.OfficeCode(d.Root)))
	}
	return sentences(w.dossierSummary(d), tie, w.heldAt(d.Holders), stale, w.keep(d.Keep))
}

func (w wording) keep(k privacy.Keep) string { return k.Words(w.Lang, w.today) }

func (w wording) mandates(v privacy.Survey) ui.Way {
	out := ui.Way{Title: w.T("mandate.title")}
	for _, m := range v.Mandates {
		note := w.T("mandate.period", w.Day(m.Valid.From), w.Day(m.Valid.To))
		if m.Ended.At != 0 {
			note = sentences(note, w.T("mandate.ended"))
		}
		out.Items = append(out.Items, ui.WayItem{Name: w.T("mandate.between", m.Agent.Name, m.Giver.Name), Note: note})
	}
	return out
}

// purposes says why each kind of record is held, and for how long.
func (w wording) purposes() ui.Way {
	out := ui.Way{Title: w.T("rights.why"), Text: w.T("privacy.why_text")}
	for _, kind := range []string{"account", "sign_ins", "dossier", "scans", "residents", "offers", "mandate"} {
		out.Rows = append(out.Rows, ui.Row{Label: w.T("rights.kind." + kind), Value: w.T("rights.for." + kind)})
	}
	for _, b := range []retention.Book{
		retention.Complaints, retention.Certification, retention.Receipts, retention.Credits, retention.Outgoing,
		retention.Notices, retention.Looks,
	} {
		out.Rows = append(out.Rows, ui.Row{
			Label: w.T("rights.kind." + string(b)),
			Value: sentences(w.T("rights.for."+string(b)), w.keep(privacy.KeepOf(w.schedule.OfBook(b), ""))),
		})
	}
	out.Rows = append(out.Rows, ui.Row{Label: w.T("rights.not_sought"), Value: w.T("rights.not_sought_text")})
	return out
}

// correcting leads to the pages that correct something, and to a request for all else.
func (w wording) correcting(v privacy.Survey) ui.Way {
	request := ui.Link{URL: w.requestURL(v, "", ""), Label: w.T("rights.request")}
	if v.AtDesk() {
		return ui.Way{Title: w.T("rights.correct"), Text: w.T("rights.correct_desk"), Links: []ui.Link{request}}
	}
	return ui.Way{Title: w.T("rights.correct"), Text: w.T("rights.correct_text"), Links: []ui.Link{
		{URL: w.base + "/account/profile", Label: w.T("rights.correct_contact")}, request,
	}}
}

// requestURL is the form of a request about personal data. It travels as feedback, which has a due date and an answer.
func (w wording) requestURL(v privacy.Survey, code, office string) string {
	q, path := url.Values{"about": {"data"}, "office": {cmp.Or(office, string(w.here))}}, "/complaints/new?"
	if code != "" {
		q.Set("code", code)
	}
	if v.AtDesk() {
		path = "/desk" + path
	}
	return w.base + path + q.Encode()
}

// heldComplaint is a complaint with the offices that hold it.
type heldComplaint struct {
	privacy.Complaint
	holders []directory.OfficeCode
}

// complaintsOf lists each complaint once, in its latest version and with the looks of all offices.
func complaintsOf(v privacy.Survey) (out []heldComplaint) {
	for _, h := range v.Holdings {
		for _, k := range h.Complaints {
			i := slices.IndexFunc(out, func(x heldComplaint) bool {
				return x.Filed == k.Filed && (x.Case == nil || k.Case == nil || x.Case.Code == k.Case.Code)
			})
			if i < 0 {
				out = append(out, heldComplaint{k, []directory.OfficeCode{h.Office}})
				continue
			}
			x := &out[i]
			if k.Case != nil && x.Case != nil && complaint.Compare(*k.Case, *x.Case) > 0 {
				x.Case, x.Keep = k.Case, k.Keep
			}
			if !slices.Contains(x.holders, h.Office) { // it may have an inherited copy too
				x.holders = append(x.holders, h.Office)
				x.Looks = slices.Concat(x.Looks, k.Looks)
			}
		}
	}
	return out
}
