package mandate

import (
	"context"
	"crypto/rand"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/store/peer/vouched"
)

// Desk is the register for desk officers, who see the person with the identity card.
type Desk struct{ Register *Register }

func (d Desk) isOfficer(a directory.Account) bool {
	return slices.Contains(d.Register.Roles(a), directory.DeskOfficer)
}

// serves tells whether all that a mandate covers is in the fields of an officer's desk.
func (d Desk) serves(officer directory.Account, m directory.Mandate) bool {
	if p, ok := d.Register.Catalogue.Current(m.Procedure, d.Register.Today()); ok && m.Procedure != "" {
		m.Field = p.Field
	}
	return d.isOfficer(officer.In(m.Field))
}

// Of lists the mandates by or to an identity number, of all fields: a party may end one at any desk.
func (d Desk) Of(ctx context.Context, officer directory.Account, identity string) (List, error) {
	if !d.isOfficer(officer) {
		return List{}, directory.Errorf("mandates", directory.Denied, "only a desk officer may")
	}

	l := d.Register.under(ctx, identity)
	if !d.Register.IsOfficersVoucher(client.VoucherIn(ctx)) {
		l.Stale = true // the directory has told only of those that this office knew
	}
	return l, nil
}

// Give records the mandate of a giver who stands at the desk, and needs no account.
func (d Desk) Give(ctx context.Context, officer directory.Account, m directory.Mandate, token string) error {
	l, err := d.Of(ctx, officer, m.Giver.Identity)
	if err != nil {
		return err
	}
	if !d.serves(officer, m) {
		const key = "mandate.other_field"
		return refusal(RuleOther, i18n.VI.T(key), i18n.EN.T(key))
	}
	if m.Agent.Identity == officer.Identity {
		return refusal(RuleAgent, "Ủy quyền cho chính cán bộ phải do một cán bộ khác ghi nhận.",
			"A mandate to yourself must be recorded by another officer.")
	}
	m.Giver.Account = directory.AccountID(directory.StandInPrefix + strings.ToLower(rand.Text()))
	for _, earlier := range l.All { // a renewed mandate opens the same dossiers
		if earlier.HasStandIn() && names(earlier.Giver, m.Giver.Identity, m.Giver.Name) {
			m.Giver.Account = earlier.Giver.Account
		}
	}
	return d.Register.give(ctx, officer, m, token)
}

// End ends a mandate at the wish of a party.
func (d Desk) End(ctx context.Context, officer directory.Account, identity, code string) error {
	l, err := d.Of(ctx, officer, identity)
	if err != nil {
		return err
	}
	m, err := l.Find(code)
	if err != nil {
		return err
	}
	return d.Register.change(ctx, officer, m, true)
}

// Between lists the mandates by which a filer may hand in for a person today. Unproved tells that another was left
// out, because nobody has checked who owns the account that gave it.
func (d Desk) Between(ctx context.Context, subject, filer dossier.Applicant) (l List, unproved bool) {
	r := d.Register
	ctx = vouched.Naming(ctx, subject.Name, subject.Identity)
	l = r.under(ctx, filer.Identity).keep(func(m directory.Mandate) bool {
		if !names(m.Giver, subject.Identity, subject.Name) || !names(m.Agent, filer.Identity, filer.Name) ||
			!m.InForce(r.Today()) || m.Power < directory.MaySend {
			return false
		}
		_, proved, ok := r.giver(ctx, m)
		unproved = unproved || ok && !proved
		return ok && proved
	})
	return l, unproved
}
