package sample

import "motcua/node/page"

// sampleLiaison has a clock that stands, results that come one by one, and questions in each state.
func sampleLiaison(s *sampler) page.Liaison {
	l := s.l
	return page.Liaison{
		Notices: []page.LiaisonNotice{{
			Title: l.T("liaison.stands", l.Time(s.now)),
			Lines: []string{l.T("liaison.to_pay", "Cơ quan thuế"), l.T("liaison.sum", l.Money(5_000_000))},
		}},
		Parts: []page.Step{
			{Title: s.t("Giấy khai sinh", "Birth certificate"), State: page.StepDone, Label: l.T("liaison.part_ready")},
			{Title: s.t("Thẻ bảo hiểm y tế", "Health card"), State: page.StepTodo, Label: l.T("liaison.part_open")},
		},
		Exchanges: []page.Step{
			{Title: "Sở Xây dựng", State: page.StepDone, Label: l.T("liaison.consents"), At: s.now},
			{Title: "Sở Công Thương", State: page.StepBad, Label: l.T("liaison.verdict_2"), Note: "Sát đường dây 110 kV"},
			{Title: "Công an xã", State: page.StepTodo, Label: l.T("liaison.waits"), Due: s.now},
		},
	}
}
