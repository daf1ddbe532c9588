package spool

import (
	"testing"

	"motcua/replication"
	"motcua/replication/replicationtest"
	"motcua/replication/storage/disk/disktest"
)

func TestAParcelWaitsForTheDisk(t *testing.T) {
	for _, size := range []int{100, 3 * replication.ChunkSize} {
		for _, needs := range []func(testing.TB, string, func() error){
			disktest.NeedsFileSync, disktest.NeedsFolderSync,
		} {
			dir := t.TempDir()
			s := open(t, dir)
			needs(t, dir, func() error {
				_, err := s.Pack(draft(), replicationtest.Key(t, "sender"), sealing(t).Public(), noise(size), nil)
				return err
			})

			dir = t.TempDir()
			sender, relay := open(t, t.TempDir()), open(t, dir)
			p := pack(t, sender, sealing(t), noise(size))
			carry(t, sender, relay, p, all(p)...)
			needs(t, dir, func() error { return relay.Keep(p.ID()) })
		}
	}
}

func TestAReleasedPartWaitsForTheDisk(t *testing.T) {
	dir := t.TempDir()
	from, to := open(t, t.TempDir()), open(t, dir)
	p := pack(t, from, sealing(t), noise(3*replication.ChunkSize))
	carry(t, from, to, p, 0)
	disktest.NeedsFileSync(t, dir, func() error { return to.Release(p.ID()) })
}
