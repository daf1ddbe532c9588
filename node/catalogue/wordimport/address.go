package wordimport

import (
	"slices"

	"motcua/directory/lazy"
	"motcua/node/document/wordform"
)

var lastHamlet = lazy.Regexp(`(?i):?(?: tại)? (?:thôn|số nhà)$`)

// mergeAddresses asks once for an address that has blanks for its commune and province.
func mergeAddresses(items []*item) (out []*item) {
	for len(items) > 0 {
		q, parts := items[0], addressAt(items)
		var ties []wordform.Tie
		for i, part := range parts {
			ties = append(ties, tie(part, items[i].Ties[0].At...))
		}
		if parts != nil {
			q.Label = addressLabel(q)
			q.Kind, q.Block, q.Ties = Address, "", ties
		}
		out = append(out, q)
		items = items[max(1, len(parts)):]
	}
	return out
}

// addressAt are the parts of the address with which some questions begin, nil for none.
func addressAt(items []*item) (parts []wordform.Part) {
	for _, part := range []wordform.Part{wordform.Street, wordform.Commune, wordform.District, wordform.Province} {
		n := len(parts)
		if n < len(items) && items[n].placePart() == part && items[n].owner == items[0].owner {
			parts = append(parts, part)
		}
	}
	if !slices.Contains(parts, wordform.Commune) || !slices.Contains(parts, wordform.Province) {
		return nil
	}
	return parts
}

// placePart is the part of an address that a question may ask for, "" for none.
func (q *item) placePart() wordform.Part {
	switch {
	case !q.isAsked() || q.Column || len(q.Ties) != 1 || q.Ties[0].Part != "":
	case communes.begin(q.Label):
		return wordform.Commune
	case districts.begin(q.Label):
		return wordform.District
	case provinces.begin(q.Label):
		return wordform.Province
	case streets.begin(q.Label), lastHamlet().MatchString(q.Label), q.Kind == Address:
		return wordform.Street
	}
	return ""
}

// addressLabel names an address after the question of its first blank.
func addressLabel(first *item) string {
	switch {
	case !streets.begin(first.Label) && !communes.begin(first.Label):
		return lastHamlet().ReplaceAllString(first.Label, "")
	case placeHeads.in(first.owner):
		return clip(capitalise(first.owner), maxLabel)
	}
	return qualified(unnamedPlace, first.owner)
}
