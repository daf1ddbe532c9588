package simulator_test

import (
	"archive/tar"
	"bytes"
	"io"
	"net/http"
	"path"

	"motcua/crypto/digest"
	"motcua/node/records/archive"
	node "motcua/node/server"
	"motcua/node/web/archivepack"
)

// archiveYear hands a year's dossiers to the archive, by the requests of `motcua node archive`.
func (t *turn) archiveYear() {
	d := pick(t, t.dossiers, func(d *toldDossier) bool { return !d.ended.IsZero() && t.isOn(d.keeper) })
	t.hits(d.keeper)
	at := string(d.keeper)
	order := archive.Order{Year: d.ended.Year(), Recipient: "Lưu trữ cơ quan"}
	if _, err := t.ask(at, http.MethodPost, "/archive", order); err != nil {
		t.pass("%v", err)
	}
	standing := askAdmin[node.ArchiveStanding](t.world, at, "/archive", order) // a repeat goes on with the same
	if !standing.Open() {
		t.pass("nothing is left of %d", order.Year)
	}
	request := archivepack.Request{Number: standing.Number(), Bytes: 1 << 30, AcceptDamage: len(t.losses) > 0}
	bag, err := t.ask(at, http.MethodPost, "/archive/package", request)
	t.fatal(err)
	receipt := node.ArchiveReceipt{Number: request.Number, Digest: t.digestOfBag(bag)}
	standing = askAdmin[node.ArchiveStanding](t.world, at, "/archive/confirm", receipt)
	if standing.Damaged > 0 && !request.AcceptDamage {
		t.fail("the archive does not get %+v", standing.KeptOut)
	}
	askAdmin[any](t.world, at, "/archive/finish", request)
	t.say("%d dossiers of %d", standing.Done, order.Year)
}

// digestOfBag is that of the tag manifest in a package's tar stream.
func (t *turn) digestOfBag(bag []byte) digest.Digest {
	files := tar.NewReader(bytes.NewReader(bag))
	for {
		header, err := files.Next()
		if err == io.EOF {
			t.pass("no dossier is packed")
		}
		t.fatal(err)
		if path.Base(header.Name) == "tagmanifest-sha256.txt" {
			manifest, err := io.ReadAll(files)
			t.fatal(err)
			return digest.Of(manifest)
		}
	}
}
