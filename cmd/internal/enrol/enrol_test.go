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

func TestAnArgumentIsATokenOrItsFile(t *testing.T) {
	token := directory.Token{Office: "H32.1", Servers: []directory.TokenServer{{Addr: "dir:1"}}}.String()
	t.Chdir(t.TempDir())
	utf16 := "\xff\xfe" + strings.Join(strings.Split(token+"\r\n", ""), "\x00") + "\x00"
	for name, text := range map[string]string{"motcua1.txt": token, "notepad": utf16, "cut": token[:70], "empty": ""} {
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for _, arg := range []string{token, token[:70] + "\n " + token[70:], "-", "motcua1.txt", "notepad"} {
		if got, err := ReadToken(arg, strings.NewReader("Mã: "+token+"\n")); err != nil || got.String() != token {
			t.Errorf("%q: %v", arg, err)
		}
	}
	for arg, want := range map[string]string{
		"tokn.txt": "no file has that name", token[3:]: "no file has that name", token[:70]: "no enrolment token",
		strings.Repeat(token[8:], 4): "no file has that name",
		"cut":                        "cut: ", "empty": "empty: ", "-": "standard input: ", ".": "read the token",
	} {
		_, err := ReadToken(arg, strings.NewReader(""))
		if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), token[20:40]) {
			t.Errorf("%q: %v, want %q and no token", arg, err, want)
		}
	}
}

func TestTheStartCommandHasTheAnsweredPorts(t *testing.T) {
	for _, c := range []struct {
		addr, portal, flags string
		fit                 bool
	}{
		{"a.vn:8600", "https://a.vn", ":8600 --https :443 --redirect :80", true},
		{"a.vn:8600", "", ":8600", true},
		{"[fd00::1]:18600", "https://a.vn:443", ":18600 --https :443 --redirect :80", false},
		{"10.0.0.1:8600", "https://10.0.0.1:8443", ":8600 --https :8443", false},
		{"10.0.0.1:8600", "http://10.0.0.1", ":8600 --http :80", false},
		{"127.0.0.1:9000", "http://localhost:81", "127.0.0.1:9000 --http localhost:81", false},
	} {
		a := Answers{Addr: c.addr, Portal: c.portal}
		got := a.StartCommand("my node")
		if got != `motcua node serve --data "my node" --listen `+c.flags || a.FitService() != c.fit {
			t.Errorf("%s %s: %s; fits the service: %v", c.addr, c.portal, got, a.FitService())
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
