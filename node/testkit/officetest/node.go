package officetest

import (
	"context"
	"errors"
	"path/filepath"

	"motcua/crypto/digest"
	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/node/account"
	"motcua/node/casework/dualcontrol"
	"motcua/node/casework/query"
	"motcua/node/casework/slip"
	"motcua/node/office"
	"motcua/node/office/migration"
	"motcua/node/office/services"
	"motcua/node/records/handover"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/countersign"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/replication/spool"
)

// Node is an office with its machine.
type Node struct {
	*office.Office
	Dir            string
	Identity       *machinekey.Private
	Province       *Province
	Spool          *spool.Spool
	ReceiptsToLose int
	// ConfirmedAtOnce is the check of a second officer with which the office opens.
	ConfirmedAtOnce countersign.Check
}

// Open opens the folders of an office, anew after a power cut.
func (n *Node) Open(c directory.OfficeCode) {
	var options store.Options
	if n.Province.full != nil {
		options.Free = func(string) (uint64, error) { return n.Province.freeBytes(c), nil }
	}
	st, err := store.Open(filepath.Join(n.Dir, "store"), options)
	Must(n.Province.T, err)
	bl, err := blob.Open(filepath.Join(n.Dir, "blob"))
	Must(n.Province.T, err)
	n.Spool, err = spool.Open(filepath.Join(n.Dir, "spool"))
	Must(n.Province.T, err)

	s := n.Province.Calls(c)
	calls := office.Calls{People: account.Servers{Logins: s}, Tracks: s, Reports: s, Numbers: s}
	persons := Persons{&n.Province.Persons, c, s.Line, n.Province.now}
	calls.Mandates, calls.Pointers = persons, persons
	calls.Destructions = Destructions{persons, n.Province}
	calls.Deposits = Deposits{persons}
	cfg := office.Config{
		Code: c, Identity: n.Identity, Store: st, Blobs: bl, Spool: n.Spool, Directory: n.Province.Tables(),
		Catalogue: n.Province.Tables(), Calls: calls, Peers: n.Province.Peers(c),
		Passwords: PlainPasswords{}, Now: n.Province.now, Portal: "https://xa.example.vn",
	}
	if n.Province.full != nil {
		n.configureFull(&cfg)
	}
	if n.Province.Post != nil {
		cfg.Carrier = n.Province.Post
	}
	n.Office = office.New(cfg)
	AcceptMark(n.Office)
	n.ConfirmedAtOnce = confirmedAtOnce(services.Declare(n.Office, nil).Behalf)
	n.SecondOfficer.Set(n.ConfirmedAtOnce)
	Must(n.Province.T, migration.Run(context.Background(), n.Office, n.Dir))
	n.Begin()
}

// Close closes the folders of an office.
func (n *Node) Close() {
	if err := errors.Join(n.Store.Close(), n.Blobs.Close()); err != nil {
		n.Province.T.Error(err)
	}
}

// ChainOf finds a chain by its code.
func (n *Node) ChainOf(code string) digest.Digest {
	n.Province.T.Helper()
	row, err := n.Ledger.RowByCode("test", code, func(store.Row) bool { return true })
	Must(n.Province.T, err)
	return row.Chain
}

// Only returns the line of a list that must have exactly one.
func (n *Node) Only(b ledger.Bucket) query.Line {
	n.Province.T.Helper()
	page, err := n.Lists.List(n.Province.T.Context(), n.Province.Officer(n.Code), query.Filter{Bucket: b})
	if err != nil || len(page.Lines) != 1 {
		n.Province.T.Fatalf("%s, list %q: %v, %d lines, want 1", n.Code, b, err, len(page.Lines))
	}
	return page.Lines[0]
}

// Closure tells how far the hand-over of an office that closes has come.
func (n *Node) Closure() handover.Closure {
	n.Province.T.Helper()
	c, ok, err := n.Giver.Closure()
	if err != nil || !ok {
		n.Province.T.Fatal(ok, err)
	}
	return c
}

// LengthAt is how many events of a chain an office has, and that of them contradict it.
func (n *Node) LengthAt(chain digest.Digest) (length uint64, forks int) {
	Must(n.Province.T, n.Store.View(func(t *store.Tx) error {
		h, err := t.Head(chain)
		list, ferr := t.Forks(chain, 9)
		length, forks = h.Length, len(list)
		return errors.Join(err, ferr)
	}))
	return length, forks
}

// Rows are all lines of an office.
func (n *Node) Rows() (out []store.Row) {
	Must(n.Province.T,
		n.Store.View(func(t *store.Tx) (err error) { out, _, err = t.Rows().Newest("", 1000); return err }))
	return out
}

// SlipHolder is who has opened a dossier of this office with its secret.
func (n *Node) SlipHolder(code string) env.Citizen {
	row := MustOf(n.Ledger.RowByCode("open", code, n.Ledger.AnswersFor))
	return env.Citizen{ID: slip.HolderOf(&n.Ledger, row), SignedInAt: n.Code}
}

// Confirmed stands in for the confirmation that [delivery.Shelf.Fetch] needs.
func Confirmed(ask func() error) error { return ask() }

// confirmedAtOnce has a colleague confirm each step that waits for one. Pages and the tests of dual control declare
// the services again, which ends that.
func confirmedAtOnce(s *dualcontrol.Service) countersign.Check {
	return func(ctx context.Context, officer directory.Account, step countersign.Step) (countersign.Write, error) {
		write, err := s.CheckStep(ctx, officer, step)
		if err == nil {
			return write, nil
		}

		staff, _ := s.Rights.Staff() // without them the step is refused again
		for _, colleague := range staff {
			if err := s.Accounts.ConfirmOffline(ctx, colleague.ID); err != nil { // a test's days pass without rosters
				return nil, err
			}
			for _, r := range s.Waiting(colleague) {
				if _, err := s.Confirm(ctx, colleague, r.ID); err != nil {
					return nil, err
				}
			}
		}
		return s.CheckStep(ctx, officer, step)
	}
}
