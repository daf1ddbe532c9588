package oversight

import (
	"time"

	"motcua/node/web/pages/desk"
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

func sampleBoards(s *sampler.Sampler) {
	l := s.Lang
	office, at := s.Say("UBND xã Vĩnh Lương", "Vĩnh Lương Commune"), l.Time(s.Now)
	raised := ui.BoardSection{
		ID: "raised", Title: l.T("raised.title"), Empty: l.T("raised.none"),
		Heads: ui.Heads(l, "col.code", "raised.what", "lead.officer"),
	}
	s.AddDesk("raised-none", ui.Board{Heading: l.T("raised.title"), Back: "/x", Sections: []ui.BoardSection{raised}})
	for _, c := range desk.SampleCases(s, "", 3) {
		raised.Lines = append(raised.Lines, ui.TableRow{Cells: []ui.Cell{
			{Text: c.Code, Code: true, URL: "/x", Small: c.Applicant},
			{Text: l.T("raised.unreceived", office, at), Small: l.T("raised.head", at)}, {Text: l.T("lead.nobody")},
		}})
	}
	parts := ui.BoardSection{Title: l.T("why.parts"), Heads: ui.Heads(l, "why.who", "why.time"),
		Lines: []ui.TableRow{
			{Cells: []ui.Cell{{Text: l.T("why.here")},
				{Text: l.Spent(43 * time.Hour), Part: 43, Whole: 50, Late: true}}},
			{Cells: []ui.Cell{{Text: l.T("why.applicant")}, {Text: l.Spent(7 * time.Hour), Part: 7, Whole: 50}}},
			{Sum: true, Cells: []ui.Cell{{Text: l.T("figures.sum")}, {Text: l.Spent(50 * time.Hour)}}},
		}}
	s.AddDesk("why", ui.Board{
		Heading: l.T("why.title", "H32.22327-261120-0007"), Back: "/x",
		Answer: l.T("why.cause.between", l.Spent(43*time.Hour)),
		Tiles: []ui.Tile{
			{Figure: "3", Label: l.T("raised.title"), URL: "#raised", Alarm: true},
			{Figure: l.Hundredths(5125) + " / 66", Label: l.T("lead.index"), URL: "/x", Alarm: false},
		},
		Sections: []ui.BoardSection{raised, parts},
	})
	s.AddDesk("province-draft", ui.Board{Heading: l.T("centre.draft"), Back: "/x", Sections: []ui.BoardSection{{
		Text: l.T("centre.no_change"), Links: []ui.Link{
			link(l, "centre.act.edit", "/x"), link(l, "centre.act.file", "/y"),
		},
	}}})
	wrong := ui.FaultAt(l, "file", "outage.fault.file")
	s.AddDesk("outage-wrong", ui.Board{
		Once: "once", Problems: wrong, Heading: l.T("outage.title"), Back: "/x",
		Sections: []ui.BoardSection{{
			Title: l.T("outage.declare"), Action: "/x", Button: l.T("outage.declare"), Fields: ui.Beside([]ui.Field{
				{Name: "from", Label: l.T("outage.from"), Hint: l.T("outage.moment"), Kind: ui.TextField, Value: at},
				{Name: "file", Label: l.T("outage.file"), Kind: ui.FileField},
			}, wrong),
		}},
	})
}
