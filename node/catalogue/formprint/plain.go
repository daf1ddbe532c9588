package formprint

import (
	"slices"
	"strings"

	"motcua/node/base/i18n"
	"motcua/node/dossier/form"
)

// layoutOf is the layout of a form: its own, followed by the questions that it does not place.
func layoutOf(f *form.Form) formLayout {
	l, own := ownLayout(f)
	rest := plainLines(f.Parts(), l.placed(f))
	if !own {
		if !slices.ContainsFunc(f.Fields(), declares) {
			rest = append(rest, saying(prose, piece{words: i18n.VI.T("formprint.declare")}))
		}
		if l.Original != nil {
			l.Lines = rest
			return l
		}
		return formLayout{Lines: rest}
	}
	end := len(l.Lines) // they stand above the closing declaration
	for end > 0 && l.Lines[end-1].wording.style == prose {
		end--
	}
	l.Lines = slices.Insert(l.Lines, end, rest...)
	return l
}

func declares(q form.Field) bool { return q.Kind == form.Boolean && q.Required }

func saying(s style, pieces ...piece) line {
	return line{wording: wording{style: s, columns: [][]piece{pieces}}}
}

// plainLines lay out the questions that have no place yet, in the order and the words of the form's pages.
func plainLines(parts []form.Field, placed func(form.Field) bool) (out []line) {
	section := ""
	for _, q := range parts {
		if placed(q) {
			continue
		}
		lines := plainQuestion(q, placed)
		if q.Section.VI != "" && q.Section.VI != section && q.Section != q.Label && !declares(q) {
			section = q.Section.VI
			out = append(out, saying(heading, piece{words: section}))
		}
		if len(q.Shown) > 0 {
			lines = []line{{Only: ifAsked, Lines: lines}}
		}
		out = append(out, lines...)
	}
	return out
}

// mostBoxes is the greatest number of options of a choice that are all printed.
const mostBoxes = 10

func plainQuestion(q form.Field, placed func(form.Field) bool) []line {
	label, ids := piece{words: strings.TrimRight(q.Label.VI, ": ") + ": "}, []string{q.ID}
	if strings.HasSuffix(q.Label.VI, "?") {
		label.words = q.Label.VI + " "
	}
	switch {
	case declares(q):
		return []line{saying(prose, piece{words: strings.TrimRight(q.Label.VI, ".") + "."})}
	case q.Kind == form.Boolean:
		return []line{saying("", piece{ids: ids, box: true}, piece{words: " " + q.Label.VI})}
	case q.Kind == form.Rows:
		return []line{saying(heading, piece{words: q.Label.VI}), plainRows(q)}
	case q.Kind == form.Group && !isWellKnown(q):
		return append([]line{saying(heading, piece{words: q.Label.VI})}, plainLines(q.Parts, placed)...)
	case q.Kind == form.Ticks || q.Kind == form.Choice && len(q.Options) <= mostBoxes:
		return []line{saying("", label, piece{ids: ids, box: true, option: allOptions})}
	case q.InWords:
		inWords := piece{words: i18n.VI.T("formprint.in_words") + ": "}
		return []line{saying("", label, piece{ids: ids}), saying("", inWords, piece{ids: []string{q.ID + ".words"}})}
	}
	return []line{saying("", label, piece{ids: ids})}
}

// isWellKnown tells whether people know what to write on the one line of a group.
func isWellKnown(q form.Field) bool {
	return q.OneLine() && slices.Contains([]string{"place", "site", "facility", "paper"}, q.Block)
}

// plainRows is a table, or a block of lines for each row where the columns would be too narrow.
func plainRows(q form.Field) line {
	const mostWidth = 22
	cell := func(p piece) wording { return saying("", p).wording }
	number := piece{ids: []string{rowNumber}}
	table := block{Rows: q.ID, Widths: []int{0}}
	table.Table = [][]wording{{cell(piece{words: i18n.VI.T("bl.row")})}, {cell(number)}}
	sum := 0
	for _, c := range q.Parts {
		width := 4
		switch {
		case c.Kind == form.Group && !c.OneLine(), c.Kind == form.TextArea && len(q.Parts) > 2:
			width = mostWidth + 1
		case c.Kind == form.Text, c.Kind == form.TextArea, c.Kind == form.Group, c.Kind == form.Ticks:
			width = 6
		}
		table.Table[0] = append(table.Table[0], cell(piece{words: c.Label.VI}))
		table.Table[1] = append(table.Table[1], cell(piece{ids: []string{c.ID}, box: c.Kind == form.Boolean}))
		table.Widths, sum = append(table.Widths, 4*width), sum+width
	}
	if sum <= mostWidth {
		table.Widths[0] = (4*sum + 10) / 11
		return line{block: table}
	}
	first := saying(heading, piece{words: i18n.VI.T("formprint.row") + " "}, number)
	lines := plainLines(q.Parts, func(form.Field) bool { return false })
	return line{Rows: q.ID, Lines: append([]line{first}, lines...)}
}
