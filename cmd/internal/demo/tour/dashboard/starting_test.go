package dashboard

import (
	"io"
	"net"
	"net/http"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"motcua/cmd/internal/demo/tour"
	"motcua/replication/testrun"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func loopback(port int) string { return "127.0.0.1:" + strconv.Itoa(port) }

func isTaken(port int) bool {
	conn, err := net.ListenPacket("udp", loopback(port))
	if err != nil {
		return true
	}
	defer conn.Close()

	l, err := net.Listen("tcp", loopback(port))
	return err != nil || l.Close() != nil
}

// unusedPorts finds the first of a run of ports for a tour. They lie below those of the other packages' tests.
func unusedPorts(t testing.TB) int {
	const first, run, runs = 16000, 20, 200
	used := []int{0, 1, 2, portOffset, 8, 10, 11, 12, 13, 14, 15, 16}
	for i := range runs {
		base := first + (os.Getpid()+i)%runs*run
		if !slices.ContainsFunc(used, func(n int) bool { return isTaken(base + n) }) {
			return base
		}
	}
	t.Fatal("no run of free ports")
	return 0
}

// openPage serves the page of a tour that has not been started.
func openPage(t *testing.T, o tour.Options) (*tour.Tour, *Dashboard) {
	t.Helper()
	opened, err := tour.Open(o)
	must(t, err)
	d, err := Start(opened)
	must(t, err)
	t.Cleanup(d.Close)
	return opened, d
}

var brokenWords = regexp.MustCompile(`⟦.*?⟧|%!.*|ZgotmplZ`)

// answers checks the status and some phrases of an answer, and returns its body. It follows no redirect.
func answers(t *testing.T, method, url string, status int, phrases ...string) string {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), method, url, nil)
	if err != nil {
		t.Error(err)
		return ""
	}
	answer, err := (&http.Transport{DisableKeepAlives: true}).RoundTrip(r)
	if err != nil {
		t.Error(err)
		return ""
	}
	defer answer.Body.Close()
	read, _ := io.ReadAll(answer.Body)
	body := string(read)

	if answer.StatusCode != status {
		t.Errorf("%s %s: status = %d, want %d", method, url, answer.StatusCode, status)
	}
	if wrong := brokenWords.FindString(body); wrong != "" {
		t.Errorf("%s %s: %q", method, url, wrong)
	}
	for _, phrase := range phrases {
		if !strings.Contains(body, phrase) {
			t.Errorf("%s %s lacks %q:\n%s", method, url, phrase, body)
		}
	}
	return body
}

const (
	notReady = http.StatusServiceUnavailable
	reloads  = `<noscript><meta http-equiv="refresh"`
)

func TestEveryAddressShowsTheProgressBeforeTheFounding(t *testing.T) {
	_, d := openPage(t, tour.Options{Port: unusedPorts(t)})

	answers(t, "GET", d.EarlyURL+"/", notReady, "Bước 1 trên 6.", `value="0"`, reloads)
	answers(t, "GET", d.URL+"/en/", notReady, "Step 1 of 6.", "Work through three months", "url=/en/")
	answers(t, "GET", d.URL+"/en/reform.csv", notReady, "Step 1 of 6.")
	answers(t, "GET", d.URL+"/arrive", notReady, "Bước 1 trên 6.")
	answers(t, "POST", d.URL+"/vi/clock", notReady, "Bước 1 trên 6.", "url=/vi/")
	answers(t, "GET", d.URL+"/assets/style.css", http.StatusOK)
}

func TestThePageSaysWhyTheStartHasFailed(t *testing.T) {
	port := unusedPorts(t)
	other, err := net.Listen("tcp", loopback(port))
	must(t, err)
	defer other.Close()
	failing, d := openPage(t, tour.Options{Dir: testrun.SocketDir(t), Port: port})

	if err := failing.Start(t.Context()); err == nil {
		failing.Close()
		t.Fatal("the tour has started on a port that is taken")
	}

	page := answers(t, "GET", d.URL+"/en/", notReady, "could not start", "addresses in use: "+loopback(port))
	if strings.Contains(page, reloads) {
		t.Error("the page of a failed start loads itself again")
	}
}
