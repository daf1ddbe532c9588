package offer

import (
	"context"
	"fmt"
	"slices"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/eligibility"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

// What a node cannot know of lists of residents.
const (
	oldLists = "A list of residents that was replaced or deleted is gone, and whoever brought a list had its file. " +
		"Access to a resident's case is recorded only where a dossier has set it off."
	laterList = "The list of residents (%d rows) was brought on %s, after the period. Its persons are not listed."
)

// byHashOnly is the search of offers and refusals. [Service.HeldAbout] finds those of one person.
func byHashOnly() lifecycle.Search {
	return lifecycle.Unsearchable(directory.Text{
		VI: "Mã băm không cho biết họ tên. Chỉ tìm được theo yêu cầu của chính người đó.",
		EN: "A hash gives no name. Only a person's own request finds them.",
	})
}

func (s *Service) residentSearch() lifecycle.Search {
	return lifecycle.Search{Kind: "resident", All: s.scanResidents, Of: s.findResident}
}

// scanResidents adds everybody in the list, and again those whom a case shows to staff. Cases that have lapsed count.
func (s *Service) scanResidents(ctx context.Context, _ *store.Store, scan lifecycle.Scan) error {
	scan.CannotKnow(oldLists)
	v, err := s.survey(ctx)
	if err != nil {
		return err
	}
	all, err := s.allLists()
	for _, l := range all {
		if l.Day > scan.LastDay {
			scan.CannotKnow(fmt.Sprintf(laterList, l.People, l.Day))
		} else if err := s.scanList(ctx, v, l, scan); err != nil {
			return err
		}
	}
	return err
}

func (s *Service) scanList(ctx context.Context, v *Survey, l keptList, scan lifecycle.Scan) error {
	all, err := s.residentsOf(ctx, l.List)
	add := func(p eligibility.Person, readers lifecycle.Readers) {
		if err != nil {
			return
		}
		err = scan.Add(lifecycle.Record{
			Code: string(l.Day), From: l.from, Readers: readers,
			Persons: []dossier.Applicant{{Name: p.Name, Identity: p.Identity, Phone: p.Phone, Address: p.Address}},
		})
	}
	for _, r := range all {
		add(r.Person, lifecycle.Readers{NoStaff: true})
	}
	for _, it := range v.cases {
		for _, f := range append([]*eligibility.Fact{it.Cause}, it.Grounds...) {
			if f.Listed() && l.from == "" {
				add(f.Person, lifecycle.Readers{Field: it.field})
			}
		}
	}
	return err
}

// findResident returns all that is a person's as one record, and one without a name for each under another name.
func (s *Service) findResident(
	ctx context.Context, _ *store.Store, who lifecycle.Subject,
) ([]lifecycle.Record, error) {
	held, otherName, err := s.HeldAbout(ctx, who.Identity, who.Name)
	all := slices.Repeat([]lifecycle.Record{{Persons: []dossier.Applicant{{Identity: who.Identity}}}}, otherName)
	if held.Count() > 0 {
		person := dossier.Applicant{Name: who.Name, Identity: who.Identity}
		all = append(all, lifecycle.Record{Persons: []dossier.Applicant{person}, Value: held})
	}
	return all, err
}
