package verdict

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"strings"
	"testing"

	"motcua/crypto/cbor"
	"motcua/crypto/golden"
	"motcua/directory"
)

// inspect visits the nodes of a package's files, without its tests.
func inspect(t *testing.T, dir string, visit func(at token.Position, n ast.Node)) {
	paths, _ := filepath.Glob(filepath.Join(dir, "*.go"))
	files := token.NewFileSet()
	for _, path := range paths {
		if strings.HasSuffix(path, "_test.go") {
			continue
		}
		f, err := parser.ParseFile(files, path, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		for n := range ast.Preorder(f) {
			visit(files.Position(n.Pos()), n)
		}
	}
}

// declared returns the rules by the names of their constants.
func declared(t *testing.T) map[string]Rule {
	rules := map[string]Rule{}
	inspect(t, ".", func(_ token.Position, n ast.Node) {
		if c, ok := n.(*ast.ValueSpec); ok {
			if of, ok := c.Type.(*ast.Ident); ok && of.Name == "Rule" {
				rules[c.Names[0].Name] = Rule(strings.Trim(c.Values[0].(*ast.BasicLit).Value, `"`))
			}
		}
	})
	return rules
}

func TestEveryRuleHasItsOwnCodeAndASentence(t *testing.T) {
	seen := map[Rule]bool{}
	for name, r := range declared(t) {
		if w := r.wording(); seen[r] || w.class == "" || w.format == "" {
			t.Errorf("%s: its code is taken, or it has no class or sentence", name)
		}
		seen[r] = true
	}
}

// The compiler cannot count the values of a sentence, nor tell a sentence from a code.
func TestTheTablesAreGivenValuesAndNoSentences(t *testing.T) {
	rules, refusals := declared(t), 0
	inspect(t, "../state", func(at token.Position, n ast.Node) {
		call, ok := n.(*ast.CallExpr)
		if !ok {
			return
		}
		of, name := selected(call.Fun)
		if pkg, ok := of.(*ast.Ident); ok && name == "Errorf" && pkg.Name == "directory" {
			t.Errorf("%s: refuse by a rule of this package; any other error stops the server", at)
		}
		for _, a := range call.Args {
			if s, ok := a.(*ast.BasicLit); ok && strings.Contains(s.Value, " ") && name != "Errorf" && name != "New" {
				t.Errorf("%s: the words %s may reach the tables: give them a code", at, s.Value)
			}
		}
		if _, rule := selected(of); rules[rule] != "" {
			refusals++
			want := strings.Count(rules[rule].wording().format, "%")
			if name == "Because" {
				want++
			}
			if len(call.Args) != want {
				t.Errorf("%s: %s is given %d arguments, want %d", at, rule, len(call.Args), want)
			}
		}
	})
	if refusals < 100 {
		t.Errorf("only %d refusals were found", refusals)
	}
}

func selected(e ast.Expr) (of ast.Expr, name string) {
	if s, ok := e.(*ast.SelectorExpr); ok {
		return s.X, s.Sel.Name
	}
	return nil, ""
}

func TestAVerdictIsStoredAndReadAgain(t *testing.T) {
	var all []*Verdict
	for i := range 10 {
		all = append(all, EpochNotNext.Refuse(i))
	}
	b, err := cbor.Marshal(Several(all))
	if err != nil {
		t.Fatal(err)
	}
	golden.Check(t, "verdict", b)
	var v Verdict
	if err := cbor.Unmarshal(b, &v); err != nil || !strings.HasSuffix(v.Error(), "; epoch 7 is next; and 2 more") {
		t.Errorf("%v, %v", &v, err)
	}
}

func TestARuleOfALaterVersionKeepsItsClass(t *testing.T) {
	f := (&Verdict{Rule: "later", Class: directory.Denied, Values: []string{"H32"}}).Failure("enrol")
	if f.Code != directory.Denied || !strings.Contains(f.Message, `later ["H32"]`) {
		t.Error(f)
	}
}
