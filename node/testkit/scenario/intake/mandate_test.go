package intake_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/node/casework/mandate"
	"motcua/node/dossier"
	"motcua/node/store/env"
	"motcua/node/testkit/officetest"
)

// scene is a company that gives mandates at one office, which are used at another.
type scene struct {
	*officetest.Province
	firm, lan, minh env.Citizen
	here            *mandate.Register
	there           *mandate.Access
}

func newScene(t *testing.T) scene {
	s := scene{Province: officetest.NewProvince(t)}
	account := func(name, identity string) env.Citizen {
		a := directory.Account{
			ID: directory.AccountID(name), Login: name, Kind: directory.KindOf(identity), Name: name,
			Identity: identity,
			Version:  1,
		}
		a.Proofs.Identity = directory.ByDesk
		s.Accounts[name] = a
		return env.Citizen{Account: a, SignedInAt: officetest.Island}
	}
	s.firm, s.lan, s.minh = account("firm", "4200000004"), account("lan", "056190000001"),
		account("minh", "056090000002")
	s.here, s.there = &s.Offices[officetest.Commune].Whom.Mandates, &s.Offices[officetest.Island].Whom.Access
	return s
}

func terms(to env.Citizen, power directory.Power, field string) directory.Mandate {
	return directory.Mandate{
		Agent: directory.Party{Name: to.Name, Identity: to.Identity}, Power: power, Field: field,
		Valid: directory.Period{From: "2026-11-25", To: "2026-12-20"},
	}
}

func (s scene) give(m directory.Mandate) (code string) {
	officetest.Must(s.T, s.here.Give(s.T.Context(), s.firm.Account, "", m, "token"))
	return s.here.Of(s.T.Context(), s.firm.Account).All[0].Code
}

func (s scene) holds(c env.Citizen, want int) {
	s.T.Helper()
	if got := len(s.there.Roles(s.T.Context(), c)); got != want {
		s.T.Errorf("%s holds %d mandates on %v, want %d", c.Name, got, s.Now, want)
	}
}

func refused(t *testing.T, err error, want dossier.RuleCode) {
	t.Helper()
	if rule, ok := errors.AsType[*dossier.Rule](err); !ok || rule.Code != want {
		t.Errorf("%v, want the rule %s", err, want)
	}
}

func TestAMandateHoldsElsewhereForItsMatterAndTime(t *testing.T) {
	s, ctx := newScene(t), t.Context()
	filed := s.Submit(officetest.Commune, s.firm)
	s.Report()
	own := terms(s.lan, directory.MayFollow, "")
	own.Procedure, own.Valid.From = "1.001776", "2026-11-26"
	s.give(own)
	s.give(own)
	s.give(terms(s.minh, directory.MaySend, "land"))
	s.holds(s.lan, 0)
	s.Now = s.Now.AddDate(0, 0, 25)
	s.holds(s.lan, 1)
	draft, err := s.Offices[officetest.Island].Drafts.Start(ctx, s.firm, "1.001776", officetest.Commune)
	officetest.Must(t, err)
	for want, c := range []env.Citizen{s.minh, s.lan} {
		ctx := s.As(c)
		shelf, err := s.there.Shelf(ctx, c, s.firm.ID)
		opens := s.there.Dossier(ctx, c, filed).ID == s.firm.ID
		if err != nil || len(shelf.Dossiers) != want || opens != (want == 1) || len(shelf.Drafts) > 0 ||
			s.there.Draft(ctx, c, draft).ID != c.ID {
			t.Errorf("%s opens the dossier: %v, and sees %+v, %v", c.Name, opens, shelf, err)
		}
	}
	s.Now = s.Now.AddDate(0, 0, 1)
	s.holds(s.lan, 0)
}

func TestAClaimedNumberNeedsTheCode(t *testing.T) {
	s, ctx := newScene(t), t.Context()
	code := s.give(terms(s.lan, directory.MaySend, ""))
	s.lan.Proofs = directory.Proofs{}
	twin := s.lan
	twin.ID = "twin"
	s.holds(s.lan, 0)
	refused(t, s.here.TakeUp(ctx, s.minh.Account, code), mandate.RuleCode)
	officetest.Must(t, s.here.TakeUp(ctx, s.lan.Account, " "+strings.ToLower(strings.ReplaceAll(code, "-", " "))))
	refused(t, s.here.TakeUp(ctx, twin.Account, code), mandate.RuleCode)
	if s.here.End(ctx, twin.Account, code) == nil || s.here.End(ctx, s.minh.Account, code) == nil {
		t.Error("a stranger ends the mandate")
	}
	s.holds(twin, 0)
	s.holds(s.lan, 1)
}

func TestWithTheLineCutWhatWasReadHoldsForAWhile(t *testing.T) {
	s := newScene(t)
	code := s.give(terms(s.lan, directory.MaySend, ""))
	s.holds(s.lan, 1)
	s.Cut[officetest.Island] = true
	refused(t, s.there.Register.End(t.Context(), s.lan.Account, code), mandate.RuleOther)
	s.holds(s.lan, 1)
	s.Now = s.Now.Add(mandate.TrustFor + time.Minute)
	s.holds(s.lan, 0)
}

func TestAMandateLapsesWithTheNumberOfItsGiver(t *testing.T) {
	s := newScene(t)
	s.give(terms(s.lan, directory.MaySend, ""))
	s.firm.Identity = ""
	s.Accounts["firm"] = s.firm.Account
	s.holds(s.lan, 0)
}

func TestAManagerGivesNoMoreThanTheOwnMandate(t *testing.T) {
	s, ctx := newScene(t), t.Context()
	code := s.give(terms(s.lan, directory.MayManage, "land"))
	give := func(m directory.Mandate) error { return s.here.Give(ctx, s.lan.Account, code, m, "token") }
	fair := terms(s.minh, directory.MaySend, "land")
	longer, wider := fair, fair
	longer.Valid.To, wider.Papers = "2027-01-01", true
	refused(t, give(longer), mandate.RuleUntil)
	refused(t, give(wider), mandate.RulePower)
	refused(t, give(terms(s.minh, directory.MaySend, "")), mandate.RulePower)
	refused(t, give(terms(s.minh, directory.MayManage, "land")), mandate.RulePower)
	refused(t, give(terms(s.lan, directory.MaySend, "land")), mandate.RuleAgent)
	officetest.Must(t, give(fair))
	s.holds(s.minh, 1)
	his := s.here.Of(ctx, s.minh.Account).All[0].Code
	if s.here.Give(ctx, s.minh.Account, his, terms(s.lan, directory.MayFollow, "land"), "token") == nil {
		t.Error("a clerk passes his mandate on")
	}
	officetest.Must(t, s.here.End(ctx, s.lan.Account, his))
	s.holds(s.minh, 0)
}

func TestADeskRecordsMandatesOnlyForItsField(t *testing.T) {
	s := newScene(t)
	officer := officetest.OnlyIn(s.Officer(officetest.Commune), directory.DeskOfficer, "land")
	give := func(field, procedure string) error {
		m := terms(s.lan, directory.MaySend, field)
		m.Giver, m.Procedure = directory.Party{Name: s.minh.Name, Identity: s.minh.Identity}, procedure
		return mandate.Desk{Register: s.here}.Give(t.Context(), officer, m, "token")
	}
	for _, matter := range [][2]string{{}, {"civil_status"}, {"land", "1.001776"}} {
		refused(t, give(matter[0], matter[1]), mandate.RuleOther)
	}
	officetest.Must(t, give("land", ""))
}

// forgetful is a directory that has lost the ends of its mandates.
type forgetful struct {
	mandate.Servers
	told int
}

func (f *forgetful) ChangeMandate(_ context.Context, c command.ChangeMandate) error {
	if c.End {
		f.told++
	}
	return c.Validate()
}

func (f *forgetful) Mandates(ctx context.Context, identity string) ([]directory.Mandate, error) {
	all, err := f.Servers.Mandates(ctx, identity)
	for i := range all {
		all[i].Ended = directory.Deed{}
	}
	return all, err
}

func TestAnEndedMandateIsFiledAgainAfterARecovery(t *testing.T) {
	s, ctx := newScene(t), t.Context()
	officetest.Must(t, s.here.End(ctx, s.firm.Account, s.give(terms(s.lan, directory.MaySend, ""))))
	s.give(terms(s.minh, directory.MaySend, ""))
	d := &forgetful{Servers: s.here.Servers}
	s.here.Servers = d
	for _, m := range s.here.Of(ctx, s.firm.Account).All {
		if ended := m.Ended.At != 0; ended != (m.Agent.Name == s.lan.Name) {
			t.Errorf("mandate of %s: ended = %v", m.Agent.Name, ended)
		}
	}
	for _, want := range []int{0, 1, 1} {
		officetest.Must(t, s.here.EndAgain(ctx))
		if d.told != want {
			t.Errorf("ends filed = %d, want %d", d.told, want)
		}
		s.here.Reach.SetRecovery(1000)
	}
}
