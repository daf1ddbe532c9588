package casework_test

import (
	"bytes"
	"errors"
	"strings"
	"sync"
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/casework/team"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/testkit/officetest"
)

// staffedOffice has two specialists, a head, and one dossier at its first step.
type staffedOffice struct {
	*officetest.Node
	t              *testing.T
	an, binh, head directory.Account
	chain          digest.Digest
}

func newCommune(t *testing.T) *staffedOffice {
	p := officetest.NewProvince(t)
	c := &staffedOffice{Node: p.Offices[officetest.Commune], t: t}
	c.an, c.binh = p.Staff("an", c.Code, directory.Specialist), p.Staff("binh", c.Code, directory.Specialist)
	c.head = p.Officer(c.Code)
	c.keep(c.an, c.binh, c.head)
	alias := p.Submit(officetest.Island, p.Citizen("anh"))
	p.Carry()
	c.chain = c.ChainOf(p.Accepted(alias))
	return c
}

func (c *staffedOffice) keep(accounts ...directory.Account) {
	for _, a := range accounts {
		c.gets(nil, c.Store.Update(c.t.Context(), func(t *store.Tx) error { return t.Accounts().Put(a) }))
	}
}

func (c *staffedOffice) gets(want, err error) {
	c.t.Helper()
	if !errors.Is(err, want) {
		c.t.Fatalf("got %v, want %v", err, want)
	}
}

// listedFor checks which of the specialists have the dossier in a list.
func (c *staffedOffice) listedFor(f query.Filter, want string) {
	c.t.Helper()
	var got []string
	for _, a := range []directory.Account{c.an, c.binh} {
		p, err := c.Lists.List(c.t.Context(), a, f)
		if c.gets(nil, err); p.Total > 0 {
			got = append(got, a.Login)
		}
	}
	if strings.Join(got, " ") != want {
		c.t.Fatalf("it is listed for %q, want %q", got, want)
	}
}

var work, news = query.Filter{Open: true}, query.Filter{News: true}

func TestOfTwoWhoClaimOneHasIt(t *testing.T) {
	c, errs := newCommune(t), make([]error, 2)
	c.listedFor(work, "an binh")
	var both sync.WaitGroup
	for i, a := range []directory.Account{c.an, c.binh} {
		both.Go(func() { errs[i] = c.Team.Claim(t.Context(), a, c.chain, a.Login) })
	}
	both.Wait()
	winner, loser := c.an, c.binh
	if errs[0] != nil {
		winner, loser = loser, winner
	}
	c.gets(team.ErrHeld, errors.Join(errs...))
	c.listedFor(work, winner.Login)
	c.gets(team.ErrHeld, c.Team.Assign(t.Context(), loser, c.chain, loser.ID, "", "1"))
	c.gets(team.ErrMember, c.Team.Assign(t.Context(), c.head, c.chain, "stranger", "", "2"))
	c.gets(nil, c.Team.Assign(t.Context(), c.head, c.chain, "", "", "3"))
	c.gets(nil, c.Team.Claim(t.Context(), winner, c.chain, winner.Login)) // a repeat has no effect
	c.listedFor(work, "an binh")
}

func TestAQueueGoesToTheDeputyAndComesBack(t *testing.T) {
	c, ctx := newCommune(t), t.Context()
	c.gets(nil, c.Team.Claim(ctx, c.an, c.chain, ""))
	away := team.Absence{Officer: c.an.ID, Deputy: c.binh.ID}
	c.gets(team.ErrDays, c.Team.Away(ctx, c.an, away, ""))
	away.Days = directory.Period{From: c.Today().AddDays(1), To: c.Today().AddDays(2)}
	c.gets(team.ErrLeader, c.Team.Away(ctx, c.binh, away, ""))
	c.gets(nil, c.Team.Away(ctx, c.an, away, ""))
	for _, want := range []string{"an", "binh", "binh", "an"} {
		c.listedFor(work, want)
		c.Province.Now = c.Province.Now.AddDate(0, 0, 1)
	}
	away.Days.To = c.Today()
	c.gets(nil, c.Team.Away(ctx, c.head, away, ""))
	c.gets(nil, c.Team.Away(ctx, c.head, team.Absence{Officer: c.binh.ID, Deputy: c.an.ID, Days: away.Days}, ""))
	c.listedFor(work, "an binh") // they have named each other: the common queue has it
	c.gets(nil, c.Team.Back(ctx, c.an, c.an.ID, ""))
	c.listedFor(work, "an")

	c.an.Grants[0].Fields, c.an.Version = []string{"land"}, 2
	c.keep(c.an)
	c.listedFor(work, "binh")
	c.gets(team.ErrUnfit, c.Team.Assign(ctx, c.head, c.chain, c.an.ID, "", ""))
	if _, err := c.Team.Open(ctx, c.an, c.chain); directory.CodeOf(err) != directory.Denied {
		t.Errorf("notes are read from another field of work: %v", err)
	}
}

func TestNotesStayInTheOfficeAndAnswersStandOut(t *testing.T) {
	const secret = "hỏi lại trưởng thôn"
	c, ctx := newCommune(t), t.Context()
	p, district := c.Province, c.Province.Offices[officetest.District]
	c.gets(nil, c.Team.Assign(ctx, c.head, c.chain, c.an.ID, secret, ""))
	c.gets(team.ErrText, c.Team.Note(ctx, c.an, c.chain, " \u200b\n", ""))
	c.gets(team.ErrText, c.Team.Note(ctx, c.an, c.chain, strings.Repeat("ế", team.MaxText+1), ""))
	c.listedFor(news, "an")
	c.gets(nil, c.Acts.FinishStep(ctx, c.an, c.chain, "", "1"))
	c.gets(nil, c.Acts.Forward(ctx, c.an, c.chain, "", "2"))
	c.listedFor(news, "")
	p.Carry()
	p.DecidedAtTheDistrict(district.Only(ledger.BucketArrived).Code)
	p.Carry()
	for code, n := range p.Offices {
		var dump bytes.Buffer
		_, _, err := n.Store.Dump(ctx, &dump, 0)
		if c.gets(nil, err); bytes.Contains(dump.Bytes(), []byte(secret)) != (code == c.Code) {
			t.Errorf("the note must be in the backup of the commune alone: see %s", code)
		}
	}
	c.Close()
	c.Open(officetest.Commune)
	// Only the return is left. That is no work of a specialist, whose look leaves the news.
	for i, who := range []directory.Account{c.an, c.head, c.head} {
		s, err := c.Team.Open(ctx, who, c.chain)
		c.gets(nil, err)
		want := store.Handling{Officer: c.an.ID, News: []string{"back", "back", ""}[i], Notes: 1}
		if s.Row.Handling != want || s.Holder != nil || s.Journal[0].Text != secret {
			t.Errorf("look %d: %+v, want %+v", i, s, want)
		}
	}
}

func TestAHeadTakesWorkAwayOnlyInTheirField(t *testing.T) {
	c, ctx := newCommune(t), t.Context()
	c.gets(nil, c.Team.Claim(ctx, c.an, c.chain, ""))
	in := func(field string) directory.Account { return officetest.OnlyIn(c.head, directory.Signatory, field) }
	c.gets(team.ErrHeld, c.Team.Assign(ctx, in("land"), c.chain, c.binh.ID, "", ""))
	c.gets(nil, c.Team.Assign(ctx, in("social"), c.chain, c.binh.ID, "", ""))
}

func TestAnOfficerHasSeveralAbsences(t *testing.T) {
	c, ctx := newCommune(t), t.Context()
	c.gets(nil, c.Team.Claim(ctx, c.an, c.chain, ""))
	start := c.Today()
	absence := func(deputy directory.Account, from, to int) team.Absence {
		days := directory.Period{From: start.AddDays(from), To: start.AddDays(to)}
		return team.Absence{Officer: c.an.ID, Deputy: deputy.ID, Days: days}
	}
	asRelease05 := func(t *store.Tx) error {
		return store.Book[team.Absence]("team/absences").Put(t, string(c.an.ID), absence(c.binh, 0, 0))
	}
	c.gets(nil, c.Store.Update(ctx, asRelease05))

	for _, day := range []int{5, 3, 4} {
		c.gets(nil, c.Team.Away(ctx, c.an, absence(c.binh, day, day), ""))
	}
	c.listedFor(work, "binh")
	c.gets(team.ErrOverlap, c.Team.Away(ctx, c.an, absence(c.head, 2, 3), ""))
	c.gets(nil, c.Team.Away(ctx, c.an, absence(c.head, 0, 2), "")) // it replaces the first
	c.gets(nil, c.Team.Away(ctx, c.an, absence(c.binh, 0, 1), "")) // and is shortened
	c.gets(team.ErrOverlap, c.Team.Away(ctx, c.an, absence(c.binh, 1, 2), ""))
	c.gets(team.ErrLeader, c.Team.BackFrom(ctx, c.binh, c.an.ID, start.AddDays(4), ""))
	c.gets(nil, c.Team.BackFrom(ctx, c.an, c.an.ID, start.AddDays(4), ""))

	for _, want := range []string{"binh", "binh", "an", "binh", "an", "binh", "an"} {
		c.listedFor(work, want)
		c.Province.Now = c.Province.Now.AddDate(0, 0, 1)
	}
}

func TestASignatoryLeavesChecksToSpecialistsWhoAreHere(t *testing.T) {
	c, ctx := newCommune(t), t.Context()
	signer := c.head
	signer.Grants, signer.Version = []directory.Grant{{Office: c.Code, Role: directory.Signatory}}, 2
	c.keep(signer)
	own := func() int { return officetest.MustOf(c.Lists.List(ctx, signer, work)).Total }
	if own() != 0 {
		t.Error("a check is the signatory's own work")
	}

	today := directory.Period{From: c.Today(), To: c.Today()}
	for _, a := range []directory.Account{c.an, c.binh} {
		c.gets(nil, c.Team.Away(ctx, a, team.Absence{Officer: a.ID, Deputy: signer.ID, Days: today}, ""))
	}
	if own() != 1 {
		t.Error("the check is nobody's work while all specialists are away")
	}
}

func TestListsCountOnlyTheNotesThatSomebodyHasWritten(t *testing.T) {
	c := newCommune(t)
	entry := dossier.Registered{Number: "5", Volume: "01", Day: "2027-01-04"}
	for _, note := range []struct {
		text string
		want int
	}{
		{i18n.VI.T("proposal.noted", "chấp thuận"), 0},
		{i18n.VI.T("proposal.noted_review"), 0},
		{i18n.VI.T("proposal.noted", "chấp thuận") + " " + entry.Reference(), 0},
		{i18n.VI.T("proposal.noted", "chấp thuận") + " Đã gọi lại", 1},
		{"Gọi lại", 2},
	} {
		write := func(t *store.Tx) error { return team.Write(t, c.chain, team.Entry{By: c.an.ID, Text: note.text}) }
		c.gets(nil, c.Store.Update(t.Context(), write))
		page := officetest.MustOf(c.Lists.List(t.Context(), c.an, work))
		if got := page.Lines[0].Row.Handling.Notes; got != note.want {
			t.Errorf("notes after %q = %d, want %d", note.text, got, note.want)
		}
	}
}
