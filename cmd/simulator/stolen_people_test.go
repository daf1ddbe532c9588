package simulator_test

import (
	"context"
	"time"

	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/command"
	"motcua/directory/server"
	"motcua/node/account"
	"motcua/node/casework/reuse"
	"motcua/node/store/env"
)

// tryListingPeople asks by one number or id: with nothing else, with a wrong guess, and with name and number.
func (th *theft) tryListingPeople() {
	v := th.victim
	try := func(known *client.Known) {
		th.known = known
		th.ops(v.ID, "OpPerson")
		th.ops(v.Identity, "OpFind", "OpMandates")
		th.ops(v.Phone, "OpFind")
		th.as(th.qualified("for contacts"), func() {
			for _, ground := range []directory.Ground{directory.ForContacts, directory.ForCode} {
				th.ops(command.Declare{Ground: ground, Person: string(v.ID)}, "OpDeclare")
			}
		})
		th.known = nil
		time.Sleep(100 * time.Second) // searches have a slow pace, and so has lost-edition/1
	}

	try(nil)
	try(&client.Known{Name: th.puppet.Name, Identity: th.puppet.Identity, Mandates: []string{"UQ-0000-0000-9999"}})
	th.as("named", func() { try(&client.Known{Name: v.Name, Identity: v.Identity}) })
}

// tryBecomingOfficer tries to get an officer's voucher from what the disk holds.
func (th *theft) tryBecomingOfficer() {
	o := th.officer
	vouchers := th.vouchers
	defer func() { th.vouchers = vouchers }()
	th.vouchers = []string{""}

	th.as("as an officer", func() {
		th.ops(client.Claim{Account: o.ID, Issued: time.Now().Unix(), Password: o.Verifier, Verifier: o.Verifier}, "OpVouch")
		th.ops(client.Reset{Login: o.Login, Code: "0000000000000000", Verifier: o.Verifier}, "OpReset")
		th.ops(command.Recover{ID: o.ID, Way: directory.ByPhone, Shown: "0905009999", Verifier: o.Verifier}, "OpRecover")

		answer, err := th.changeAs(o, "", &command.SetPassword{ID: o.ID, Verifier: o.Verifier})
		th.note("SetPassword", answer, err)
	})
}

// checkOfflineOfficeWantsOfficer asks an office that cannot ask the directory what was declared.
func (th *theft) checkOfflineOfficeWantsOfficer() {
	recovered := th.signIn(th.victim.Account) // holds only at the ward, as an officer's does
	officers := th.signIn(th.officer)
	keys := func(server string) *machinekey.Keys {
		k, err := th.ids[server].Public().Keys()
		th.fatal(err)
		return k
	}
	if _, err := directory.ReadVoucher(officers, keys, time.Now().Add(12*time.Hour)); err == nil {
		th.t.Error("an officer's voucher holds after 12 hours")
	}

	for _, name := range servers {
		th.cut(name)
	}
	for voucher, want := range map[string]gain{"": gainRefused, recovered: gainRefused, officers: gainData} {
		th.takeAnswers()
		th.vouchers = []string{voucher}
		th.askAsDesk()
		if got := th.got["personal/dossier"][th.column]; got != want {
			th.t.Errorf("without the directory a desk gets %v, want %v", got, want)
		}
	}
	for _, name := range servers {
		th.heal(name)
	}
	time.Sleep(2 * time.Minute)
}

// checkWorkGoesOn has honest offices do what the thief could not.
func (th *theft) checkWorkGoesOn() {
	ctx := th.t.Context()
	v := th.victims[gainColumns+1]
	o := th.node(centre)

	stranger := directory.Account{
		ID: "agent", Login: "nguoi.thay", Kind: directory.Citizen, Name: agentsName, Identity: agentsNumber,
	}
	request := server.AccountRequest{Account: stranger, Verifier: v.Verifier}
	stranger = askAdmin[directory.Account](th.world, "dir-1", "/account", request)
	time.Sleep(time.Second)
	agent := env.Citizen{Account: stranger, SignedInAt: centre}
	expectName := func(ctx context.Context, want string) {
		a, err := o.Accounts.Account(ctx, agent.ID)
		th.fatal(err)
		if a.Name != want {
			th.t.Errorf("the copy has the name %q, want %q", a.Name, want)
		}
	}
	expectName(ctx, "")
	expectName(client.WithKnown(ctx, client.Known{Identity: agentsNumber}), agentsName)
	expectName(ctx, agentsName)

	// After a passkey, the voucher completes such a copy.
	elsewhere := &th.node(dienKhanh).Accounts
	nameless, err := elsewhere.Account(ctx, agent.ID)
	th.fatal(err)
	if a := account.NewSessions(elsewhere).Visitor(th.signedIn(agent), nameless); a.Identity != agentsNumber {
		th.t.Errorf("a visitor has the number %q, want %s", a.Identity, agentsNumber)
	}

	// The dossier's office learns of agent and mandate by the proof that it is shown.
	signedIn := th.signedIn(agent)
	th.fatal(o.Whom.Mandates.TakeUp(signedIn, stranger, v.mandate))
	time.Sleep(time.Second)
	_, err = o.Portal.MyDossier(signedIn, o.Whom.Access.Dossier(signedIn, agent, v.code), v.code)
	th.fatal(err)

	officer := th.officers[centre]
	expectProved := func(want bool) {
		a, err := o.Proofs.Current(ctx, agent.ID)
		th.fatal(err)
		if a.Proved() != want {
			th.t.Errorf("the number is proved: %v, want %v", a.Proved(), want)
		}
	}
	th.fatal(o.Proofs.SawCard(ctx, officer, stranger))
	expectProved(false)
	atDesk := o.Accounts.WithPassword(ctx, officer.ID, password)
	expectProved(true)

	claim := reuse.Claim{By: directory.Party{Account: officer.ID, Name: officer.Name}, Identity: v.Identity, Name: v.Name}
	if found := o.Whom.Finder.Find(atDesk, claim); len(found.Dossiers) == 0 {
		th.t.Error("an officer finds no documents at another office")
	}
	if found := o.Whom.Finder.Find(ctx, claim); len(found.Dossiers) > 0 || !found.Partial {
		th.t.Errorf("without a voucher the desk finds %d dossiers, partial: %v", len(found.Dossiers), found.Partial)
	}
}
