package web

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"motcua/node/base/i18n"
	"motcua/node/store/blob"
	"motcua/node/store/ledger"
	"motcua/node/web/site"
	"motcua/replication/spool"
)

// TestFullDiskForFiles: a paper that finds no room says so beside its slot, and a parcel too, each with the status of
// a full disk.
func TestFullDiskForFiles(t *testing.T) {
	c := &site.Request{Lang: i18n.VI, R: httptest.NewRequest(http.MethodPost, "/vi/", nil)}
	fault, err := c.FileFault(fmt.Errorf("put: %w", blob.ErrFull), ledger.MaxPaper)
	if err != nil || !strings.Contains(fault, "hết chỗ") || c.Status != http.StatusInsufficientStorage {
		t.Errorf("%q %v, status %d", fault, err, c.Status)
	}
	if got := site.StatusOf(fmt.Errorf("send: %w", spool.ErrNoRoom)); got != http.StatusInsufficientStorage {
		t.Errorf("a full spool: %d", got)
	}
}
