package refresh

import (
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/base/i18n"
)

func TestOnlyARecordThatWasReadCountsAsChecked(t *testing.T) {
	for _, c := range []struct{ code, field, want string }{
		{"2.000815", "authentication", "Portal: the Ministry of Justice’s system"},
		{"1.011443", "", "Portal: the province’s system"},
		{"9.000001", "adoption", "not checked; others of its field go to the Ministry of Justice’s system"},
		{"9.000001", "space", "not checked"},
	} {
		if got := FiledAtWords(i18n.EN, directory.Procedure{Code: c.code, Field: c.field}); !strings.HasSuffix(got, c.want) {
			t.Errorf("%s of %q = %q, want %q", c.code, c.field, got, c.want)
		}
	}
}

func TestAFieldFollowsItsRecords(t *testing.T) {
	procedures := catalogue.Tables{Procedures: khanhhoa.TwoTiers.Procedures()}.Newest()
	seenAt := map[string][]string{}
	for _, s := range systems() {
		for _, code := range s.Procedures {
			p, known := procedures[code]
			if !known {
				t.Errorf("%s is not in the catalogue", code)
			}
			seenAt[p.Field] = slices.Compact(append(seenAt[p.Field], s.Name.EN))
		}
	}

	for _, s := range systems() {
		for _, field := range s.Fields {
			if !slices.Equal(seenAt[field], []string{s.Name.EN}) {
				t.Errorf("the records of %s name %q, want %s alone", field, seenAt[field], s.Name.EN)
			}
		}
	}
}
