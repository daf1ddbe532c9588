package approval

import (
	"slices"
	"strings"

	"motcua/node/base/i18n"
	"motcua/node/document/layout"
	"motcua/node/dossier"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// closingValue has the last sentence of a replacement among the values of a print. No template needs a field for it.
const closingValue = "{closing}"

// endMark follows the text of an official document.
const endMark = "./."

// replacementSentence names a result by its number, or by its dossier if the register does not have it.
func (ds *Drafts) replacementSentence(h ledger.Held, old dossier.Issue) (string, error) {
	i := slices.IndexFunc(h.Chain, func(e dossier.Signed) bool { return e.Event.Seq == old.Seq })
	if i < 0 {
		return "", ErrNoDecision
	}
	at := env.Millis(h.Chain[i].Event.At)
	d, err := ds.Outgoing.OfResult(old.Ref, at)
	if d.Number == "" {
		return i18n.VI.T("replacement.of_unnumbered", i18n.VI.Date(at), h.Root.Code), err
	}
	if d.Title == i18n.VI.T("outgoing.file") {
		d.Title = i18n.VI.T("replacement.document")
	}
	return i18n.VI.T("replacement.of", d.Title, d.Number, i18n.VI.Date(at)), err
}

// withClosing adds a sentence at the end of a document's text, and moves the end mark behind it.
func withClosing(d layout.Document, sentence string) layout.Document {
	if sentence == "" {
		return d
	}
	if n := len(d.Sections); n > 0 {
		d.Sections[n-1] = withClosing(d.Sections[n-1], sentence)
		return d
	}
	at := endOfText(d.Parts)
	size := 13.0 // size, indent and spacing are those of the built-in templates, in points
	if at > 0 {
		spans := d.Parts[at-1].Spans
		for i, s := range spans {
			spans[i].Text = strings.Replace(s.Text, endMark, ".", 1)
			size = max(size, s.Size)
		}
	}
	closing := layout.Paragraph{
		Spans: []layout.Span{{Text: sentence + endMark, Size: size}},
		Size:  size, Justify: true, First: 28.35, Before: 6, Spacing: 1, KeepNext: true,
	}
	d.Parts = slices.Insert(d.Parts, at, layout.Part{Paragraph: closing})
	return d
}

// endOfText is the place behind the end mark, or else behind the last paragraph outside a table.
func endOfText(parts []layout.Part) int {
	ends := func(s layout.Span) bool { return strings.Contains(s.Text, endMark) }
	for i, p := range slices.Backward(parts) {
		if slices.ContainsFunc(p.Spans, ends) {
			return i + 1
		}
	}
	for i, p := range slices.Backward(parts) {
		if len(p.Cells) == 0 && !layout.IsBlank(p) {
			return i + 1
		}
	}
	return len(parts)
}
