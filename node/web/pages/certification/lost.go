package certification

import (
	"motcua/node/store/numbering"
	"motcua/node/web/ui"
)

// askLost asks, after a loss of data, for the numbers and the day on documents that were certified before it.
func (s *screen) askLost() {
	if s.later || len(s.entries) == 0 || !numbering.LostLately(s.pages.books.Store, s.pages.books.Now()) {
		return
	}

	s.Begin(s.Lang.T("lost.title"))
	var names []string
	for i := range s.entries {
		name := linePrefix(i) + "lost"
		s.entries[i].Ref.Number = uint32(s.Number(name, "lost.number", numbering.MaxNumber))
		ui.Named(s.Part().Fields, name).Label = s.Lang.T("lost.number_of", i+1)
		names = append(names, name)
	}
	if !s.typed("", names...) && !s.typed("", "lost-day") {
		s.Line("lost-day", "lost.day")
		s.FoldIfEmpty()
		return
	}

	s.lostOn = s.day("lost-day", "lost.day")
	for i, name := range names {
		s.Need(!s.typed("", name), name, "lost.need_number")
		s.entries[i].LostOn = s.lostOn
	}
}
