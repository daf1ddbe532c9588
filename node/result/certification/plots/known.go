package plots

import (
	"slices"

	"motcua/node/dossier/land"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

// Known is what this node knows of the plots of an entry or a stop notice. It asks no other office, and logs no
// lookup: the caller has checked that the reader may see that record.
func (r *Register) Known(on []land.Plot) (found []Finding, err error) {
	sought := r.soughtFor(on)
	return lifecycle.View(r.Store, func(t *store.Tx) ([]Finding, error) { return r.find(t, sought, nil) })
}

// LiesOutside tells whether this is a commune's office, and a plot is known to lie in another commune.
func (r *Register) LiesOutside(plot land.Plot) bool {
	const communeDigits = 5
	office, _ := r.Directory.Office(r.Code)
	if len(office.Unit) != communeDigits || plot.Commune == "" {
		return false
	}
	own := append(r.codesOf(office.Place.VI), office.Unit)
	if _, known := unitsOf(r.communes(), plot.Commune); !known {
		return false
	}
	codes := r.codesOf(plot.Commune)
	return len(codes) > 0 && !slices.ContainsFunc(codes, func(code string) bool { return slices.Contains(own, code) })
}

func (r *Register) codesOf(commune string) (codes []string) {
	units, _ := unitsOf(r.communes(), commune)
	for _, u := range units {
		codes = append(codes, u.Codes...)
	}
	return codes
}
