package casework_test

import (
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/result/delivery/mailroom"
)

func FuzzACarriersFile(f *testing.F) {
	const head = "BẢNG KÊ\nMã hồ sơ;Số hiệu bưu gửi;Trạng thái\n"
	f.Add([]byte(head + "H32.22651-270104-0001;EB123456789VN;Phát thành công\n;EB1VN;Chuyển hoàn\n;EB2VN;Lưu kho\n"))
	f.Add([]byte("<table><tr><th>Mã vận đơn<th>Tình trạng<tr><td>EB1VN<td>Đã hoàn</table>"))
	f.Fuzz(func(t *testing.T, file []byte) {
		report, err := mailroom.ReadFile(file, &catalogue.Meanings{})
		if err != nil && report.Lines != nil {
			t.Fatalf("a refused file has %d lines", len(report.Lines))
		}

		for _, l := range report.Lines {
			if l.Unknown && l.State != "" {
				t.Errorf("an unknown state is read as %q in row %d", l.State, l.Row)
			}
		}
		mailroom.Compare([]mailroom.Item{{State: dossier.State{Mail: dossier.Mail{Item: "EB1VN"}}}}, report.Lines)
	})
}

func TestVietnamPostsLayoutsAreReadWithoutAQuestion(t *testing.T) {
	for name, file := range map[string]string{
		"attempts in brackets": "Số hiệu BG,Số hiệu của KH,Người nhận,Ngày chấp nhận,Kết quả phát (Lần 1)," +
			"Ngày phát (Lần 1),Kết quả phát (Hiện tại),Ngày phát (Hiện tại),Vị trí cuối cùng\n" +
			"EB000000028VN,,Trần Văn Bình,02/01/2027,Chưa phát được,03/01/2027,Đã phát thành công,04/01/2027,650000\n",
		"a last state": "STT,Mã bưu gửi,Ngày phát lần đầu,Giờ phát lần đầu,Kết quả phát,Trạng thái cuối," +
			"Thời gian phát lần cuối (ngày giờ)\n" +
			"1,EB000000028VN,03/01/2027,09:00:00,Phát không thành công,Phát thành công,04/01/2027 09:00:00\n",
		"headings in two rows": "STT,Số hiệu BG,Ngày chấp nhận,Thông tin phát lần đầu,,Thông tin phát cuối cùng,\n" +
			",,,Ngày phát,Kết quả phát,Ngày phát,Kết quả phát\n" +
			"1,EB000000028VN,02/01/2027,03/01/2027,Chưa phát được,04/01/2027,Đã phát thành công\n",
		"only a first attempt": "Số hiệu BG,Kết quả phát lần 1,Ngày phát lần 1,Kết quả phát cuối,Ngày phát cuối\n" +
			"EB000000028VN,Phát thành công,04/01/2027,,\n",
	} {
		var m catalogue.Meanings
		report, err := mailroom.ReadFile([]byte(file), &m)
		if err != nil || len(report.Lines) != 1 {
			t.Errorf("%s: lines = %+v, %v", name, report.Lines, err)
			continue
		}

		l := report.Lines[0]
		if l.Number != "EB000000028VN" || l.State != mailroom.Delivered || directory.DateOf(l.At) != "2027-01-04" {
			t.Errorf("%s: line = %+v, want a delivery on 4 January", name, l)
		}
		if m.Asked != nil {
			t.Errorf("%s: asked %v", name, m.Asked)
		}
	}
}

func TestOnlyNumbersOfTheUPUHaveACheckDigit(t *testing.T) {
	for number, want := range map[string]bool{
		"EB123456785VN": false, "EB123456789VN": true, "EB000000031VN": false, "EB000000301VN": true,
		"EB000000005VN": false, "EB000000080VN": false, // the remainders 0 and 1
		"1234567890123": false, "ED123VN": false, "": false,
	} {
		if got := mailroom.Mistyped(number); got != want {
			t.Errorf("Mistyped(%q) = %t, want %t", number, got, want)
		}
	}
}

func TestACarriersFileIsComparedWithWhatIsRecorded(t *testing.T) {
	const (
		delivered = "Phát thành công\n"
		back      = "Phát hoàn thành công\n"
		returning = "Chuyển hoàn\n"
		moving    = "Đang vận chuyển\n"

		third, fourth, fifth, undated = "EB1VN,03/01/2027,", "EB1VN,04/01/2027,", "EB1VN,05/01/2027,", "EB1VN,,"
	)
	recordedAt := directory.Date("2027-01-04").Time().Add(10 * time.Hour)

	for name, c := range map[string]struct {
		recorded action.Kind
		rows     string
		to       mailroom.State // "" for no change
		doubt    mailroom.Doubt
		holds    bool
	}{
		"a second try":   {action.Mailed, third + "Chưa phát được\n" + fourth + delivered, mailroom.Delivered, "", true},
		"back after all": {action.Mailed, third + delivered + fourth + back, mailroom.CameBack, "in_file", true},
		"the newest first": {
			action.Mailed, fourth + back + fourth + delivered + third + moving, mailroom.CameBack, "in_file", true,
		},
		"the way back":       {action.Mailed, third + returning + fifth + delivered, mailroom.Delivered, "way_back", false},
		"moving back":        {action.Mailed, third + returning + fourth + moving, mailroom.Returning, "", true},
		"unknown at last":    {action.Mailed, third + delivered + fourth + "Lưu kho\n", "", "", false},
		"a later file":       {action.Delivered, fifth + back, mailroom.CameBack, "overrules", true},
		"of the same day":    {action.Delivered, fourth + back, mailroom.CameBack, "overrules", true},
		"later on its way":   {action.Delivered, fifth + returning, mailroom.Returning, "overrules", true},
		"undated on its way": {action.Delivered, undated + moving, mailroom.UnderWay, "undated", false},
		"an older file":      {action.Undelivered, third + delivered, mailroom.Delivered, "older", false},
		"undated, and here":  {action.Undelivered, undated + delivered, mailroom.Delivered, "undated", false},
		"answered before":    {action.Undelivered, third + returning + fifth + delivered, "", "", false},
		"found":              {action.Lost, undated + delivered, mailroom.Delivered, "overrules", true},
	} {
		item := mailroom.Item{State: dossier.State{Mail: dossier.Mail{Last: c.recorded, Item: "EB1VN"}}}
		if c.recorded != action.Mailed {
			item.Heard.At = recordedAt.UnixMilli()
		}
		report, err := mailroom.ReadFile([]byte("Số hiệu,Ngày,Trạng thái\n"+c.rows), &catalogue.Meanings{})
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}

		var got mailroom.Change
		if changes, _ := mailroom.Compare([]mailroom.Item{item}, report.Lines); changes != nil {
			got = changes[0]
		}
		got.Doubt = mailroom.Doubt(strings.TrimPrefix(string(got.Doubt), "post.doubt."))
		if got.To != c.to || got.Doubt != c.doubt || got.Holds != c.holds {
			t.Errorf("%s: got %q, %q, %t; want %q, %q, %t", name, got.To, got.Doubt, got.Holds, c.to, c.doubt, c.holds)
		}
	}
}

func TestOneNumberForTwoAddressesIsAskedAbout(t *testing.T) {
	report, err := mailroom.ReadFile([]byte("Số hiệu,Trạng thái\nEB1VN,Phát thành công\n"), &catalogue.Meanings{})
	if err != nil {
		t.Fatal(err)
	}
	sentTo := func(address string) mailroom.Item {
		return mailroom.Item{State: dossier.State{Mail: dossier.Mail{Last: action.Mailed, Item: "EB1VN", Address: address}}}
	}

	for address, want := range map[string]bool{"Thôn 1": true, "Thôn 2": false} {
		changes, _ := mailroom.Compare([]mailroom.Item{sentTo("Thôn 1"), sentTo(address)}, report.Lines)
		if len(changes) != 2 || changes[0].Holds != want || changes[1].Holds != want {
			t.Errorf("the second goes to %s: %+v, want two that hold: %t", address, changes, want)
		}
	}
}
