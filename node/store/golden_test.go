package store

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"slices"
	"testing"

	"motcua/crypto/digest"
	"motcua/crypto/golden"
	"motcua/directory"
	"motcua/node/dossier/overview"
)

// TestGoldenTables holds every key and value of one of each thing still.
func TestGoldenTables(t *testing.T) {
	s := open(t, t.TempDir())
	chain, p := name("chain"), parcelTo(t, "H32.2", 1)
	row := Row{
		Chain: chain, Kind: RowChild, Code: "H32.22327-261124-0001", Alias: "N4K7-Q2MX-8RTD", Parent: name("root"),
		Root: "H32.22327", Holder: "H32.568",
		Procedure: "1.004227", ProcVersion: 2, Applicant: "Nguyễn Văn An", Account: "acct", Status: "processing",
		Bucket: "today", Step: "appraise",
		Due: 1_795_500_000, Accepted: 1_795_400_000_000, Updated: 1_795_400_000_001, Terms: []string{"an"},
		Extra: []byte{1}, Decided: 5, Returned: 6,
	}
	rec, rcpt := receiptFor(p)
	account := directory.Account{ID: "1", Login: "an", Kind: directory.Citizen, Name: "An", Verifier: "v", Version: 1}
	waits := account
	waits.ID, waits.Login = "2", "binh"
	fork := chainOf(t, chain, 1, "fork")
	var dump bytes.Buffer
	update(t, s, func(tx *Tx) error {
		_, errNumber := tx.NextNumber("H32.22327", "261124")
		_, errSettle := tx.Parcels().Settle(rec, rcpt) // nothing yet to settle
		err := errors.Join(errNumber, errSettle,
			tx.Append(chain, digest.Digest{}, chainOf(t, chain, 2, "")), tx.Rows().Put(row),
			tx.Parcels().PutOutgoing(p, chain, "request"),
			tx.Parcels().PutReceipt(rec, rcpt), tx.PutSubmission(rec), tx.PutRequest(chain, []byte("r")),
			tx.PutLook(overview.Look{Chain: chain, At: 1, Account: "acct", Name: "An", Role: "desk", Office: "H32.22327",
				Purpose: "work"}), tx.Tracks().Queue(directory.Track{Code: "H32-1", AsOf: 1}),
			tx.Drafts().Put(Draft{"d", "acct", 1, []byte("b")}), tx.SetOnce("token", "answer"),
			tx.Accounts().Put(account), tx.Accounts().PutProvisional(waits),
			tx.HoldBlob(name("file"), "draft"), tx.Set("setting", []byte("value")))
		did, errFork := tx.PutCopy(chain, fork)
		if !did.Forked {
			t.Error("no fork")
		}
		for _, k := range slices.Sorted(maps.Keys(tx.own.writes)) {
			if table(k[0]) != tLog && table(k[0]) != tLogLeaf { // salted: see TestTheLogIsTheTreeOfTheStandard
				fmt.Fprintf(&dump, "%x = %x\n", k, tx.own.writes[k])
			}
		}
		_, errSettle = tx.Parcels().Settle(rec, rcpt)
		for _, k := range []key{tOutgoing.of(p.ID()), tSettlement.of(p.ID())} {
			fmt.Fprintf(&dump, "settled %x = %x\n", k, tx.own.writes[string(k)])
		}
		return errors.Join(err, errFork, errSettle)
	})
	golden.Check(t, "tables", dump.Bytes())
}

// TestGoldenDerivedRows holds the keys and values of the newest generation, which a later one is made beside.
func TestGoldenDerivedRows(t *testing.T) {
	s := open(t, t.TempDir())
	row := Row{
		Chain: name("chain"), Kind: RowRoot, Code: "H32.22327-261124-0001", Procedure: "1.004227", ProcVersion: 2,
		Applicant: "Lý Văn An", Account: "acct", Bucket: "work",
		Step: "appraise", Due: 1_795_500_000, Updated: 1_795_400_000_001,
		Terms: []string{"ly", "van", "an", "h32.22327-261124-0001", MarkTaken}, Figure: []byte("f"),
	}
	var dump bytes.Buffer
	update(t, s, func(tx *Tx) error {
		row.Copy, row.Born, row.Place = true, 1985, "Thôn 1"
		handle := func(h *Handling) { *h = Handling{Officer: "officer", News: "back", Notes: 2} }
		err := errors.Join(tx.Rows().Put(row), tx.Rows().Handle(row.Chain, handle))
		for _, k := range slices.Sorted(maps.Keys(tx.own.writes)) {
			fmt.Fprintf(&dump, "%x = %x\n", k, tx.own.writes[k])
		}
		return err
	})
	golden.Check(t, "rows-3", dump.Bytes())
}
