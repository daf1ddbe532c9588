package portal

import (
	"cmp"
	"strings"
	"time"

	ics "github.com/arran4/golang-ical"

	"motcua/crypto/digest"
	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/document/layout"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/web/site"
)

// calendar gives the next date of a dossier to the applicant's calendar.
func (h *myPages) calendar(c *site.Request, who env.Citizen) error {
	v, err := h.portal.MyDossier(c.R.Context(), who, c.R.PathValue("code"))
	if err != nil {
		return err
	}
	t := v.AsTrack()
	if desk := v.Delivery.Wished(v.Applicant, v.Intake).Desk; desk != "" && v.Ask.ID.IsZero() {
		t.Office = overview.RefTo(desk)
	}
	return sendCalendar(c, t)
}

func hasDate(t query.Track) bool { return !t.Due.IsZero() && !t.Status.Ended() }

// sendCalendar sends an appointment (RFC 5545). A later one of the same dossier replaces it. Calendars are shared and
// kept elsewhere, so it names neither person nor procedure, nor the whole of a submission code.
func sendCalendar(c *site.Request, t query.Track) error {
	if !hasDate(t) {
		return site.ErrNotFound
	}
	key, do, code := "ics.result", "ics.result.do", t.Code
	if t.Summary().Phase.Asked() {
		key, do = "ics.reply", "ics.reply.do"
	}
	if _, err := dossier.ParseCode(code); err != nil {
		code, _, _ = strings.Cut(code, "-")
	}
	place, words := c.Lookup.OfficeName(c, t.Office.Code), c.Lang.T(do)
	for _, o := range c.Lookup.Contacts(c, t.Office) {
		if place = i18n.Address(o.Name, o.Address); o.Phone != "" {
			words += "\n" + c.Lang.T("foot.phone") + ": " + o.Phone
		}
	}
	cal := ics.NewCalendarFor("motcua")
	e := cal.AddEvent(digest.Of([]byte(key + t.Code)).String()[:32] + "@motcua")
	e.SetDtStampTime(c.Now())
	e.SetSequence(int(c.Now().Unix() / 60))
	e.SetStartAt(t.Due.Truncate(time.Minute))
	e.SetSummary(c.Lang.T(key, code))
	e.SetLocation(place)
	e.SetDescription(words)
	alarm := e.AddAlarm()
	alarm.SetAction(ics.ActionDisplay)
	alarm.SetTrigger("-P1D")
	alarm.SetDescription(c.Lang.T(key, code))
	return site.SendBytes(c, code+".ics", "text/calendar; charset=utf-8", []byte(cal.Serialize(ics.WithNewLineWindows)))
}

// receiptPDF is the receipt of a submission. That of the acceptance is a letter: see package printing.
func (h *myPages) receiptPDF(c *site.Request, who env.Citizen) error {
	r, err := h.receiptOf(c, who)
	if err != nil {
		return err
	}
	vi := i18n.VI
	s := layout.Sheet{
		Above: strings.ToUpper(r.Portal), Issuer: strings.ToUpper(vi.T("sheet.desk")), Nation: vi.T("sheet.nation"),
		Motto: vi.T("sheet.motto"), Title: strings.ToUpper(vi.T("receipt.title")),
		Subtitle: vi.T("receipt.code") + ": " + r.Code, QR: r.Code, Caption: r.Code,
		Notes: []string{vi.T("receipt.note")},
	}
	for _, row := range r.Rows {
		s.Blocks = append(s.Blocks, layout.Block{Label: row.Label, Text: row.Value})
	}
	files := cmp.Or(strings.Join(r.Files, "; "), vi.T("papers.none"))
	s.Blocks = append(s.Blocks, layout.Block{Label: vi.T("papers.title"), Text: files})
	b, err := layout.PDF(s, layout.A4)
	if err != nil {
		return err
	}
	return site.SendBytes(c, "bien-nhan-"+r.Code+".pdf", blob.PDF, b)
}
