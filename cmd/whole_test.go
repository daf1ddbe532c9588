package cmd

import (
	"go/ast"
	"go/parser"
	"go/token"
	"testing"
)

// The office is one literal, so the compiler refuses a field that is set twice. An assignment would get round that.
func TestTheOfficeIsNotPatched(t *testing.T) {
	files := token.NewFileSet()
	for _, name := range []string{"office.go", "wiring.go", "modules.go"} {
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
