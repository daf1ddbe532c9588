//go:build e2e && linux

package main

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/demo"
	"motcua/cmd/internal/host"
	"motcua/directory"
	"motcua/replication/testrun"
)

type hostedServer struct {
	*demo.Hosted
	t *testing.T
}

func (h hostedServer) office(code directory.OfficeCode) (o host.Office) {
	var s host.Status
	tool, err := adminsocket.NewClient(h.Host.Dir)
	noError(h.t, err, tool.Get(h.t.Context(), "/hosted", &s))
	if i := slices.IndexFunc(s.Offices, func(o host.Office) bool { return o.Office == code }); i >= 0 {
		o = s.Offices[i]
	}
	return o
}

func (h hostedServer) await(what string, holds func() bool) {
	h.t.Helper()
	for end := time.Now().Add(3 * time.Minute); !holds(); time.Sleep(100 * time.Millisecond) {
		if time.Now().After(end) {
			log, _ := os.ReadFile(filepath.Join(h.Host.Dir, "log"))
			h.t.Fatalf("waited in vain until %s\n%s", what, log[max(0, len(log)-4000):])
		}
	}
}

// serves tells whether a page comes over a new connection, with a certificate for the portal's name.
func (h hostedServer) serves(portal string) bool {
	client := &http.Client{Transport: h.Transport(portal), Timeout: time.Minute}
	a, err := client.Get(portal + "/vi/")
	return err == nil && a.Body.Close() == nil && a.StatusCode == http.StatusOK
}

// redirectOf returns where a URL leads, "" if it is served in place.
func redirectOf(way http.RoundTripper, url string) (string, error) {
	stay := func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	a, err := (&http.Client{Transport: way, CheckRedirect: stay, Timeout: time.Minute}).Get(url)
	if err != nil {
		return "", err
	}
	return a.Header.Get("Location"), a.Body.Close()
}

// says types a command of host, and wants some words and an outcome.
func (h hostedServer) says(ok bool, words, verb string, args ...string) {
	h.t.Helper()
	out, err := h.Type(h.t.Context(), append([]string{"host", verb, "--data", h.Host.Dir}, args...)...)
	if h.t.Logf("host %s %s\n%s", verb, args, out); (err == nil) != ok || !strings.Contains(out, words) {
		h.t.Fatalf("host %s: %v; want %q", verb, err, words)
	}
}

func (h hostedServer) signal(code directory.OfficeCode, s syscall.Signal) (pid int) {
	if pid = h.office(code).PID; pid == 0 {
		h.t.Fatalf("%s does not run", code)
	}
	noError(h.t, syscall.Kill(pid, s))
	return pid
}

func TestOfficesShareAHostAndFailAlone(t *testing.T) {
	hosted, err := demo.FoundHosted(t.Context(),
		demo.Options{Dir: shortTemp(t), Port: freePorts(t), Exe: testrun.Motcua(t)}, 2, "--patience", "10s")
	noError(t, err)
	defer hosted.Close()
	h, a, b := hostedServer{hosted, t}, hosted.Offices[0], hosted.Offices[1]
	h.await("both serve", func() bool { return h.serves(a.Portal) && h.serves(b.Portal) })
	steady := h.office(b.Code).PID

	// Inviting and enrolling again changes nothing.
	invitations := filepath.Join(h.Dir(), "invitations")
	passwords, _ := os.ReadFile(invitations + "/admins.csv")
	h.says(true, "2 offices", "invite", "--data", h.Folder("dir-1"), "--out", invitations, h.Dir()+"/offices.xlsx")
	h.says(true, "2 of 2 offices run", "enrol", invitations+"/127.0.0.2.invitation")
	if again, _ := os.ReadFile(invitations + "/admins.csv"); len(again) == 0 || string(again) != string(passwords) {
		t.Error("the passwords have changed")
	}

	for _, fault := range []syscall.Signal{syscall.SIGKILL, syscall.SIGSTOP} {
		pid := h.signal(a.Code, fault)
		if !h.serves(b.Portal) {
			t.Errorf("after %v at one office the other does not serve", fault)
		}
		h.await("it is replaced", func() bool { o := h.office(a.Code); return o.State == host.Running && o.PID != pid })
		h.await("it serves again", func() bool { return h.serves(a.Portal) })
	}
	h.says(false, "did not answer for 10s", "doctor")

	renamed := strings.Replace(a.Portal, "https://", "https://moi-", 1)
	h.says(false, "is the portal of", "rename", string(a.Code), b.Portal)
	h.says(true, renamed, "rename", string(a.Code), renamed)
	h.await("it has its new name", func() bool { return h.serves(renamed) })
	h.await("the former name leads there", func() bool {
		to, _ := redirectOf(h.Transport(a.Portal), a.Portal+"/vi/offices")
		return to == renamed+"/vi/offices"
	})

	// A folder that goes is forgotten, and one that comes is started.
	folder, away := filepath.Join(h.Host.Dir, string(a.Code)), filepath.Join(h.Dir(), "away")
	h.says(true, "is stopped", "stop", string(a.Code))
	noError(t, os.Rename(folder, away))
	h.await("it is forgotten", func() bool { return h.office(a.Code).State == "" })
	h.says(false, "has no office", "start", string(a.Code))
	noError(t, os.Rename(away, folder))
	h.await("it is found", func() bool { return h.office(a.Code).State != "" })
	if now := h.office(b.Code).PID; now != steady {
		t.Errorf("the other office was restarted: process %d, then %d", steady, now)
	}

	// No office outlives a killed host, and a stopped one stays so.
	noError(t, h.Host.Kill())
	h.await("the office ends", func() bool {
		stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", steady))
		return err != nil || strings.Contains(string(stat), ") Z ")
	})
	noError(t, h.Host.Start(time.Minute))
	h.await("it serves after the restart", func() bool { return h.serves(b.Portal) })
	h.says(true, "1 of 2 offices run", "status")
	h.says(true, "is running: "+renamed, "start", string(a.Code))
}
