package console

import (
	"errors"

	"motcua/directory"
	"motcua/node/casework/offer"
	"motcua/node/dossier/eligibility"
	"motcua/node/web/sampler"
)

func sampleTrial(s *sampler.Sampler) {
	rules, _ := eligibility.Read(nil)
	page, n := trialPage(s.Lang, "2027-01-01", "/x"), len(rules.Rules)
	page.Once = "sample"
	s.AddDesk("centre-trial", page)
	s.AddDesk("centre-trial-answered", withTrial(s.Lang, page, rules, []offer.Tried{
		{Office: "H32.22651", Due: append([]int{1204, 37}, make([]int, n-2)...)},
		{Office: "H32.22366", Due: make([]int, n)},
		{Office: "H32.22736", Err: errors.New("no answer")},
		{Office: "H32.22759", Err: directory.Errorf("ask", directory.Newer, "unknown topic")},
	}, func(code directory.OfficeCode) string { return string(code) }))
}
