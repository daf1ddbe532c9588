package docx

import (
	"slices"
	"strings"

	"motcua/directory/lazy"
)

var (
	// andSoOn finds the three dots that end a list: "gà, vịt...", "gà, vịt, …".
	andSoOn  = lazy.Regexp(`(?:,[\pL\pM ]*[\pL\pM]|, ?|v\.v)(?:…\.?|\.{3})(?:[ ),;]|$)`)
	openDots = lazy.Regexp(`…|\.{3}|\. \. \.|\pL.*_{3}`) // a line that stands alone is a rule
)

// HasDots tells whether the body has dots or a leader to write on. It fails like [File.Outline].
func (f *File) HasDots() (bool, error) {
	blocks, err := f.Outline()
	return slices.ContainsFunc(blocks, Block.hasDots), err
}

func (b Block) hasDots() bool {
	if b.Paragraph == nil {
		inCell := func(c Cell) bool { return slices.ContainsFunc(c.Blocks, Block.hasDots) }
		return slices.ContainsFunc(slices.Concat(b.Rows...), inCell)
	}
	text := []byte(b.Paragraph.Text)
	for _, s := range b.Paragraph.Signs {
		switch s.Kind {
		case Leader, Prompt:
			return true
		case Hidden:
			copy(text[s.From:], strings.Repeat(" ", s.To-s.From))
		}
	}
	return openDots().Match(andSoOn().ReplaceAll(text, nil))
}
