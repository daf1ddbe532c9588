package staff

import (
	"cmp"
	"fmt"

	"motcua/directory/catalogue"
	"motcua/node/base/i18n"
	"motcua/node/base/officematch"
)

// leaveOut takes the people of other offices from the records of a table. It refuses a table with somebody whose
// office is in doubt.
func (l *List) leaveOut(t *catalogue.Table[string], verdicts map[int]officematch.Verdict) error {
	var own, left []int
	for _, i := range t.Records {
		switch v := verdicts[i]; {
		case v.IsOurs():
			own = append(own, i)
		case v.Elsewhere:
			left = append(left, i)
		default:
			return Fault{Column: "file", Key: "colleague.whose", Detail: fmt.Sprintf("%.200s", cmp.Or(v.Text, v.Heading))}
		}
	}
	if left == nil {
		return nil
	}

	t.Records = own
	l.LeftOut = append(l.LeftOut, catalogue.Omission{Sheet: t.Name, Rows: left, Why: catalogue.OfOtherOffice})
	rows := i18n.Address(catalogue.RowList(left), t.Name)
	l.Hidden = append(l.Hidden, Fault{Key: "colleague.other_office", Detail: rows})
	return nil
}
