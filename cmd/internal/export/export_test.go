package export

import (
	"strings"
	"testing"

	"github.com/lib/pq"
)

// TestTargets reads texts; nothing is opened.
func TestTargets(t *testing.T) {
	for typed, want := range map[string]string{
		"sqlite:/a/b": "sqlite:/a/b", "sqlite:///a/B.db": "sqlite:/a/B.db", " /a/B.SQLite ": "sqlite:/a/B.SQLite",
		"parquet:/a/": "parquet:/a", "/a.parquet": "parquet:/a.parquet", "": "", "sqlite:": "", "/a.csv": "",
		"postgresql://u@db.invalid:1/d?password=SECRET": "postgres://u@db.invalid:1/d",
		"mysql://u:SECRET@db.invalid/a.db":              "",
		"host=db.invalid password=SECRET":               "",
	} {
		got, err := ParseTarget(typed)
		if got.Name != want || want == "" && strings.Contains(err.Error(), "SECRET") {
			t.Errorf("%q: %q, %v", typed, got.Name, err)
		}
	}
	if mode := defaultTLS(pq.Config{Host: "db.invalid"}); mode != pq.SSLModeVerifyFull {
		t.Errorf("to another machine: %s", mode)
	}
}
