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

// The project has one way to do each of these things. The tests here find a second by the marks that it leaves.

// eachCall calls fn for every call in a file, with what is called and the arguments as they are written.
func (s source) eachCall(fn func(called string, args []string)) {
	ast.Inspect(s.file, func(n ast.Node) bool {
		if call, ok := n.(*ast.CallExpr); ok {
			var args []string
			for _, a := range call.Args {
				args = append(args, types.ExprString(a))
			}
			fn(types.ExprString(call.Fun), args)
		}
		return true
	})
}

var (
	logs    = regexp.MustCompile(`(?i)log.*\.(Debug|Info|Warn|Error|With|Log|Any|String)(Context)?$`)
	logKey  = regexp.MustCompile(`^"\w+"$`)
	anError = regexp.MustCompile(`^(\w+\.)*err(\.Error\(\))?$`)
	renews  = regexp.MustCompile(`(?i)^"(motcua_)?(update|golden|renew|rewrite)"$`)

	startsProgram = regexp.MustCompile(`^(exec|testenv)\.`)
)

func otherErrorKeys(s source) (found []string) {
	s.eachCall(func(called string, args []string) {
		for i := 1; i < len(args); i++ {
			key := args[i-1]
			otherKey := key == `"error"` || key != `"err"` && logKey.MatchString(key) && anError.MatchString(args[i])
			if otherKey && logs.MatchString(called) {
				found = append(found, key)
			}
		}
	})
	return found
}

func otherRenewals(s source) (found []string) {
	s.eachCall(func(called string, args []string) {
		asks := strings.HasPrefix(called, "flag.") || called == "os.Getenv" && s.test
		if asks && slices.ContainsFunc(args, renews.MatchString) {
			found = append(found, called)
		}
	})
	return found
}

// otherPacks finds who looks for the next head in a file, or frees a part of one.
func otherPacks(s source) (found []string) {
	s.eachCall(func(called string, _ []string) {
		if !s.test && (called == "disk.NextByte" || called == "disk.Punch") {
			found = append(found, called)
		}
	})
	return found
}

// otherDrivers finds who imports chromedp, or looks for Chromium's program.
func otherDrivers(s source) (found []string) {
	for _, path := range s.imports() {
		if strings.HasPrefix(path, "github.com/chromedp/") {
			found = append(found, path)
		}
	}
	s.eachCall(func(called string, args []string) {
		if startsProgram.MatchString(called) && slices.Contains(args, `"chromium"`) {
			found = append(found, called)
		}
	})
	return found
}

func TestOneOfEach(t *testing.T) {
	const driver = "node/testkit/chromium"
	all := house(t)
	for _, one := range []struct {
		find                 func(source) []string
		home, advice, second string
	}{
		{otherErrorKeys, "", `log an error under the key "err"`, `func f() { s.log.Warn("no luck", "cause", err) }`},
		{otherRenewals, "crypto/golden", "let crypto/golden write the file", `var u = flag.Bool("update", false, "")`},
		{otherPacks, "replication/storage/packfile", "keep small files in replication/storage/packfile",
			`var at = disk.NextByte(f, 'F', 0, 9)`},
		{otherDrivers, driver, "drive Chromium with " + driver, `import "github.com/chromedp/chromedp"`},
		{otherDrivers, driver, "drive Chromium with " + driver, `var c = exec.Command("chromium")`},
	} {
		second, err := parser.ParseFile(token.NewFileSet(), "", "package p\n"+one.second, 0)
		if err != nil || one.find(source{file: second}) == nil {
			t.Errorf("this test overlooks %s: %v", one.second, err)
		}
		for _, s := range all {
			if found := one.find(s); found != nil && s.dir != one.home {
				t.Errorf("%s has %s: %s", s.path, strings.Join(found, ", "), one.advice)
			}
		}
	}
}

// notInTheProduct is what no installed program may link. The demo's stand-ins for the nation, its sign-in, the tax
// office and a signing authority stay: `motcua demo` runs from the installed program alone.
var notInTheProduct = []string{
	"testing", "motcua/node/web/storybook", "motcua/node/testkit/mock/mailbox", "github.com/emersion/go-smtp",
	"golang.org/x/text/language/display", // 2.5 MB
}

func TestTheProductLinksNoSamplesAndNoFalseServers(t *testing.T) {
	imports := map[string][]string{}
	for _, s := range house(t) {
		if !s.test {
			imports["motcua/"+s.dir] = append(imports["motcua/"+s.dir], s.imports()...)
		}
	}
	by := map[string]string{}
	for next := []string{"motcua/cmd/motcua", "motcua/cmd/motcua-signer"}; len(next) > 0; next = next[1:] {
		for _, p := range imports[next[0]] {
			if by[p] == "" {
				by[p], next = next[0], append(next, p)
			}
		}
	}
	if by["motcua/replication/storage/packfile"] == "" {
		t.Fatal("this test does not follow imports")
	}
	for _, p := range notInTheProduct {
		if by[p] != "" {
			t.Errorf("%s brings %s into the product", by[p], p)
		}
	}
}
