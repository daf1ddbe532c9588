package portal

import (
	"strconv"
	"time"

	"motcua/node/web/pages/catalogue"
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

// sampleMutes are the pages that give the telephone number in a sentence.
func sampleMutes(s *sampler.Sampler) {
	s.Mute("track", Track{Once: "k1", Fields: ui.TrackFields(s.Lang, "", "")})
	s.Mute("search-none", catalogue.Search{Query: "xyz"})
	s.Mute("confirmation",
		Confirmation{
			Code: "N4K7-Q2MX-8RTD", Procedure: sampler.Draft(s).Procedure, Office: sampler.Draft(s).Office,
			InCharge: sampler.Draft(s).Office, At: s.Now, Local: true,
		})
	s.Mute("trouble", ui.NewTrouble(s.Lang, 500))
}

func sampleTrouble(s *sampler.Sampler) {
	for _, status := range []int{400, 403, 404, 409, 413, 429, 500, 503, 507} {
		p := ui.NewTrouble(s.Lang, status)
		if status == 500 {
			p.Ref = "7F3A-91C2"
		}
		s.Add("trouble-"+strconv.Itoa(status), "", p)
	}
	office := s.Say("Ủy ban nhân dân xã Trường Sa", "People’s Committee of Trường Sa Commune")
	s.Add("trouble-busy", "", ui.Busy(s.Lang))
	s.Add("trouble-wait", "", ui.TooMany(s.Lang, 15*time.Minute))
	s.AddDesk("trouble-rule", ui.BrokenRule(s.Lang,
		s.Say("Phải hoàn thành các bước trước đã.", "The steps before this must be finished first.")))
	s.AddDesk("trouble-absent", ui.Absent(s.Lang, office))
	s.Add("trouble-submitted", "Nguyễn Văn Hải", Submitted(s.Lang, "N4K7-Q2MX-8RTD"))
	s.Add("trouble-unreached", "Nguyễn Văn Hải", ui.Unreached(s.Lang))
	s.AddDesk("trouble-no-role", ui.NoRole(s.Lang, office))
	s.Cut("trouble-cut", ui.Desk, ui.NewTrouble(s.Lang, 503))
}
