package results_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"motcua/directory/datadir"
	"motcua/node/backup/settingscopy"
	"motcua/node/store"
)

func TestSettingsComeBackWithWhatTheyName(t *testing.T) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	lost, etc, fresh := t.TempDir(), t.TempDir(), t.TempDir()
	s, err := store.Open(t.TempDir(), store.Options{NoMerging: true})
	must(err)
	defer s.Close()
	write := func(dir, name, text string) { must(os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600)) }
	t.Setenv("CREDENTIALS_DIRECTORY", etc)
	roots := filepath.Join(etc, "roots")
	must(os.Mkdir(roots, 0o700))
	write(roots, "ca.pem", "a root")
	write(etc, "phone", "an old secret")
	write(lost, "identity.pem", "no setting")
	write(lost, "tax.json", `{"secret": "gone"}`)
	write(lost, "signing.json", fmt.Sprintf(`{"roots_folder": %q, "smartca": {"secret_file": "phone"}}`, roots))
	must(settingscopy.Keep(t.Context(), s, lost))
	write(etc, "phone", "the secret")
	must(settingscopy.Keep(t.Context(), s, lost))
	var rows strings.Builder
	version, _, err := s.Dump(t.Context(), &rows, 0)
	must(err)
	must(settingscopy.Keep(t.Context(), s, lost))
	if !s.Unchanged(version) || strings.Contains(rows.String(), "an old secret") {
		t.Error("the store is written without a change, or keeps a secret that was replaced")
	}
	gone := settingscopy.Unread{Path: filepath.Join(etc, "gone")}
	if got := settingscopy.Check(s, lost); !slices.Equal(got, []settingscopy.Unread{gone}) {
		t.Errorf("unread = %v, want only %v", got, gone)
	}
	must(os.RemoveAll(etc))
	must(settingscopy.Keep(t.Context(), s, lost))
	unread := []settingscopy.Unread{{Path: roots, Kept: true}, {Path: filepath.Join(etc, "phone"), Kept: true}, gone}
	if got := settingscopy.Check(s, lost); !slices.Equal(got, unread) {
		t.Errorf("unread = %v, want %v", got, unread)
	}
	if got := settingscopy.Lacking(s); !slices.Equal(got, []string{gone.Path}) {
		t.Errorf("lacking = %v, want only %s", got, gone.Path)
	}

	back, err := settingscopy.PutBack(s, fresh)
	must(err)
	if !slices.Equal(back.Settings, []string{"signing.json", "tax.json"}) || len(back.Lacking) != 1 {
		t.Errorf("%+v", back)
	}
	var signing struct {
		Roots   string `json:"roots_folder"`
		SmartCA struct {
			Secret string `json:"secret_file"`
		} `json:"smartca"`
	}
	must(datadir.JSONFile{Path: filepath.Join(fresh, "signing.json")}.Load(&signing))
	write(fresh, "tax.json", "changed since")
	_, err = settingscopy.PutBack(s, fresh)
	must(err)
	for path, want := range map[string]string{
		signing.SmartCA.Secret: "the secret", filepath.Join(signing.Roots, "ca.pem"): "a root",
		filepath.Join(fresh, "tax.json"): "changed since",
	} {
		if b, err := os.ReadFile(path); string(b) != want || !strings.HasPrefix(path, fresh) {
			t.Errorf("%s has %q: %v", path, b, err)
		}
	}
}
