package storybook_test

import (
	"testing"

	"motcua/node/document/layout"
	"motcua/node/web/pages/result"
)

func TestAPreviewKeepsMarginsThatHaveText(t *testing.T) {
	for line, want := range map[layout.Shape]bool{
		{X: 85, W: 468}: true, {X: 57, W: 400}: false, {X: 85, W: 490}: false,
	} {
		p := result.Proposal{Pages: []layout.Drawing{{Width: 595}, {Width: 595, Shapes: []layout.Shape{line}}}}
		if got := p.EmptyMargins(); got != want {
			t.Errorf("a line from %v, %v wide: empty = %t, want %t", line.X, line.W, got, want)
		}
	}
}
