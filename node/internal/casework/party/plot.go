package party

import (
	"cmp"
	"fmt"
	"strings"

	"motcua/node/dossier"
	"motcua/node/internal/catalogue/meaning"
	"motcua/node/internal/certification/land"
)

// Plots lists the plots of land that a form names.
func Plots(s dossier.Submission) []land.Plot {
	return plotsIn(meaning.Read(answersWithRows(s.Answers)))
}

// plotsIn reads the form's own plot, and then the rows of its table of plots.
func plotsIn(a meaning.Answers) (all []land.Plot) {
	add := func(get func(id string) string) bool {
		p := land.Plot{
			Parcel: get(meaning.PlotNumber), Sheet: get(meaning.PlotSheet),
			Address: get(meaning.PlotStreet), Commune: get(meaning.PlotCommune),
			Area: strings.Replace(get(meaning.PlotArea), ".", ",", 1),
		}
		if !p.IsZero() {
			all = append(all, p)
		}
		return !p.IsZero()
	}

	add(a.Get)
	for row, more := 0, true; more; row++ {
		more = add(func(id string) string {
			cell := fmt.Sprintf("_%d%s", row, strings.TrimPrefix(id, "parcel"))
			return cmp.Or(a["parcels"+cell], a["old"+cell])
		})
	}
	return all
}
