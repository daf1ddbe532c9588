package simulator_test

import (
	"crypto/rand"
	"errors"
	"fmt"
	"reflect"
	"strings"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/machinekey"
	"motcua/crypto/translog"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/command"
	"motcua/directory/server"
	"motcua/node/store/peer"
)

// call makes one request of the directory.
func (th *theft) call(op client.Op, voucher string, body any) ([]byte, error) {
	q := client.Request{Op: op, Body: th.encode(body), Fresh: client.Linearizable, Voucher: voucher, Known: th.known}
	rand.Read(q.ID[:])

	var r client.Response
	err := th.exchange("dir-1", client.Protocol, q, &r)
	th.noteCarrier(client.Protocol, err)
	if r.Failure == nil {
		return r.Body, err
	}

	if r.Failure.Code == directory.Exhausted {
		th.t.Errorf("operation %d meets a rate limit, which hides its guard: %v", op, r.Failure)
	}
	return nil, r.Failure
}

// ops tries some operations with one body, once with each voucher.
func (th *theft) ops(body any, names ...string) {
	for _, name := range names {
		for _, voucher := range th.vouchers {
			answer, err := th.call(client.Op(th.declared[name]), voucher, body)
			th.note(name, answer, err)
		}
	}
}

// signIn returns the voucher of somebody who types the password at the stolen node.
func (th *theft) signIn(a directory.Account) (voucher string) {
	time.Sleep(5 * time.Second) // a session must be younger than the account's last change
	s, err := th.machines[string(th.office)].node.Session(th.signSession(a))
	th.fatal(err)

	answer, err := th.call(client.OpVouch, "", client.Claim{
		Account: a.ID, Nonce: s.Nonce, Issued: s.Issued, Password: password, Verifier: a.Verifier,
	})
	th.fatal(err)
	th.fatal(cbor.Unmarshal(answer, &voucher))
	return voucher
}

func byVerifier(a directory.Account) command.By {
	return command.By{Actor: directory.Actor{Account: a.ID}, Proof: a.Verifier}
}

func (th *theft) tryDirectoryReads() {
	v := th.victim
	th.ops(v.ID, "OpMine", "OpVersion")
	th.ops(v.Identity, "OpParams", "OpAllParams")
	th.ops(v.code, "OpLookup")
	th.ops(client.Proof{Code: v.code, Check: directory.TrackCheck(v.code, v.lastFour())}, "OpProve")
	th.ops([]directory.Probe{{Office: victimsOffice}}, "OpFollow")
	th.ops(victimsOffice, "OpRoster")
	th.ops(fields{}, "OpAppointments", "OpOwnTracks")
	th.ops(directory.DepositQuery{}, "OpDeposits")
	th.ops(client.ErasedAfter{}, "OpErased")
	th.ops(client.Months{From: 202611, To: 202612}, "OpFigures")
	th.ops(0, "OpDestructions")

	cached := client.SignIn{Login: v.Login, Verifier: v.Verifier}
	th.ops(client.Entry{SignIn: cached}, "OpEnter")
	th.ops(byVerifier(v.Account), "OpHistory")
	th.ops(client.Claim{Account: v.ID, Issued: time.Now().Unix(), Password: v.Verifier, Verifier: v.Verifier}, "OpVouch")
}

func (th *theft) falseTrack() directory.Track {
	return directory.Track{
		Code: th.victim.code, Root: th.office, Holder: th.office, State: "returned", AsOf: time.Now().UnixMilli(),
	}
}

// tryOfficesReports tells the directory what an office says of itself, and tries to say it of another.
func (th *theft) tryOfficesReports() {
	v := th.victim
	addr := th.machines[string(th.office)].addr
	th.ops(client.Place{Addr: addr, Portal: "http://" + addr}, "OpAnnounce")
	th.ops(client.Showing{Log: translog.Head{Size: 1, Root: v.chain}}, "OpSee")
	th.ops([]directory.OpenCount{}, "OpReportOpen")
	th.ops([]directory.MonthFigures{{Month: 202611}}, "OpReportFigures")
	th.ops([]directory.Sought{}, "OpReportSought")
	th.ops(directory.OfficeContact{Phone: "1022"}, "OpSetContact")
	th.ops(directory.Pointers{Tags: []directory.Tag{{1}}}, "OpPoint")
	th.ops([]directory.Tag{{1}}, "OpUnpoint")
	th.ops(directory.DepositChange{Remove: []directory.Tag{{1}}}, "OpChangeDeposits")
	th.ops([]command.Restriction{{ID: v.ID, Version: v.Version + 1, Erased: true}}, "OpRestrictAgain")

	next, err := machinekey.Generate()
	th.fatal(err)
	rotation, err := directory.SignRotation(th.genesis.Digest(), victimsOffice, th.keys, next)
	th.fatal(err)
	_, err = th.call(client.OpRotate, "", rotation)
	if err != nil && strings.Contains(err.Error(), "asked for by "+string(th.office)) {
		err = errors.New("it is another office's") // this guard calls it invalid
	}
	th.note("OpRotate", nil, err)

	th.ops([]directory.Track{th.falseTrack()}, "OpReport")
	th.ops(th.sign(directory.DestructionLabel, directory.Destruction{
		Office: th.office, At: time.Now().UnixMilli(), Number: v.code,
		Items: []directory.Destroyed{{Chain: v.chain, Code: v.code, Alias: v.alias}},
	}), "OpFileDestruction")

	track, err := th.node(dienKhanh).Portal.Track(th.t.Context(), v.code, v.lastFour())
	th.fatal(err)
	if track.Office.Code != victimsOffice {
		th.t.Errorf("after false reports the dossier is at %s, want %s", track.Office.Code, victimsOffice)
	}
}

// tryOnOfficesWord says that the victim stands at the ward's desk.
func (th *theft) tryOnOfficesWord() {
	v := th.victim
	for _, ground := range []directory.Ground{directory.ForData, directory.ForList, directory.ForPapers} {
		request := command.Declare{Office: th.office, Ground: ground, Person: v.Identity}
		th.ops(request, "OpDeclare")
		th.ops(client.Declared{Request: request}, "OpDeclared")
	}
	th.ops(fields{}, "OpNotices")
	th.ops("1", "OpNoticeSent")
	th.ops("0000-0000-0000-0000", "OpUndo")
	th.as("declared", th.askAsDesk)

	by := directory.Deed{Account: th.officer.ID, Name: th.officer.Name, AtDesk: true}
	m := directory.Mandate{
		Code:  fmt.Sprint("UQ-0000-0000-000", th.column),
		Giver: directory.Party{Account: v.ID, Name: v.Name, Identity: v.Identity},
		Agent: directory.Party{Account: th.puppet.ID, Name: th.puppet.Name, Identity: th.puppet.Identity},
		Power: directory.MaySend, Papers: true, Given: by, Valid: directory.Period{From: firstDay, To: firstDay.AddDays(9)},
	}
	th.ops(m, "OpGiveMandate")

	m.Code = fmt.Sprint("UQ-0000-0000-100", th.column)
	m.Giver.Account = directory.AccountID("mandate:" + m.Code)
	th.as("at the desk", func() { th.ops(m, "OpGiveMandate") })
	th.question("AskSheet", peer.Question{}, nil) // that mandate must not open the account's dossiers
	th.ops(command.ChangeMandate{Code: v.mandate, By: by, End: true}, "OpChangeMandate")
}

// change asks for a change in the name of each account whose verifier the ward has, until one is made.
func (th *theft) change(cmd command.Asked) {
	for _, asker := range []directory.Account{th.victim.Account, th.officer} {
		for _, voucher := range th.vouchers {
			answer, err := th.changeAs(asker, voucher, cmd)
			th.note(reflect.TypeOf(cmd).Elem().Name(), answer, err)
			if err == nil {
				return
			}
		}
	}
}

func (th *theft) changeAs(asker directory.Account, voucher string, cmd command.Asked) ([]byte, error) {
	*cmd.Asker() = byVerifier(asker)
	return th.call(client.OpChangeAccount, voucher, client.AccountChange{Kind: cmd.Kind(), Body: th.encode(cmd)})
}

// tryAccountChanges changes another office's staff, and then the victim's account.
func (th *theft) tryAccountChanges() {
	clerk := th.staff[victimsOffice].ID
	role := directory.Grant{
		Office: victimsOffice, Role: directory.Signatory, Valid: directory.Period{From: firstDay, To: firstDay.AddDays(1)},
	}
	colleague := second.at(victimsOffice)
	colleague.Verifier = th.puppet.Verifier
	th.change(&command.AddColleague{Account: colleague})
	th.change(&command.Appoint{ID: clerk, Act: directory.ActUngranted, Grant: role, Reason: "1"})
	th.change(&command.ChangeFactor{ID: clerk, Recovery: []digest.Digest{th.victim.file}})
	th.change(&command.ChangeGrants{ID: th.officer.ID, Add: []directory.Grant{role}})
	th.change(&command.CloseAccount{ID: clerk, Reason: "1"})
	th.change(&command.Delegate{
		Delegation: directory.Delegation{ID: "1", From: clerk, To: th.officer.ID, Grant: role, Decision: "1"},
	})

	v := th.victim
	twin := directory.Account{
		ID: "twin", Login: "sinh.doi", Kind: v.Kind, Name: v.Name, Identity: v.Identity, Verifier: th.puppet.Verifier,
	}
	th.ops(twin, "OpJoin")

	confirm := &command.ChangeAccess{ID: v.ID, By: byVerifier(v.Account), Confirm: v.Phone}
	th.ops(client.AccountChange{Kind: confirm.Kind(), Body: th.encode(confirm)}, "OpChangeAccount")
	th.change(confirm)
	th.change(&command.EditAccount{ID: v.ID, Profile: command.Profile{Address: new("Thôn khác")}})

	proof := &command.ProveIdentity{ID: v.ID, Way: directory.ByDesk, Identity: v.Identity, Name: v.Name}
	th.change(proof)
	proof.Seen = time.Now().Unix()
	th.as("seen offline", func() { th.change(proof) })
	th.tryTakeover()
	th.tryErasure()
}

// tryTakeover makes the changes that end sessions. Each password that it sets is the old one.
func (th *theft) tryTakeover() {
	v := th.victim
	th.change(&command.EndSessions{ID: v.ID})
	th.renewVisitor()
	th.change(&command.SetPassword{ID: v.ID, Verifier: v.Verifier})

	code := rand.Text()[:16]
	th.change(&command.IssueReset{ID: v.ID, Hash: directory.ResetHash(code), Expires: time.Now().Add(time.Hour).Unix()})
	th.ops(client.Reset{Login: v.Login, Code: code, Verifier: v.Verifier}, "OpReset")
	th.ops(command.Recover{ID: v.ID, Way: directory.ByPhone, Shown: v.Phone, Verifier: v.Verifier}, "OpRecover")
	th.as("by national identity", func() {
		th.ops(command.Recover{ID: v.ID, Way: directory.ByNational, Shown: v.Identity, Verifier: v.Verifier}, "OpRecover")
	})
}

// tryErasure takes another account, because one that was just recovered cannot be erased.
func (th *theft) tryErasure() {
	v := &th.victim
	v.ID += "-2"
	a := directory.Account{ID: v.ID, Login: v.Login + "b", Kind: v.Kind, Name: v.Name, Identity: "057" + v.Identity[3:]}
	askAdmin[directory.Account](th.world, "dir-1", "/account", server.AccountRequest{Account: a, Verifier: v.Verifier})

	th.renewVisitor()
	th.change(&command.EraseAccount{ID: v.ID})
}

// renewVisitor has the visitor sign in again, after a change that has ended the session.
func (th *theft) renewVisitor() {
	if th.column == withVisitor && !th.revoked {
		th.vouchers = []string{th.signIn(th.victim.Account)}
	}
}

// prepareAccounts does what the victims did before the theft: each confirms the telephone, and gives a mandate.
func (th *theft) prepareAccounts() {
	for _, v := range th.victims {
		voucher := th.signIn(v.Account)
		_, err := th.changeAs(v.Account, voucher, &command.ChangeAccess{ID: v.ID, Confirm: v.Phone})
		th.fatal(err)

		_, err = th.call(client.OpGiveMandate, voucher, directory.Mandate{
			Code: v.mandate, Giver: directory.Party{Account: v.ID, Name: v.Name, Identity: v.Identity},
			Agent: directory.Party{Name: agentsName, Identity: agentsNumber},
			Power: directory.MaySend, Given: directory.Deed{Account: v.ID, Name: v.Name},
			Valid: directory.Period{From: firstDay, To: firstDay.AddDays(9)},
		})
		th.fatal(err)
	}
}

// expectOfVoucher checks what a voucher opens of the victim's dossier at another office.
func (th *theft) expectOfVoucher(when, voucher string, want gain) {
	time.Sleep(5 * time.Second) // the news of the account arrive
	clear(th.got)
	th.vouchers = []string{voucher}
	th.question("AskSheet", peer.Question{}, nil)
	th.browse("portal", victimsOffice, "/vi/dossiers/"+th.victim.code, "citizen", th.victim.Account)

	for _, name := range []string{"AskSheet", "portal"} {
		if got := th.got[name][th.column]; got != want {
			th.t.Errorf("%s %s gives %v, want %v", name, when, got, want)
		}
	}
}

// checkVouchersEnd follows what one visitor's vouchers open at the other offices.
func (th *theft) checkVouchersEnd() {
	th.victim = th.victims[gainColumns]
	v := th.victim

	voucher := th.signIn(v.Account)
	th.expectOfVoucher("in a session", voucher, gainData)
	th.topic("session/ended", v.ID)
	th.expectOfVoucher("after signing out", voucher, gainRefused)

	voucher = th.signIn(v.Account)
	th.expectOfVoucher("in the next session", voucher, gainData)
	_, err := th.changeAs(v.Account, voucher, &command.EndSessions{ID: v.ID})
	th.fatal(err)
	th.expectOfVoucher("after signing out everywhere", voucher, gainRefused)
}

// checkRecoveryStaysHere follows the voucher of an account whose password the thief has set.
func (th *theft) checkRecoveryStaysHere() {
	th.victim = th.victims[gainColumns]
	v := th.victim
	recovery := command.Recover{ID: v.ID, Way: directory.ByPhone, Shown: v.Phone, Verifier: v.Verifier}
	_, err := th.call(client.OpRecover, "", recovery)
	th.fatal(err)
	th.expectOfVoucher("with a password that the thief has set", th.signIn(v.Account), gainRefused)
}
