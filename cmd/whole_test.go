package cmd

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path/filepath"
	"strings"
	"testing"
)

// A value is ready when its constructor returns, or when its literal is written. Only released.go has methods that
// finish one later, for released programs.
func TestNoValueNeedsPreparing(t *testing.T) {
	files := token.NewFileSet()
	err := filepath.WalkDir("../node", func(path string, d fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, ".go") || d.Name() == "released.go" {
			return err
		}
		f, err := parser.ParseFile(files, path, nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		for _, decl := range f.Decls {
			if fn, ok := decl.(*ast.FuncDecl); ok && fn.Name.Name == "Prepare" && fn.Type.Results == nil {
				t.Errorf("%s: make the zero value ready for use, or write a constructor", files.Position(fn.Pos()))
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

// The office is one literal, so the compiler refuses a field that is set twice. An assignment would get round that.
func TestTheOfficeIsNotPatched(t *testing.T) {
	files := token.NewFileSet()
	for _, name := range []string{"office.go", "wiring.go", "topics.go"} {
		f, err := parser.ParseFile(files, "../node/office/"+name, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		for n := range ast.Preorder(f) {
			assignment, ok := n.(*ast.AssignStmt)
			if !ok {
				continue
			}
			for _, target := range assignment.Lhs {
				if isFieldOf(target, "o") {
					t.Errorf("%s: set this field in the literal of assemble", files.Position(target.Pos()))
				}
			}
		}
	}
}

// isFieldOf tells whether an expression is a field of a variable, or a part of such a field.
func isFieldOf(e ast.Expr, variable string) bool {
	switch e := e.(type) {
	case *ast.IndexExpr:
		return isFieldOf(e.X, variable)
	case *ast.SelectorExpr:
		root, ok := e.X.(*ast.Ident)
		return ok && root.Name == variable || isFieldOf(e.X, variable)
	}
	return false
}
