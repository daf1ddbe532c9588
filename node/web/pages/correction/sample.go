package correction

import (
	"motcua/node/web/pages/desk"
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

// Samples adds the feature's pages in each of their states.
func Samples(s *sampler.Sampler) {
	l := s.Lang
	p := correctionPage{
		Once: "sample", Lead: l.T("rectify.lead"), Back: "/x", Action: "/x",
		Bar: ui.Bar{Code: sampler.CounterCode, Applicant: "Nguyễn Văn Hãi", Procedure: s.Say("Khai sinh", "Birth")},
		Parts: []ui.Part{
			{Title: l.T("counter.subject"), Fields: []ui.Field{
				sampler.TypedLine(s, "name", "register.name", "Nguyễn Văn Hải"),
				sampler.TypedLine(s, "phone", "register.phone", ""),
			}},
			{Fields: []ui.Field{sampler.TypedLine(s, "reason", "rectify.reason", "")}},
		},
	}
	desk.SampleBeside(s, "rectify", p)
	p.Warnings = []string{l.T("rectify.has_result")}
	p.Problems = ui.FaultAt(l, "reason", "fault.reason")
	desk.SampleBeside(s, "rectify-wrong", p)
}
