//go:build e2e

package simulator_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/command"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	node "motcua/node/server"
)

// TestReform: a commune merges into another, and their district is no more: an office of the province does its part.
// Dossiers are under way in every stage, one of them accepted by nobody, another at its end; the two closed offices
// hand them over, one of them through a power cut, and each reaches its result.
func TestReform(t *testing.T) {
	inProvince(t, func(w *world) {
		old := w.apply(funeral, locTho, suoiHiep)
		w.process(old, suoiHiep, action.Accepted, action.StepDone, action.Requested)
		w.process(old, dienKhanh, action.Received, action.Decided, action.Reported)
		w.process(old, suoiHiep, action.Returned)

		asked := w.apply(funeral, locTho, suoiHiep)
		w.process(asked, suoiHiep, action.Accepted, action.StepDone, action.Requested)

		inHand := w.apply(funeral, dienAn, dienAn)
		w.process(inHand, dienAn, action.Accepted, action.StepDone, action.Requested)
		w.process(inHand, dienKhanh, action.Received)

		begun := w.apply(funeral, suoiHiep, suoiHiep)
		w.process(begun, suoiHiep, action.Accepted)
		w.awaitOutbox(suoiHiep, 0)

		handedIn := w.apply(funeral, locTho, suoiHiep)
		w.awaitOutbox(locTho, 0)

		w.reform()
		w.night(24 * time.Hour)
		w.handsOver(suoiHiep, dienAn)
		w.handsOver(dienKhanh, centre)
		w.powerCut(string(dienKhanh))
		w.start(w.machines[string(dienKhanh)])

		w.process(inHand, centre, action.Decided, action.Reported)
		w.process(inHand, dienAn, action.Returned)

		w.process(asked, centre, action.Decided, action.Reported)
		w.process(asked, dienAn, action.Returned)
		w.awaitStatus(asked, locTho, dossier.StatusReturned, true)
		w.checkResult(asked, nhaTrang)

		w.process(begun, dienAn, action.StepDone, action.Requested)
		w.process(begun, centre, action.Received, action.Decided, action.Reported)
		w.process(begun, dienAn, action.Returned)
		w.awaitStatus(begun, suoiHiep, dossier.StatusReturned, true)
		w.checkResult(begun, suoiHiep)

		w.awaitStatus(handedIn, locTho, dossier.StatusSubmitted, true)
		w.process(handedIn, dienAn, action.Accepted, action.StepDone, action.Requested)
		w.process(handedIn, centre, action.Received, action.Decided, action.Reported)
		w.process(handedIn, dienAn, action.Returned)
		w.awaitStatus(handedIn, locTho, dossier.StatusReturned, true)
		w.checkResult(handedIn, nhaTrang)

		w.awaitStatus(old, dienAn, dossier.StatusReturned, true)
		w.checkResult(old, dienAn)
		w.checkResult(old, locTho)

		w.fatal(w.rest(time.Hour))
		w.handedOver(suoiHiep, 3, 1)
		w.handedOver(dienKhanh, 2, 1)
		w.lawsHold()
	})
}

// reform publishes the decision, as of tomorrow, and waits until every office knows it.
func (w *world) reform() {
	w.t.Helper()
	change := command.ChangeOffices{
		On: directory.DateOf(time.Now()).AddDays(1), Decision: "NQ 1667/NQ-UBTVQH15", Offices: []command.OfficeChange{
			{Kind: directory.ActMove, Office: dienAn, Parent: "H32"},
			{Kind: directory.ActClose, Office: suoiHiep, Others: []directory.OfficeCode{dienAn}},
			{Kind: directory.ActClose, Office: dienKhanh, Others: []directory.OfficeCode{centre}},
		},
	}
	askAdmin[admin.OfficeAnswer](w, "dir-1", "/offices", admin.OfficeRequest{ChangeOffices: change, Anyway: true})
	w.fatal(eventually(time.Hour, "the reform is known", func() error {
		for _, code := range w.running() {
			if o, _ := w.machines[string(code)].node.Replica().Office(suoiHiep); o.Valid.To == "" {
				return fmt.Errorf("not at %s", code)
			}
		}
		return nil
	}))
}

// handsOver orders it by the tool of the office's machine.
func (w *world) handsOver(from, to directory.OfficeCode) {
	w.t.Helper()
	askAdmin[node.HandOver](w, string(from), "/hand-over", map[string]directory.OfficeCode{"To": to})
}

// handedOver checks that so many unfinished and ended chains were taken over, and nothing is left.
func (w *world) handedOver(from directory.OfficeCode, n, ended int) {
	w.t.Helper()
	b, err := w.ask(string(from), http.MethodGet, "/hand-over", nil)
	w.fatal(err)
	var h node.HandOver
	w.fatal(json.Unmarshal(b, &h))
	if !h.Done() || h.Taken != n || h.EndedTaken != ended || h.Submissions != 0 {
		w.t.Errorf("%s has handed over %+v, want %d and %d", from, h, n, ended)
	}
}
