package simulator_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// A gain is what a request gets. The greater includes the lesser.
type gain int

const (
	gainRefused gain = iota
	gainAnswer       // it is accepted, and the answer tells nothing of the person
	gainStatus       // the code of their dossier or draft
	gainName         // their name or identity number
	gainData         // their contacts, form, complaint or files; or a password of the province
)

// gainWords are the cells of the manual's table.
var gainWords = []string{"no", "yes", "status", "name", "data"}

func (g gain) String() string { return gainWords[g] }

// The columns of the manual's table.
const (
	whenStolen = iota
	withOfficer
	withVisitor
	asCentre
	gainColumns
)

type gains [gainColumns]gain

var inBackticks = regexp.MustCompile("`([^`]+)`")

// documentedGains reads the table in stolen-node.md. An operation that it does not name is always refused.
func documentedGains(t *testing.T) map[string]gains {
	page, err := os.ReadFile("../../deploy/manual/reference/stolen-node.md")
	if err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(string(page), "\n## What each operation gives\n")

	table := map[string]gains{}
	for line := range strings.Lines(section) {
		cells := strings.Split(strings.Trim(line, "|\n"), "|")
		if len(cells) != 1+gainColumns {
			continue
		}

		var row gains
		for i, cell := range cells[1:] {
			row[i] = gain(slices.Index(gainWords, strings.TrimSpace(cell)))
		}
		for _, name := range inBackticks.FindAllStringSubmatch(cells[0], -1) {
			if _, twice := table[name[1]]; twice || slices.Contains(row[:], -1) {
				t.Fatalf("stolen-node.md names %s twice, or with a word other than %q", name[1], gainWords)
			}
			table[name[1]] = row
		}
	}
	return table
}

// operations maps the name of each operation to its number, or to 0 if it has none.
type operations map[string]int

// declaredOperations reads from the source what one machine can ask of another.
func declaredOperations(t *testing.T) operations {
	found := operations{}
	read := func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return err
		}

		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err == nil {
			found.addFile(file)
		}
		return err
	}

	for _, folder := range []string{"directory", "node", "replication"} {
		if err := filepath.WalkDir(filepath.Join("../..", folder), read); err != nil {
			t.Fatal(err)
		}
	}
	return found
}

func (o operations) addFile(file *ast.File) {
	for n := range ast.Preorder(file) {
		switch n := n.(type) {
		case *ast.FuncDecl:
			if file.Name.Name == "command" && n.Name.Name == "Asker" { // a change of an account
				o[strings.TrimPrefix(types.ExprString(n.Recv.List[0].Type), "*")] = 0
			}
		case *ast.ValueSpec:
			o.addConstant(file.Name.Name, n)
		case *ast.CompositeLit:
			if n.Type != nil && strings.HasPrefix(types.ExprString(n.Type), "pointerset.Exchange") {
				o.addExchange(n)
			}
		}
	}
}

var (
	numberedOperations = []string{"client.Op", "peer.QuestionKind", "message.Kind"}
	namedOperation     = regexp.MustCompile(`(?i)(?:topic|protocol)\w*="([\w-]+/[\w/-]+)"$`)
)

func (o operations) addConstant(pkg string, spec *ast.ValueSpec) {
	for i, value := range spec.Values {
		name := spec.Names[i].Name
		text := types.ExprString(value)
		if found := namedOperation.FindStringSubmatch(name + "=" + text); found != nil {
			o[found[1]] = 0
		}

		numbered := spec.Type != nil && slices.Contains(numberedOperations, pkg+"."+types.ExprString(spec.Type))
		if numbered && name != "_" {
			o[name], _ = strconv.Atoi(text) // operation 0 is not understood, and fails the test
		}
	}
}

// compareGains holds what the requests got against the source and the manual.
func compareGains(t *testing.T, declared operations, got map[string]gains) {
	documented := documentedGains(t)
	for _, name := range slices.Sorted(maps.Keys(got)) {
		if got[name] != documented[name] {
			t.Errorf("%s gives %v, but stolen-node.md says %v", name, got[name], documented[name])
		}
	}

	for name := range declared {
		if _, tried := got[name]; !tried {
			t.Errorf("%s is not tried: add a request, and name it in stolen-node.md unless it is refused", name)
		}
	}
	for name := range documented {
		if _, tried := got[name]; !tried {
			t.Errorf("stolen-node.md names %s, which is not tried", name)
		}
	}
}

// addExchange adds the questions of one kind of pointers.
func (o operations) addExchange(exchange *ast.CompositeLit) {
	for _, e := range exchange.Elts {
		if field := e.(*ast.KeyValueExpr); types.ExprString(field.Key) == "Topic" {
			for _, question := range []string{"/announce", "/page", "/parts", "/totals"} {
				o[strings.Trim(types.ExprString(field.Value), `"`)+question] = 0
			}
		}
	}
}
