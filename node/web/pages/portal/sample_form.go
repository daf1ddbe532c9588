package portal

import (
	"net/url"

	"motcua/directory"
	"motcua/node/dossier/form"
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
	"motcua/node/web/ui/formfield"
)

// nestedForm has one of each thing that a form can say.
const nestedForm = `{"type": "object", "additionalProperties": false, "required": ["seat", "lines", "payout"],
"x-label": {"vi": "Giấy đề nghị", "en": "Application"}, "x-source": "Mẫu thử", "properties": {
"seat": {"$ref": "#/$defs/site", "x-order": 1},
"lines": {"type": "array", "maxItems": 3, "x-label": {"vi": "Ngành, nghề", "en": "Lines"}, "x-order": 2, "items": {
	"type": "object", "additionalProperties": false, "required": ["name"], "properties": {
	"name": {"type": "string", "maxLength": 9, "x-label": {"vi": "Tên ngành", "en": "Name"}}}}},
"asks": {"type": "array", "uniqueItems": true, "x-label": {"vi": "Đề nghị", "en": "Requests"}, "x-order": 3,
	"items": {"oneOf": [{"const": "register", "title": "Đăng ký"}, {"const": "copy", "title": "Cấp bản sao"}]}},
"payout": {"$ref": "#/$defs/payout", "x-order": 4}}}`

func nestedWidget(s *sampler.Sampler) formfield.Widget {
	schema, err := directory.WithBlocks([]byte(nestedForm))
	f, errForm := form.Compile(schema)
	if err != nil || errForm != nil {
		panic("sample: the nested form does not compile")
	}
	return formfield.Widget{Lang: s.Lang, Form: f, Search: "/x/"}
}

// SampleWrongAnswers is a form with groups and rows that was filled in wrongly, and its problems.
func SampleWrongAnswers(s *sampler.Sampler) (formfield.Widget, ui.Form) {
	w := nestedWidget(s)
	w.Posted = url.Values{
		"seat.commune": {"vinh hai"}, "lines.1.name": {"Bán phở"}, "lines.2.name": {"Bán cà phê, nước"},
		"asks": {"copy"}, "payout.way": {"account"},
	}
	w.Values = w.Form.Posted(w.Posted)
	wrong := ui.Form{Once: "q1"}
	_, problems := w.Form.Decode(w.Posted)
	for _, p := range problems {
		wrong.Problems = append(wrong.Problems, ui.Problem{Field: p.Field, Text: p.Message.In(string(s.Lang))})
	}
	return w, wrong
}

// sampleForms shows a form with groups and rows, empty and wrong.
func sampleForms(s *sampler.Sampler) {
	const name = "Nguyễn Thị Hồng"
	w := nestedWidget(s)
	s.Add("questions-nested", name, Questions{
		Once: "q1", Draft: sampler.Draft(s), Fields: []ui.Field{w.Field()},
	})
	page := FormPage{
		Once: "q1", Draft: sampler.Draft(s), Heading: s.Say("Trụ sở", "Seat"), Back: "/x", Action: "/x",
		Number: 2, Count: 5, Optional: true, Field: w.Field(),
		Settled: Settled{Rows: sampler.Groups(s)[0].Rows, Change: "/x"},
	}
	s.Add("paged", name, page)
	w, wrong := SampleWrongAnswers(s)
	page.Form = wrong
	page.Field = w.Field().With(wrong.Problems)
	s.Add("paged-wrong", name, page)
	s.Add("questions-nested-wrong", name, Questions{
		Form: wrong, Draft: sampler.Draft(s), Fields: []ui.Field{w.Field().With(wrong.Problems)},
	})
}
