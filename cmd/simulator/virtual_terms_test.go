//go:build e2e

package simulator_test

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue/tariff"
	"motcua/directory/server"
	"motcua/node/dossier/action"
)

// raiseFee publishes a rate for the first fee of the funeral's procedure, from today.
func (w *world) raiseFee(amount uint64) {
	rate := tariff.Rate{Scope: tariff.Scope{Procedures: []string{funeral}, Basis: "Nghị quyết 1/2026"}, Amount: amount}
	body, err := json.Marshal(tariff.Book{Rates: []tariff.Rate{rate}})
	w.fatal(err)

	table := directory.Annex{Name: tariff.Annex, From: today(), Body: body}
	askAdmin[server.Published](w, "dir-1", "/publish", server.Publication{Annexes: []directory.Annex{table}})
	time.Sleep(time.Minute)
}

// giveFee publishes a version of the funeral's procedure that costs money, and returns it.
func (w *world) giveFee(amount uint64) directory.Procedure {
	p := w.current(dienKhanh, funeral)
	p.Version, p.Valid.From = w.nextVersion(p.Version), today()
	p.Fees = []directory.Fee{{Name: directory.Text{VI: "Lệ phí"}, Amount: amount}}
	askAdmin[server.Published](w, "dir-1", "/publish", server.Publication{Procedures: []directory.Procedure{p}})
	time.Sleep(time.Minute)
	return p
}

func (w *world) accepted(at directory.OfficeCode) finished {
	d := finished{application: w.apply(funeral, at, at)}
	w.process(d.application, at, action.Accepted)
	line, err := w.lineOf(d.application, at)
	w.fatal(err)
	d.chain = line.Chain
	return d
}

// hasTerms checks the fee of a dossier's version at an office, and what the tariffs make of it.
func (w *world) hasTerms(d finished, at directory.OfficeCode, published, charged uint64) {
	w.t.Helper()
	h, err := w.node(at).Ledger.Load("open", d.chain)
	w.fatal(err)
	if fees := h.Plan.Procedure.Fees; len(fees) != 1 || fees[0].Amount != published {
		w.t.Fatalf("fees at %s = %+v, want one of %d", at, fees, published)
	}
	if got := h.Plan.Propose(h.Root).Lines[0].Full; got != charged {
		w.t.Errorf("fee to charge at %s = %d, want %d", at, got, charged)
	}
}

func TestADossierKeepsItsTermsWhenTheDirectoryGoesBack(t *testing.T) {
	inTwoOffices(t, func(w *world) {
		shares := w.ceremony()
		backup := w.backUpDirectory()
		lost := w.giveFee(16_000)
		w.raiseFee(18_000)
		d := w.accepted(suoiHiep)

		w.loseDirectory(backup)
		w.hasTerms(d, suoiHiep, 16_000, 18_000)

		lost.Limit.Amount++
		_, err := w.ask("dir-1", http.MethodPost, "/publish", server.Publication{Procedures: []directory.Procedure{lost}})
		if err == nil || !strings.Contains(err.Error(), "before the directory was restored") {
			t.Errorf("giving the lost number again: %v, want a refusal", err)
		}
		w.giveFee(30_000)

		w.touch(suoiHiep)
		w.streamed(suoiHiep)
		w.burn(suoiHiep)
		w.restore(suoiHiep, shares)
		w.hasTerms(d, suoiHiep, 16_000, 18_000)

		// The district has had no dossier of that version, and the successor no node.
		w.process(d.application, suoiHiep, action.StepDone, action.Requested)
		w.process(d.application, dienKhanh, action.Received, action.Decided, action.Reported)
		w.enrolLate(dienAn)
		w.reform()
		w.night(24 * time.Hour)
		w.handsOver(suoiHiep, dienAn)
		w.fatal(eventually(patientFor, "the hand-over", func() error {
			_, err := w.lineOf(d.application, dienAn)
			return err
		}))
		w.hasTerms(d, dienAn, 16_000, 16_000) // a lost table of fees stays with its office, as the manual says
	})
}

// matters returns the words of an office's open matters, as its self-audit has them.
func (w *world) matters(at directory.OfficeCode) (all []string) {
	report, err := w.node(at).SelfAudit().Changes(w.t.Context())
	w.fatal(err)
	for _, check := range report.Checks {
		for _, m := range check.Matters {
			all = append(all, m.Records[0]+" "+m.What.EN)
		}
	}
	return all
}

func TestTheHeadSeesWhatWasReceivedOfflineUnderEndedTerms(t *testing.T) {
	withdraw := func(w *world) {
		ended := directory.Withdrawal{Code: funeral, Version: 2, From: today(), Decision: "1/QĐ-UBND"}
		terms := directory.Terms{Author: "editor", Decision: ended.Decision}
		askAdmin[server.Published](w, "dir-1", "/withdraw",
			server.WithdrawRequest{Withdrawals: []directory.Withdrawal{ended}, Terms: terms})
	}

	for want, change := range map[string]func(*world){
		"from 16,000 ₫ to 20,000 ₫": func(w *world) { w.raiseFee(20_000) },
		"another version":           func(w *world) { w.giveFee(16_000) },
		"not in force":              withdraw,
		"":                          func(w *world) { w.raiseFee(16_000) },
	} {
		t.Run(want, func(t *testing.T) {
			inTwoOffices(t, func(w *world) {
				w.giveFee(16_000)
				w.accepted(suoiHiep) // online, on the same day
				w.cut(string(suoiHiep))
				change(w)
				time.Sleep(time.Minute)
				d := w.accepted(suoiHiep)

				edition, err := w.ask("dir-1", http.MethodGet, "/edition", nil)
				w.fatal(err)
				_, err = w.ask(string(suoiHiep), http.MethodPost, "/edition", edition)
				w.fatal(err)
				time.Sleep(time.Second)

				got := w.matters(suoiHiep)
				if want == "" && len(got) == 0 {
					return
				}
				if want == "" || len(got) != 1 || !strings.HasPrefix(got[0], d.code) || !strings.Contains(got[0], want) {
					t.Fatalf("matters = %q, want %q of %s", got, want, d.code)
				}
			})
		})
	}
}
