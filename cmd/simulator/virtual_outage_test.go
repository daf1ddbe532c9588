//go:build e2e

package simulator_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/cmd/internal/demo/invariants"
	"motcua/directory"
	"motcua/directory/server"
	"motcua/node/account"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
)

// TestDirectoryOutage: all directory servers are without power for days. Offices go on accepting, forwarding, deciding
// and returning between each other; who asks elsewhere is told as of when an answer is, or that there is none; when
// the servers are back, they learn what has happened.
func TestDirectoryOutage(t *testing.T) {
	inProvince(t, func(w *world) {
		before := w.apply(funeral, locTho, dienAn)
		w.process(before, dienAn, action.Accepted)
		w.awaitTrack(before, dossier.StatusAccepted)

		for _, name := range servers {
			w.powerCut(name)
		}
		w.night(20 * time.Hour)
		w.process(before, dienAn, action.StepDone, action.Requested)
		w.process(before, dienKhanh, action.Received, action.Decided, action.Reported)
		// The portal asks the office in charge, not the directory. The original is still on its way.
		w.awaitStatus(before, locTho, dossier.StatusDecided, true)

		w.cut(string(dienAn))
		w.process(before, dienAn, action.Returned)
		w.checkLastKnown(before, locTho)

		w.heal(string(dienAn))
		w.checkOutOfReach(before, centre)

		during := w.apply(worship, vinhLuong, dienAn)
		w.process(during, dienAn, action.Accepted, action.StepDone, action.Requested)
		w.process(during, dienKhanh, action.Received, action.StepDone, action.Reported)

		w.night(60 * time.Hour)
		w.process(during, dienAn, action.Requested)
		w.process(during, labour, action.Received, action.StepDone, action.Decided, action.Reported)
		w.process(during, dienAn, action.Returned)
		w.awaitOutbox(dienAn, 0)

		w.night(30 * time.Hour)
		for _, name := range servers {
			w.start(w.machines[name])
		}
		w.awaitTrack(before, dossier.StatusReturned)
		w.awaitStatus(before, centre, dossier.StatusReturned, true)
		w.awaitTrack(during, dossier.StatusReturned)
		w.awaitStatus(during, centre, dossier.StatusReturned, true)
		w.lawsHold()
	})
}

// night switches off every machine that is on, and on again later.
func (w *world) night(d time.Duration) {
	var slept []*machine
	for _, m := range w.machines {
		if m.on() {
			w.off(m)
			slept = append(slept, m)
		}
	}
	time.Sleep(d)
	for _, m := range slept {
		w.start(m)
	}
}

// awaitTrack waits until every directory server tells this status.
func (w *world) awaitTrack(a *application, want dossier.Status) {
	w.t.Helper()
	w.fatal(eventually(patientFor, fmt.Sprintf("the directory says %q", want), func() error {
		for _, name := range servers {
			b, err := w.ask(name, http.MethodGet, "/lookup?code="+a.alias, nil)
			var tr directory.Track
			if err == nil {
				err = json.Unmarshal(b, &tr)
			}
			if err != nil || dossier.Status(tr.State) != want || tr.Code != a.code {
				return fmt.Errorf("%s: %+v: %w", name, tr, err)
			}
		}
		return nil
	}))
}

// checkLastKnown checks that a portal, which cannot ask, shows what it was told last and says as of when.
func (w *world) checkLastKnown(a *application, portal directory.OfficeCode) {
	w.t.Helper()
	v, err := w.myDossier(portal, a.alias)
	w.fatal(err)

	if v.Status == dossier.StatusReturned || v.Code != a.code {
		w.t.Fatalf("%s shows %q of %s, want an earlier status of %s", portal, v.Status, v.Code, a.code)
	}
	if v.Fresh || !v.AsOf.Before(time.Now().Add(-time.Second)) {
		w.t.Fatalf("%s shows it as of %v, fresh: %v, want an earlier time", portal, v.AsOf, v.Fresh)
	}
}

// checkOutOfReach checks that an office which has nothing of the dossier says that it cannot look up a submission
// code. A dossier code names the office that answers.
func (w *world) checkOutOfReach(a *application, portal directory.OfficeCode) {
	w.t.Helper()
	v, err := w.node(portal).Portal.Track(w.t.Context(), a.alias, "1230")
	if directory.CodeOf(err) != directory.NoLeader {
		w.t.Fatalf("%s says %+v, %v by the submission code", portal, v, err)
	}

	v, err = w.node(portal).Portal.Track(w.t.Context(), a.code, "1230")
	w.fatal(err)
	if !v.Fresh || v.Code != a.code {
		w.t.Fatalf("%s says %+v by the dossier code", portal, v)
	}
}

// TestRevokedNode: a commune's machine is stolen. What has come from it before counts; what comes afterwards is not
// taken, whatever date it bears and however it comes; nobody talks to it. The commune's new machine works.
func TestRevokedNode(t *testing.T) {
	inProvince(t, func(w *world) {
		early := w.apply(funeral, centre, suoiHiep)
		w.process(early, suoiHiep, action.Accepted, action.StepDone)

		late := w.apply(funeral, centre, suoiHiep)
		w.process(late, suoiHiep, action.Accepted, action.StepDone)
		w.awaitOutbox(suoiHiep, 0)
		w.cut(string(suoiHiep))
		w.process(early, suoiHiep, action.Requested)
		time.Sleep(2 * time.Second)

		n := askAdmin[server.NodeStatus](w, "dir-2", "/revoke", server.RevokeRequest{Office: suoiHiep, Reason: "stolen"})
		if n.Revoked == nil {
			w.t.Fatal("revoked, but not so marked")
		}
		time.Sleep(5 * time.Second)
		w.heal(string(suoiHiep))
		w.process(late, suoiHiep, action.Requested)
		time.Sleep(time.Minute)
		w.awaitOutbox(suoiHiep, 2)
		w.checkNotListed(late, dienKhanh)
		w.checkNotListed(early, dienKhanh)

		w.shunned(suoiHiep)
		bundle := w.writeBundle(suoiHiep, dienKhanh)
		w.readBundle(bundle, dienKhanh, 0, "no longer trusted", "no longer trusted")
		w.checkNotListed(early, dienKhanh)
		w.checkNotListed(late, dienKhanh)

		w.newMachine(suoiHiep)

		a := w.apply(worship, suoiHiep, suoiHiep)
		w.process(a, suoiHiep, action.Accepted, action.StepDone, action.Requested)
		w.process(a, dienKhanh, action.Received, action.StepDone, action.Reported)
		w.process(a, suoiHiep, action.Requested)
		w.process(a, labour, action.Received, action.StepDone, action.Decided, action.Reported)
		w.process(a, suoiHiep, action.Returned)
		w.awaitStatus(a, centre, dossier.StatusReturned, true)
		w.checkResult(a, centre)

		if err := invariants.Checks()["all signatures verify"](w.census()); err != nil {
			w.t.Error(err)
		}
	})
}

// shunned waits until no machine has a connection to an office. The office itself may take a minute to find out, if it
// was cut off when the others hung up.
func (w *world) shunned(code directory.OfficeCode) {
	w.t.Helper()
	w.fatal(eventually(2*time.Minute, string(code)+" is shunned", func() error {
		for _, other := range w.running() {
			if err := w.keepsAway(other, code); err != nil {
				return err
			}
		}
		for _, name := range servers {
			s, err := w.machines[name].server.Status()
			if err != nil {
				return err
			}
			i := slices.IndexFunc(s.Nodes, func(n server.NodeStatus) bool { return n.Office == code })
			if n := s.Nodes[i]; n.Connected || n.Revoked == nil {
				return fmt.Errorf("at %s: %+v", name, n)
			}
		}
		return nil
	}))
}

func (w *world) keepsAway(other, code directory.OfficeCode) error {
	s, err := w.machines[string(other)].node.Status()
	if err != nil {
		return err
	}
	if other != code && slices.Contains(s.Connected, string(code)) || other == code && len(s.Connected) > 0 {
		return fmt.Errorf("%s is connected to %v", other, s.Connected)
	}
	return nil
}

// newMachine gives an office another machine a day later, enrolled anew, in place of the one it lost.
func (w *world) newMachine(code directory.OfficeCode) {
	w.t.Helper()
	m := w.machines[string(code)]
	w.cut(m.name)
	w.off(m)
	w.heal(m.name)
	w.night(24 * time.Hour)
	for _, name := range servers {
		w.ready(name)
	}
	m.dir = filepath.Join(w.t.TempDir(), "node")
	w.enrol(code)
	w.start(m)
	key := w.machines[string(centre)].node.Replica
	w.fatal(eventually(time.Minute, "the new machine is known", func() error {
		n, ok := key().Node(code)
		if !ok || n.Revoked != 0 {
			return fmt.Errorf("%s is still the old machine", code)
		}
		return nil
	}))
}

// TestOneAccount: a citizen registers at one office and signs in at another with the same password.
func TestOneAccount(t *testing.T) {
	inProvince(t, func(w *world) {
		ctx := w.t.Context()
		r := account.Registration{
			Kind: directory.Citizen, Login: "Lan.Nguyen", Password: "một mật khẩu dài", Name: "Nguyễn Thị Lan",
			Identity: "056190000999", Phone: "0905999888",
		}
		made, provisional, err := w.node(vinhLuong).Accounts.Register(ctx, r)
		if err != nil || provisional {
			w.t.Fatalf("register: provisional %v, %v", provisional, err)
		}
		var got directory.Account
		// its directory server may be a moment behind
		w.fatal(eventually(10*time.Second, "sign in at another office", func() error {
			got, err = w.node(labour).Accounts.Authenticate(ctx, "lan.nguyen", r.Password, false)
			return err
		}))
		if got.ID != made.ID {
			w.t.Errorf("signed in as %s, want %s", got.ID, made.ID)
		}
		if _, err := w.node(centre).Accounts.Authenticate(ctx, "lan.nguyen", strings.ToUpper(r.Password),
			false); directory.CodeOf(err) != directory.Denied {
			w.t.Errorf("a wrong password: %v", err)
		}
		token, err := w.machines[string(labour)].node.Issue(got)
		w.fatal(err)
		if s, err := w.machines[string(dienAn)].node.Session(token); err != nil || s.Account != made.ID {
			w.t.Errorf("the session at a third office: %+v, %v", s, err)
		}
		w.cut(string(labour))
		if got, err := w.node(labour).Accounts.Authenticate(ctx, "lan.nguyen", r.Password, false); err != nil ||
			got.ID != made.ID {
			w.t.Errorf("sign in again with the line cut: %v", err)
		}
	})
}
