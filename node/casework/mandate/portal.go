package mandate

import (
	"context"

	"motcua/directory"
)

// Of lists the mandates that an account has given or holds, and those of the organisations that it manages.
func (r *Register) Of(ctx context.Context, a directory.Account) List {
	l := r.under(ctx, a.Identity).keep(func(m directory.Mandate) bool { return Is(a, m.Giver) || Is(a, m.Agent) })
	for _, own := range r.Managed(a, l) {
		l.All = append(l.All, r.under(ctx, own.Giver.Identity).keep(func(m directory.Mandate) bool {
			_, unlisted := l.Find(m.Code)
			return unlisted != nil && m.Giver.Account == own.Giver.Account && r.within(m, own)
		}).All...)
	}
	return l
}

// Managed picks the mandates by which an account manages the people of an organisation today.
func (r *Register) Managed(a directory.Account, l List) []directory.Mandate {
	return l.keep(func(m directory.Mandate) bool {
		return Is(a, m.Agent) && m.Power == directory.MayManage && m.InForce(r.Today())
	}).All
}

// within tells whether a mandate is a manager's to give or end: below the manager's own, and in its matter.
func (r *Register) within(m, own directory.Mandate) bool {
	p, _ := r.Catalogue.Current(m.Procedure, r.Today())
	if m.Procedure == "" {
		p = directory.Procedure{Field: m.Field}
	}
	return m.Power < directory.MayManage && own.Covers(p)
}

// Give gives a mandate in the account's own name. With the code of a mandate to manage, it is given in the name of
// that organisation. Of m, code, giver and deeds are filled in here. The token must be random.
func (r *Register) Give(
	ctx context.Context, a directory.Account, managing string, m directory.Mandate, token string,
) error {
	m.Giver = directory.Party{Account: a.ID, Name: a.Name, Identity: a.Identity}
	if managing == "" {
		return r.give(ctx, a, m, token)
	}
	l := r.under(ctx, a.Identity)
	l.All = r.Managed(a, l)
	own, err := l.Find(managing)
	switch {
	case err != nil:
		return err
	case m.Agent.Identity == a.Identity: // it would outlive the end of the manager's own
		return refusal(RuleAgent, "Ông/bà không thể tự ủy quyền cho mình.", "You cannot give yourself a mandate.")
	case !r.within(m, own) || m.Papers && !own.Papers:
		return refusal(RulePower, "Ông/bà chỉ được giao những việc nằm trong ủy quyền của chính mình.",
			"You can give no more than your own mandate includes.")
	case m.Valid.To > own.Valid.To:
		return refusal(RuleUntil, "Ngày kết thúc không được sau ngày ủy quyền của chính ông/bà hết hạn.",
			"The last day cannot be after that of your own mandate.")
	}
	m.Giver = own.Giver
	return r.give(ctx, a, m, token)
}

// TakeUp ties a mandate to the account of its agent, who has the code from the giver.
func (r *Register) TakeUp(ctx context.Context, a directory.Account, code string) error {
	m, err := r.under(ctx, a.Identity).keep(func(m directory.Mandate) bool {
		return names(m.Agent, a.Identity, a.Name) && !m.Over(r.Today())
	}).Find(NormalCode(code))
	if err == nil && !Is(a, m.Agent) {
		err = r.change(ctx, a, m, false)
	}
	if directory.CodeOf(err) == directory.NotFound {
		return refusal(RuleCode,
			"Không có ủy quyền nào mang mã này cho họ tên và số định danh của ông/bà. Hãy hỏi lại người ủy quyền.",
			"No mandate with this code is made out to your name and identity number. Ask its giver.")
	}
	return err
}

// End ends a mandate that [Register.Of] lists for the account.
func (r *Register) End(ctx context.Context, a directory.Account, code string) error {
	m, err := r.Of(ctx, a).Find(code)
	if err != nil {
		return err
	}
	return r.change(ctx, a, m, true)
}
