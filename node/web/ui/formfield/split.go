package formfield

import (
	"slices"

	"motcua/directory"
	"motcua/node/dossier/form"
)

// Page is one topic of a form, or as much of a long topic as fits.
type Page struct {
	Topic     directory.Text // empty for the questions before the first section
	Continued bool           // the topic begins on an earlier page
	Questions []form.Field   // as [form.Form.Fields] has them

	Optional string // the id of the topic's group, if that may be left out whole
}

// maxHeight is the room for the questions of a page, in pixels. With the site's header and footer, the heading and
// the buttons they fill two screens of a phone of 360 × 800.
const maxHeight = 1000

// Split divides a form into pages. They are the same for all answers and in both languages. Each section and each
// outermost group begins a page, unless the whole form fits on one. A place, an identity document and a table are
// never divided.
func Split(f *form.Form) (pages []Page) {
	if heightOf(f.Parts()) <= maxHeight {
		return []Page{{Questions: f.Fields()}}
	}
	for _, topic := range topicsOf(f) {
		page := Page{Topic: questionsOf(f, topic)[0].Section}
		if isDivisible(topic[0]) && !topic[0].Required {
			page.Optional = topic[0].ID
		}
		for _, parts := range withBoxesFirst(spread(divided(topic))) {
			page.Questions = questionsOf(f, parts)
			pages = append(pages, page)
			page.Continued = true
		}
	}
	return pages
}

func isDivisible(q form.Field) bool { return q.Kind == form.Group && !q.OneLine() }

// topicsOf groups the outermost parts. The form gives a section to whatever follows a group.
func topicsOf(f *form.Form) (topics [][]form.Field) {
	for i, q := range f.Parts() {
		if i == 0 || q.Section.VI != "" || isDivisible(q) {
			topics = append(topics, nil)
		}
		last := len(topics) - 1
		topics[last] = append(topics[last], q)
	}
	return topics
}

func questionsOf(f *form.Form, parts []form.Field) (out []form.Field) {
	for _, q := range f.Fields() {
		if slices.ContainsFunc(parts, func(p form.Field) bool { return q.Under(p.ID) }) {
			out = append(out, q)
		}
	}
	return out
}

// divided replaces each group that is too high for a page by its parts.
func divided(parts []form.Field) (out []form.Field) {
	for _, q := range parts {
		if isDivisible(q) && height(q) > maxHeight {
			out = append(out, divided(q.Parts)...)
		} else {
			out = append(out, q)
		}
	}
	return out
}

// spread puts parts on as few pages as they need, and evenly, so that the last page has more than a leftover.
func spread(parts []form.Field) [][]form.Field {
	best := pack(parts, maxHeight)
	for room := maxHeight - controlHeight; len(best) > 1 && room > maxHeight/2; room -= controlHeight {
		tighter := pack(parts, room)
		if len(tighter) > len(best) {
			break
		}
		best = tighter
	}
	return best
}

// withBoxesFirst moves a box to the first page of its topic, where all else on its page is asked only in some cases.
// Most people would otherwise get a page for that box alone.
func withBoxesFirst(pages [][]form.Field) [][]form.Field {
	isAlways := func(q form.Field) bool { return len(q.Shown) == 0 }
	for i := 1; i < len(pages); i++ {
		at := slices.IndexFunc(pages[i], isAlways)
		if at < 0 || pages[i][at].Kind != form.Boolean {
			continue
		}

		rest := slices.Concat(pages[i][:at], pages[i][at+1:])
		if len(rest) > 0 && !slices.ContainsFunc(rest, isAlways) {
			pages[0] = slices.Concat(pages[0], pages[i][at:at+1])
			pages[i] = rest
		}
	}
	return pages
}

// pack fills one page after the other.
func pack(parts []form.Field, room int) (pages [][]form.Field) {
	for len(parts) > 0 {
		n := 1
		for n < len(parts) && heightOf(parts[:n+1]) <= room {
			n++
		}
		pages = append(pages, parts[:n])
		parts = parts[n:]
	}
	return pages
}
