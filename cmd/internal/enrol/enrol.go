// Package enrol is the enrolment dialogue: it asks three questions. They are worded for a person who knows little of
// networks. It asks again after an answer that cannot be right, and says why. It enrols nothing itself.
package enrol

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"io"
	"net"
	"net/netip"
	"net/url"
	"regexp"
	"strconv"
	"strings"

	"motcua/directory"
)

const (
	port     = "8600" // of the installed service
	maxTries = 5
)

// ErrNoAnswer is returned when the input ends, or keeps being wrong.
var ErrNoAnswer = errors.New("a question was not answered")

// Answers are what an enrolment needs.
type Answers struct {
	Token        directory.Token
	Portal, Addr string
}

// Interview is one conversation.
type Interview struct {
	In      *bufio.Scanner
	Out     io.Writer
	English bool
	// Local returns the address of this machine on the way to a server, "" if there is no way. See LocalAddress.
	Local func(server string) string
}

// Say prints in the language of the conversation.
func (v Interview) Say(vi, en string, args ...any) {
	if v.English {
		vi = en
	}
	fmt.Fprintf(v.Out, vi, args...)
}

// Ask asks for the token, and for the addresses that a lacks.
func (v Interview) Ask(a Answers) (_ Answers, err error) {
	if a.Token, err = v.token(); err != nil {
		return a, err
	}
	v.Say("    Mã này của cơ quan %s.\n", "    It is the token of office %s.\n", a.Token.Office)
	local := ""
	for i := 0; local == "" && i < len(a.Token.Servers); i++ {
		local = v.Local(a.Token.Servers[i].Addr)
	}
	if a.Portal == "" {
		v.Say("2/3 Mọi người gõ địa chỉ nào trên trình duyệt để vào cơ quan?\n",
			"2/3 Which address do people type into a browser for this office?\n")
		if a.Portal, err = v.address(portalOf, local, "dien-dien.example.vn"); err != nil {
			return a, err
		}
	}
	if a.Addr == "" {
		v.Say("3/3 Máy của các cơ quan khác tìm máy này ở địa chỉ nào?\n",
			"3/3 At which address do the machines of other offices find this one?\n")
		a.Addr, err = v.address(addrOf, local, "192.168.1.10:"+port)
	}
	return a, err
}

func (v Interview) line() (string, bool) {
	ok := v.In.Scan()
	return strings.Trim(v.In.Text(), " \t\r\"'“”<>\u00a0\u200b\ufeff"), ok
}

// token takes the name of a file, or the text, which a mail program may have broken into lines.
func (v Interview) token() (directory.Token, error) {
	v.Say("1/3 Dán mã đăng ký do tỉnh gửi, hoặc gõ tên tệp chứa mã.\n",
		"1/3 Paste the token from the province, or type the name of its file.\n")
	for range maxTries {
		fmt.Fprint(v.Out, "    > ")
		text, ok := v.line()
		if !ok {
			break
		}
		if t, err := ReadToken(text, strings.NewReader("")); err == nil {
			return t, nil
		}
		for more := text; more != "" && strings.Contains(text, tokenPrefix) && len(text) < maxToken; {
			if t, err := tokenIn(text); err == nil {
				return t, nil
			}
			v.Say("    phần còn lại, hoặc Enter > ", "    the rest of it, or Enter > ")
			more, _ = v.line()
			text += "\n" + more
		}
		v.Say("    Mã thiếu hoặc sai, hoặc không có tệp đó. Hãy chép đủ, từ motcua1. đến hết.\n",
			"    That is neither a whole token nor a file with one. Copy it from motcua1. to its end.\n")
	}
	return directory.Token{}, ErrNoAnswer
}

func (v Interview) address(read func(string) string, local, example string) (string, error) {
	for range maxTries {
		if proposal := read(local); proposal != "" {
			v.Say("    Nhấn Enter để dùng %s\n", "    Press Enter for %s\n", proposal)
		}
		fmt.Fprint(v.Out, "    > ")
		text, ok := v.line()
		if !ok {
			break
		}
		if a := read(cmp.Or(text, local)); a != "" {
			return a, nil
		}
		v.Say("    Chưa đúng. Viết liền, không dấu, ví dụ: %s\n",
			"    That is no such address. Write it without spaces or accents, as in %s\n", example)
	}
	return "", ErrNoAnswer
}

// portalOf returns the URL that a text means, "" for none.
func portalOf(text string) string {
	if u := parse(text); u != nil {
		return u.Scheme + "://" + u.Host
	}
	return ""
}

// addrOf returns the host:port that a text means, "" for none.
func addrOf(text string) string {
	if u := parse(text); u != nil && !strings.Contains(text, "/") {
		return net.JoinHostPort(u.Hostname(), cmp.Or(u.Port(), port))
	}
	return ""
}

// parse wants a dot in a name: a single word is more likely a "yes" to the proposal.
func parse(text string) *url.URL {
	if ip, err := netip.ParseAddr(text); err == nil && ip.Is6() {
		text = "[" + text + "]"
	}
	if !strings.Contains(text, "://") {
		text = "https://" + text
	}
	u, err := url.Parse(strings.ToLower(strings.TrimRight(text, "/.")))
	if err != nil || len(text) > 190 || u.Scheme != "http" && u.Scheme != "https" ||
		u.String() != u.Scheme+"://"+u.Host || strings.HasSuffix(u.Host, ":") {
		return nil
	}
	if n, err := strconv.ParseUint(cmp.Or(u.Port(), port), 10, 16); err != nil || n == 0 {
		return nil
	}
	isName, _ := regexp.MatchString(`^(localhost|([a-z0-9][a-z0-9-]*\.)+[a-z][a-z0-9-]*)$`, u.Hostname())
	if ip, err := netip.ParseAddr(u.Hostname()); !isName && (err != nil || ip.IsUnspecified()) {
		return nil
	}
	return u
}

// LocalAddress asks the system by which of its addresses it would reach a server. It sends that server nothing.
func LocalAddress(server string) string {
	c, err := net.Dial("udp", server)
	if err != nil {
		return ""
	}
	defer c.Close()
	return c.LocalAddr().(*net.UDPAddr).IP.String()
}
