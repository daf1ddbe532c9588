package catalogue

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"motcua/directory"
)

func TestOneChangeOfAListIsShownAsOne(t *testing.T) {
	rate := func(procedure string, amount int) string {
		return fmt.Sprintf(`{"amount":%d,"basis":"NQ 12","per":"copy","procedures":[%q]}`, amount, procedure)
	}
	a, b, c, d := rate("A", 10), rate("B", 20), rate("C", 30), rate("D", 40)
	named := func(text string) string { return fmt.Sprintf(`{"kind":"line","text":%q}`, text) }
	x, y, z := named("x"), named("y"), named("z")
	type list = []string

	for name, test := range map[string]struct{ old, now, want list }{
		"nothing":       {list{a, b, a}, list{a, b, a}, nil},
		"added on top":  {list{a, b, c}, list{d, a, b, c}, list{"+ t: " + d}},
		"copied on top": {list{a, b, c}, list{c, a, b, c}, list{"+ t: " + c}},
		"removed":       {list{a, b, c}, list{b, c}, list{"- t: " + a}},
		"replaced":      {list{a, b}, list{d, b}, list{"- t: " + a, "+ t: " + d}},
		"moved":         {list{a, b}, list{b, a}, list{`* t: ["#1","#2"] → ["#2","#1"]`}},
		"a shared name": {list{x, y}, list{z, x, y}, list{"+ t: " + z}},
		"a slip below an added row": {
			list{a, b, c}, list{d, a, rate("B", 200), c}, list{"* t[#2].amount: 20 → 200", "+ t: " + d},
		},
		"an added row with the old amount": {
			list{a, b}, list{rate("D", 20), a, rate("B", 25)}, list{"* t[#2].amount: 20 → 25", "+ t: " + rate("D", 20)},
		},
	} {
		body := func(items list) []byte { return []byte("[" + strings.Join(items, ",") + "]") }
		changes, err := DiffAnnex(body(test.old), directory.Annex{Name: "t", Body: body(test.now)})
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}

		var got list
		for _, change := range changes {
			got = append(got, change.String())
		}
		if !slices.Equal(got, test.want) {
			t.Errorf("%s: changes = %q, want %q", name, got, test.want)
		}
	}
}
