package money

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/label"
	"motcua/node/store"
	"motcua/node/store/countersign"
)

// MaySee tells whether somebody takes money, or leads the office.
func (s Service) MaySee(a directory.Account) bool {
	return s.Rights.Leads(a) || s.Credits.MaySee(a)
}

// Signable returns what tells whether somebody may countersign a matter. A leader countersigns those of others. Desk
// officers countersign those of the office's only leader. Cash is closed or cleared instead.
func (s Service) Signable(a directory.Account) (func(Matter) bool, error) {
	rights := s.Rights
	staff, err := rights.Staff()
	leaders := slices.DeleteFunc(slices.Clone(staff), func(x directory.Account) bool { return !rights.Leads(x) })

	return func(m Matter) bool {
		if m.Kind == CashUnclosed || m.Officer.Account == a.ID {
			return false
		}
		ofOnlyLeader := len(leaders) == 1 && leaders[0].ID == m.Officer.Account
		return rights.Leads(a) || ofOnlyLeader && s.MaySee(a)
	}, err
}

// Countersign ends the chosen matters that the actor may countersign. A refusal is a *dossier.Rule.
func (s Service) Countersign(ctx context.Context, a directory.Account, chosen func(Matter) bool, reason string) error {
	may, errStaff := s.Signable(a)
	all, _, err := s.Open(ctx)
	if err = errors.Join(errStaff, err); err != nil {
		return err
	}

	all = slices.DeleteFunc(all, func(m Matter) bool { return !chosen(m) || !may(m) })
	switch {
	case len(all) == 0:
		return label.Refusal(dossier.RuleSettled, "money.choose")
	case reason == "" || len(reason) > dossier.MaxNote:
		return label.Refusal(dossier.RuleReason, "money.why")
	}

	const perCommit = 100 // a crash leaves the rest open
	for batch := range slices.Chunk(all, perCommit) {
		err := s.Store.Update(ctx, func(t *store.Tx) (err error) {
			for _, m := range batch {
				signed := countersign.Countersignature{
					Code: m.Code, What: m.What(), Reason: reason, Account: a.ID, By: a.Name, At: s.Now().UnixMilli(),
				}
				err = errors.Join(err, countersign.Countersignatures.Put(t.Inherited(m.Books), m.ID(), signed))
				if m.Kind == TermsEnded {
					err = errors.Join(err, countersign.Countersignatures.Delete(t.Inherited(m.Books), endedPrefix+m.Chain.String()))
				}
			}
			return err
		})
		if err != nil {
			return fmt.Errorf("store countersignatures: %w", err)
		}
	}
	return nil
}
