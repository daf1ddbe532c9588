package casework_test

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"motcua/node/integration/national"
	"motcua/node/office/migration"
	"motcua/node/store"
	"motcua/node/store/ledger"
	ot "motcua/node/testkit/officetest"
)

func TestALateBackupOfAnEarlierReleaseIsMigrated(t *testing.T) {
	n := ot.NewProvince(t).Offices[ot.Commune]
	settings := filepath.Join(n.Dir, national.SettingsFile)
	all := ot.MustOf(n.Store.Migrated())

	backup := ot.MustOf(store.Open(t.TempDir(), store.Options{})) // it has passed no step
	defer backup.Close()
	takeSettings := func() error {
		if done := ot.MustOf(n.Store.Migrated()); done != 0 {
			t.Errorf("a start after a crash would skip %d steps", done)
		}
		return os.WriteFile(settings, []byte(`{"adapter_url": "https://truc.example"}`), 0o600)
	}
	ot.Must(t, migration.Late(t.Context(), n.Office, n.Dir, backup, takeSettings))

	taken := string(ot.MustOf(os.ReadFile(settings)))
	if done := ot.MustOf(n.Store.Migrated()); done != all || !strings.Contains(taken, "mailbox") {
		t.Errorf("%d of %d steps are done, and the settings are %s", done, all, taken)
	}
}

func TestDataOfALaterReleaseAreRefused(t *testing.T) {
	n := ot.NewProvince(t).Offices[ot.Commune]
	ot.Must(t, n.Store.SetMigrated(t.Context(), ot.MustOf(n.Store.Migrated())+1))
	if err := migration.Run(t.Context(), n.Office, n.Dir); !errors.Is(err, store.ErrNewer) {
		t.Errorf("error = %v, want %v", err, store.ErrNewer)
	}
}

func TestOnlyABridgeOfTheSecondReleaseKeepsItsMailbox(t *testing.T) {
	n := ot.NewProvince(t).Offices[ot.Commune]
	file := filepath.Join(n.Dir, national.SettingsFile)
	for settings, want := range map[string]bool{
		`{"adapter_url": "https://truc.example", "secret": "national", "patience": 5}`: true,
		`{"adapter_url": "https://truc.example", "mailbox": "off"}`:                    false,
		`{"adapter_url": "https://truc.example", "push_secret": "push"}`:               false,
	} {
		ot.Must(t, os.WriteFile(file, []byte(settings), 0o600), n.Store.SetMigrated(t.Context(), 0))
		ot.Must(t, migration.Run(t.Context(), n.Office, n.Dir))

		after := string(ot.MustOf(os.ReadFile(file)))
		if strings.Contains(after, `"on"`) != want || want && !strings.Contains(after, "patience") {
			t.Errorf("%s becomes %s", settings, after)
		}
	}
}

func TestASnapshotAllowsForAGapThatLaterWorkHasLeft(t *testing.T) {
	n := ot.NewProvince(t).Offices[ot.Commune]
	gaps := func(change func(*store.Tx) error) (gaps uint32) {
		ot.Must(t, n.Store.Update(t.Context(), change), n.Store.View(func(tx *store.Tx) (err error) {
			gaps, err = ledger.GapsAfterLoss(tx, n.Now().UnixMilli())
			return err
		}))
		return gaps
	}

	equal(t, "gaps where nothing was ever lost", gaps(ledger.AssumeGap), 1)
	equal(t, "gaps after a loss", gaps(func(tx *store.Tx) error { return ledger.SetCopied(tx, n.Now()) }), 1)
	equal(t, "gaps of its snapshot", gaps(ledger.AssumeGap), 4)
}
