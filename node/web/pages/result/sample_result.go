package result

import (
	"net/url"

	"motcua/node/web/pages/desk"
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

func sampleDecision(s *sampler.Sampler) {
	l, decide := s.Lang, desk.SampleAct(s)
	decide.Heading, decide.Button, decide.Upload, decide.Fields = l.T("act.decide"), l.T("act.decide_do"), true,
		ui.DecideFields(l, "", "")
	decide.Fields = append(decide.Fields, ResultFileField(l))
	desk.SampleBeside(s, "act-decide", decide)
	sampleSigning(s, decide)
	decide.Problems = []ui.Problem{
		{Field: "outcome", Text: l.T("fault.outcome")}, {Field: "reason", Text: l.T("fault.reason")},
		{Field: "file", Text: l.T("fault.file_type")},
	}
	decide.Fields = ui.Beside(decide.Fields, decide.Problems)
	desk.SampleBeside(s, "act-decide-wrong", decide)
}

// sampleSigning is the page on which a file is signed.
func sampleSigning(s *sampler.Sampler, decide desk.Do) {
	decide.Fields = append(ui.DecideFields(s.Lang, "approved", ""),
		SignFields(s.Lang, url.Values{"role": {"CHỦ TỊCH"}})...)
	decide.Fields = ui.Without(decide.Fields, "content")
	decide.Preview, decide.Problems = true, ui.FaultAt(s.Lang, "pin", "signer.wrong_pin")
	decide.Fields = ui.Beside(decide.Fields, decide.Problems)
	desk.SampleBeside(s, "act-sign", decide)
}

func sampleHandPile(s *sampler.Sampler) {
	s.AddDesk("by-hand-empty", HandPile{})

	line := HandPiled{
		Ref: "A", URL: "/x", Scan: "/x", Number: "H32.22651-270111-0003", Persons: "Trần Văn Già", Print: "/x",
		Paper: "Quyết định 12-QĐ-UBND", Signer: "Phạm Minh", Time: s.Lang.Moment(s.Now, s.Now),
	}
	s.AddDesk("by-hand", HandPile{
		Papers: []HandPiled{line}, All: ui.HandSigning{Once: "sample", Unprinted: []string{"A"}},
	})
}
