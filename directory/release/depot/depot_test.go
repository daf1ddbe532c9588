package depot

import (
	"bytes"
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/directory/health"
	"motcua/directory/release"
	"motcua/replication"
	"motcua/replication/replicationtest"
	"motcua/replication/transport"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func TestAProgramComesWholeFromWhicheverServerHasIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		network, book := replicationtest.NewNetwork(), replicationtest.NewBook()
		join := func(name replication.Name, addr string) *transport.Transport {
			id := must(machinekey.Generate())
			book.Add(name, addr, id.Public())
			l := must(transport.New(transport.Config{Name: name, Identity: id, Resolver: book, Conn: network.Listen(addr)}))
			t.Cleanup(func() { l.Close() })
			return l
		}
		root, other := replicationtest.Key(t, "recovery"), replicationtest.Key(t, "other")
		nobody := func(context.Context) map[directory.OfficeCode]health.Sighting { return nil }
		first := New(Config{t.TempDir(), other.Public().Bytes(), join("dir-1", "10.0.0.1:1"), nobody})
		second := New(Config{t.TempDir(), root.Public().Bytes(), join("dir-2", "10.0.0.2:1"), nobody})
		c := Client{join("H32.1", "10.0.0.3:1"), func() []replication.Name {
			return []replication.Name{"dir-1", "dir-2"}
		}}

		program := bytes.Repeat([]byte("program"), 50_000)
		file := release.File{Digest: digest.Of(program), Size: int64(len(program))}
		key := must(release.ReadKey(must(release.NewKey(root, 1, other.Seed()))))
		signed := must(key.Sign(release.Release{Version: "v1.0.0", Files: map[string]release.File{"any": file}}))
		deliver := func(d *Depot, b []byte) error {
			return d.Take(bytes.NewReader(must(cbor.Marshal(Delivery{signed, b}))))
		}
		if !errors.Is(deliver(first, program), release.ErrUnsigned) || deliver(second, program[1:]) == nil {
			t.Fatal("a depot keeps what its province has not signed")
		}
		path := filepath.Join(t.TempDir(), "packed")
		fetch := func(have int) {
			t.Helper()
			err := errors.Join(deliver(second, program), os.WriteFile(path, program[:have], 0o600))
			err = errors.Join(err, c.Fetch(t.Context(), file, path))
			if err != nil || !bytes.Equal(must(os.ReadFile(path)), program) {
				t.Fatal("the program has not come:", err)
			}
		}
		if fetch(340_000); network.Sent("10.0.0.2:1") > 100_000 {
			t.Error("it did not go on where it was")
		}
		os.WriteFile(filepath.Join(first.cfg.Dir, file.Digest.String()), make([]byte, file.Size), 0o600)
		fetch(0)

		o := release.Offer{Version: "v1.0.0", First: []directory.OfficeCode{"H32.2"}}
		if got := must(c.Obstacle(t.Context(), o)); !strings.Contains(got, "H32.2") {
			t.Errorf("obstacle %q", got)
		}
	})
}
