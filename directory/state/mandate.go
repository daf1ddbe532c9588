package state

import (
	"errors"
	"slices"
	"time"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/verdict"
)

// changeMandates makes the changes of mandates and pointers, for an office whose node is in use.
func (t mandateTable) changeMandates(c command.Command) error {
	switch c := c.(type) {
	case *command.GiveMandate:
		return t.give(c.Mandate)
	case *command.ChangeMandate:
		return t.amend(*c)
	case *command.Point:
		return Point(t, c.Office, c.Pointers)
	}
	return without(c)
}

// give has another office tell the giver: a mandate outlives the session that gave it. It counts one of a desk.
func (t mandateTable) give(m directory.Mandate) error {
	enter := func() error { return GiveMandate(t, t.at, m) }
	if !t.strict {
		return enter()
	}
	if known, err := has(t, "mandate/"+m.Code); err != nil || known {
		return err
	}

	if !m.HasStandIn() {
		giver, _, err := AccountByID(t, m.Giver.Account)
		if err != nil {
			return err
		}
		if err := enter(); err != nil {
			return err
		}
		return t.queueNotice(m.Given.Office, directory.ForMandate, giver, "")
	}

	giver, _, err := AccountByIdentity(t, m.Giver.Identity)
	if err != nil {
		return err
	}
	return t.onWord(m.Given.Office, directory.ForMandate, giver, enter)
}

// amend counts the end of a mandate, and has its giver told.
func (t mandateTable) amend(c command.ChangeMandate) error {
	change := func() error { return ChangeMandate(t, t.at, c) }
	m, _, errMandate := get[directory.Mandate](t, "mandate/"+c.Code)
	giver, _, errGiver := AccountByIdentity(t, m.Giver.Identity)
	if err := errors.Join(errMandate, errGiver); err != nil {
		return err
	}
	if !c.End || m.Ended.At != 0 {
		return change()
	}
	return t.onWord(c.By.Office, directory.ForEnding, giver, change)
}

// GiveMandate applies [command.GiveMandate] at a time, Unix milliseconds.
func GiveMandate(s Store, at int64, m directory.Mandate) error {
	if known, err := has(s, "mandate/"+m.Code); err != nil || known {
		return err
	}
	today := directory.DateOf(time.UnixMilli(at))
	given, err := listWithRoom(s, m.Giver.Identity, today)
	if err != nil {
		return err
	}
	held, err := listWithRoom(s, m.Agent.Identity, today)
	if err != nil {
		return err
	}
	m.Given.At = at
	return errors.Join(put(s, "mandate/"+m.Code, m),
		put(s, "mandates/"+m.Giver.Identity, append(given, m.Code)),
		put(s, "mandates/"+m.Agent.Identity, append(held, m.Code)))
}

// listWithRoom returns the codes under an identity number. Of a full list it drops the oldest mandate that is over.
func listWithRoom(r Reader, identity string, today directory.Date) ([]string, error) {
	codes, _, err := get[[]string](r, "mandates/"+identity)
	if err != nil || len(codes) < directory.MaxMandates {
		return codes, err
	}
	all, err := Mandates(r, identity)
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(all, func(m directory.Mandate) bool { return m.Over(today) })
	if i < 0 {
		return nil, verdict.TooManyMandates.Refuse(directory.MaxMandates)
	}
	return slices.Delete(codes, i, i+1), nil
}

// ChangeMandate applies [command.ChangeMandate] at a time, Unix milliseconds.
func ChangeMandate(s Store, at int64, c command.ChangeMandate) error {
	m, known, err := get[directory.Mandate](s, "mandate/"+c.Code)
	switch {
	case err != nil:
		return err
	case !known, !c.End && m.Agent.Account != "" && m.Agent.Account != c.By.Account:
		return verdict.NoMandate.Refuse()
	case m.Ended.At != 0:
		return nil
	case c.End:
		m.Ended = c.By
		m.Ended.At = at
	default:
		m.Agent.Account = c.By.Account
	}
	return put(s, "mandate/"+c.Code, m)
}

// Mandates returns the mandates that are given by or to an identity number, the oldest first.
func Mandates(r Reader, identity string) ([]directory.Mandate, error) {
	codes, _, err := get[[]string](r, "mandates/"+identity)
	out := make([]directory.Mandate, len(codes))
	for i := 0; err == nil && i < len(codes); i++ {
		out[i], _, err = get[directory.Mandate](r, "mandate/"+codes[i])
	}
	return out, err
}

// endClaimersMandates ends the mandates that a stranger may have given under a number that is proved: those of the
// accounts that lose it, and those of an unproved account that a desk hands to somebody without its password.
func (t mandateTable) endClaimersMandates(s *sheet, c *command.ProveIdentity) error {
	all, err := Mandates(t, c.Identity)
	for _, id := range s.ids {
		was := s.of[id].old
		if id == c.ID && (was.Proved() || c.Reset.IsZero()) {
			continue
		}
		for _, m := range all {
			if err == nil && was.Is(m.Giver.Account) && !m.Over(t.today()) {
				m.Ended = directory.Deed{At: t.at}
				err = put(t, "mandate/"+m.Code, m)
			}
		}
	}
	return err
}
