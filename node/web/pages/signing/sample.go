package signing

import (
	"fmt"
	"net/url"

	"motcua/node/signing"
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

// Samples adds the feature's pages in each of their states.
func Samples(s *sampler.Sampler) {
	roundSamples(s)
	holderSamples(s)
}

func sampleRound(s *sampler.Sampler, place signing.Place, papers, signed int) signing.Round {
	r := signing.Round{
		ID: "sample", Code: "4821", Place: place, Signer: "Đinh Quang Vinh", Until: s.Now.Add(signing.RoundLife),
		Resume: signing.Resume{Action: "#", Back: "#", Values: url.Values{"once": {"sample"}}},
	}
	for i := range papers {
		p := signing.RoundPaper{Label: fmt.Sprintf("Quyết định, H32.22327-261123-%04d, Nguyễn Văn Hải", i+1)}
		if p.Signed = i < signed; place == signing.OnPC && !p.Signed {
			p.Fetch, r.Upload = "sample", "sample"
		}
		r.Papers = append(r.Papers, p)
	}
	return r
}

func roundSamples(s *sampler.Sampler) {
	add := func(name string, r signing.Round) {
		page := roundPage(s.Lang, r, "")
		if page.Once = "sample"; page.PC != nil {
			page.PC.Start = false // a sample calls no program, and sends no form
		}
		if page.Finish != nil {
			page.Finish.Start = false
		}
		s.AddDesk("sign-round-"+name, page)
	}
	add("pc", sampleRound(s, signing.OnPC, 60, 0))
	partly := sampleRound(s, signing.OnPC, 5, 3)
	partly.Papers[3].Refusal = signing.ErrOtherSigner
	add("partly", partly)
	add("signed", sampleRound(s, signing.SmartCA, 3, 3))
	phone := sampleRound(s, signing.MySign, 12, 0)
	phone.Waits = true
	add("phone", phone)
	phone.Silent = true
	add("silent", phone)
	phone.Waits, phone.Refusal = false, signing.ErrDeclined
	add("declined", phone)
	s.AddDesk("sign-round-over", overPage(s.Lang))
}

func holderSamples(s *sampler.Sampler) {
	l := s.Lang
	certificate := func(name string) string {
		return l.T("holder.certificate_of", name, "CA thử nghiệm", "5a1f03c2", l.Date(s.Now.AddDate(3, 0, 0)))
	}
	chair := member{
		ID: "1", Name: "Đinh Quang Vinh", Certificate: certificate("Đinh Quang Vinh"),
		Holder: signing.Holder{Place: signing.OnPC, Title: "TM. ỦY BAN NHÂN DÂN\nCHỦ TỊCH"},
	}
	deputy := member{
		ID: "2", Name: "Trần Thị Bích Ngọc", Certificate: certificate("Trần Thị Bích Ngọc"),
		Holder: signing.Holder{Place: signing.SmartCA}, Problem: holderWords(l, signing.ErrUntrusted),
	}
	s.AddDesk("holders", listPage(l, []member{chair, deputy, {ID: "3", Name: "Lê Văn Nam"}}, false))
	page := editPage(l, chair, []signing.Place{signing.OnPC, signing.SmartCA, signing.MySign}, typedOf(chair.Holder))
	page.Once, page.Ask.Action = "sample", "#"
	s.AddDesk("holder", page)
	page = editPage(l, member{Name: "Lê Văn Nam"}, []signing.Place{signing.OnPC}, typedOf(chair.Holder))
	page.Once, page.Ask.Action = "sample", "#"
	page.Problems = []ui.Problem{{Field: certificateControl, Text: holderWords(l, signing.ErrOtherName)}}
	page.Ask.Fields = ui.Beside(page.Ask.Fields, page.Problems)
	s.AddDesk("holder-wrong", page)
}
