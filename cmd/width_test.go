package cmd

import (
	"go/ast"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"unicode/utf8"
)

// TestLinesEndBeforeColumn120 excuses a line with a long literal, such as a sample of JSON or a struct's tag.
func TestLinesEndBeforeColumn120(t *testing.T) {
	const width, longLiteral = 119, 50
	for _, s := range house(t) {
		b, err := os.ReadFile(filepath.Join("..", s.path))
		if err != nil {
			t.Fatal(err)
		}
		text, excused := string(b), map[int]bool{}
		ast.Inspect(s.file, func(n ast.Node) bool {
			if lit, ok := n.(*ast.BasicLit); ok && len(lit.Value) > longLiteral {
				first := strings.Count(text[:lit.Pos()-s.file.FileStart], "\n")
				for i := range strings.Count(lit.Value, "\n") + 1 {
					excused[first+i] = strings.HasPrefix(lit.Value, "`") || !strings.Contains(lit.Value, " ")
				}
			}
			return true
		})
		for i, line := range strings.Split(text, "\n") {
			if n := utf8.RuneCountInString(line); n > width && !excused[i] {
				t.Errorf("%s:%d has %d characters: break it before column 120", s.path, i+1, n)
			}
		}
	}
}
