package appointment

import (
	"context"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

// elsewhere has, by account, the other office at which it has last booked through this portal.
const elsewhere = store.Book[string]("booking/elsewhere")

func elsewhereTable() lifecycle.Table {
	return lifecycle.Table{
		Place:   lifecycle.Book(elsewhere),
		Title:   directory.Text{VI: "Nơi đã đặt lịch hẹn", EN: "Where appointments were booked"},
		Owner:   lifecycle.Account(lifecycle.ByName),
		Persons: lifecycle.Nobody,
		Kept:    lifecycle.WithOwner,
		Merger:  lifecycle.NotNeeded,
		Loss:    lifecycle.Lost(directory.Text{VI: "Không cần nhập lại.", EN: "Enter nothing again."}),
	}
}

// Ahead returns the bookings of an account at this office, and at the one for which it has last booked here. An
// office that is silent has none.
func (s *Service) Ahead(ctx context.Context, id directory.AccountID) ([]Appointment, error) {
	own, err := s.serveMine(ctx, string(s.Code), id)
	if err != nil {
		return nil, err
	}
	office, err := lifecycle.Get(s.Store, elsewhere, string(id))
	if err != nil || office == "" {
		return own, err
	}

	theirs, errAsk := s.Mine(ctx, office, id)
	if errAsk == nil && theirs == nil {
		err = s.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error { return elsewhere.Delete(t, string(id)) })
	}
	return append(own, theirs...), err
}
