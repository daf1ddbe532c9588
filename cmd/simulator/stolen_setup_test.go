package simulator_test

import (
	"context"
	"encoding/json"
	"errors"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/directory/backuppolicy"
	"motcua/directory/provision"
	"motcua/directory/server"
	"motcua/directory/server/s3"
	"motcua/directory/settings"
	"motcua/node/casework/counter"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/integration/national"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
	"motcua/node/testkit/mock/nationmock"
	"motcua/replication/transport"
)

const (
	mailPassword   = "mat khau may chu thu"
	backupStore    = "s3:main"
	publishedMonth = 202610

	agentsName   = "Phạm Văn Thay"
	agentsNumber = "056090000888"
)

// closedMailServer returns the address of a server that hangs up. Call it outside virtual time.
func closedMailServer(t *testing.T) string {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })

	go func() {
		for c, err := l.Accept(); err == nil; c, err = l.Accept() {
			c.Close()
		}
	}()
	return "smtp://" + l.Addr().String()
}

// setUpServices gives the province what a thief could use: a service that is off refuses everybody.
func (th *theft) setUpServices(mailServer string) {
	mail := settings.Mail{Server: mailServer, From: "motcua@tinh.example", User: "motcua"}
	deposit := provision.Secret{Server: mail.Server, Value: []byte(mailPassword)}
	mail.Secret = askAdmin[string](th.world, "dir-1", "/secret", deposit)
	th.mailSecret = mail.Deposit()
	th.publishAnnex(settings.Annex, settings.Settings{Mail: mail})

	disk := th.t.TempDir()
	th.fatal(s3.Folder(disk).Mark())
	folder := backuppolicy.Store{Name: backupStore, Server: disk}
	th.publishAnnex(backuppolicy.Annex, backuppolicy.Policy{Stores: []backuppolicy.Store{folder}})

	askAdmin[map[string]string](th.world, string(victimsOffice), "/standby/invite", struct{}{})

	// No month ends in this test, so a file is written here.
	th.fatal(th.node(victimsOffice).Store.Update(th.t.Context(), func(t *store.Tx) error {
		return store.Book[[]byte]("published/files").Put(t, string(victimsOffice)+"/2026-10", []byte("figures"))
	}))

	const secret = "0123456789abcdef0123456789abcdef"
	secretFile := filepath.Join(th.t.TempDir(), "secret")
	th.fatal(os.WriteFile(secretFile, []byte(secret), 0o600))
	nation := national.NewClient(national.Settings{
		Mailbox: "on",
		URL:     "http://127.0.0.1" + nationmock.AdapterPath, Secret: secretFile, Unit: "H32",
	})
	mock := nationmock.New(nationmock.Config{Secret: secret, Procedures: tables().Procedures, Now: time.Now})
	nation.HTTP = &http.Client{Transport: inProcess{mock}}
	th.node(centre).Bridge.Connect(nation, time.Minute)
}

// inProcess answers requests without a network.
type inProcess struct{ http.Handler }

func (p inProcess) RoundTrip(r *http.Request) (*http.Response, error) {
	answer := httptest.NewRecorder()
	p.ServeHTTP(answer, r)
	return answer.Result(), nil
}

func (th *theft) publishAnnex(name string, value any) {
	body, err := json.Marshal(value)
	th.fatal(err)
	annexes := []directory.Annex{{Name: name, Body: body}}
	askAdmin[server.Published](th.world, "dir-1", "/publish", server.Publication{Annexes: annexes})
}

func (th *theft) addDossiers(v *victim) {
	v.filed = th.accepted(th.apply(funeral, victimsOffice, victimsOffice))
	v.viaWard = th.accepted(th.apply(funeral, stolenWard, victimsOffice))

	a := th.apply(funeral, victimsOffice, victimsOffice)
	v.decided = th.accepted(a)
	th.process(a, victimsOffice, action.StepDone, action.Requested)
	th.process(a, dienKhanh, action.Received, action.Decided, action.Reported)
	th.checkResult(a, victimsOffice)
	shown, err := th.myDossier(victimsOffice, a.code)
	th.fatal(err)
	v.decided.file = shown.Results[0].Blob

	th.citizens[0].ID = directory.GuestPrefix + v.ID
	v.asGuest = th.accepted(th.apply(funeral, victimsOffice, victimsOffice))

	who := dossier.Applicant{Name: v.Name, Identity: v.Identity, Phone: v.Phone}
	visit := counter.Visit{Procedure: funeral, Applicant: who}
	s, err := th.node(victimsOffice).Reception.Receive(th.t.Context(), th.staff[victimsOffice], visit, "")
	th.fatal(err)
	v.atCounter = filed{code: s.Code, alias: s.Submission.Code, chain: s.Chain}
}

func (th *theft) accepted(a *application) filed {
	th.process(a, victimsOffice, action.Accepted)
	line, err := th.lineOf(a, victimsOffice)
	th.fatal(err)
	files, _, err := th.node(victimsOffice).Ledger.FilesOf(line.Chain)
	th.fatal(err)
	return filed{code: a.code, alias: a.alias, chain: line.Chain, file: files[0].Blob}
}

// addInboxFiling has the centre hold a filing for the victim's office. That office can read it.
func (th *theft) addInboxFiling(v *victim) {
	ctx, home := th.t.Context(), th.node(victimsOffice)
	_, state, err := home.Ledger.ChainHere(v.chain)
	th.fatal(err)

	s := state.Submission
	s.Code = dossier.SubmissionCode([8]byte(v.chain[:]))
	s.Office = string(centre)
	s.InCharge = string(victimsOffice)
	s.Attachments = nil
	signed, err := signed.SignOne(home.Key(), dossier.SubmissionLabel, th.encode(s))
	th.fatal(err)

	row := store.Row{
		Chain: signed.ID(), Kind: store.RowSubmission, Alias: s.Code, Root: s.Office, Holder: s.Office,
		Procedure: s.Procedure, ProcVersion: s.ProcVersion, Applicant: v.Name, Updated: s.At,
		Status: directory.StateSubmitted, Bucket: string(ledger.BucketNew),
	}
	th.fatal(th.node(centre).Store.Update(ctx, func(t *store.Tx) error {
		return errors.Join(t.PutSubmission(signed), t.Rows().Put(row))
	}))

	v.inInbox = s.Code
	_, err = peer.Call[cbor.Raw](ctx, &home.Asker, string(centre), "inbox/read", fields{1: s.Code})
	th.fatal(err)
}

// answerCentre says that nothing has changed. The centre asks that of an office which wants its copies updated.
func (th *theft) answerCentre(_ context.Context, _ transport.Caller, s *transport.Stream) {
	var q peer.Question
	if s.Receive(&q, 1<<20) == nil && q.After == "copy/changes" {
		_ = s.Send(peer.Answer{Version: 1, Body: th.encode(fields{3: store.Position{}, 5: digest.Digest{}})})
	}
}
