package cmd

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
)

// floors is the order of the house, left to right: a package imports only from its own folder or one to its left.
var floors = []string{"crypto", "replication", "directory", "node", "cmd"}

// why says what each floor must not know, for the message of a failure.
var why = map[string]string{
	"crypto": "keys and bytes must not know what they are used for",
	"replication": "the post office moves sealed parcels between names; " +
		"it must not know what a name or a content stands for",
	"directory": "the directory knows who, what and where, and nothing of dossiers",
	"node":      "an office works without the program that wires it",
}

// pure are the packages that take time, ids and the actor as arguments.
var pure = []string{
	"crypto/cbor", "crypto/digest", "crypto/internal/tally", "crypto/signed", "crypto/translog",
	"replication", "replication/transport/datagram",
	"directory", "directory/backuppolicy", "directory/breach", "directory/catalogue", "directory/catalogue/course",
	"directory/catalogue/law", "directory/catalogue/search", "directory/catalogue/spreadsheet",
	"directory/catalogue/summary", "directory/catalogue/tariff", "directory/command",
	"directory/directorytest/populate", "directory/edition", "directory/health", "directory/holiday",
	"directory/input", "directory/lazy", "directory/normalize", "directory/reform", "directory/reform/workbook",
	"directory/release", "directory/state", "directory/verdict",
	"node/base/codelist", "node/base/i18n", "node/base/loosejson", "node/casework/offer/residents",
	"node/catalogue/branding", "node/catalogue/formbuilder", "node/catalogue/formprint",
	"node/catalogue/printtemplate", "node/catalogue/resulttemplate", "node/catalogue/topic",
	"node/catalogue/wordimport", "node/catalogue/wordimport/resultdraft", "node/document/docx",
	"node/document/idcard", "node/document/layout", "node/document/letterhead", "node/document/ocr/extract",
	"node/document/pades", "node/document/pdf", "node/document/pdfa", "node/document/qrcode", "node/document/scan",
	"node/document/signedqr", "node/document/signedqr/verifier", "node/document/vietqr", "node/document/wordform",
	"node/document/zipfile", "node/dossier", "node/dossier/action", "node/dossier/certentry", "node/dossier/deadline",
	"node/dossier/documentkind", "node/dossier/eligibility", "node/dossier/evidence", "node/dossier/form",
	"node/dossier/form/meaning",
	"node/dossier/form/prefill", "node/dossier/incharge", "node/dossier/indicator",
	"node/dossier/indicator/published", "node/dossier/label", "node/dossier/land", "node/dossier/letter",
	"node/dossier/overview", "node/dossier/resultkind", "node/dossier/status", "node/dossier/terms",
	"node/dossier/terms/branch", "node/dossier/wizard", "node/oversight/escalation/stall", "node/payment/receipt",
	"node/records/destruction/certificate", "node/result/certification/formula", "node/store/damage",
	"node/store/mention", "node/store/retention", "node/web/ui/formfield",
}

// impure are imports that bring a clock, a disk, a network, a process or randomness.
var impure = []string{
	"os", "os/exec", "os/signal", "io/ioutil", "net", "net/http", "crypto/rand", "math/rand", "math/rand/v2",
	"log", "syscall",
	"path/filepath", "runtime", "golang.org/x/sys/unix", "github.com/dgraph-io/badger/v4",
}

// forbiddenCalls are functions of otherwise pure packages that read the clock or wait.
var forbiddenCalls = map[string][]string{
	"time": {"Now", "Since", "Until", "Sleep", "After", "AfterFunc", "Tick", "NewTimer", "NewTicker"},
}

// only are the dependencies that only the named packages may import, so that they can be replaced in one place.
var only = map[string][]string{
	"github.com/quic-go/quic-go":            {"replication/transport"},
	"github.com/libp2p/go-yamux/v5":         {"replication/transport"},
	"github.com/hashicorp/raft":             {"directory/server/cluster", "directory/server/raftlog"},
	"github.com/hashicorp/memberlist":       {"replication/gossip"},
	"github.com/cloudflare/circl/sign":      {"crypto/signed"},
	"github.com/cloudflare/circl/hpke":      {"crypto/encrypt"},
	"github.com/cloudflare/circl/kem":       {"crypto/encrypt"},
	"github.com/fxamacker/cbor/v2":          {"crypto/cbor"},
	"golang.org/x/mod/sumdb/tlog":           {"crypto/translog"},
	"github.com/santhosh-tekuri/jsonschema": {"node/dossier/form"},
	"github.com/minio/minio-go/v7":          {"directory/server/s3"},
	"github.com/makiuchi-d/gozxing":         {"node/document/qrcode", "node/document/signedqr"},
	"github.com/trustelem/zxcvbn":           {"node/account"},
	"github.com/xuri/excelize/v2":           {"directory/catalogue/spreadsheet"},
}

// workshop stands beside the house, a module of its own: it measures the product beside its peers, and imports both.
const workshop = "deploy/bench"

type source struct {
	dir  string // "node/office"
	path string
	file *ast.File
	test bool
}

// supportsTests tells whether a file is of a package of fixtures, mocks or helpers for tests.
func (s source) supportsTests() bool {
	return strings.HasSuffix(s.dir, "test") ||
		within(s.dir, "crypto/golden", "crypto/testenv", "replication/testrun", "node/testkit", "cmd/simulator")
}

func (s source) imports() []string {
	var out []string
	for _, i := range s.file.Imports {
		p, _ := strconv.Unquote(i.Path.Value)
		out = append(out, p)
	}
	return out
}

// house returns every Go file of the project.
func house(t *testing.T) []source {
	t.Helper()
	all, err := parseHouse()
	if err != nil {
		t.Fatal(err)
	}
	if len(all) < 50 {
		t.Fatalf("found only %d Go files: this test no longer reads the house", len(all))
	}
	return slices.Clone(all)
}

// parseHouse reads the files themselves: the answer of `go list` could come from a cache.
var parseHouse = sync.OnceValues(func() ([]source, error) {
	var out []source
	err := filepath.WalkDir("..", func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.IsDir() && path != ".." && strings.HasPrefix(d.Name(), ".") {
			return fs.SkipDir
		}
		if d.IsDir() || !strings.HasSuffix(path, ".go") {
			return nil
		}
		f, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.ParseComments|parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		rel := strings.TrimPrefix(filepath.ToSlash(path), "../")
		out = append(out, source{filepath.ToSlash(filepath.Dir(rel)), rel, f, strings.HasSuffix(path, "_test.go")})
		return nil
	})
	return out, err
})

func floorOf(path string) int {
	first, _, _ := strings.Cut(strings.TrimPrefix(path, "motcua/"), "/")
	return slices.Index(floors, first)
}

func TestImportsRunLeft(t *testing.T) {
	for _, s := range house(t) {
		own := floorOf(s.dir)
		if s.dir == workshop {
			own = len(floors)
		}
		for _, imp := range s.imports() {
			if err := checkImport(s, own, imp); err != nil {
				t.Errorf("%s: %v", s.path, err)
			}
		}
	}
}

func checkImport(s source, own int, imp string) error {
	if strings.HasPrefix(imp, "motcua/") {
		if to := floorOf(imp); to > own {
			return fmt.Errorf("imports %s: %s is to the right of %s in the house, and %s", imp, floors[to],
				floors[own], why[floors[own]])
		}
	}
	if s.dir == workshop {
		return nil // it measures these libraries themselves, too
	}
	if s.test || s.supportsTests() {
		return nil
	}
	for dep, owners := range only {
		if within(imp, dep) && !slices.Contains(owners, s.dir) {
			return fmt.Errorf("imports %s: only %s may, so that it can be replaced in one place", imp, owners)
		}
	}
	return nil
}

// within tells whether a path is one of some folders, or lies beneath one.
func within(path string, folders ...string) bool {
	return slices.ContainsFunc(folders, func(f string) bool { return strings.HasPrefix(path+"/", f+"/") })
}

// demoFiles matches the demo, and the commands that are built on it: demo, bench and mock.
var demoFiles = regexp.MustCompile(
	`^(cmd/(bench|simulator|internal/demo|internal/commands/democmd)/|deploy/bench/|.*/nodecmd/demo_office\.go)`)

func TestProductionImportsNothingOfTheDemo(t *testing.T) {
	for _, s := range house(t) {
		if s.test || demoFiles.MatchString(s.path) {
			continue
		}
		for _, imp := range s.imports() {
			if within(imp, "motcua/cmd/internal/demo", "motcua/cmd/bench") {
				t.Errorf("%s imports %s: a change to the demo must not reach a real province; "+
					"move what both need to a package of its own", s.path, imp)
			}
		}
	}
}

func TestPurePackagesArePure(t *testing.T) {
	seen := map[string]bool{}
	for _, s := range house(t) {
		if s.test || !slices.Contains(pure, s.dir) {
			continue
		}
		seen[s.dir] = true
		for _, imp := range s.imports() {
			if slices.Contains(impure, imp) {
				t.Errorf("%s imports %s: %s is pure, time, ids, bytes and the actor are its arguments", s.path, imp, s.dir)
			}
		}
		for _, bad := range impureCode(s.file) {
			t.Errorf("%s: %s: %s is pure, time, ids and the actor are its arguments", s.path, bad, s.dir)
		}
	}
	for _, p := range pure {
		if !seen[p] {
			t.Errorf("no package %s: the list of pure packages is out of date", p)
		}
	}
}

// impureCode finds goroutines and calls that read the clock.
func impureCode(f *ast.File) []string {
	var out []string
	ast.Inspect(f, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.GoStmt:
			out = append(out, "starts a goroutine")
		case *ast.SelectorExpr:
			if x, ok := n.X.(*ast.Ident); ok && slices.Contains(forbiddenCalls[x.Name], n.Sel.Name) {
				out = append(out, "uses "+x.Name+"."+n.Sel.Name)
			}
		}
		return true
	})
	return out
}

func TestEveryPackageSaysWhatItIs(t *testing.T) {
	said := map[string]bool{}
	for _, s := range house(t) {
		if s.test {
			continue
		}
		said[s.dir] = said[s.dir] || s.file.Doc != nil
	}
	for dir, ok := range said {
		if !ok {
			t.Errorf("%s has no package comment: say first what it is, what it promises and what it does not do", dir)
		}
	}
}

// TestTopLevel keeps the top of the tree as it was given.
func TestTopLevel(t *testing.T) {
	want := []string{
		"LICENSE", "README.md", "cmd", "crypto", "deploy", "directory", "go.mod", "go.sum", "node", "replication",
	}
	found, err := filepath.Glob("../*")
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range found {
		name := filepath.Base(p)
		if !strings.HasPrefix(name, ".") && !slices.Contains(want, name) {
			t.Errorf("%s stands at the top level, where only %s belong", name, strings.Join(want, " "))
		}
	}
}

// typeName names the type of a receiver or of an embedded field, "" for one without a name.
func (s source) typeName(e ast.Expr) string {
	switch e := e.(type) {
	case *ast.Ident:
		return s.dir + "." + e.Name
	case *ast.StarExpr:
		return s.typeName(e.X)
	case *ast.IndexExpr:
		return s.typeName(e.X)
	case *ast.IndexListExpr:
		return s.typeName(e.X)
	case *ast.SelectorExpr:
		for i, path := range s.imports() {
			name := filepath.Base(path)
			if as := s.file.Imports[i].Name; as != nil {
				name = as.Name
			}
			if name == fmt.Sprint(e.X) {
				return strings.TrimPrefix(path, "motcua/") + "." + e.Sel.Name
			}
		}
	}
	return ""
}
