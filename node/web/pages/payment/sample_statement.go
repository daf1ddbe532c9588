package payment

import (
	"fmt"
	"time"

	"motcua/node/payment/reconcile"
	"motcua/node/payment/statement"
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

func sampleStatement(s *sampler.Sampler) {
	l := s.Lang
	add := func(name string, p ui.TillPage, faults ...ui.Problem) {
		if p.Ask != nil {
			p.Form = ui.Form{Once: "x1", Problems: faults}
			p.Ask.Action, p.Ask.Fields = "/x", ui.Beside(p.Ask.Fields, faults)
		}
		s.AddDesk(name, p)
	}
	add("statement", uploadPage(l, "/x"))
	refused := uploadPage(l, "/x")
	refused.Meanings = &ui.Meanings{Action: "/x", Once: "x2", Open: 1, Fields: []ui.Field{{
		Name: "q", Kind: ui.SelectField, Label: l.T("import.column", "Thu"), Options: statementImporter().Choices(l, ""),
	}}}
	add("statement-refused", refused,
		ui.Problem{Field: "file", Text: l.T("statement.bad_amount", "E17", "8,5")})
	u := upload{name: "sao-ke-thang-11.xlsx",
		Account: "0123456789", Outgoing: 2, Totalled: true, Balanced: true,
		Headings: []string{"Ngày giao dịch", "Số tiền ghi có", "Mô tả"}}
	var forecasts []reconcile.Forecast
	for i := range 40 {
		line := statement.Line{
			Row: 12 + i, At: s.Now.Add(time.Duration(i-40) * 47 * time.Minute), Amount: uint64(8000 * (1 + i%4)),
			Text: fmt.Sprintf("NGUOI NOP THU chuyen tien HS22327261120%04d", i+1), Reference: fmt.Sprint("5243.", 6100+i),
		}
		f := reconcile.Forecast{Known: i < 6, Codes: []string{fmt.Sprintf("H32.22327-261120-%04d", i+1)}}
		if i%7 == 1 {
			line.Text, f.Codes = "NGUOI NOP THU nop le phi", nil
		}
		u.Lines, forecasts = append(u.Lines, line), append(forecasts, f)
	}
	add("statement-preview", previewPage(l, "/x", u, forecasts))
	u.Lines, u.Totalled, u.Balanced = u.Lines[:9], false, false
	u.Doubts = []statement.Note{{Key: "statement.balance", Args: []any{"15, 18"}}}
	add("statement-doubtful", previewPage(l, "/x", u, forecasts))
	u.Lines, u.Doubts = u.Lines[:6], nil
	add("statement-known", previewPage(l, "/x", u, forecasts))
}
