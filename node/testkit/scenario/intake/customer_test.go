package intake_test

import (
	"errors"
	"reflect"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/casework/counter"
	"motcua/node/casework/customer"
	"motcua/node/dossier"
	"motcua/node/store/peer"
	"motcua/node/testkit/officetest"
	"motcua/replication"
)

const (
	number = "056199000001" // of every Province.Citizen
)

// receiveVisitor receives a dossier for the commune at the counter of an office.
func receiveVisitor(p *officetest.Province, at directory.OfficeCode) dossier.State {
	p.T.Helper()
	s, err := p.Offices[at].Reception.Receive(p.T.Context(), p.Officer(at), counter.Visit{
		Procedure: "1.001776", InCharge: commune,
		Applicant: dossier.Applicant{Name: "NGUYỄN THỊ ÁNH", Identity: number, Phone: "0905000111"},
	}, "")
	must(p.T, err)
	return s
}

// prove has the directory know that a desk has seen the card of an account.
func prove(p *officetest.Province, login string) {
	a := p.Accounts[login]
	a.Proofs.Identity, a.Version = directory.ByDesk, a.Version+1
	p.Accounts[login] = a
}

func find(p *officetest.Province, actor directory.Account) customer.Person {
	p.T.Helper()
	who, err := p.Offices[commune].Persons.Find(p.T.Context(), actor, number)
	must(p.T, err)
	return who
}

func TestAnOnlineFilingDoesNotReplaceWhatACounterRecorded(t *testing.T) {
	p := officetest.NewProvince(t)
	s := receiveVisitor(p, island)
	p.Carry()
	if open := find(p, p.Officer(commune)).Open; len(open) != 1 || open[0].Code != s.Code {
		t.Errorf("what another counter received for this office is listed as %+v", open)
	}
	p.Now = p.Now.Add(time.Hour)
	p.HandedIn(p.Citizen("somebody"))
	if who := find(p, p.Officer(commune)); who.Phone != "0905000111" || who.Declared {
		t.Errorf("found %+v", who)
	}
	limited := p.Staff("land", commune, directory.DeskOfficer)
	limited.Grants[0].Fields = []string{"land"}
	if who := find(p, limited); who.Name != "" || len(who.Open) > 0 {
		t.Errorf("an officer of another field finds %+v", who)
	}
}

func TestAnAccountIsConfirmedWithTheLineCut(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, n := t.Context(), p.Offices[island]
	receiveVisitor(p, commune)
	p.Cut[island] = true
	receiveVisitor(p, island)
	c := p.Citizen("anh")
	_, err := n.Links.Confirm(ctx, p.Staff("cv", island, directory.Specialist), number, "anh")
	if directory.CodeOf(err) != directory.Denied {
		t.Errorf("a specialist confirms: %v", err)
	}
	for _, name := range []string{"", "nobody", customer.Code("nobody"), strings.Repeat("a", 100_000)} {
		if _, err := n.Links.Confirm(ctx, p.Officer(island), number, name); !errors.Is(err, customer.ErrNoAccount) {
			t.Errorf("%.40q: %v", name, err)
		}
	}
	if done, err := n.Links.Confirm(ctx, p.Officer(island), number, "anh"); err != nil || done.Linked != 1 {
		t.Fatalf("%+v, %v", done, err)
	}
	n.Close()
	n.Open(island)
	p.Cut[island] = false
	n.Links.Tell(ctx, replication.Name(commune)) // too soon: the directory does not know the account
	must(t, n.Accounts.ConfirmProvisional(ctx))
	prove(p, c.Login)
	n.Links.Tell(ctx, replication.Name(commune))
	p.Carry()
	p.Report()
	if mine, _, err := p.Offices[officetest.District].Portal.MyDossiers(p.As(c), c); err != nil || len(mine) != 2 {
		t.Errorf("a third portal lists %+v, %v", mine, err)
	}
}

func accountAt(n *officetest.Node, s dossier.State) directory.AccountID {
	return officetest.MustOf(n.Ledger.Load("test", s.Chain)).State.Submission.Applicant.Account
}

func TestAnOfficeLearnsOfAnAccountOnlyWhenThePersonComes(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, desk, later, c := t.Context(), p.Offices[island], p.Offices[commune], p.Citizen("anh")
	officetest.MustOf(desk.Links.Confirm(ctx, p.Officer(island), number, "anh"))
	prove(p, "anh")
	var asked []peer.Question
	p.Line = func(q peer.Question) (time.Duration, error) { asked = append(asked, q); return 0, nil }
	desk.Links.Tell(ctx, replication.Name(commune))
	if len(asked) != 1 || !reflect.DeepEqual(asked[0], peer.Question{
		Version: 1, Kind: peer.AskLink, After: asked[0].After[:6],
	}) {
		t.Errorf("an office without a dossier is told %+v", asked)
	}
	p.Cut[commune] = true
	s := receiveVisitor(p, commune)
	later.Links.Inquire(ctx)
	later.Close()
	later.Open(commune)
	p.Cut[commune], asked = false, nil
	later.Links.Inquire(ctx)
	later.Links.Inquire(ctx)
	if got := accountAt(later, s); got != c.ID || len(asked) != 1 {
		t.Errorf("in the account %q after %d questions", got, len(asked))
	}
}

// On an old disk, a link would fork the chain, and the later actions of the backup would be left out.
func TestALinkWaitsForTheBackupTarget(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, desk, holder := t.Context(), p.Offices[island], p.Offices[commune]
	s, c := receiveVisitor(p, commune), p.Citizen("anh")
	must(t, holder.Auditor.BeginDoubt(ctx))

	officetest.MustOf(desk.Links.Confirm(ctx, p.Officer(island), number, "anh"))
	prove(p, "anh")
	desk.Links.Tell(ctx, replication.Name(commune))
	holder.Links.Inquire(ctx)
	if got := accountAt(holder, s); got != "" {
		t.Fatalf("account before the answer = %q, want none", got)
	}

	must(t, holder.Auditor.EndDoubt(ctx))
	holder.Links.Inquire(ctx)
	if got := accountAt(holder, s); got != c.ID {
		t.Errorf("account after the answer = %q, want %q", got, c.ID)
	}
}

func TestTheWordOfAnotherDeskIsCheckedAgainstTheAccount(t *testing.T) {
	p := officetest.NewProvince(t)
	s, desk := receiveVisitor(p, commune), p.Offices[island]
	p.Citizen("anh")
	officetest.MustOf(desk.Links.Confirm(t.Context(), p.Officer(island), number, "anh"))
	a := p.Accounts["anh"]
	a.Identity = "056199000002"
	p.Accounts["anh"] = a
	desk.Links.Tell(t.Context(), replication.Name(commune))
	if got := accountAt(p.Offices[commune], s); got != "" {
		t.Errorf("the dossier is in the account %q", got)
	}
}

func TestOneOtherDesksCheckLinksAfterItsWait(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, desk, holder := t.Context(), p.Offices[island], p.Offices[commune]
	s, c := receiveVisitor(p, commune), p.Citizen("anh")

	officetest.MustOf(desk.Links.Confirm(ctx, p.Officer(island), number, "anh"))
	a := p.Accounts["anh"]
	a.Proofs.Identity = directory.ByDesk
	a.Proofs.NumberWait = directory.Wait{Office: island, Until: p.Now.Add(directory.RecoveryWait).Unix()}
	p.Accounts["anh"] = a
	desk.Links.Tell(ctx, replication.Name(commune))

	p.Now = p.Now.Add(directory.RecoveryWait - time.Minute)
	holder.Links.Inquire(ctx)
	if got := accountAt(holder, s); got != "" {
		t.Fatalf("account during the wait = %q, want none", got)
	}

	holder.Close()
	holder.Open(commune)
	p.Now = p.Now.Add(time.Minute)
	holder.Links.Inquire(ctx)
	if got := accountAt(holder, s); got != c.ID {
		t.Errorf("account after the wait = %q, want %q", got, c.ID)
	}
}
