package console

import (
	"net/url"

	"motcua/directory"
	editing "motcua/directory/catalogue"
	"motcua/directory/catalogue/law"
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

func sampleLaw(s *sampler.Sampler) {
	decree := law.Act{
		Number: "217/2026/NĐ-CP", Title: "Quy định chi tiết một số điều của Luật Xây dựng", From: "2026-07-01",
		Changes: []law.Change{
			{Number: "175/2024/NĐ-CP", How: law.Repeals},
			{Number: "144/2025/NĐ-CP", How: law.RepealsPart, Parts: "Điều 10, Điều 11"},
		},
	}
	permit := directory.Procedure{
		Code: "1.013225", Version: 1, Name: directory.Text{VI: "Cấp giấy phép xây dựng mới", EN: "Building permit"},
		LegalBasis: []string{"NĐ 175/2024", "144/2025/NĐ-CP", "62/2020/QH14"},
	}
	t := editing.Tables{On: "2026-12-01", Procedures: []directory.Procedure{permit}, Open: []directory.OpenDossiers{{
		Office: "H32.22327", At: directory.Date("2026-12-01").Time().UnixMilli(),
		Counts: []directory.OpenCount{{Procedure: permit.Code, Version: 1, Open: 12}},
	}}}
	book := law.Book{Acts: []law.Act{decree}}
	p := lawBoards{
		lang: s.Lang, base: "/x", names: map[string]directory.Text{permit.Code: permit.Name},
		report: law.Watch(book, t, []directory.OfficeCode{"H32.22736"}, func(directory.Date) []law.Use { return nil }),
		office: func(directory.OfficeCode) string { return s.Say("UBND phường Vĩnh Hòa", "Vĩnh Hòa Ward") },
	}
	s.AddDesk("province-law", p.overview(book))
	s.AddDesk("province-law-empty", lawBoards{lang: s.Lang, base: "/x"}.overview(law.Book{}))
	s.AddDesk("province-law-act", p.act(decree, true))
	s.AddDesk("province-law-paste", p.paste(""))

	f := actForm{
		values: actValues(s.Lang, law.Act{Number: decree.Number, Title: decree.Title, From: decree.From}), read: true,
		touched: []law.Tally{law.TallyOf(p.report.Impacts[0])}, found: []law.Found{{
			Change: decree.Changes[0], Place: "Điều 75.2", Sentence: "Nghị định số 175/2024/NĐ-CP hết hiệu lực.",
		}},
	}
	s.AddDesk("province-law-confirm", p.form(f, "/x"))
	wrong := p.form(actForm{values: url.Values{"repeals": {"Thông tư 04"}}}, "/x")
	wrong.Problems = ui.FaultAt(s.Lang, "repeals", "law.bad_line", "Thông tư 04")
	wrong.Sections[0].Fields = ui.Beside(wrong.Sections[0].Fields, wrong.Problems)
	s.AddDesk("province-law-wrong", wrong)
}
