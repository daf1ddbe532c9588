package cmd

import (
	"go/ast"
	"go/token"
	"go/types"
	"regexp"
	"strconv"
	"testing"
)

// declarations are the values of the constants and variables of one package, by name.
type declarations map[string]ast.Expr

func (d declarations) add(file *ast.File) {
	for _, decl := range file.Decls {
		group, ok := decl.(*ast.GenDecl)
		if !ok {
			continue
		}
		for _, spec := range group.Specs {
			if v, ok := spec.(*ast.ValueSpec); ok && len(v.Values) == len(v.Names) {
				for i, name := range v.Names {
					d[name.Name] = v.Values[i]
				}
			}
		}
	}
}

// text evaluates a sum of string literals and of names for such sums. A call stands for a plain word. It returns false
// for anything else.
func (d declarations) text(e ast.Expr) (string, bool) {
	switch e := e.(type) {
	case *ast.BasicLit:
		s, err := strconv.Unquote(e.Value)
		return s, err == nil
	case *ast.Ident:
		return d.text(d[e.Name])
	case *ast.CallExpr:
		return "word", true
	case *ast.BinaryExpr:
		left, leftKnown := d.text(e.X)
		right, rightKnown := d.text(e.Y)
		return left + right, leftKnown && rightKnown && e.Op == token.ADD
	}
	return "", false
}

// A lazy pattern that is malformed would panic only when somebody first needs it.
func TestLazyPatternsCompile(t *testing.T) {
	packages := map[string]declarations{}
	for _, s := range house(t) {
		if packages[s.dir] == nil {
			packages[s.dir] = declarations{}
		}
		if !s.test {
			packages[s.dir].add(s.file)
		}
	}

	found := 0
	for _, s := range house(t) {
		for n := range ast.Preorder(s.file) {
			call, ok := n.(*ast.CallExpr)
			if !ok || types.ExprString(call.Fun) != "lazy.Regexp" {
				continue
			}
			found++

			pattern, known := packages[s.dir].text(call.Args[0])
			if !known {
				t.Errorf("%s: cannot read %s: make the pattern of constants of its package", s.path, types.ExprString(call))
			} else if _, err := regexp.Compile(pattern); err != nil {
				t.Errorf("%s: %v", s.path, err)
			}
		}
	}
	if found == 0 {
		t.Error("found no lazy pattern")
	}
}
