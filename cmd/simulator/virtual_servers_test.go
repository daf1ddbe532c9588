package simulator_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/catalogue"
	"motcua/directory/server"
	"motcua/directory/server/cluster"
)

func (w *world) recoveryOf(m *machine) server.Recovery {
	return server.Recovery{Dir: m.dir, Identity: w.ids[m.name], Key: w.recovery, Now: time.Now()}
}

// restoreDirectory begins anew in the place of dir-1, and carries the first edition to one office.
func (w *world) restoreDirectory(backup []byte) {
	m, member := w.newServer("dir-1", 7)
	b, err := cluster.ReadBackup(bytes.NewReader(backup), w.recovery)
	w.fatal(err)
	w.fatal(server.Restore(w.recoveryOf(m), member, b))
	w.start(m)
	w.fatal(eventually(time.Minute, "an edition on a stick", func() error {
		edition, err := w.ask("dir-1", http.MethodGet, "/edition", nil)
		if err == nil {
			_, err = w.ask(string(w.running()[0]), http.MethodPost, "/edition", edition)
		}
		return err
	}))
}

// newServer is a machine with a name of its own, which the world goes on to know by that of the lost one.
func (w *world) newServer(lost string, number int) (*machine, directory.Member) {
	id, err := machinekey.Generate()
	w.fatal(err)
	m := &machine{name: fmt.Sprint("dir-", number), addr: fmt.Sprintf("10.0.0.%d:7400", number), dir: w.t.TempDir()}
	w.ids[m.name], w.machines[lost] = id, m
	return m, directory.Member{Name: m.name, Identity: id.Public(), Addr: m.addr}
}

func (w *world) joinServer(lost string, number int) {
	m, member := w.newServer(lost, number)
	card, err := server.WriteCard(member)
	w.fatal(err)
	a := askAdmin[server.JoinAnswer](w, "dir-1", "/join", server.JoinRequest{Card: card})
	w.fatal(os.WriteFile(filepath.Join(m.dir, server.WelcomeFile), a.Welcome, 0o600))
	w.start(m)
	w.ready(lost)
	w.fatal(w.machines["dir-1"].server.AwaitServer(w.t.Context(), m.name, directory.Voting.String()))
}

// backUpDirectory returns a backup of the directory as it is.
func (w *world) backUpDirectory() []byte {
	backup, err := w.ask("dir-1", http.MethodGet, "/backup", nil)
	w.fatal(err)
	return backup
}

// loseDirectory loses all servers, restores one from a backup, and has two join it. It waits until all offices follow.
func (w *world) loseDirectory(backup []byte) {
	for _, name := range servers {
		w.off(w.machines[name])
	}

	w.restoreDirectory(backup)
	w.joinServer("dir-2", 8)
	w.joinServer("dir-3", 9)
	w.fatal(eventually(10*time.Minute, "the offices follow the restored directory", w.directoryRests))
}

// nextVersion returns the number that an editor's tools give the version after one.
func (w *world) nextVersion(after uint32) uint32 {
	var tables admin.Catalogue
	b, err := w.ask("dir-1", http.MethodGet, "/catalogue", nil)
	w.fatal(err)
	w.fatal(json.Unmarshal(b, &tables))
	return catalogue.Tables{VersionFloor: tables.VersionFloor}.NextVersion(after)
}
