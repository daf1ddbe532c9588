package party

import (
	"cmp"
	"strconv"
	"strings"

	"motcua/node/dossier/form/meaning"
	"motcua/node/dossier/land"
)

// plotsIn reads the plot of a form, or the rows of its table of plots.
func plotsIn(a meaning.Answers) (all []land.Plot) {
	for {
		get := func(id string) string {
			cell := strings.Replace(id, "parcel", strconv.Itoa(len(all)), 1)
			if all == nil && a.Get(id) != "" {
				return a.Get(id)
			}
			return cmp.Or(a["parcels_"+cell], a[meaning.OldPlots+"_"+cell])
		}

		p := land.Plot{
			Parcel: get(meaning.PlotNumber), Sheet: get(meaning.PlotSheet), Serial: get(meaning.Serial),
			Address: get(meaning.PlotStreet), Commune: get(meaning.PlotCommuneName),
			Area: strings.Replace(get(meaning.PlotArea), ".", ",", 1),
		}
		if p.IsZero() {
			return all
		}
		all = append(all, p)
	}
}
