package cmd

import (
	"go/ast"
	"go/types"
	"regexp"
	"testing"
)

// costlyGeneric matches what Go compiles again for each type, or in each importer. .ci/budgets holds the sum.
var costlyGeneric = regexp.MustCompile(`^(slices\.Sort(ed)?(Stable)?(Func)?|atomic\.Pointer)$`)

// costlyGenerics finds them in an office's code, which has most packages and the deepest imports.
func costlyGenerics(s source) (found []string) {
	if s.dir != "" && !within(s.dir, "node") {
		return nil
	}

	for n := range ast.Preorder(s.file) {
		if name, ok := n.(*ast.SelectorExpr); ok && costlyGeneric.MatchString(types.ExprString(name)) {
			found = append(found, types.ExprString(name))
		}
	}
	return found
}

func TestAnOfficeIsCheapToCompile(t *testing.T) {
	holdOneWay(t, costlyGenerics, "use sorting or atom of node/base",
		[]string{
			"node/base/sorting", "node/testkit/browser",
			"node/casework/query/order.go", "node/casework/query/today.go", // they sort an office's open dossiers for each list
			"node/store/queue.go", // it sorts all waiting transfers for each round of the courier
		},
		`var keys = slices.Sorted(maps.Keys(m))`, `type service struct{ last atomic.Pointer[string] }`)
}
