//go:build e2e

package simulator_test

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/server"
	"motcua/replication/bundle"
)

const formSize = 400 << 10 // three pieces

func randomForm() []byte {
	b := make([]byte, formSize)
	rand.Read(b)
	return b
}

func namingForms(files [][]byte) server.Publication {
	var rows []map[string]digest.Digest
	for _, f := range files {
		rows = append(rows, map[string]digest.Digest{"file": digest.Of(f)})
	}
	body, _ := json.Marshal(map[string]any{"files": rows})
	return server.Publication{Annexes: []directory.Annex{{Name: "files_1", Body: body}}}
}

func (w *world) holdsForms(at directory.OfficeCode, files [][]byte) error {
	for i, want := range files {
		got, _ := os.ReadFile(filepath.Join(w.machines[string(at)].dir, "formfiles", digest.Of(want).String()))
		if !bytes.Equal(got, want) {
			return fmt.Errorf("%s lacks file %d", at, i)
		}
	}
	return nil
}

// publishForms returns how many bytes the servers send from the publication until some offices have the files.
func (w *world) publishForms(files [][]byte, online []directory.OfficeCode) (sent int64) {
	if _, err := w.ask("dir-1", http.MethodPost, "/publish", namingForms(files)); err == nil {
		w.t.Fatal("a file is published that is not stored")
	}
	askAdmin[struct{}](w, "dir-1", "/files", files)
	time.Sleep(10 * time.Second)
	if w.holdsForms(centre, files) == nil {
		w.t.Fatal("an office has a file that is not published")
	}
	for _, name := range servers {
		sent -= w.net.Sent(w.machines[name].addr)
	}
	askAdmin[server.Published](w, "dir-1", "/publish", namingForms(files))
	for _, at := range online {
		w.fatal(eventually(5*time.Minute, "the files", func() error { return w.holdsForms(at, files) }))
	}
	for _, name := range servers {
		sent += w.net.Sent(w.machines[name].addr)
	}
	return sent
}

func (w *world) carryBundle(from, to directory.OfficeCode) (size int, _ bundle.Summary) {
	b, err := w.ask(string(from), http.MethodGet, "/bundle", nil)
	w.fatal(err)
	return len(b), askAdmin[bundle.Summary](w, string(to), "/bundle", b)
}

func TestOfficesAreSentOnlyTheChangedFormFiles(t *testing.T) {
	inProvince(t, func(w *world) {
		online, island := offices[:len(offices)-1], offices[len(offices)-1]
		w.cut(string(island))
		time.Sleep(2 * time.Minute)
		files := make([][]byte, 3)
		for _, changed := range []int{3, 1} {
			for i := range changed {
				files[i] = randomForm()
			}
			each := int(w.publishForms(files, online)) / len(online)
			if each/formSize != changed {
				w.t.Errorf("%d bytes an office for %d files of %d", each, changed, formSize)
			}
			if _, r := w.carryBundle(island, centre); r.Error != "" {
				w.t.Errorf("the island's list is refused: %s", r.Error)
			}
			size, r := w.carryBundle(centre, island)
			if size/formSize != changed || r.Files != changed {
				w.t.Errorf("a bundle of %d bytes brings %d files, want %d of %d", size, r.Files, changed, formSize)
			}
			w.fatal(w.holdsForms(island, files))
			w.t.Logf("%d files: %d bytes an office, %d in a bundle", changed, each, size)
		}

		backup, err := w.ask("dir-3", http.MethodGet, "/backup", nil)
		w.fatal(err)
		for _, name := range servers {
			w.powerCut(name)
		}
		w.restoreDirectory(backup)
		w.enrolAgain(suoiHiep)
		w.fatal(eventually(5*time.Minute, "restored files", func() error { return w.holdsForms(suoiHiep, files) }))
	})
}
