// Package ceremony runs the key ceremony: it writes out a province's key for backups. Each official gets a share, as a
// file and as a sheet to print. The nodes get the public key.
package ceremony

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"motcua/crypto/cbor"
	"motcua/crypto/escrow"
	"motcua/crypto/signed"
	"motcua/replication/storage/disk"
)

// KeyFile is the name of the public key in the folder.
const KeyFile = "backup.key"

// Words stand beside the shares.
type Words struct {
	Remark  string   // on every one; empty: none
	Holders []string // who keeps which, the first share's first; none: they are written in by hand
}

func (w Words) holder(s escrow.Share) string {
	if int(s.X) > len(w.Holders) {
		return ""
	}
	return w.Holders[s.X-1]
}

// Write makes the folder, which must be new: shares of two keys are easily confused.
func Write(dir string, w Words, r signed.Record, shares []escrow.Share) error {
	var k escrow.Key
	if err := cbor.Unmarshal(r.Body, &k); err != nil {
		return fmt.Errorf("write shares: %w", err)
	}
	b, err := cbor.Marshal(r)
	if err != nil {
		return fmt.Errorf("write shares: %w", err)
	}
	if err := os.Mkdir(dir, 0o700); err != nil {
		return fmt.Errorf("write shares: %w; choose a new folder", err)
	}
	for _, s := range shares {
		page, err := newSheet(w, k, s)
		if err != nil {
			return fmt.Errorf("write shares: %w", err)
		}
		name := filepath.Join(dir, fmt.Sprintf("share-%d", s.X))
		for path, b := range map[string][]byte{name + ".txt": text(w, s), name + ".html": page} {
			if err := disk.WriteFile(path, b); err != nil {
				return fmt.Errorf("write shares: %w", err)
			}
		}
	}
	return disk.WriteFile(filepath.Join(dir, KeyFile), b)
}

// text is the share as a file, to be carried on a stick.
func text(w Words, s escrow.Share) []byte {
	var head strings.Builder
	for _, line := range []string{w.Remark, w.holder(s)} {
		if line != "" {
			head.WriteString("# " + line + "\n")
		}
	}
	return fmt.Appendf(nil,
		"%s# motcua: phần %d trong %d phần của khóa phục hồi sao lưu %x; cần %d phần để mở.\n"+
			"# Share %d of %d of the recovery key for backups %x; %d open it together.\n%s\n",
		head.String(), s.X, s.Shares, s.Key, s.Threshold, s.X, s.Shares, s.Key, s.Threshold, s)
}
