package summary_test

import (
	"reflect"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue/summary"
)

func vi(s string) directory.Text { return directory.Text{VI: s} }

func procedure(code, name string) directory.Procedure {
	return directory.Procedure{Code: code, Name: vi(name)}
}

func TestAFaultyCardNamesItsMember(t *testing.T) {
	for want, c := range map[string]summary.Summary{
		"short: 61 characters":   {Short: vi(strings.Repeat("ế", 61))},
		"short: the Vietnamese":  {Short: directory.Text{EN: "Birth"}},
		"purpose: want one line": {Purpose: vi("Một.\nHai.")},
		`why: "rain" is unknown`: {Online: summary.Partly, Why: "rain"},
		`online "whole" does`:    {Online: summary.Whole, Why: summary.Sign},
		`online "partly" does`:   {Online: summary.Partly},
		"result_codes":           {ResultCodes: []string{"G15.000031"}},
		"rank":                   {Rank: -1},
		"also_named":             {AlsoNamed: []string{""}},
	} {
		if err := c.Validate(); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%+v: %v, want %s", c, err, want)
		}
	}
	full := summary.Summary{Short: vi(strings.Repeat("ế", 60)), ResultCodes: []string{"KQ.G15.000031", "KQ-G03.000157"}}
	if err := full.Validate(); err != nil {
		t.Error(err)
	}
}

func TestAListedEntryLinksOnlyToHTTPS(t *testing.T) {
	l := summary.Listed{Code: "L.000001", Name: vi("Cấp hộ chiếu"), Field: "travel", Level: "department"}
	if l.URL = "https://example.org"; l.Validate() == nil {
		t.Error("an entry without an agency has a link")
	}
	if l.Agency, l.Where = "police", vi("Công an tỉnh"); l.Validate() != nil {
		t.Error(l.Validate())
	}
	for _, l.URL = range []string{"", "javascript:alert(1)", "http://example.org", "https://a@example.org"} {
		if l.Validate() == nil {
			t.Errorf("the link %q is taken", l.URL)
		}
	}
}

func TestTheLastDigitNamesTheAnnex(t *testing.T) {
	for code, want := range map[string]string{
		"1.001193": "cards_3", "1.001193.000.00.00.H32": "cards_3", "L.000009": "cards_9", "": "cards_0",
	} {
		if got := summary.AnnexOf(code); got != want {
			t.Errorf("%q is in %s, want %s", code, got, want)
		}
	}
	if code := summary.LocalCode("Thủ tục cấp hộ chiếu"); code != summary.LocalCode("CAP HO CHIEU.") || len(code) != 8 {
		t.Errorf("the code %s depends on how the name is written", code)
	}
}

func TestABuiltInCardHoldsOnlyForItsNameAndUntilItsAnnexIsPublished(t *testing.T) {
	builtin := func() map[string][]summary.Builtin {
		return map[string][]summary.Builtin{
			"1.000003": {{Short: vi("Khai sinh"), For: "Thủ tục đăng ký khai sinh"}},
			"1.000004": {{Short: vi("Kết hôn"), For: "Đăng ký kết hôn"}},
			"1.000005": {{Short: vi("Khai tử"), For: "Đăng ký khai tử"}},
		}
	}
	book := summary.Read([]directory.Annex{
		{Name: "cards_4", Body: []byte(`{"cards": [], "of_a_later_version": 1}`)},
		{Name: "cards_5", Body: []byte(`[]`)}, // it cannot be read
	}, "2026-11-25", builtin)
	for want, p := range map[string]directory.Procedure{
		"Khai sinh":       procedure("1.000003", "Đăng ký khai sinh"),
		"Cấp phép khác":   procedure("1.000003", "Cấp phép khác"),
		"Đăng ký kết hôn": procedure("1.000004", "Đăng ký kết hôn"),
		"Khai tử":         procedure("1.000005", "Đăng ký khai tử"),
	} {
		if got := book.Name(p).VI; got != want {
			t.Errorf("%s %s is called %s, want %s", p.Code, p.Name.VI, got, want)
		}
	}
}

func TestABookLeavesOutWhatIsInvalidOrHasBecomeAProcedure(t *testing.T) {
	listed := func(code, name string) summary.Listed {
		return summary.Listed{Code: code, Name: vi(name), Field: "f", Level: "commune"}
	}
	body := summary.Body{
		Cards: []summary.Entry{
			{Procedure: "1.000001", Online: summary.Whole, Why: summary.NothingInPerson},
			{Procedure: "1.000002", Online: summary.Partly, Why: summary.Site},
			{Procedure: "1.000003", Online: summary.Whole, Why: summary.Site},
		},
		Listed: []summary.Listed{
			listed("1.000001", "Một"), listed("L.000001", "Hai"), listed("L.000002", "Bốn"), listed("L.000003", ""),
		},
	}
	book := summary.Read(body.Annexes(), "2026-11-25", nil)
	all := []directory.Procedure{procedure("1.000001", "A"), procedure("1.000002", "Hai"), procedure("1.000003", "Ba")}
	if got := book.Listed(all); len(got) != 1 || got[0].Name.VI != "Bốn" {
		t.Errorf("listed: %+v", got)
	}
	want := summary.Share{Procedures: 3, Whole: 1, Partly: 1, Unknown: 1, Why: map[summary.Why]int{summary.Site: 1}}
	if got := book.Share(all); !reflect.DeepEqual(got, want) {
		t.Errorf("share %+v, want %+v", got, want)
	}
}
