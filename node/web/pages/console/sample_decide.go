package console

import (
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

func sampleDecide(s *sampler.Sampler) {
	l := s.Lang
	who := ui.Field{Name: "mark-0", Kind: ui.RadioField, Label: l.T("decide.ask.some"), Options: []ui.Option{
		{Value: "some", Label: l.T("decide.some")}, {Value: "everybody", Label: l.T("decide.everybody")},
	}}
	p := decidePage{Heading: "Giấy phép cho xe quá tải", State: stateMarked, List: "/x", Place: 4, Count: 12, Of: "f",
		Once: "0123456789abcdef"}
	p.Entry.Code = "1.000028"
	p.Entry.Wording = map[string]string{"proxy": "Giấy ủy quyền (trường hợp người đề nghị không phải là chủ xe)"}
	p.Open = []decideRow{{
		Label: l.T("decide.document"), Record: p.Entry.Wording["proxy"], Text: "Giấy ủy quyền",
		Edit: "/x", Marks: []ui.Field{who}, Open: true,
	}}
	s.AddDesk("console-decide", p)
}
