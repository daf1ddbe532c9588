package oversight

import (
	"motcua/node/dossier"
	"motcua/node/web/pages/desk"
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

// sampleOpinions are the pages about how applicants were served.
func sampleOpinions(s *sampler.Sampler) {
	l := s.Lang
	grades := ui.Field{
		Name: "grade", Label: l.T("rate.grade"), Kind: ui.RadioField, Options: []ui.Option{
			{Value: "1", Label: l.T("rate.grade_1")}, {Value: "2", Label: l.T("rate.grade_2")},
			{Value: "3", Label: l.T("rate.grade_3")},
		},
	}
	fields := append([]ui.Field{grades}, ui.TrackFields(l, "H32.22327-261120-0007", "1234")...)
	fields = append(fields,
		ui.Field{Name: "late", Label: l.T("rate.late"), Kind: ui.CheckField, Section: l.T("rate.why")}, ui.Field{
			Name: "words", Label: l.T("rate.words"), Hint: l.T("rate.who_reads"), Kind: ui.AreaField, Optional: true,
		})
	ask := ui.Ask{
		Once: "o1", Heading: l.T("rate.title"), Text: l.T("rate.lead"), Button: l.T("rate.do"),
		Action: "/x", Fields: fields,
	}
	s.Add("rate", "", ask)
	ask.Problems = ui.FaultAt(l, "grade", "fault.grade")
	ask.Fields = ui.Beside(fields, ask.Problems)
	s.Add("rate-wrong", "", ask)
	days := []ui.Field{
		ui.DayField(l, "from", "takings.from", "01/11/2026"), ui.DayField(l, "to", "takings.to", "23/11/2026"),
	}
	p := Opinions{
		Fields: days, Terms: sampleTerms(l), All: "/x",
		Grades: sampleBars(l.T("opinions.grade"), l.T("opinions.grade"), ui.ToneMain, l.T("rate.grade_1"),
			l.T("rate.grade_2"), l.T("rate.grade_3")),
		Reasons: sampleBars(l.T("opinions.reasons"), l.T("opinions.why"), ui.ToneLate, l.T("rate.late"), l.T("rate.papers")),
	}
	for i, c := range desk.SampleCases(s, dossier.StatusReturned, 3) {
		o := Opinion{At: s.Now, Grade: l.T("rate.grade_1"), Code: c.Code, URL: "/x", Procedure: c.Procedure}
		if i == 1 {
			o.Grade, o.Bad, o.Why, o.Words = l.T("rate.grade_3"), true, l.T("rate.late")+"; "+l.T("rate.visits"),
				s.Long(s.Say("Hẹn ba lần mới có kết quả.", "It took three visits."))
		}
		if i == 2 {
			o.Note = l.T("opinions.before", l.T("rate.grade_3"))
		}
		p.Lines = append(p.Lines, o)
	}
	s.AddDesk("opinions", p)
	s.AddDesk("opinions-none", Opinions{Fields: days, Terms: p.Terms})
}
