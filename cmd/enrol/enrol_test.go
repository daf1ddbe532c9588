package enrol

import (
	"bufio"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"motcua/directory"
)

func ask(typed string) (Answers, error) {
	local := func(string) string { return "192.168.1.10" }
	return Interview{In: bufio.NewScanner(strings.NewReader(typed)), Out: io.Discard, Local: local}.Ask(Answers{})
}

func TestUncleanAnswersMeanWhatCleanOnesDo(t *testing.T) {
	token := directory.Token{Office: "H32.1", Servers: []directory.TokenServer{{Addr: "dir:1"}}}.String()
	file := filepath.Join(t.TempDir(), "mã đăng ký.txt")
	if err := os.WriteFile(file, []byte("\ufeffMã: "+token+"\r\nhạn một ngày"), 0o600); err != nil {
		t.Fatal(err)
	}
	const proposed = "https://192.168.1.10 192.168.1.10:8600"
	for typed, want := range map[string]string{
		"'" + file + "' \n\n\n":                                 proposed,
		token[:70] + "\r\n> " + token[70:] + "\r\n\r\n\r\n":     proposed,
		"nothing\n" + token[:70] + "\n\n" + token + "\n\n\n":    proposed,
		token + "\ny\ndiên-an.vn\n192.168.1.300\n\n0.0.0.0\n\n": proposed,
		token + "\n Dien-An.Example.vn/ \nnode.example.vn\n":    "https://dien-an.example.vn node.example.vn:8600",
		token + "\nhttp://10.0.0.1:81\na.vn:99999\nfd00::1\n":   "http://10.0.0.1:81 [fd00::1]:8600",
	} {
		if a, err := ask(typed); err != nil || a.Token.String() != token || a.Portal+" "+a.Addr != want {
			t.Errorf("%q: %s %s, %v", typed, a.Portal, a.Addr, err)
		}
	}
	for _, typed := range []string{"", token[:70], token + "\n\n", strings.Repeat("y\n", 99)} {
		if _, err := ask(typed); !errors.Is(err, ErrNoAnswer) {
			t.Errorf("%q: %v", typed, err)
		}
	}
}

func FuzzAnAcceptedAddressMeansItself(f *testing.F) {
	f.Add("A.vn:80/")
	f.Add("fd00::1")
	f.Fuzz(func(t *testing.T, text string) {
		text = text[:min(len(text), 150)]
		for _, read := range []func(string) string{portalOf, addrOf} {
			if once := read(text); read(once) != once {
				t.Errorf("%q, then %q", once, read(once))
			}
		}
	})
}
