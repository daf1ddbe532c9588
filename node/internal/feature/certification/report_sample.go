package certification

import (
	"encoding/json"
	"time"

	"motcua/directory"
	"motcua/node/internal/casework/serial"
	"motcua/node/internal/certification/certbook"
	"motcua/node/internal/certification/certify"
	"motcua/node/internal/site"
	"motcua/node/internal/ui/sampler"
	"motcua/node/report"
)

func sampleReport(s *sampler.Sampler) {
	year := s.Now.Year()
	filled := statement{period: report.YearTerm{First: 1, Last: 10}.In(year), counts: map[certbook.Book]certify.Parts{}}
	json.Unmarshal(report.BuiltinCertification(), &filled.Certification) // its package's tests have read it
	for i, book := range certbook.Books() {
		for month := time.March; month <= time.October; month++ {
			n := uint32(2900+37*month) >> (3 * i)
			filled.counts[book] = append(filled.counts[book], certify.Part{
				Period: report.YearTerm{First: month, Last: month}.In(year),
				Tally:  certbook.Tally{Entries: n, Copies: 3 * uint64(n)},
			})
		}
	}
	onPaper := certify.Gap{Period: report.YearTerm{First: 1, Last: 2}.In(year), Run: serial.Run{Cause: serial.Paper}}
	filled.notes = gapWords(s.Lang, map[certbook.Book][]certify.Gap{certbook.Copies: {onPaper}})
	office := s.Say("UBND xã Diên Khánh", "Diên Khánh Commune")
	s.AddDesk("certify-report", filled.page(&site.Request{Lang: s.Lang}, office, directory.DateOf(s.Now)))
}
