//go:build e2e

package main

import (
	"fmt"
	"io"
	"net/http"
	"regexp"
	"testing"
)

// An apiReader reads a node's records through its API.
type apiReader struct {
	t           *testing.T
	client      *http.Client
	portal, key string
}

// newAPIReader asks the node of a data folder for a key. The node makes one once it trusts its clock.
func newAPIReader(t *testing.T, data string, client *http.Client, portal string) apiReader {
	t.Helper()
	a := apiReader{t: t, client: client, portal: portal}
	eventually(t, func() error {
		_, out := ran(t, "node", "program-key", "--data", data, "--name", "thử", "--purpose", "thử",
			"--fields", "all", "--personal", "all")
		a.key = regexp.MustCompile(`motcua_[0-9a-f_]+`).FindString(out)
		if a.key == "" {
			return fmt.Errorf("no API key: %s", out)
		}
		return nil
	})
	return a
}

func (a apiReader) get(path string) []byte {
	a.t.Helper()
	request, err := http.NewRequestWithContext(a.t.Context(), "GET", a.portal+"/api/v1"+path, nil)
	noError(a.t, err)
	request.Header.Set("Authorization", "Bearer "+a.key)

	response, err := a.client.Do(request)
	noError(a.t, err)
	defer response.Body.Close()

	body, err := io.ReadAll(response.Body)
	noError(a.t, err)
	return body
}

// shows checks an answer against patterns.
func (a apiReader) shows(path string, patterns ...string) {
	a.t.Helper()
	body := a.get(path)
	for _, pattern := range patterns {
		if !regexp.MustCompile(pattern).Match(body) {
			a.t.Errorf("%s lacks %s:\n%s", path, pattern, body)
		}
	}
}
