package cmd

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// tag returns the first word of a file's build constraint.
func (s source) tag() string {
	if len(s.file.Comments) == 0 {
		return ""
	}
	constraint, ok := strings.CutPrefix(s.file.Comments[0].List[0].Text, "//go:build ")
	if !ok {
		return ""
	}
	return strings.Fields(constraint)[0]
}

var (
	needsMoreThanGo = regexp.MustCompile(`^(exec\.(Command|CommandContext|LookPath)|chromium\.\w+|` +
		`testenv\.(Program|Need|Root|Installed|Axe)|testrun\.Motcua|printtest\.(Tool|Run|Pages|Says|Picture|Scan)|` +
		`(acmetest|scratchpg)\.Start)$`)
	skipsTest = regexp.MustCompile(`^(.+\.Skip(f|Now)?|testing\.Short)$`)
	drawsSeed = regexp.MustCompile(`^(rapid\.(Make)?Check|rand\.(N|(Int|Uint)(32|64)?N|Float64|Perm|Shuffle))$`)
)

// untaggedNeeds finds calls that need more than Go in a file without the tag for it. A test may start itself.
func untaggedNeeds(s source) (found []string) {
	if !s.test {
		return nil // a package of helpers: its callers have the tag
	}
	s.eachCall(func(called string, args []string) {
		if needsMoreThanGo.MatchString(called) && s.tag() != "e2e" && !slices.Contains(args, "os.Args[0]") ||
			called == "testenv.National" && s.tag() != "national" {
			found = append(found, called)
		}
	})
	return found
}

// skips finds calls that skip a test. The Skip of rapid is none: it makes rapid draw another step.
func skips(s source) (found []string) {
	ast.Inspect(s.file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncDecl:
			return !strings.Contains(types.ExprString(n.Type), "*rapid.T")
		case *ast.CallExpr:
			if called := types.ExprString(n.Fun); skipsTest.MatchString(called) {
				found = append(found, called)
			}
		}
		return true
	})
	return found
}

func freshSeeds(s source) (found []string) {
	s.eachCall(func(called string, _ []string) {
		if drawsSeed.MatchString(called) {
			found = append(found, called)
		}
	})
	return found
}

func TestTestsNeedOnlyGoNeverSkipAndHaveFixedSeeds(t *testing.T) {
	tests := slices.DeleteFunc(house(t), func(s source) bool {
		return !s.test && (!s.supportsTests() || s.dir == "crypto/testenv") // that draws the seeds
	})
	for _, rule := range []struct {
		find          func(source) []string
		advice, wrong string
	}{
		{untaggedNeeds, "move it into a file with //go:build e2e", `var out, _ = exec.Command("jq").Output()`},
		{skips, "let the test fail, and say what it needs", `func f(t *testing.T) { t.Skip() }`},
		{freshSeeds, "use testenv.Property or testenv.Rand", `var n = rand.IntN(6)`},
	} {
		wrong, err := parser.ParseFile(token.NewFileSet(), "", "package p\n"+rule.wrong, 0)
		if err != nil || rule.find(source{file: wrong, test: true}) == nil {
			t.Errorf("this test overlooks %s: %v", rule.wrong, err)
		}
		for _, s := range tests {
			if found := rule.find(s); found != nil {
				t.Errorf("%s calls %s: %s", s.path, strings.Join(slices.Compact(found), ", "), rule.advice)
			}
		}
	}
}
