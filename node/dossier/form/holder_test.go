package form_test

import (
	"net/url"
	"slices"
	"testing"

	"motcua/node/dossier/form"
)

func TestOneNumberHasOneName(t *testing.T) {
	const number = "056092001234"
	forms := officialForms(t)
	for _, c := range []struct{ code, first, name, number string }{
		{"2.000635", "requester", "person.name", "person.identity"},
		{"2.002622", "requester", "deceased.name", "deceased.paper.number"},
		{"2.000986", "requester", "residence.head_name", "residence.head_identity"},
		{"1.012784", "user", "co_users.1.name", "co_users.1.paper.number"},
	} {
		for name, want := range map[string]bool{
			"Lê An": true, "Lê Văn Hưng": true, "LÊ VĂN HÙNG": false, "Le Van Hung": false,
		} {
			typed := url.Values{
				c.first + ".name": {"Lê Văn Hùng"}, c.first + ".paper.number": {number}, c.name: {name}, c.number: {number},
			}
			refuses := func(f *form.Form) bool {
				_, problems := f.Decode(typed)
				return slices.ContainsFunc(problems, func(p form.Problem) bool { return p.Field == c.number })
			}
			if refuses(forms[c.code]) {
				t.Errorf("%s of %s is refused without the check", c.number, name)
			}
			if got := refuses(forms[c.code].WithHolders()); got != want {
				t.Errorf("%s of %s: refused = %v, want %v", c.number, name, got, want)
			}
		}
	}
}
