package site

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"motcua/node/blob"
	"motcua/node/office"
	"motcua/node/text"
	"motcua/replication/spool"
)

// TestFullDiskForFiles: a paper that finds no room says so beside its slot, and a parcel too, each with the status of
// a full disk.
func TestFullDiskForFiles(t *testing.T) {
	c := &Request{Lang: text.VI, R: httptest.NewRequest(http.MethodPost, "/vi/", nil)}
	fault, err := c.FileFault(fmt.Errorf("put: %w", blob.ErrFull), office.MaxPaper)
	if err != nil || !strings.Contains(fault, "hết chỗ") || c.Status != http.StatusInsufficientStorage {
		t.Errorf("%q %v, status %d", fault, err, c.Status)
	}
	if got := StatusOf(fmt.Errorf("send: %w", spool.ErrNoRoom)); got != http.StatusInsufficientStorage {
		t.Errorf("a full spool: %d", got)
	}
}
