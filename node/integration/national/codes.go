package national

import (
	"slices"
	"strconv"
	"strings"

	"motcua/directory/normalize"
)

// only returns the value that all have, "" if they differ or there is none.
func only(values []string) string {
	if values = slices.Compact(values); len(values) == 1 {
		return values[0]
	}
	return ""
}

func sameName(a, b string) bool {
	return a != "" && slices.Equal(normalize.Words(a), normalize.Words(b))
}

// PaperCode is the national code of the required paper with a name, "" unless exactly one has it.
func (p Procedure) PaperCode(name string) string {
	var codes []string
	for _, c := range p.Cases {
		for _, r := range c.Papers {
			if sameName(name, r.Name) {
				codes = append(codes, r.Code)
			}
		}
	}
	return only(codes)
}

// ResultCode is the national code of the result with a name, "" unless exactly one has it.
func (p Procedure) ResultCode(name string) string {
	var codes []string
	for _, o := range p.Results {
		if sameName(name, o.Name) {
			codes = append(codes, o.Code)
		}
	}
	return only(codes)
}

// Coded returns a fee with its kind and code, as far as they are known. The kind is what the fee's name begins with.
// The code is that of the entry's rates with the same amount. Else it is the kind, which those codes stand for.
func (p Procedure) Coded(f Fee) Fee {
	switch name := strings.Join(normalize.Words(f.Name), " ") + " "; {
	case strings.HasPrefix(name, "phi le phi "):
	case strings.HasPrefix(name, "phi "):
		f.Kind = "1"
	case strings.HasPrefix(name, "le phi "):
		f.Kind = "2"
	}
	var codes []string
	for _, w := range p.Ways {
		for _, t := range w.Terms {
			for _, r := range t.Rates {
				if n, ok := amountOf(r.Amount); ok && strconv.FormatUint(n, 10) == f.Amount {
					codes = append(codes, r.Code)
				}
			}
		}
	}
	if f.Code = only(codes); f.Code == "" {
		f.Code = f.Kind
	}
	return f
}
