package recovery_test

import (
	"testing"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/numbering"
	"motcua/node/testkit/officetest"
)

// TestAMachineInThePlaceOfALostOneGivesNoCodeTwice: it does not know which numbers of the day the lost one gave.
func TestAMachineInThePlaceOfALostOneGivesNoCodeTwice(t *testing.T) {
	p := officetest.NewProvince(t)
	p.LostMachines = map[directory.OfficeCode]int{xa: 2}
	c := p.Citizen("anh")
	alias := p.Submit(bien, c)
	p.Carry()
	code, err := p.Offices[xa].Acts.Accept(t.Context(), p.Officer(xa), alias, "t1")
	if err != nil || code != "H32.22327-261125-10001" {
		t.Errorf("accepted as %q: %v", code, err)
	}
}

// TestDataPutBackGiveNoCodeTwice: what this machine gave since the backup was made it does not know, and perhaps
// nobody else does.
func TestDataPutBackGiveNoCodeTwice(t *testing.T) {
	p := officetest.NewProvince(t)
	o, c := p.Offices[xa], p.Citizen("anh")
	accept := func() string {
		alias := p.Submit(bien, c)
		p.Carry()
		code, err := o.Acts.Accept(t.Context(), p.Officer(xa), alias, "")
		if err != nil {
			t.Fatal(err)
		}
		return code
	}
	if first := accept(); first != "H32.22327-261125-0001" {
		t.Errorf("the first code of a day is %s", first)
	}
	o.Auditor.NotePlace()
	if next := accept(); next != "H32.22327-261125-0002" {
		t.Errorf("the code after a start where nothing was moved is %s", next)
	}
	if err := o.Store.Update(t.Context(),
		func(t *store.Tx) error { return t.Set("place", []byte("the disk that burnt")) }); err != nil {
		t.Fatal(err)
	}
	o.Auditor.NotePlace()
	after := numbering.Gap(2026, o.Today().Time(), o.Now(), 1)
	if next, want := accept(), dossier.NewCode(xa, "2026-11-25", after+3); next != want {
		t.Errorf("the code after the data were put back is %s, want %s", next, want)
	}
}

func TestSheetsSkipNumbersOnceAfterALoss(t *testing.T) {
	p := officetest.NewProvince(t)
	o := p.Offices[xa]
	next := func() (n uint32) {
		officetest.Must(t, o.Store.Update(t.Context(), func(t *store.Tx) (err error) {
			n, err = t.Prints().Next(string(xa), "slip", o.Now().UnixMilli())
			return err
		}))
		return n
	}
	if n := next(); n != 1 {
		t.Fatalf("first number = %d", n)
	}
	restore := o.BackUp()
	rollBack := func() {
		restore()
		officetest.Must(t, o.Auditor.FoundOld(t.Context()))
	}
	rollBack()
	after := next()
	if after <= 201 {
		t.Errorf("number after the loss = %d, want over 201", after)
	}
	if n := next(); n != after+1 {
		t.Errorf("%d follows %d", n, after)
	}
	p.Report()
	rollBack()
	p.Report()
	if n := next(); n <= after+1 {
		t.Errorf("after a second rollback %d is given again", n)
	}
}
