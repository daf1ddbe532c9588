package tariff

import (
	"motcua/directory"
	"slices"
)

const extraCopiesName = "Phí cấp bản sao kèm theo"

// ExtraCopies is the fee for the copies that a form of civil status asks for beside its result (Circular
// 281/2016/TT-BTC). A case without copies does not have it. It is known by its Vietnamese name,
// and a rate or relief holds for it only by that name.
func ExtraCopies() directory.Fee {
	return directory.Fee{
		Name:   directory.Text{VI: extraCopiesName, EN: "Fee for extra copies"},
		Amount: 8000, Note: directory.Text{VI: "Mỗi bản sao", EN: "For each copy"},
	}
}

// IsExtra tells whether a fee is that of [ExtraCopies], at any amount.
func IsExtra(f directory.Fee) bool { return f.Name.VI == extraCopiesName }

// Lacks tells whether the fee at a place of the procedure's list is not that of this case.
func (c Case) Lacks(place int, f directory.Fee) bool {
	return c.Spares(place) || IsExtra(f) && c.Copies == 0
}

// OwnFees are those of a procedure without [ExtraCopies].
func OwnFees(all []directory.Fee) []directory.Fee {
	return slices.DeleteFunc(slices.Clone(all), IsExtra)
}
