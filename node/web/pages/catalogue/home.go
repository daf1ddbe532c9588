package catalogue

import (
	"slices"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/catalogue/topic"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// The home page must fit three screens of a phone, so it bounds its lists.
const (
	homeServices = 5
	homeEvents   = 10
)

// Home is the portal's first page: search first.
type Home struct {
	Common     []ui.Service
	MostUsed   bool // Common are the most used; a catalogue without ranks has only some of this office
	Events     []LifeEvent
	MoreEvents bool      // the page has no room for all
	Fields     []Subject // the topics

	// Needs is what waits for who is signed in, the most urgent first. The page has room for two.
	Needs   []Need
	Figures *Figures // nil while none are published
}

// Need is something that waits for a citizen.
type Need struct {
	About string // the small line above: "Làm giấy khai sinh"
	Text  string // "Cần bổ sung một giấy tờ"
	URL   string
}

// Figures are two or three of the province's published figures.
type Figures struct {
	About   string   // whose, and of when: "Toàn tỉnh, năm 2026"
	Numbers []ui.Row // Value "97 %", Label "đúng hạn"
	More    ui.Link
}

func (Home) PageFile() string             { return "home" }
func (Home) PageTitle(l i18n.Lang) string { return l.T("home.title") }

func (h *ProcedurePages) home(c *site.Request) error {
	ix, events := h.Catalogue.At(c.Date()), h.Events(c)
	p := Home{Events: events[:min(len(events), homeEvents)], MoreEvents: len(events) > homeEvents, Fields: h.Topics(c)}
	common := ix.mostUsed(homeServices, func(directory.Procedure) bool { return true })
	if p.MostUsed = len(common) > 0; !p.MostUsed {
		common = ix.some(func(p directory.Procedure) bool { return h.drafts.InCharge(p, c.Here) }, homeServices)
	}
	p.Common = ix.names(c, common)
	if err := h.slots.Home.Fill(c, &p); err != nil {
		return err
	}
	return c.Show(p)
}

// Events lists the life events: first those that the annex of topics names, in its order and by its short names.
func (h *ProcedurePages) Events(c *site.Request) (out []LifeEvent) {
	guides := h.Catalogue.At(c.Date()).Guides
	add := func(id string, name directory.Text, icon string) {
		_, exists := guides.Event(id)
		if exists && !slices.ContainsFunc(out, func(e LifeEvent) bool { return e.ID == id }) {
			out = append(out, LifeEvent{ID: id, Name: c.In(name), Icon: icon})
		}
	}
	for _, e := range h.topics.On(c.Date()).Events {
		add(e.ID, e.Name, e.Picture())
	}
	for _, e := range guides.Events {
		add(e.ID, e.Name, topic.Event{}.Picture())
	}
	return out
}
