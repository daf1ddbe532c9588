package account

import (
	"context"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/command"
	"motcua/node/base/atom"
	"motcua/node/store/env"
)

// appointments are the directory's last answer. They are in memory alone.
type appointments struct {
	all      []command.Appointment
	versions uint64 // the sum over the staff's accounts at that time; 0 if it is not known
}

// Appointments returns the office's proposals of signatories, as last heard. The caller must not change them.
func (s *Staff) Appointments() []command.Appointment {
	if last := atom.Load(&s.Accounts.appointments); last != nil {
		return last.all
	}
	return nil
}

// Appoint proposes, confirms, declines or ends the role of a signatory. The directory judges who may.
func (s *Staff) Appoint(ctx context.Context, actor directory.Account, step command.Appoint) error {
	ac := s.Accounts

	step.Reason = env.Visible(step.Reason)
	err := ac.change(ctx, actor, func(ctx context.Context, by client.By) ([]directory.Account, error) {
		return ac.Servers.Proofs.Change(ctx, by, &step)
	})
	if err == nil {
		ac.RefreshStaff(ctx)
	}
	return err
}

// refreshAppointments asks only if an account has changed, as it does with each step of an appointment.
func (ac *Accounts) refreshAppointments(ctx context.Context, staff []directory.Account) error {
	var versions uint64
	for _, a := range staff {
		versions += a.Version
	}
	if last := atom.Load(&ac.appointments); last != nil && last.versions == versions {
		return nil
	}

	return ac.fetchAppointments(ctx, versions)
}

func (ac *Accounts) fetchAppointments(ctx context.Context, versions uint64) error {
	return ac.Reach.Insist(ctx, changeTime, func(ctx context.Context) error {
		all, err := ac.Servers.Logins.Appointments(ctx)
		if err == nil {
			atom.Store(&ac.appointments, &appointments{all: all, versions: versions})
		}
		return err
	})
}
