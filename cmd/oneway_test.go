package cmd

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	clientType    = regexp.MustCompile(`^http\.(Client|Transport)$`)
	defaultClient = regexp.MustCompile(`^http\.(DefaultClient|DefaultTransport|Get|Head|Post|PostForm)$`)
	readsJSON     = regexp.MustCompile(`(?s)os\.ReadFile .*(json\.Unmarshal|json\.NewDecoder|input\.UnmarshalJSON) `)
	writesJSON    = regexp.MustCompile(`(?s)json\.Marshal(Indent)? .*(os|disk)\.WriteFile `)
	namesAField   = regexp.MustCompile(`^(Field|Control|Setting)$`)
	putsRow       = regexp.MustCompile(`\.Rows\(\)\.Put$`)
	problemList   = regexp.MustCompile(`^\[\](\w+\.)?Problem$`)
)

// otherClients finds HTTP clients that are made by hand, and uses of the default one.
func otherClients(s source) (found []string) {
	for n := range ast.Preorder(s.file) {
		if lit, ok := n.(*ast.CompositeLit); ok && lit.Type != nil && clientType.MatchString(types.ExprString(lit.Type)) {
			found = append(found, types.ExprString(lit.Type))
		}
		if sel, ok := n.(*ast.SelectorExpr); ok && defaultClient.MatchString(types.ExprString(sel)) {
			found = append(found, types.ExprString(sel))
		}
	}
	return found
}

// otherJSONFiles finds functions that read a file and decode JSON, or encode JSON and write a file.
func otherJSONFiles(s source) (found []string) {
	for _, d := range s.file.Decls {
		var calls strings.Builder
		for n := range ast.Preorder(d) {
			if call, ok := n.(*ast.CallExpr); ok {
				calls.WriteString(types.ExprString(call.Fun) + " ")
			}
		}
		f, ok := d.(*ast.FuncDecl)
		if ok && (readsJSON.MatchString(calls.String()) || writesJSON.MatchString(calls.String())) {
			found = append(found, f.Name.Name)
		}
	}
	return found
}

// otherFieldErrors finds error types that name a field or list problems.
func otherFieldErrors(s source) (found []string) {
	isError := map[string]bool{}
	for _, d := range s.file.Decls {
		if f, ok := d.(*ast.FuncDecl); ok && f.Recv != nil && f.Name.Name == "Error" {
			isError[strings.TrimPrefix(types.ExprString(f.Recv.List[0].Type), "*")] = true
		}
	}
	for n := range ast.Preorder(s.file) {
		spec, ok := n.(*ast.TypeSpec)
		if ok && isError[spec.Name.Name] && isAboutFields(spec.Type) {
			found = append(found, spec.Name.Name)
		}
	}
	return found
}

func isAboutFields(typ ast.Expr) bool {
	for n := range ast.Preorder(typ) {
		if name, ok := n.(*ast.Ident); ok && namesAField.MatchString(name.Name) {
			return true
		}
		if list, ok := n.(*ast.ArrayType); ok && problemList.MatchString(types.ExprString(list)) {
			return true
		}
	}
	return false
}

// otherRowWriters finds calls that store the row of a dossier. Released functions are exempt.
func otherRowWriters(s source) (found []string) {
	for n := range ast.Preorder(s.file) {
		sel, ok := n.(*ast.SelectorExpr)
		if ok && putsRow.MatchString(types.ExprString(sel)) && path.Base(s.path) != "released.go" {
			found = append(found, types.ExprString(sel))
		}
	}
	return found
}

// holdOneWay fails for each file of the product in which find finds something. It leaves out the allowed files and
// folders. Each example is code in which it must find something.
func holdOneWay(t *testing.T, find func(source) []string, advice string, allowed []string, examples ...string) {
	t.Helper()
	for _, code := range examples {
		file, err := parser.ParseFile(token.NewFileSet(), "", "package p\n"+code, 0)
		if err != nil || find(source{file: file}) == nil {
			t.Errorf("this test overlooks %s: %v", code, err)
		}
	}
	for _, s := range house(t) {
		if s.test || s.dir == workshop || slices.Contains(allowed, s.dir) || slices.Contains(allowed, s.path) {
			continue
		}
		if found := find(s); found != nil {
			t.Errorf("%s has %s: %s", s.path, strings.Join(found, ", "), advice)
		}
	}
}

func TestOneHTTPClient(t *testing.T) {
	holdOneWay(t, otherClients, "make the client with node/base/httpclient",
		[]string{
			"node/base/httpclient",
			"cmd/bench/workday/guest.go", // it chooses the address from which it connects
		},
		`var c = &http.Client{}`, `var res, err = http.DefaultClient.Do(r)`)
}

func TestOneFileOfSettings(t *testing.T) {
	holdOneWay(t, otherJSONFiles, "load and save it with folder.JSONFile",
		[]string{
			"directory/datadir",
			"replication/storage/badgerfiles",               // it stands to the left of directory/datadir
			"node/testkit/mock/nationmock",                  // the mock's whole database, which has no bound
			"cmd/internal/commands/nodecmd/breach.go",       // another machine's report, which has no bound
			"directory/server/breach.go",                    // a log with one line for each inquiry
			"cmd/internal/commands/provincecmd/calendar.go", // an editor's draft, which the catalogue's reader checks
		},
		`func f() { b, _ := os.ReadFile(p); json.Unmarshal(b, v) }`,
		`func f() { b, _ := json.Marshal(v); disk.WriteFile(p, b) }`)
}

func TestOneErrorForAWrongField(t *testing.T) {
	holdOneWay(t, otherFieldErrors, "return form.Problems",
		[]string{
			"node/dossier/form/problem.go",
			"node/account/right.go", // a field of work
		},
		"type bad struct{ Field string }\nfunc (*bad) Error() string", "type bad []page.Problem\nfunc (bad) Error() string")
}

func TestOneWriterOfRows(t *testing.T) {
	holdOneWay(t, otherRowWriters, "store the chain, and call Relist of package ledger",
		[]string{
			"node/store/ledger/relist.go",
			"node/testkit/officetest", // it plants rows without chains
		},
		`var err = t.Rows().Put(r)`)
}
