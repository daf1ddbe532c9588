package cluster_test

import (
	"bytes"
	"fmt"
	"os"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/directorytest"
	"motcua/directory/server/cluster"
)

// bytesWritten is what this process has written to files so far.
func bytesWritten(t *testing.T) (n int) {
	text, err := os.ReadFile("/proc/self/io")
	if err != nil {
		t.Fatal(err)
	}
	_, rest, _ := strings.Cut(string(text), "wchar:")
	if _, err := fmt.Sscan(rest, &n); err != nil {
		t.Fatal(err)
	}
	return n
}

func TestABackupWritesNoPlainCopyOfTheTables(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newProvince(t, 1)
		p.genesis.Recovery = directorytest.Identity(90).Sign.Public().Bytes()
		p.startAll()
		p.found()
		time.Sleep(2 * time.Second) // until the upgrade level has risen
		for i := range 20 {
			body := fmt.Appendf(nil, `{"text":%q}`, strings.Repeat("một cửa ", 4000))
			annex := directory.Annex{Name: "table_" + string(rune('a'+i)), Body: body}
			if err := p.propose("dir-1", &command.Publish{Annexes: []directory.Annex{annex}}).Err(); err != nil {
				t.Fatal(err)
			}
		}
		time.Sleep(5 * time.Second)

		var backup bytes.Buffer
		before := bytesWritten(t)
		if err := p.up["dir-1"].Backup(nil, func(int64) {}, &backup); err != nil {
			t.Fatal(err)
		}
		if written := bytesWritten(t) - before; written > 2*backup.Len() {
			t.Errorf("a backup of %d bytes wrote %d", backup.Len(), written)
		}
		if _, err := cluster.CheckBackup(&backup); err != nil {
			t.Error(err)
		}
	})
}
