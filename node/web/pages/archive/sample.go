package archive

import (
	"fmt"

	"motcua/node/dossier/evidence"
	"motcua/node/records/archive"
	"motcua/node/web/sampler"
)

// Samples adds the feature's pages in each of their states.
func Samples(s *sampler.Sampler) {
	l, to, at := s.Lang, "Lưu trữ cơ quan, Ủy ban nhân dân xã Vĩnh Lương", s.Now.AddDate(0, 0, -1).UnixMilli()
	var packages []evidence.ArchivePackage
	for i := range 9 {
		packages = append(packages, evidence.ArchivePackage{
			Name: fmt.Sprintf("H32.22327-2025-1-%03d", i+1), Dossiers: 500, Bytes: int64(1400+37*i) << 20,
			First: fmt.Sprintf("H32.22327-25%02d02-0001", i+1), Last: fmt.Sprintf("H32.22327-25%02d28-0019", i+1),
		})
	}
	open := archive.HandOver{
		Year: 2025, Turn: 1, Recipient: to, Begun: at, Total: 6120, Done: 4500, Packages: 9, Bytes: 13932 << 20, Damaged: 1,
	}
	signed := open
	signed.Total, signed.Damaged, signed.Incomplete, signed.Signed = 4500, 0, 1, at
	earlier := archive.HandOver{
		Year: 2024, Turn: 2, Recipient: to, Signed: s.Now.AddDate(-1, 0, 0).UnixMilli(), Total: 5870, Done: 5870,
		Packages: 12, Bytes: 17 << 30,
	}
	void := archive.HandOver{Year: 2024, Turn: 1, Recipient: to, Void: true, Done: 1000, Packages: 2, Bytes: 3 << 30}
	years := []archive.Year{
		{Year: 2026, Dossiers: 5634}, {Year: 2025, Dossiers: 6120}, {Year: 2024, Dossiers: 5873, HandedOver: 5870},
	}
	s.AddDesk("archive-none", yearsPage(l, 2026, nil, nil))
	s.AddDesk("archive-years", yearsPage(l, 2026, years, []archive.HandOver{open, earlier, void}))
	s.AddDesk("archive-open", handOverPage(l, open, packages, []archive.Item{{Code: "H32.22327-250314-0007"}}))
	packages[2].Incomplete = []string{"H32.22327-250314-0007"}
	s.AddDesk("archive-signed", handOverPage(l, signed, packages, nil))
}
