package intake_test

import (
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"motcua/node/account/oidc"
	"motcua/node/account/sso"
	"motcua/node/testkit/officetest"
)

func TestTheCheckSaysHowTheLastSignInWent(t *testing.T) {
	site := httptest.NewServer(http.NotFoundHandler())
	defer site.Close()
	national := sso.National{Env: officetest.NewProvince(t).Offices[officetest.Commune].Env}
	if national.Connection("https://xa.example.vn").Try != nil {
		t.Error("a service that is not set up is tried")
	}
	s := oidc.National(site.URL)
	s.Client, s.Secret = "motcua", filepath.Join(t.TempDir(), "secret")
	officetest.Must(t, os.WriteFile(s.Secret, []byte("bi-mat"), 0o600), national.Set(t.Context(), s))
	expect := func(want string) {
		t.Helper()
		system := national.Connection("https://xa.example.vn")
		if got := fmt.Sprint(system.Try(t.Context())); !strings.Contains(got, want) || system.Secrets[0] != "bi-mat" {
			t.Errorf("%s, want %s", got, want)
		}
	}
	expect("the claims untried nobody has signed in")
	for _, c := range []struct {
		result error
		want   string
	}{
		{fmt.Errorf("user info: %w", new(oidc.FormatError)), "the claims differs"},
		{errors.New("the line is cut"), "the claims differs"}, // it says nothing of the claims
		{fmt.Errorf("%w: loAs is 3", oidc.ErrLevel), "loAs is 3"},
		{nil, "the claims agrees"},
	} {
		national.Note(t.Context(), c.result)
		expect(c.want)
	}
	officetest.Must(t, national.Set(t.Context(), s))
	expect("the claims untried")
}
