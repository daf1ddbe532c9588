//go:build e2e && long && linux

package main

// This file starts Firefox, and speaks WebDriver BiDi with it: https://www.w3.org/TR/webdriver-bidi/.

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"golang.org/x/net/websocket"

	"motcua/crypto/testenv"
)

// bidiOrigin is the origin that the driver names, and Firefox admits.
const bidiOrigin = "http://127.0.0.1"

// params are those of a command, or a part of them.
type params = map[string]any

// A firefox is a real Firefox with one tab. One goroutine uses it at a time.
type firefox struct {
	t         *testing.T
	socket    *websocket.Conn
	tab       string
	downloads string // a folder

	commands int // sent so far
	clicks   int // that have reached their element
}

// startFirefox starts a Firefox with a profile's folder. It ends with the test.
func startFirefox(t *testing.T, profile string, s screen) *firefox {
	t.Helper()
	f := &firefox{t: t, downloads: t.TempDir()}
	preferences, err := os.ReadFile("testdata/firefox.js")
	noError(t, err)
	preferences = fmt.Appendf(preferences, `user_pref("browser.download.dir", %q);`, f.downloads)
	writeText(t, profile, "user.js", string(preferences))

	cmd := exec.Command(testenv.Program(t, "firefox-esr"), "--headless", "--no-remote", "--profile", profile,
		"--remote-debugging-port", "0", "--remote-allow-origins", bidiOrigin)
	// With the second variable, Firefox would rather crash than connect to an address that is not local.
	cmd.Env = append(os.Environ(), "HOME="+profile, "MOZ_DISABLE_NONLOCAL_CONNECTIONS=1", "MOZ_CRASHREPORTER_DISABLE=1")
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGKILL}
	noError(t, cmd.Start())
	t.Cleanup(func() {
		syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) // with its children, which write into the profile
		cmd.Wait()
	})

	eventually(t, func() error { return f.connect(profile) })
	t.Cleanup(func() { f.socket.Close() })

	var opened struct{ Context string }
	f.must("session.new", params{"capabilities": params{}}, nil)
	f.must("session.subscribe", params{"events": []string{"script.message"}}, nil)
	f.must("browsingContext.create", params{"type": "tab"}, &opened)
	f.tab = opened.Context

	viewport := params{"width": s.width, "height": s.height}
	f.must("browsingContext.setViewport", params{"context": f.tab, "viewport": viewport}, nil)
	return f
}

// connect dials the port that Firefox has written into its profile.
func (f *firefox) connect(profile string) error {
	var server struct {
		Host string `json:"ws_host"`
		Port int    `json:"ws_port"`
	}
	written, err := os.ReadFile(filepath.Join(profile, "WebDriverBiDiServer.json"))
	if err != nil {
		return fmt.Errorf("wait for Firefox: %w", err)
	}
	if err := json.Unmarshal(written, &server); err != nil {
		return fmt.Errorf("read Firefox's port: %w", err)
	}

	f.socket, err = websocket.Dial(fmt.Sprintf("ws://%s:%d/session", server.Host, server.Port), "", bidiOrigin)
	return err
}

// call sends a command, and reads its result into a pointer that may be nil. It counts the clicks that pages report.
func (f *firefox) call(method string, p params, result any) error {
	f.commands++
	f.socket.SetDeadline(time.Now().Add(patience))
	if err := websocket.JSON.Send(f.socket, params{"id": f.commands, "method": method, "params": p}); err != nil {
		return fmt.Errorf("%s: %w", method, err)
	}

	for {
		var message struct {
			ID                     int
			Method, Error, Message string
			Result                 json.RawMessage
		}
		if err := websocket.JSON.Receive(f.socket, &message); err != nil {
			return fmt.Errorf("%s: %w", method, err)
		}

		switch {
		case message.Method == "script.message":
			f.clicks++
		case message.ID != f.commands: // the answer to a command that has timed out
		case message.Error != "":
			return fmt.Errorf("%s: %s: %s", method, message.Error, message.Message)
		case result == nil:
			return nil
		default:
			return json.Unmarshal(message.Result, result)
		}
	}
}

// must is call for a command that ends the test if it fails.
func (f *firefox) must(method string, p params, result any) {
	f.t.Helper()
	noError(f.t, f.call(method, p, result))
}

// A scriptValue is a text, or an element.
type scriptValue struct {
	Value    any
	SharedID string // of an element
}

// evaluate makes one attempt to run statements on a loaded page. It returns their last value, and awaits a promise.
func (f *firefox) evaluate(script string) (scriptValue, error) {
	const unlessLoading = `if (document.readyState != "complete") throw "the page is loading";`
	return f.run("script.evaluate", params{"expression": unlessLoading + script})
}

// run sends a command that runs a script in the tab. An exception becomes an error.
func (f *firefox) run(method string, p params) (scriptValue, error) {
	var outcome struct {
		Result           scriptValue
		ExceptionDetails *struct{ Text string }
	}
	p["target"] = params{"context": f.tab}
	p["awaitPromise"] = true

	if err := f.call(method, p, &outcome); err != nil {
		return scriptValue{}, err
	}
	if outcome.ExceptionDetails != nil {
		return scriptValue{}, errors.New(outcome.ExceptionDetails.Text)
	}
	return outcome.Result, nil
}

// perform has a keyboard ("key") or a mouse ("pointer") do some actions.
func (f *firefox) perform(source string, actions ...params) error {
	sources := []params{{"type": source, "id": source, "actions": actions}}
	return f.call("input.performActions", params{"context": f.tab, "actions": sources}, nil)
}

// until repeats an attempt until it succeeds. If it never does, the test ends with the page's address and text.
func (f *firefox) until(what string, attempt func() error) {
	f.t.Helper()
	eventually(f.t, func() error {
		err := attempt()
		if err == nil {
			return nil
		}

		page, _ := f.evaluate(`location.href + " says:\n" + document.body.innerText`) // nil while it loads
		return fmt.Errorf("%s: %w\n%v", what, err, page.Value)
	})
}
