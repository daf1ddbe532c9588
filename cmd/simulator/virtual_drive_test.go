//go:build e2e

package simulator_test

import (
	"slices"
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/server"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/replication/bundle"
)

// untilRelayed is longer than senders try an offline office before they turn to a relay, and than gossip takes to
// notice the outage.
const untilRelayed = 10 * time.Minute

// driveFromDirectory has every server write its bundle for an office.
func (w *world) driveFromDirectory(to directory.OfficeCode) (drive [][]byte) {
	for _, name := range servers {
		drive = append(drive, w.writeBundle(directory.OfficeCode(name), to))
	}
	return drive
}

// readDrive has a machine read bundles, and sums up what it has taken.
func (w *world) readDrive(at string, drive ...[]byte) (sum bundle.Summary) {
	w.t.Helper()
	for _, b := range drive {
		r := askAdmin[bundle.Summary](w, at, "/bundle", b)
		if !r.Complete || r.Faults != nil {
			w.t.Fatalf("%s reads %+v, want it whole and without faults", at, r)
		}
		sum.Parcels += r.Parcels
		sum.Receipts += r.Receipts
		sum.Roster = sum.Roster || r.Roster
	}
	return sum
}

// TestADriveServesAnOfflineOffice: two communes ask an offline district. One drive from the directory brings both
// requests, and another takes the answers back to a connected machine.
func TestADriveServesAnOfflineOffice(t *testing.T) {
	for _, connected := range []string{"dir-2", string(locTho)} {
		t.Run("back at "+connected, func(t *testing.T) {
			inProvince(t, func(w *world) { w.serveByDrive(connected) })
		})
	}
}

func (w *world) serveByDrive(connected string) {
	w.cut(string(dienKhanh))
	asked := map[directory.OfficeCode]*application{}
	for _, commune := range []directory.OfficeCode{dienAn, suoiHiep} {
		asked[commune] = w.apply(funeral, commune, commune)
		w.process(asked[commune], commune, action.Accepted, action.StepDone, action.Requested)
	}
	time.Sleep(untilRelayed)
	w.checkOnlyOffline(dienKhanh)

	there := w.driveFromDirectory(dienKhanh)
	if got := w.readDrive(string(dienKhanh), there...); got.Parcels != 2 {
		w.t.Fatalf("transfers taken = %d, want 2", got.Parcels)
	}
	if got := w.readDrive(string(dienKhanh), there...); got.Parcels != 0 {
		w.t.Fatalf("transfers taken again = %d, want 0", got.Parcels)
	}
	for _, a := range asked {
		w.process(a, dienKhanh, action.Received, action.Decided, action.Reported)
	}

	back := [][]byte{w.writeBundle(dienKhanh, dienAn), w.writeBundle(dienKhanh, suoiHiep)}
	if got := w.readDrive(connected, back...); got.Parcels < 2 || got.Receipts != 2 {
		w.t.Fatalf("sent on: %d transfers and %d receipts, want both reports and both receipts", got.Parcels, got.Receipts)
	}
	for commune, a := range asked {
		w.process(a, commune, action.Returned)
	}
	if got := w.readDrive(connected, back...); got.Parcels != 0 {
		w.t.Fatalf("transfers sent on again = %d, want 0", got.Parcels)
	}

	w.readDrive(string(dienKhanh), w.writeBundle(directory.OfficeCode(connected), dienKhanh))
	w.awaitOutbox(dienKhanh, 0)

	w.heal(string(dienKhanh))
	for _, a := range asked {
		w.awaitStatus(a, centre, dossier.StatusReturned, true)
	}
	w.lawsHold()
}

// checkOnlyOffline checks that the outage explains each job of an office that fails.
func (w *world) checkOnlyOffline(code directory.OfficeCode) {
	w.t.Helper()
	s, err := w.machines[string(code)].node.Status()
	w.fatal(err)
	if s.Directory || len(s.Connected) > 0 {
		w.t.Errorf("directory = %v, connected to %v; want neither", s.Directory, s.Connected)
	}
	waits := false
	for _, j := range s.Jobs {
		waits = waits || j.Offline
		isAboutKey := j.Name == "backup/stream" // this province has no key for backups
		if j.Failures > 0 && !j.Offline && !isAboutKey {
			w.t.Errorf("job %s counts as failed: %s", j.Name, j.Error)
		}
	}
	if !waits {
		w.t.Error("no job waits for the connection")
	}
}

// TestADriveDisablesAnAccountForGood: the office learns of it offline, and an older drive does not undo it.
func TestADriveDisablesAnAccountForGood(t *testing.T) {
	inProvince(t, func(w *world) {
		officer := w.staff[dienAn]
		isDisabled := func() bool {
			staff, err := w.node(dienAn).Rights.EveryStaff()
			w.fatal(err)
			return staff[slices.IndexFunc(staff, func(a directory.Account) bool { return a.ID == officer.ID })].Disabled
		}
		w.node(dienAn).Accounts.RefreshStaff(w.t.Context())
		w.cut(string(dienAn))
		older := w.driveFromDirectory(dienAn)
		askAdmin[directory.Account](w, "dir-1", "/account/close",
			server.CloseRequest{Who: officer.Login, Reason: "thôi việc"})
		time.Sleep(time.Minute)
		newer := w.driveFromDirectory(dienAn)

		if w.readDrive(string(dienAn), older...).Roster || isDisabled() {
			w.t.Fatal("the older drive has changed an account")
		}
		if !w.readDrive(string(dienAn), newer...).Roster || !isDisabled() {
			w.t.Fatal("the newer drive has not disabled the account")
		}
		if w.readDrive(string(dienAn), slices.Concat(newer, older)...).Roster || !isDisabled() {
			w.t.Fatal("a repeated or older drive has changed an account")
		}
	})
}
