package intake_test

import (
	"crypto/rand"
	"os"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/backup/recovery"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/payment/receipt"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/testkit/officetest"
)

// desk is an office with electronic receipts, and a dossier that owes much.
type desk struct {
	*officetest.Node
	t       *testing.T
	officer directory.Account
	citizen env.Citizen
	chain   digest.Digest
}

func newDesk(t *testing.T) *desk {
	p := officetest.NewProvince(t)
	p.Fees = []directory.Fee{{Name: directory.Text{VI: "Lệ phí"}, Amount: 1_000_000}}
	d := &desk{Node: p.Offices[officetest.Commune], t: t, officer: p.Officer(officetest.Commune)}
	d.citizen = p.Citizen("anh")
	d.SetUpReceipts()
	d.chain = d.accept()
	return d
}

func (d *desk) accept() digest.Digest {
	alias := d.Province.Submit(officetest.Island, d.citizen)
	d.Province.Carry()
	code, err := d.Acts.Accept(d.t.Context(), d.officer, alias, alias)
	must(d.t, err)
	return d.ChainOf(code)
}

func (d *desk) try(chain digest.Digest, in dossier.Paid) error {
	return d.Acts.Pay(d.t.Context(), d.officer, chain, in, rand.Text())
}

func cash(amount uint64) dossier.Paid { return dossier.Paid{Amount: amount, Means: dossier.Cash} }

// pay takes 8,000 đồng and checks the number of the receipt.
func (d *desk) pay(want string) receipt.Receipt {
	d.t.Helper()
	must(d.t, d.try(d.chain, cash(8000)))
	all := d.today()
	if got := all[len(all)-1].Name(); got != want {
		d.t.Fatalf("receipt %s, want %s", got, want)
	}
	return all[len(all)-1]
}

func (d *desk) today() []receipt.Receipt {
	all, _, err := d.Receipts.OfDay(d.officer, d.Today())
	must(d.t, err)
	return all
}

func (d *desk) wait(time time.Duration) { d.Province.Now = d.Province.Now.Add(time) }

// warns checks the desk's warnings; "" stands for none.
func (d *desk) warns(want string) {
	d.t.Helper()
	s, err := d.Reporter.Standing()
	must(d.t, err)
	if got := strings.Join(s.Warnings(i18n.EN), " "); !strings.Contains(got, want) || want == "" && got != "" {
		d.t.Errorf("the desk is told %q, want %q", got, want)
	}
}

// backup copies the node's folder, and returns what puts the copy back.
func (d *desk) backup() (restore func()) {
	saved := d.t.TempDir()
	d.Close()
	must(d.t, os.CopyFS(saved, os.DirFS(d.Dir)))
	d.Open(officetest.Commune)
	return func() {
		d.Close()
		d.Dir = d.t.TempDir()
		must(d.t, os.CopyFS(d.Dir, os.DirFS(saved)), os.Chmod(d.Dir+"/store/store.key", 0o600))
		d.Open(officetest.Commune)
		must(d.t, d.Store.Update(d.t.Context(), func(t *store.Tx) error { return recovery.MarkRestored(t, d.Now()) }))
	}
}
