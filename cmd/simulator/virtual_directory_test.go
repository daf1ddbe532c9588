//go:build e2e

package simulator_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/directorytest"
	"motcua/directory/server"
	"motcua/node/account"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	node "motcua/node/server"
)

// TestTheProvinceGoesOnAfterItsDirectoryWasLost takes each way back. Then the directory has the key for backups, grows
// again, an office joins with another machine, one comes back from its guardian, and a dossier of each crosses.
func TestTheProvinceGoesOnAfterItsDirectoryWasLost(t *testing.T) {
	for name, bringBack := range map[string]func(w *world, backup []byte){
		"recovered": func(w *world, _ []byte) { w.recoverDirectory() },
		"restored":  (*world).restoreDirectory,
	} {
		t.Run(name, func(t *testing.T) {
			inProvince(t, func(w *world) {
				backup, err := w.ask("dir-3", http.MethodGet, "/backup", nil) // before there is a key for backups
				w.fatal(err)
				shares := w.ceremony()

				before := w.apply(funeral, dienAn, dienAn)
				w.process(before, dienAn, action.Accepted)
				w.touch(dienAn)
				w.streamed(dienAn)
				for _, name := range servers {
					w.powerCut(name)
				}
				bringBack(w, backup)
				w.findsKeyForBackups("dir-1")
				w.joinServer("dir-2", 8)
				w.joinServer("dir-3", 9)
				w.findsKeyForBackups("dir-3")

				w.replaceMachine(suoiHiep)
				w.burn(dienAn)
				w.restore(dienAn, shares)

				after := w.apply(funeral, locTho, suoiHiep)
				w.process(after, suoiHiep, action.Accepted)
				for office, a := range map[directory.OfficeCode]*application{dienAn: before, suoiHiep: after} {
					w.process(a, office, action.StepDone, action.Requested)
					w.process(a, dienKhanh, action.Received, action.Decided, action.Reported)
					w.process(a, office, action.Returned)
					w.awaitStatus(a, centre, dossier.StatusReturned, true)
					w.checkResult(a, centre)
				}
				w.lawsHold()
				w.nobodyInClear()
			})
		})
	}
}

func TestEndedAccessStaysEndedAfterARestore(t *testing.T) {
	inProvince(t, func(w *world) {
		ctx := w.t.Context()
		r := account.Registration{Kind: directory.Citizen, Login: "lan", Password: "một mật khẩu dài", Name: "Lan"}
		lan, _, err := w.node(dienAn).Accounts.Register(ctx, r)
		w.fatal(err)
		signsIn := func(at directory.OfficeCode) bool {
			_, err := w.node(at).Accounts.Authenticate(ctx, r.Login, r.Password, false)
			return err == nil
		}
		time.Sleep(10 * time.Second)
		if !signsIn(centre) {
			w.t.Fatal("the open account does not sign in")
		}
		backup, err := w.ask("dir-3", http.MethodGet, "/backup", nil)
		w.fatal(err)
		w.cut(string(centre)) // it does not hear of the closing
		w.fatal(w.node(dienAn).Accounts.CloseOwn(ctx, lan, r.Password))
		clerk := w.staff[dienAn]
		_, err = w.ask("dir-1", http.MethodPost, "/account/close", server.CloseRequest{Who: clerk.Login, Reason: "left"})
		w.fatal(err)
		time.Sleep(10 * time.Second)
		for _, name := range servers {
			w.powerCut(name)
		}
		w.heal(string(centre))
		w.restoreDirectory(backup)

		accounts := &w.node(dienAn).Accounts
		w.fatal(eventually(5*time.Minute, "the disabling from the restored directory", func() error {
			accounts.RefreshStaff(ctx)
			held, err := accounts.Account(ctx, clerk.ID)
			w.fatal(err)
			if !held.Disabled {
				w.t.Fatal("the clerk is enabled again")
			}
			if signsIn(dienAn) {
				w.t.Fatal("the closed account signs in where it was closed")
			}
			if held.Version < command.VersionsAnEpoch {
				return fmt.Errorf("the copy has version %d", held.Version)
			}
			return nil
		}))
		w.fatal(eventually(5*time.Minute, "the list of erased accounts", func() error {
			return w.node(centre).Accounts.ForgetErased(ctx)
		}))
		held, err := w.node(centre).Accounts.Account(ctx, lan.ID)
		w.fatal(err)
		if !held.Erased() {
			w.t.Error("another office keeps the closed account")
		}
		if signsIn(centre) {
			w.t.Error("the closed account signs in at another office")
		}
	})
}

func (w *world) recoverDirectory() {
	m := w.machines["dir-1"]
	w.fatal(server.Recover(w.recoveryOf(m)))
	w.start(m)
	w.ready("dir-1")
}

// replaceMachine enrols another machine for an office whose node runs.
func (w *world) replaceMachine(code directory.OfficeCode) {
	if _, err := w.ask("dir-1", http.MethodPost, "/token", server.TokenRequest{Office: code}); err == nil {
		w.t.Error("a token replaces a machine that runs, and nobody has asked for that")
	}
	w.enrolAgain(code)
}

// enrolAgain gives an office an empty machine in place of its own.
func (w *world) enrolAgain(code directory.OfficeCode) {
	answer := askAdmin[server.TokenAnswer](w, "dir-1", "/token", server.TokenRequest{Office: code, Replace: true})
	token, err := directory.ParseToken(answer.Token)
	w.fatal(err)
	w.burn(code)
	m := w.machines[string(code)]
	e := node.Enrolment{Dir: m.dir, Conn: w.net.Listen(m.addr), Token: token, Addr: m.addr, Portal: "http://" + m.addr}
	w.fatal(node.Enrol(w.t.Context(), e))
	w.start(m)
}

func (w *world) findsKeyForBackups(name string) {
	w.t.Helper()
	w.fatal(eventually(2*time.Minute, "the key for backups at "+name, func() error {
		var g server.Guarding
		b, err := w.ask(name, http.MethodGet, "/guardian", nil)
		w.fatal(err)
		w.fatal(json.Unmarshal(b, &g))
		if g.Key != 1 {
			return fmt.Errorf("it has number %d", g.Key)
		}
		return nil
	}))
}

// nobodyInClear looks for a citizen in every byte of the servers' folders.
func (w *world) nobodyInClear() {
	a := w.citizens[0]
	for _, name := range servers {
		if found := directorytest.InClear(w.t, w.machines[name].dir, a.Login, a.Name, a.Identity); len(found) > 0 {
			w.t.Errorf("an account is in clear in %v", found)
		}
	}
}
