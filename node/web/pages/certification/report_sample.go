package certification

import (
	"encoding/json"
	"time"

	"motcua/directory"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/indicator"
	"motcua/node/result/certification"
	"motcua/node/store/numbering"
	"motcua/node/web/sampler"
	"motcua/node/web/site"
)

func sampleReport(s *sampler.Sampler) {
	year := s.Now.Year()
	filled := statement{period: indicator.YearTerm{First: 1, Last: 10}.In(year),
		counts: map[certentry.Book]certification.Parts{}}
	json.Unmarshal(indicator.BuiltinCertification(), &filled.Certification) // its package's tests have read it
	for i, book := range certentry.Books() {
		for month := time.March; month <= time.October; month++ {
			n := uint32(2900+37*month) >> (3 * i)
			filled.counts[book] = append(filled.counts[book], certification.Part{
				Period:  indicator.YearTerm{First: month, Last: month}.In(year),
				Entries: n, Copies: 3 * uint64(n),
			})
		}
	}
	onPaper := certification.Gap{Period: indicator.YearTerm{First: 1, Last: 2}.In(year),
		Run: numbering.Run{Cause: numbering.Paper}}
	filled.notes = gapWords(s.Lang, map[certentry.Book][]certification.Gap{certentry.Copies: {onPaper}})
	office := s.Say("UBND xã Diên Khánh", "Diên Khánh Commune")
	s.AddDesk("certify-report", filled.page(&site.Request{Lang: s.Lang}, office, directory.DateOf(s.Now)))
}
