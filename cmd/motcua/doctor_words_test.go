package main

import (
	"encoding/json"
	"go/ast"
	"go/constant"
	"go/parser"
	gotoken "go/token"
	"go/types"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"motcua/cmd/internal/doctor"
)

func TestTheDoctorSpeaksVietnameseToPeopleAlone(t *testing.T) {
	s := healthyNode()
	s.Edition = 0
	found := doctor.Node(s, checkedAt)
	for lang, want := range map[string]string{
		"vi": `(?m)^sự cố +ấn bản +chưa có ấn bản.*\n +→ sửa đường truyền`, "en": `(?m)^wrong +edition +none has come`,
	} {
		if table := doctor.Table(found, lang); !regexp.MustCompile(want).MatchString(table) {
			t.Errorf("%s:\n%s", lang, table)
		}
	}
	const released = `{"check":"running","grade":"ok","words":"1, for 60 minutes"}`
	if b, err := json.Marshal(found[0]); string(b) != released {
		t.Errorf("%s, %v", b, err)
	}
}

// TestEveryFindingHasBothLanguages reads the source, for no status shows all findings.
func TestEveryFindingHasBothLanguages(t *testing.T) {
	paths, _ := filepath.Glob("../internal/doctor/*.go")
	files, phrases := gotoken.NewFileSet(), 0
	text := func(e ast.Expr) string {
		if v, err := types.Eval(files, nil, gotoken.NoPos, types.ExprString(e)); err == nil && v.Value != nil {
			return constant.StringVal(v.Value)
		}
		return ""
	}
	verbs := func(e ast.Expr) []string {
		format := regexp.MustCompile(`\[\d\]`).ReplaceAllString(text(e), "")
		return slices.Sorted(slices.Values(regexp.MustCompile(`%[#.\d]*[a-z%]`).FindAllString(format, -1)))
	}
	for _, path := range paths {
		if strings.HasSuffix(path, "_test.go") || filepath.Base(path) == "words.go" {
			continue
		}
		f, err := parser.ParseFile(files, path, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		ast.Inspect(f, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.CompositeLit:
				if n.Type != nil && types.ExprString(n.Type) == "Finding" && len(n.Elts) > 0 {
					t.Errorf("%s: English alone; make it with Found", files.Position(n.Pos()))
				}
			case *ast.CallExpr:
				switch types.ExprString(n.Fun) {
				case "Found":
					if check := text(n.Args[0]); check != "" && (doctor.Finding{Check: check}).In("vi").Check == check {
						t.Errorf("%s: checksVI lacks %q", files.Position(n.Pos()), check)
					}
				case "Say":
					if phrases++; !slices.Equal(verbs(n.Args[0]), verbs(n.Args[1])) {
						t.Errorf("%s: the languages take different arguments", files.Position(n.Pos()))
					}
				}
			}
			return true
		})
	}
	if phrases < 100 {
		t.Errorf("found only %d phrases: this test does not read them", phrases)
	}
}
