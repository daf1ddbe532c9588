package idcard

import (
	"errors"
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/unicode/norm"

	"motcua/directory"
)

const (
	address = "12/3 Đường Hoàng Diệu, Vĩnh Lương, Khánh Hòa"
	scan    = "056090123456|225012345|Nguyễn Văn Đạt|01011990|Nam|" + address + "|15042021"
)

// typedIn types each byte of a text as the character that it is in a code page.
func typedIn(page *charmap.Charmap, s string) string {
	var out []rune
	for _, b := range []byte(s) {
		r := page.DecodeByte(b)
		if r == utf8.RuneError {
			r = rune(b)
		}
		out = append(out, r)
	}
	return string(out)
}

// beyond replaces the characters after last; by -1, it drops them.
func beyond(last, by rune) string {
	return strings.Map(func(r rune) rune {
		if r > last {
			return by
		}
		return r
	}, scan)
}

func capsLock(last rune) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r > last:
			return r
		case unicode.IsUpper(r):
			return unicode.ToLower(r)
		}
		return unicode.ToUpper(r)
	}, scan)
}

var sameCard = map[string]string{
	"seven parts":       scan,
	"no former number":  strings.Replace(scan, "225012345", "", 1),
	"six parts":         strings.Replace(scan, "225012345|", "", 1),
	"empty parts after": scan + "||||",
	"parents after":     scan + "||Nguyễn Văn Ba|Lê Thị Tư|",
	"year of birth":     strings.Replace(scan, "01011990", "1990", 1),
	"Enter":             scan + "\r\n",
	"frame":             "\x02\ufeff" + scan + "\x03\t",
	"prefix":            `]Q2\000026` + scan,
	"British keyboard":  strings.ReplaceAll(scan, "|", "~"),
	"blanks":            strings.ReplaceAll(scan, "|", " | "),
	"decomposed":        norm.NFD.String(scan),
	"Icelandic letter":  strings.ReplaceAll(scan, "Đ", "Ð"),
	"Caps Lock":         capsLock(unicode.MaxASCII),
	"Caps Lock on all":  capsLock(unicode.MaxRune),
	"Latin-1":           typedIn(charmap.ISO8859_1, scan),
	"Windows-1252":      typedIn(charmap.Windows1252, scan),
	"Windows-1258":      typedIn(charmap.Windows1258, scan),
	"code page 437":     typedIn(charmap.CodePage437, scan),
	"code page 850":     typedIn(charmap.CodePage850, scan),
}

func TestEveryScannerGivesTheSameCard(t *testing.T) {
	want := Card{Identity: "056090123456", Name: "Nguyễn Văn Đạt", Address: address}
	for how, typed := range sameCard {
		if got, err := Read(typed); got != want || err != nil || !IsScan(typed) {
			t.Errorf("%s: %+v, %v", how, got, err)
		}
	}
}

func TestRightNamesAreNotDoubted(t *testing.T) {
	for _, name := range []string{"NGUYỄN THỊ NHÃ", "Lê Hoàng Nam", "H'Nghĩa Niê", "Pi-năng Thị Bé", "Y Blŭ Êban"} {
		got, err := Read("056090123456||" + name + "|01011990|Nam|Thôn 1, Diên An, Khánh Hòa|15042021")
		if got.Name != name || got.Garbled || err != nil {
			t.Errorf("%s: %+v, %v", name, got, err)
		}
	}
}

func TestLostLettersAreTold(t *testing.T) {
	for typed, name := range map[string]string{
		beyond(unicode.MaxASCII, -1):             "Nguyn Vn t",
		beyond(unicode.MaxLatin1, -1):            "Nguyn Vn t",
		beyond(unicode.MaxLatin1, '?'):           "",
		beyond(unicode.MaxASCII, utf8.RuneError): "",

		strings.ReplaceAll(typedIn(charmap.Windows1252, scan), "\u0090", ""): "",
	} {
		if got, err := Read(typed); !got.Garbled || got.Name != name || got.Identity != "056090123456" || err != nil {
			t.Errorf("%q: %+v, %v", typed, got, err)
		}
	}
}

func TestBrokenScansAreRefused(t *testing.T) {
	for typed, want := range map[string]error{
		scan[1:]:                              ErrNumber,
		"0" + scan:                            ErrNumber,
		strings.ReplaceAll(scan, "0", "đ"):    ErrNumber, // the Vietnamese layout of Windows
		scan[:60]:                             ErrParts,
		scan[:len(scan)-2]:                    ErrParts,
		strings.Replace(scan, "|Nam", "N", 1): ErrParts,
		scan + scan:                           ErrSeveral,
		scan + "||||" + scan:                  ErrSeveral,
	} {
		if _, err := Read(typed); !errors.Is(err, want) || !IsScan(typed) {
			t.Errorf("%q: %v, want %v", typed, err, want)
		}
	}
	for _, typed := range []string{"056090123456", "056 090 123 456", "0100109106-001", "khai sinh"} {
		if IsScan(typed) {
			t.Errorf("%q is taken for a scan", typed)
		}
	}
}

func FuzzRead(f *testing.F) {
	for _, typed := range sameCard {
		f.Add(typed)
	}
	f.Fuzz(func(t *testing.T, typed string) {
		c, err := Read(typed)
		if err != nil {
			return
		}
		if d := ReadDetails(typed); strings.Trim(d.Born+d.Issued, "0123456789-") != "" {
			t.Errorf("%q has the details %+v", typed, d)
		}
		text := c.Name + c.Address
		if !directory.ValidIdentity(c.Identity) || c.Name == "" && !c.Garbled || !utf8.ValidString(text) ||
			strings.ContainsAny(text, "|<>?\n") {
			t.Errorf("%q is read as %+v", typed, c)
		}
	})
}

func TestHighlandLettersAreKept(t *testing.T) {
	const place = "Ƀuôn Čư̆ Kô̆, Ea H’leo, Cư M'gar, Đắk Lắk"
	for _, name := range []string{
		"Y Ƀhĭ Kƀuôr", "H'Čĕ Ñŏ", "ČĔ ĬŎŬ Ƀ", "Rơ̆ư Ê̆ban", "HʼHen Niê", "H‘Hen", "K`Brảo", "K´Brảo", "Y Blǔ",
	} {
		card := "056090123456||" + name + "|01011990|Nữ|" + place + "|15042021"
		for how, typed := range map[string]string{
			"as it is": card, "decomposed": norm.NFD.String(card), "Windows-1252": typedIn(charmap.Windows1252, card),
			"Windows-1258": typedIn(charmap.Windows1258, card), "code page 437": typedIn(charmap.CodePage437, card),
		} {
			if got, err := Read(typed); got != (Card{"056090123456", name, place, false}) || err != nil {
				t.Errorf("%s, %s: %+v, %v", name, how, got, err)
			}
		}
	}
	if got, _ := Read("056090123456||rơ̆ưM|01011990|nAM|tHôN 1|15042021"); got.Name != "Rơ̆ưm" {
		t.Errorf("under Caps Lock: %q", got.Name)
	}
	if got, _ := Read("056090123456||Y BlÅŽ Š|01011990|Nam|Thôn 1|15042021"); !got.Garbled {
		t.Errorf("what a wrong code page has left is taken: %+v", got)
	}
}

func TestABirthMayBePartial(t *testing.T) {
	for _, born := range []string{"031950", "03/1950", "3/1950", "00031950", "00/00/1950", "--/03/1950", "1950"} {
		if got, err := Read(strings.Replace(scan, "01011990", born, 1)); err != nil || got.Address != address {
			t.Errorf("%s: %+v, %v", born, got, err)
		}
	}
}
