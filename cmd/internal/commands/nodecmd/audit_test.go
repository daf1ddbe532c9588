package nodecmd

import (
	"encoding/json"
	"errors"
	"strings"
	"testing"

	"motcua/cmd/internal/cli"
	"motcua/node/base/i18n"
	"motcua/node/records/selfaudit"
)

func TestAuditPrintsDifferencesAndFailures(t *testing.T) {
	var report selfaudit.Report
	err := json.Unmarshal([]byte(`{"at": 1, "differences": 3, "failed": 1, "checks": [
		{"title": {"en": "Cash"}, "error": "disk"},
		{"title": {"en": "Codes"}, "more": 2,
			"differences": [{"records": ["A-1"], "what": {"en": "Twice."}, "remedy": {"en": "Settle it."}}]}]}`), &report)
	if err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	printAudit(&out, i18n.EN, report)
	for _, want := range []string{"Cash: disk", "Codes: A-1\n  Twice.\n  Settle it.", "2 more", "Not all records"} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("%q is missing in:\n%s", want, &out)
		}
	}
}

func TestAuditTellsDifferencesFromFailuresByItsExitCode(t *testing.T) {
	if err := auditVerdict(selfaudit.Summary{}); err != nil {
		t.Errorf("no difference: %v", err)
	}
	var warning *cli.Warning
	if err := auditVerdict(selfaudit.Summary{Differences: 1}); !errors.As(err, &warning) {
		t.Errorf("a difference: %v, want a warning", err)
	}
	if err := auditVerdict(selfaudit.Summary{Differences: 1, Failed: 1}); err == nil || errors.As(err, &warning) {
		t.Errorf("a failed check: %v, want an error", err)
	}
}
