package nodecmd

import (
	"archive/tar"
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
	"motcua/cmd/internal/portable"
	"motcua/crypto/digest"
	"motcua/node/base/i18n"
	"motcua/node/records/archive"
	"motcua/node/server"
	"motcua/node/web/archivepack"
	"motcua/replication/storage/disk"
)

// HandOver stores the packages of a hand-over to the archive in a folder, encrypted. Only AcceptDamage is optional.
type HandOver struct {
	Node         *adminsocket.Client
	Order        archive.Order
	Folder       string // it must be there: a disk that is not mounted is not made up
	Bytes        int64  // of one package, at most
	AcceptDamage bool
	Progress     io.Writer
}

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
	name := fmt.Sprintf("%s-%03d", s.Name, s.Packages+1)
	file := h.path(*s, name+portable.Extension)
	if _, err := os.Stat(file); err != nil { // otherwise a stop came before its confirmation
		err := portable.Write(file, s.Password, func(to *tar.Writer) error { return h.fetch(ctx, *s, name, to) })
		if errors.Is(err, errNoPackage) {
			return false, nil
		}
		if err != nil {
			return false, err
		}
	}

	receipt := server.ArchiveReceipt{Number: s.Number()}
	err := portable.Read(file, s.Password, func(f *tar.Header, r io.Reader) error {
		if f.Name != name+"/"+bagit.TagManifest {
			return nil
		}
		manifest, err := io.ReadAll(r)
		receipt.Digest = digest.Of(manifest)
		return err
	})
	if err == nil {
		err = h.Node.Post(ctx, "/archive/confirm", receipt, s)
	}
	if err != nil {
		return false, fmt.Errorf("package %s is not confirmed: %w; if that stays so, remove this file", file, err)
	}

	fmt.Fprintf(h.Progress, "%s is written and read back (%s). Dossiers: %d of %d.\n", name,
		i18n.EN.Size(s.Confirmed[len(s.Confirmed)-1].Bytes), s.Done, s.Total)
	return true, nil
}

// progressEvery is after how many dossiers of a package a line is printed.
const progressEvery = 50

var errNoPackage = errors.New("no dossier is left to pack")

// fetch copies the next package, which has a name, into an archive.
func (h *HandOver) fetch(ctx context.Context, s server.ArchiveStanding, name string, to *tar.Writer) error {
	q, err := json.Marshal(h.request(s))
	if err != nil {
		return err
	}
	stream, _, err := h.Node.Stream(ctx, http.MethodPost, "/archive/package", "application/json", bytes.NewReader(q))
	if err != nil {
		return err
	}
	defer stream.Close()

	dossiers := 0
	err = portable.Each(stream, func(f *tar.Header, r io.Reader) error {
		if !strings.HasPrefix(f.Name, name+"/") {
			return errors.New("another command works on this hand-over")
		}
		if path.Base(f.Name) == metadataFile {
			dossiers++
			if dossiers%progressEvery == 0 {
				fmt.Fprintf(h.Progress, "Writing dossier %d of %d.\n", s.Done+dossiers, s.Total)
			}
		}
		return portable.Add(to, f, r)
	})
	switch {
	case errors.Is(err, io.ErrUnexpectedEOF):
		return errors.New("the node has broken a package off; its log says why")
	case err == nil && dossiers == 0:
		return errNoPackage
	}
	return err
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
		if _, err := os.Stat(h.path(s, p.Name+portable.Extension)); err != nil {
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
