package appointment

import (
	"context"
	"fmt"
	"time"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/node/store/peer"
	"motcua/replication/job"
)

// keptDays is how long a booking is kept after its day.
const keptDays = 7

// Module declares the appointments.
func (s *Service) Module() module.Module {
	settings := directory.Text{VI: "Thiết lập lịch hẹn", EN: "Settings of appointments"}
	return module.Module{
		Name: "booking",
		Jobs: func() []job.Job {
			return []job.Job{{Name: "booking/expiry", Do: s.Expire, Delay: time.Hour, Every: 6 * time.Hour}}
		},
		Questions: peer.Topics{
			timesTopic:  peer.Serving(s.serveTimes),
			bookTopic:   peer.Serving(s.serveBook),
			changeTopic: peer.Serving(s.serveChange),
			mineTopic:   peer.Serving(s.serveMine),
		},
		Tables: []lifecycle.Table{
			lifecycle.Setting(settings, lifecycle.Book(plans)),
			lifecycle.Setting(settings, lifecycle.Book(closedDays)),
			table(),
			cancellationsTable(),
			elsewhereTable(),
		},
	}
}

func table() lifecycle.Table {
	search := lifecycle.Rows("appointment", lifecycle.Book(bookings), recordsOf)
	search.Misses = directory.Text{
		VI: "Lịch hẹn đặt không qua tài khoản chỉ tìm được theo tên hoặc số điện thoại, tại trang Lịch hẹn.",
		EN: "An appointment without an account is found only by name or telephone number, on the page Appointments.",
	}

	return lifecycle.Table{
		Place: lifecycle.Book(bookings),
		Title: directory.Text{VI: "Lịch hẹn", EN: "Appointments"},
		Owner: lifecycle.Office, // closing an account cancels no appointment
		Persons: lifecycle.Public(directory.Text{
			VI: "Họ tên, số điện thoại và giờ hẹn",
			EN: "Name, telephone number and time of the appointment",
		}, search),
		Kept: lifecycle.Expiring(directory.Text{
			VI: fmt.Sprintf("%d ngày sau ngày hẹn", keptDays),
			EN: fmt.Sprintf("%d days after the appointment", keptDays),
		}),
		Merger: lifecycle.Stays(directory.Text{
			VI: "Gọi điện báo những người có lịch hẹn sau ngày cơ quan ngừng hoạt động.",
			EN: "Telephone those whose appointments are after the office's last day.",
		}),
		Loss: lifecycle.Lost(directory.Text{
			VI: "Lịch hẹn đặt hoặc đổi gần đây đã mất, và giờ đó có thể được cấp lại. Vẫn tiếp người có mã lịch hẹn.",
			EN: "Recent bookings and moves are lost, and their times may be given again. Serve whoever shows a code.",
		}),
	}
}

// cancellationsTable shares the life of the bookings, but names only officers.
func cancellationsTable() lifecycle.Table {
	t := table()
	t.Place = lifecycle.Book(cancellations)
	t.Persons = lifecycle.Staff
	return t
}

// recordsOf names a booking by its time: its code would open it to whoever reads a report.
func recordsOf(_ *store.Tx, b Appointment) ([]lifecycle.Record, error) {
	return []lifecycle.Record{{
		At:      b.Made,
		Code:    b.Time().In(directory.Zone).Format("02/01/2006 15:04"),
		Persons: []dossier.Applicant{{Account: b.Account, Name: b.Name, Phone: b.Phone}},
		Readers: lifecycle.Readers{Account: b.Account},
	}}, nil
}

// Expire deletes the bookings whose day is more than keptDays ago, if the time is sure.
func (s *Service) Expire(ctx context.Context) error {
	if !s.Clock.MaySweep() {
		return nil
	}

	oldest := s.Today().AddDays(-keptDays)
	isDue := func(_ *store.Tx, row store.Stored) (bool, error) {
		b, err := store.Decode[Appointment](row)
		return err == nil && b.Day() < oldest, nil // a damaged row waits for its repair
	}
	if err := lifecycle.DeleteWhere(ctx, s.Store, lifecycle.Book(bookings), isDue, lifecycle.NoteExpiry); err != nil {
		return err
	}

	isOrphan := func(t *store.Tx, row store.Stored) (bool, error) {
		_, found, err := bookings.Get(t, row.Name)
		return err == nil && !found, nil
	}
	return lifecycle.DeleteWhere(ctx, s.Store, lifecycle.Book(cancellations), isOrphan, lifecycle.NoteExpiry)
}
