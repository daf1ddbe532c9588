package exposure

import (
	"context"
	"fmt"

	"motcua/directory/breach"
	"motcua/node/internal/offers/eligibility"
	"motcua/node/internal/offers/outreach"
)

// What a node cannot know of lists of residents.
const (
	oldLists = "A list of residents that was replaced or deleted is gone, and whoever brought a list had its file. " +
		"Access to a resident's case is not recorded."
	laterList  = "The list of residents (%d rows) was brought on %s, after the period. Its persons are not listed."
	unreadList = "The list of residents cannot be read, so its persons are not listed: %v."
)

// residents returns the office's list of residents, and those in it who could be seen.
type residents func(context.Context) (outreach.List, []eligibility.Person, error)

// addResidents adds them. A list that cannot be read does not hold up the report.
func (x *inquiry) addResidents(ctx context.Context) {
	if x.residents == nil {
		return
	}
	x.CannotKnow(oldLists)
	switch l, all, err := x.residents(ctx); {
	case err != nil:
		x.CannotKnow(fmt.Sprintf(unreadList, err))
	case l.Day > x.lastDay:
		x.CannotKnow(fmt.Sprintf(laterList, l.People, l.Day))
	default:
		item := breach.Item{Kind: breach.Resident, Code: string(l.Day), Why: "in the list of residents"}
		for _, p := range all {
			x.Add(p.Identity, breach.Contact{Name: p.Name, Phone: p.Phone, Address: p.Address}, item)
		}
	}
}
