package intake_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/node/casework/reuse"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/testkit/officetest"
)

const record, adoption = "2.000488", "2.001263" // the result of the first is a paper of the second

// withRecord has the district hold the card of a person, and issue a criminal record.
func withRecord(t *testing.T) (p province, c env.Citizen, code string) {
	p, c = newProvince(t), person(1, true)
	n := p.Offices[district]
	code = p.receive(n, c, record, reuse.Taken{Papers: []dossier.Attachment{
		p.scanned(n, "identity", "front"), p.scanned(n, "identity", "back"),
	}})
	p.approve(n, code, "record")
	return p, c, code
}

func (p province) offered(c env.Citizen, want string) {
	p.T.Helper()
	_, offer := p.begin(p.Offices[commune], c, adoption)
	var got []string
	for _, it := range offer {
		got = append(got, it.For.ID)
	}
	if strings.TrimSpace(strings.Join(got, " ")) != want {
		p.T.Errorf("offered for %q, want %q", got, want)
	}
}

func (p province) uses(code string) (n int) {
	holder := p.Offices[district]
	officetest.Must(p.T, holder.Store.View(func(t *store.Tx) error {
		looks, err := ledger.LooksAt(t, holder.ChainOf(code))
		n = len(slices.DeleteFunc(looks, func(l overview.Look) bool { return l.Purpose != ledger.LookReuse }))
		return err
	}))
	return n
}

func TestPapersLeaveAfterConsentAndTheUseIsRecorded(t *testing.T) {
	p, c, code := withRecord(t)
	ctx, n := p.As(c), p.Offices[commune]
	d, offer := p.begin(n, c, adoption)
	if len(offer) != 2 || !offer[1].Paper.Result || !offer[1].Proposed || p.uses(code) != 0 {
		t.Fatalf("%d uses before consent to %+v", p.uses(code), offer)
	}
	p.Cut[district] = true
	if failed, err := n.Whom.Use(ctx, c, d, offer); len(failed) != 2 || err != nil ||
		!n.Whom.Finder.Find(ctx, reuse.ClaimOf(c)).Partial {
		t.Errorf("with the line cut: %d failed, %v", len(failed), err)
	}
	p.Cut[district] = false
	for range 2 {
		_, err := n.Whom.Use(ctx, c, d, offer)
		officetest.Must(t, err)
	}
	kept, err := n.Drafts.Load(c, d.ID)
	if err != nil || len(kept.Papers) != 3 || len(kept.Reused) != 3 || p.uses(code) != 1 {
		t.Errorf("%d uses gave %+v, %v", p.uses(code), kept.Reused, err)
	}
}

func TestOnlyThePersonOrAnAgentIsOffered(t *testing.T) {
	p, c, _ := withRecord(t)
	namesake, renamed, agent := person(2, true), c, c
	renamed.Name = "Lê Văn Tám"
	agent.Agent = &env.Agent{Account: namesake.Account, GiverProved: true}
	_, offer := p.begin(p.Offices[commune], c, adoption)
	for _, other := range []env.Citizen{person(1, false), namesake, renamed, agent} {
		p.offered(other, "")
		if got := p.Offices[commune].Whom.Finder.Take(p.As(other), reuse.ClaimOf(other), offer); len(got.Failed) != 2 {
			t.Errorf("%+v takes %d files", reuse.ClaimOf(other), len(got.Papers))
		}
	}
	agent.Agent.Mandate.Papers = true
	p.offered(agent, "identity criminal_record")
}

func TestTheDirectoryCannotTryOutNumbers(t *testing.T) {
	p, c, _ := withRecord(t)
	n := p.Offices[island]
	p.approve(n, p.receive(n, c, adoption, reuse.Taken{}), "x")
	tables := p.Persons.Dump()
	tags := regexp.MustCompile(`pointer/\S+/(\w+)`).FindAllStringSubmatch(tables, -1)
	secret, err := n.Whom.Pointers.ServeSecret(t.Context(), string(commune), struct{}{})
	if err != nil || len(tags) != 2 || tags[0][1] == tags[1][1] {
		t.Fatalf("one person at two offices: %v, %v", tags, err)
	}
	for _, hidden := range []string{c.Identity, ledger.SubjectTerm(c.Identity)[3:], string(secret[:8])} {
		if strings.Contains(tables, hidden) {
			t.Errorf("the directory holds %q", hidden)
		}
	}
	_, errSecret := n.Whom.Pointers.ServeSecret(t.Context(), "dir-1", struct{}{})
	_, errList := n.Whom.Holder.List(t.Context(), "dir-1", reuse.ClaimOf(c))
	if directory.CodeOf(errSecret) != directory.Denied || directory.CodeOf(errList) != directory.Denied {
		t.Errorf("a server of the directory asks: %v, %v", errSecret, errList)
	}
}

func TestWhatIsOldOrRecalledIsNotOfferedNorItsCopy(t *testing.T) {
	p, c, code := withRecord(t)
	n, issued := p.Offices[island], p.Now
	p.Now = issued.AddDate(0, 0, 10)
	copied := reuse.Taken{Papers: []dossier.Attachment{p.scanned(n, "criminal_record", "record")}}
	p.approve(n, p.receive(n, c, adoption, copied), "x")
	p.offered(c, "identity criminal_record")
	p.Now = issued.AddDate(0, 6, 5)
	p.offered(c, "identity")
	p.Now, n = issued.AddDate(0, 0, 11), p.Offices[district]
	d, err := n.Ledger.ReadTree("test", n.ChainOf(code))
	officetest.Must(t, err,
		n.Results.Recall(t.Context(), p.Officer(district), d.Root.Chain, d.Results()[0].Blob, "sai", "r"))
	p.offered(c, "identity")
}

func TestPointersOutliveALostSecretAndAClosedOffice(t *testing.T) {
	p, c := newProvince(t), person(1, true)
	ctx, n := t.Context(), p.Offices[island]
	p.approve(n, p.receive(n, c, adoption,
		reuse.Taken{Papers: []dossier.Attachment{p.scanned(n, "identity", "x")}}), "y")
	p.offered(c, "identity")
	p.Now = p.Now.AddDate(0, 0, 1)
	lose := func(t *store.Tx) error { return store.Book[reuse.Secret]("reuse/secrets").Delete(t, string(island)) }
	officetest.Must(t, n.Whom.Pointers.Tell(ctx), n.Store.Update(ctx, lose), n.Whom.Pointers.Tell(ctx))
	p.offered(c, "identity")
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{island: officetest.Successor})
	p.HandOver(island, officetest.Successor)
	p.Carry()
	p.Cut[island] = true
	officetest.Must(t, p.Offices[officetest.Successor].Whom.Pointers.Tell(ctx))
	p.offered(c, "identity")
}

func TestARecallHoldsOnTheDayOfAListing(t *testing.T) {
	p, c, code := withRecord(t)
	p.offered(c, "identity criminal_record")
	n := p.Offices[district]
	d, err := n.Ledger.ReadTree("test", n.ChainOf(code))
	officetest.Must(t, err,
		n.Results.Recall(t.Context(), p.Officer(district), d.Root.Chain, d.Results()[0].Blob, "sai", "r"))
	p.offered(c, "identity")
}

func TestADeskIsNotListedWhatTheOwnerWas(t *testing.T) {
	p := officetest.NewProvince(t)
	c, n := p.Citizen("anh"), p.Offices[commune]
	p.Accepted(p.Submit(commune, c))
	desk := reuse.ClaimAtDesk(p.Officer(commune), dossier.Applicant{Name: c.Name, Identity: c.Identity})
	for i, claim := range []reuse.Claim{reuse.ClaimOf(c), desk, reuse.ClaimOf(c)} {
		all, err := n.Whom.Holder.List(t.Context(), string(commune), claim)
		if owner := i != 1; err != nil || len(all) != 1 || (all[0].Subject.Account == c.ID) != owner {
			t.Errorf("listing %d: %+v, %v", i, all, err)
		}
	}
}
