package sample

import "motcua/node/page"

func sampleUnsent(s *sampler) {
	const name = "Nguyễn Văn Hải"
	drop := page.DropDraft(s.l, sampleDraft(s), 2)
	drop.Once = "d1"
	s.add("unsent-drop", name, drop)
	s.add("unsent-others", name, page.OthersForm(s.l))
	f := s.frame(page.Portal, name)
	f.Unsent = page.Unsent{Waits: true}
	s.put("unsent-waits", f, page.Papers{
		Form: page.Form{Once: "p1"}, Draft: sampleDraft(s), Slots: sampleSlots(s, false), Max: 20_000_000,
	})
	f.Unsent = page.Unsent{Texts: []string{"Gia đình đã nộp hồ sơ ở nơi khác.\nXin rút hồ sơ này."}}
	s.put("unsent-too-late", f, page.NewTrouble(s.l, 409))
}
