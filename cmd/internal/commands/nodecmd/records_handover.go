package nodecmd

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"strings"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/bagit"
	"motcua/node/base/i18n"
	"motcua/node/records/archive"
	"motcua/node/server"
	"motcua/node/web/archivepack"
	"motcua/replication/storage/disk"
)

// HandOver stores the packages of a hand-over to the archive in a folder. All fields but AcceptDamage are required.
type HandOver struct {
	Node         *adminsocket.Client
	Order        archive.Order
	Folder       string // it must be there: a disk that is not mounted is not made up
	Bytes        int64  // of one package, at most
	AcceptDamage bool
	Progress     io.Writer
}

// partial is the folder of the package that is being written.
const partial = "unfinished"

// Run goes on with the hand-over until its record is signed and stored.
func (h *HandOver) Run(ctx context.Context) (s server.ArchiveStanding, err error) {
	if info, err := os.Stat(h.Folder); err != nil || !info.IsDir() {
		return s, fmt.Errorf("%s is no folder: mount the disk, or make the folder first", h.Folder)
	}
	if err := h.Node.Post(ctx, "/archive", h.Order, &s); err != nil {
		return s, err
	}
	if err := errors.Join(os.MkdirAll(h.path(s), 0o700), disk.SyncDir(h.Folder)); err != nil {
		return s, err
	}
	if !s.Open() {
		fmt.Fprintf(h.Progress, "No dossier of %d is left to hand over.\n", s.Year)
	}
	for more := s.Open(); more; {
		if more, err = h.next(ctx, &s); err != nil {
			return s, fmt.Errorf("%w\n%d of %d dossiers are in packages; the same command goes on from there",
				err, s.Done, s.Total)
		}
	}
	if err := h.ask(ctx, "/archive/standing", s, &s); err != nil {
		return s, err
	}
	if s.Open() && s.Damaged > 0 && !h.AcceptDamage {
		return s, damageError(s)
	}
	if err := h.finish(ctx, s); err != nil {
		return s, err
	}
	return s, h.ask(ctx, "/archive/standing", s, &s)
}

func (h *HandOver) path(s server.ArchiveStanding, names ...string) string {
	return filepath.Join(h.Folder, s.Name, filepath.Join(names...))
}

func (h *HandOver) request(s server.ArchiveStanding) archivepack.Request {
	return archivepack.Request{Number: s.Number(), Bytes: h.Bytes, AcceptDamage: h.AcceptDamage}
}

func (h *HandOver) ask(ctx context.Context, route string, s server.ArchiveStanding, out any) error {
	return h.Node.Post(ctx, route, h.request(s), out)
}

// next stores the next package, reads it back and confirms it. It returns false if there is none.
func (h *HandOver) next(ctx context.Context, s *server.ArchiveStanding) (bool, error) {
	dir := h.path(*s, fmt.Sprintf("%s-%03d", s.Name, s.Packages+1))
	_, err := os.Stat(dir)
	found := err == nil // a stop came before its confirmation
	if !found {
		if fetched, err := h.fetch(ctx, *s, dir); err != nil || !fetched {
			return false, err
		}
	}
	b, err := bagit.Open(dir)
	if err == nil {
		err = h.Node.Post(ctx, "/archive/confirm", server.ArchiveReceipt{Number: s.Number(), Digest: b.Digest}, s)
	}
	if err != nil {
		if _, broken := errors.AsType[*bagit.NotWhole](err); broken || found {
			err = fmt.Errorf("package %s is not confirmed: %w; if that stays so, remove this package's folder", dir, err)
		}
		return false, err
	}
	fmt.Fprintf(h.Progress, "%s is written and read back (%s). Dossiers: %d of %d.\n", filepath.Base(dir),
		i18n.EN.Size(s.Confirmed[len(s.Confirmed)-1].Bytes), s.Done, s.Total)
	return true, nil
}

// progressEvery is after how many dossiers of a package a line is printed.
const progressEvery = 50

// fetch stores the next package as a folder. It returns false if there is none.
func (h *HandOver) fetch(ctx context.Context, s server.ArchiveStanding, dir string) (bool, error) {
	scratch := h.path(s, partial)
	if err := os.RemoveAll(scratch); err != nil {
		return false, err
	}
	defer os.RemoveAll(scratch)
	q, err := json.Marshal(h.request(s))
	if err != nil {
		return false, err
	}
	stream, _, err := h.Node.Stream(ctx, http.MethodPost, "/archive/package", "application/json", bytes.NewReader(q))
	if err != nil {
		return false, err
	}
	defer stream.Close()
	dossiers := 0
	name, err := bagit.Unpack(stream, scratch, func(name string) {
		if path.Base(name) != metadataFile {
			return
		}
		if dossiers++; dossiers%progressEvery == 0 {
			fmt.Fprintf(h.Progress, "Writing dossier %d of %d.\n", s.Done+dossiers, s.Total)
		}
	})
	switch {
	case errors.Is(err, io.ErrUnexpectedEOF):
		return false, errors.New("the node has broken a package off; its log says why")
	case err != nil || name == "":
		return false, err
	case name != filepath.Base(dir):
		return false, errors.New("another command works on this hand-over")
	}
	// A crash before the rename leaves a folder that the next run removes.
	if err := os.Rename(scratch, dir); err != nil {
		return false, err
	}
	return true, disk.SyncDir(h.path(s))
}

// finish has the record signed, and stores it beside the packages.
func (h *HandOver) finish(ctx context.Context, s server.ArchiveStanding) error {
	var files map[string][]byte
	err := h.ask(ctx, "/archive/finish", s, &files)
	for name, b := range files {
		err = errors.Join(err, disk.WriteFile(h.path(s, filepath.Base(name)), b))
	}
	return err
}

// elsewhere names the packages that are not in the folder.
func (h *HandOver) elsewhere(s server.ArchiveStanding) (names []string) {
	for _, p := range s.Confirmed {
		if _, err := os.Stat(h.path(s, p.Name, bagit.TagManifest)); err != nil {
			names = append(names, p.Name)
		}
	}
	return names
}

func damageError(s server.ArchiveStanding) error {
	var b strings.Builder
	fmt.Fprintf(&b, "the record is not signed. Damage keeps %d of %d dossiers out of the packages:\n", s.Damaged, s.Total)
	for _, it := range s.KeptOut {
		fmt.Fprintf(&b, "  %s: %s\n", it.Code, it.Damage)
	}
	b.WriteString("motcua node status shows their repair. Repeat this command when they are whole, " +
		"or add --accept-damage")
	return errors.New(b.String())
}
