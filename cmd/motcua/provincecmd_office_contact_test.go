package main

import (
	"io"
	"testing"

	"motcua/cmd/internal/commands/provincecmd"
	"motcua/directory/catalogue"
	"motcua/directory/directorytest/sheettest"
)

func TestContactsAreReadByHeadingsOrInTheUsualOrder(t *testing.T) {
	const usual = "H32.02;0258 000 0001;1 Trần Phú;1 Tran Phu Street"
	for _, rows := range [][]string{
		{usual},
		{"Đơn vị;Liên hệ;Nơi làm việc", usual},
		{"Mã;Điện thoại;Nơi làm việc;Address", usual},
		{";DANH BẠ 2026", "STT;Địa chỉ;Tên;Mã;SĐT", "1;1 Trần Phú;Sở;H32.02;0258 000 0001", ";Người lập"},
	} {
		got, err := provincecmd.ContactsOf(io.Discard, "a", sheettest.Sheet("", rows...), nil)
		if err != nil || len(got) != 1 {
			t.Fatalf("%q: %+v, %v", rows, got, err)
		}
		if o := got[0]; o.Office != "H32.02" || o.Phone != "0258 000 0001" || o.Address.VI != "1 Trần Phú" {
			t.Errorf("%q: %+v", rows, o)
		}
	}
}

func TestAnAnswerOverridesThePlaceOfAContactColumn(t *testing.T) {
	m := &catalogue.Meanings{Answers: map[string]string{catalogue.Question{Text: "Fax"}.Key(): catalogue.Ignored}}
	for _, head := range []string{"Mã;Fax;Địa chỉ", "Đơn vị;Fax;Nơi làm việc"} {
		got, err := provincecmd.ContactsOf(io.Discard, "a", sheettest.Sheet("", head, "H32.02;0258 000 0001;1 Trần Phú"), m)
		if err != nil || len(got) != 1 {
			t.Fatalf("%q: %+v, %v", head, got, err)
		}
		if o := got[0]; o.Phone != "" || o.Address.VI != "1 Trần Phú" {
			t.Errorf("%q: %+v, want the address alone", head, o)
		}
	}
}
