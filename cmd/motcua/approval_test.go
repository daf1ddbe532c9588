package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"motcua/cmd/internal/doctor/approval"
	"motcua/directory"
	"motcua/node/casework/attachment/malware"
	"motcua/node/server"
)

var now = time.Date(2027, 3, 1, 9, 0, 0, 0, directory.Zone)

func protected() *server.Status {
	policy := directory.FactorPolicy{}.WithLeaders("2027-03-01")
	policy.Rules = new(directory.RecommendedRules())
	return &server.Status{Portal: "https://a.example", Protection: &server.Protection{
		Policy: policy, Scanner: &malware.Status{Signatures: now},
	}}
}

func row(t approval.Table, id string) approval.Row {
	return t.Controls[slices.IndexFunc(t.Controls, func(r approval.Row) bool { return r.ID == id })]
}

func TestStatesFollowTheInstallation(t *testing.T) {
	cases := []struct {
		id            string
		before, after approval.State
		change        func(*server.Status)
	}{
		{"encryption", approval.Met, approval.Partly, func(s *server.Status) { s.Portal = "http://a.example" }},
		{"encryption", approval.Met, approval.Partly, func(s *server.Status) { s.Protection.PlainPhones = true }},
		{"integrity", approval.Met, approval.Partly, func(s *server.Status) { s.Data.Read = now.AddDate(-1, 0, 0) }},
		{"signatures", approval.Met, approval.Partly, func(s *server.Status) { s.Keys.Revoked = true }},
		{"idle_lock", approval.Met, approval.Met, func(s *server.Status) { s.Protection.Policy.Rules = nil }},
		{
			"idle_lock", approval.Met, approval.Partly, func(s *server.Status) {
				s.Protection.Policy.Rules.AdminIdleMinutes = 6
			},
		},
		{"passwords", approval.Met, approval.Partly, func(s *server.Status) { s.Protection.Policy.Rules.PasswordDays = 0 }},
		{"dormancy", approval.Met, approval.Partly, func(s *server.Status) { s.Protection.Policy.Rules.DormantDays = 46 }},
		{"privilege", approval.Met, approval.Partly, func(s *server.Status) { s.Protection.SigningAdmins = 1 }},
		{"privilege", approval.Met, approval.Partly, func(s *server.Status) {
			s.Protection.Policy.Rules.OfflineDays = 8
		}},
		{"second_factor", approval.Partly, approval.Lacking, func(s *server.Status) {
			s.Protection.Policy.Needs[1].From = "2027-03-02"
		}},
		{"malware", approval.Met, approval.Lacking, func(s *server.Status) { s.Protection.Scanner = nil }},
		{"malware", approval.Met, approval.Partly, func(s *server.Status) { s.Protection.Scanner.Problem = "down" }},
		{"malware", approval.Met, approval.Partly, func(s *server.Status) { s.Protection.Scanner.Skipped = 1 }},
		{"malware", approval.Met, approval.Partly, func(s *server.Status) { s.Protection.Scanner.Cuts = true }},
		{"malware", approval.Met, approval.Partly, func(s *server.Status) {
			s.Protection.Scanner.Signatures = now.AddDate(0, 0, -8)
		}},
		{"backups", approval.Lacking, approval.Partly, func(s *server.Status) { s.Backup.Until = now }},
		{"copies", approval.Lacking, approval.Partly, func(s *server.Status) { s.Backup.Until = now }},
		{"accounts", approval.BuiltIn, approval.Unknown, func(s *server.Status) { s.Protection = nil }},
	}

	for i, c := range cases {
		s := protected()
		for _, want := range []approval.State{c.before, c.after} {
			if got := row(approval.Of(approval.Offices{"a": s}, approval.Encrypted, now, "en"), c.id); got.State != want {
				t.Errorf("case %d: %+v, want %s", i, got, want)
			}
			c.change(s)
		}
	}
}

func TestTheTableNamesTheWorstOfficeAndClaimsNothing(t *testing.T) {
	offices := approval.Offices{"a": protected(), "b": protected(), "c": protected()}
	offices["b"].Protection.Scanner = nil
	for lang, phrases := range map[string][]string{
		"en": {"in summaries", "no certification", "province: encrypt the disk", "lacking   5.10.1", "offices: b\n"},
		"vi": {"bản tóm tắt", "không phải là chứng nhận", "tỉnh cần làm: mã hóa ổ đĩa"},
	} {
		table := approval.Of(offices, approval.Plain, now, lang)
		if len(table.Controls) != 18 {
			t.Errorf("controls = %d, want 18", len(table.Controls))
		}

		var out strings.Builder
		table.Print(&out)
		for _, phrase := range phrases {
			if !strings.Contains(out.String(), phrase) {
				t.Errorf("%q is not in:\n%s", phrase, &out)
			}
		}
	}
}

func TestAVolumeIsEncryptedIfAllItsPartsAre(t *testing.T) {
	dir := t.TempDir()
	luks := &fstest.MapFile{Data: []byte("CRYPT-LUKS2-1234-data\n")}
	err := os.CopyFS(dir, fstest.MapFS{
		"lvm/slaves/a/dm/uuid":  luks,
		"half/slaves/a/dm/uuid": luks,
		"half/slaves/b/size":    {},
		"verity/dm/uuid":        {Data: []byte("CRYPT-VERITY-1234")},
	})
	if err != nil {
		t.Fatal(err)
	}

	for device, want := range map[string]approval.Disk{
		"lvm": approval.Encrypted, "half": approval.Plain, "verity": approval.Plain, "none": approval.Unchecked,
	} {
		if got := approval.DiskAt(filepath.Join(dir, device)); got != want {
			t.Errorf("%s = %d, want %d", device, got, want)
		}
	}
}
