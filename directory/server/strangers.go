package server

import (
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/replication/ratelimit"
)

// Of how many people an office reads name and number in a day without their voucher, in each of three ways.
var (
	strangers   = &ratelimit.Quota{Most: 2000, Per: 24 * time.Hour}
	oneStranger = &ratelimit.Quota{Most: 1, Per: 24 * time.Hour}
)

// The ways are counted apart, because anybody can make a portal search.
const (
	bySearch  = "searches"
	byAccount = "accounts"
	byMandate = "mandates"
)

// admitStranger counts a person once a day. It is Exhausted for one too many.
func (l *limits) admitStranger(office directory.OfficeCode, way, person string) error {
	now, name := l.now(), way+" "+string(office)
	once := oneStranger.Of(name + " " + person)
	if l.strangers.Used(now, once) > 0 {
		return nil
	}
	if !l.offices.Allow(now, strangers.Of(name)) {
		return directory.Errorf("account", directory.Exhausted, "%s has read too many people today", office)
	}
	l.strangers.Allow(now, once)
	return nil
}

// unusualReads lists the ways of which an office has used over half.
func (l *limits) unusualReads(office directory.OfficeCode) (ways []string) {
	for _, way := range []string{bySearch, byAccount, byMandate} {
		if 2*l.offices.Used(l.now(), strangers.Of(way+" "+string(office))) > strangers.Most {
			ways = append(ways, way)
		}
	}
	return ways
}

// countStranger is admitStranger with its alarm.
func (s *accountService) countStranger(c caller, way, person string) error {
	err := s.limits.admitStranger(c.office, way, person)
	s.raiseAlarm(c.office, s.limits.unusualReads(c.office))
	return err
}

// countGuess counts a name or number that is not an account's, as if it had read another person.
func (s *accountService) countGuess(c caller, way string, id directory.AccountID) error {
	k := c.q.Known
	if k == nil || k.Name+k.Identity == "" {
		return nil
	}
	guess := digest.Of([]byte(string(id) + "\n" + k.Name + "\n" + k.Identity))
	return s.countStranger(c, way, guess.String())
}
