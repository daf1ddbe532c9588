package catalogue_test

import (
	"reflect"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
)

func TestRenew(t *testing.T) {
	type list = []directory.Procedure
	carried := khanhhoa.Procedures()[0]
	old, next := carried, carried
	old.Form = []byte(`{"type":"object"}`)
	next.Version, next.Valid.From = carried.Version+1, "2027-01-01"
	own, routed := old, khanhhoa.Procedures()[0]
	own.Decision, routed.Route[0].Name.VI = "1/QĐ-UBND", "Bước cũ"
	ended := []directory.Withdrawal{{Code: old.Code, Version: old.Version, From: "2027-06-01"}}
	for name, c := range map[string]struct {
		published catalogue.Tables
		want      list
	}{
		"nothing":        {catalogue.Tables{}, list{carried}},
		"the same":       {catalogue.Tables{Procedures: list{carried}}, list{carried}},
		"an older form":  {catalogue.Tables{Procedures: list{old}}, list{next}},
		"changed since":  {catalogue.Tables{Procedures: list{old, next}}, nil},
		"an older route": {catalogue.Tables{Procedures: list{routed}}, list{next}},
		"its own":        {catalogue.Tables{Procedures: list{own}}, list{carried}},
		"withdrawn":      {catalogue.Tables{Procedures: list{old}, Withdrawn: ended}, nil},
	} {
		if got := catalogue.Renew(list{carried}, c.published, "2027-01-01"); !reflect.DeepEqual(got, c.want) {
			t.Errorf("%s: other procedures than expected: %d, want %d", name, len(got), len(c.want))
		}
	}
}
