package cmd

import (
	"go/ast"
	"go/token"
	"path"
	"slices"
	"strings"
	"testing"
)

// knowStatus are the packages and files that may work out where a dossier stands, each with its reason.
var knowStatus = map[string]string{
	"node/dossier":                   "its rules fold the chain",
	"node/dossier/status":            "it is the one place",
	"node/store/ledger/verify.go":    "it checks rows against their chains, so it must not trust the summary",
	"node/store/ledger/byhand.go":    "it fills the released fields of a row",
	"node/dossier/overview/sheet.go": "it fills the released fields of a sheet",
	"node/testkit/officetest":        "it tests the released fields",
}

// statusParts are the calls that give one part of where a dossier stands.
var statusParts = []string{"StatusIn", "GoesOn", "Withheld"}

// TestOnlyOnePackageSaysWhereADossierStands keeps readers from combining a status code with its exceptions: each
// would forget another one. They ask package status.
func TestOnlyOnePackageSaysWhereADossierStands(t *testing.T) {
	checked := 0
	for _, s := range house(t) {
		sample := strings.Contains(path.Base(s.path), "sample")
		excused := knowStatus[s.dir] != "" || knowStatus[s.path] != ""
		if s.test || sample || excused || !strings.HasPrefix(s.dir, "node/") {
			continue
		}

		checked++
		ast.Inspect(s.file, func(n ast.Node) bool {
			if what := ownStatusLogic(n); what != "" {
				t.Errorf("%s %s: ask a status.Summary", s.path, what)
			}
			return true
		})
	}
	if checked < 500 {
		t.Errorf("files checked = %d, want all of node", checked)
	}
}

// ownStatusLogic says what a node does that only package status may, "" for nothing.
func ownStatusLogic(n ast.Node) string {
	switch n := n.(type) {
	case *ast.BinaryExpr:
		compares := n.Op == token.EQL || n.Op == token.NEQ
		if compares && (tellsStatus(n.X) || tellsStatus(n.Y)) {
			return "compares a status code, ChangedTo or GoesOn"
		}
	case *ast.CaseClause:
		if slices.ContainsFunc(n.List, tellsStatus) {
			return "switches over status codes"
		}
	case *ast.CallExpr:
		owner, name := selected(n.Fun)
		if slices.Contains(statusParts, name) && owner != "tombstone" {
			return "calls " + name
		}
		if name == "State" && len(n.Args) == 1 && slices.Contains([]string{"l", "lang", "Lang", "VI", "EN"}, owner) {
			return "words a status code"
		}
	}
	return ""
}

// tellsStatus is true for a status code and the fields that qualify it. StatusSubmitted has no exception: it says that
// a chain has no acceptance, and so no plan yet.
func tellsStatus(e ast.Expr) bool {
	if conversion, ok := e.(*ast.CallExpr); ok && len(conversion.Args) == 1 {
		e = conversion.Args[0]
	}

	owner, name := selected(e)
	isCode := owner == "dossier" && strings.HasPrefix(name, "Status") && name != "StatusSubmitted"
	return isCode || name == "ChangedTo" || name == "GoesOn"
}

// selected splits an expression such as c.Lang.State into its last two names.
func selected(e ast.Expr) (owner, name string) {
	selector, ok := e.(*ast.SelectorExpr)
	if !ok {
		return "", ""
	}

	switch x := selector.X.(type) {
	case *ast.Ident:
		owner = x.Name
	case *ast.SelectorExpr:
		owner = x.Sel.Name
	}
	return owner, selector.Sel.Name
}

// TestOnlyOnePackageMovesADueDate keeps callers from rounding and ordering pauses, each in its own way.
func TestOnlyOnePackageMovesADueDate(t *testing.T) {
	const argumentsOfResume = 4 // those of the calendar's; other methods of that name have fewer
	for _, s := range house(t) {
		if s.test || s.path == "node/dossier/status/deadline.go" {
			continue
		}

		ast.Inspect(s.file, func(n ast.Node) bool {
			if call, ok := n.(*ast.CallExpr); ok && len(call.Args) == argumentsOfResume {
				if _, name := selected(call.Fun); name == "Resume" {
					t.Errorf("%s calls calendar.Resume: ask a status.Deadline", s.path)
				}
			}
			return true
		})
	}
}
