package portal

import (
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

func sampleUnsent(s *sampler.Sampler) {
	const name = "Nguyễn Văn Hải"
	drop := DropDraft(s.Lang, sampler.Draft(s), 2)
	drop.Once = "d1"
	s.Add("unsent-drop", name, drop)
	s.Add("unsent-others", name, ui.OthersForm(s.Lang))
	f := s.Frame(ui.Portal, name)
	f.Unsent = ui.Unsent{Waits: true}
	s.Put("unsent-waits", f, Papers{
		Once: "p1", Draft: sampler.Draft(s), Slots: sampler.Slots(s, false), Max: 20_000_000,
	})
	f.Unsent = ui.Unsent{Texts: []string{"Gia đình đã nộp hồ sơ ở nơi khác.\nXin rút hồ sơ này."}}
	s.Put("unsent-too-late", f, ui.NewTrouble(s.Lang, 409))
}
