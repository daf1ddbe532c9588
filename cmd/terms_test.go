package cmd

import (
	"go/ast"
	"go/types"
	"regexp"
	"slices"
	"testing"
)

const termsPackage = "node/dossier/terms"

var (
	// Other services have a Propose too. That of a plan takes one argument, and that of a tariff book two.
	proposesFees  = regexp.MustCompile(`(?i)(\bpl|plan|book|tariffs\w*(\(.*\))?)\.Propose$`)
	gathersFacts  = regexp.MustCompile(`\.FeeCase$|Case\.Fees$|^tariff\.Of$`)
	adjustsByHand = regexp.MustCompile(`(?i)(\bc|case|filer)\.Adjust$`)
)

// otherPrices finds who prices a procedure, says what its price depends on, or adds up the fees of the catalogue.
func otherPrices(s source) (found []string) {
	s.eachCall(func(called string, args []string) {
		if proposesFees.MatchString(called) && len(args) <= 2 || gathersFacts.MatchString(called) {
			found = append(found, called)
		}
	})

	for n := range ast.Preorder(s.file) {
		switch n := n.(type) {
		case *ast.CompositeLit:
			if n.Type != nil && types.ExprString(n.Type) == "tariff.Case" && len(n.Elts) > 0 {
				found = append(found, "a tariff.Case of its own")
			}
		case *ast.RangeStmt:
			if addsUpFees(n) {
				found = append(found, "a sum of "+types.ExprString(n.X))
			}
		}
	}
	return found
}

// addsUpFees tells whether a loop over a procedure's fees adds their amounts to something.
func addsUpFees(loop *ast.RangeStmt) bool {
	list, ok := loop.X.(*ast.SelectorExpr)
	if !ok || list.Sel.Name != "Fees" || loop.Value == nil {
		return false
	}

	amount := types.ExprString(loop.Value) + ".Amount"
	return slices.ContainsFunc(loop.Body.List, func(s ast.Stmt) bool {
		sum, ok := s.(*ast.AssignStmt)
		return ok && sum.Tok.String() == "+=" && types.ExprString(sum.Rhs[0]) == amount
	})
}

// otherAdjustments finds who fits a procedure to a filer or a case.
func otherAdjustments(s source) (found []string) {
	s.eachCall(func(called string, _ []string) {
		if adjustsByHand.MatchString(called) {
			found = append(found, called)
		}
	})
	return found
}

func TestOnePlacePricesAProcedure(t *testing.T) {
	holdOneWay(t, otherPrices, "ask "+termsPackage,
		[]string{
			termsPackage,
			"node/dossier/fee.go", "node/dossier/quote.go", // the rules that check a bill: terms imports them
			"directory/catalogue/draft.go", // it stands to the left of node, and asks only what a fee is counted by
		},
		`var fees = h.Plan.Propose(s)`, `var fees = r.Tariffs(day).Propose(p, c)`, `var c = s.Case.Fees(zero)`,
		`var c = tariff.Case{On: day}`, `func f() { for _, fee := range p.Fees { total += fee.Amount } }`)
}

func TestOnePlaceAdjustsAProcedure(t *testing.T) {
	holdOneWay(t, otherAdjustments, "use Adjust of "+termsPackage, []string{termsPackage},
		`var p = s.Case.Adjust(p)`, `var p = s.Submission.Filer.Adjust(p)`)
}
