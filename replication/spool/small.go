package spool

import (
	"encoding/binary"
	"errors"
	"hash/crc32"
	"io"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/replication"
	"motcua/replication/storage/packfile"
)

// The chunks of small parcels going out are kept in packs. The head of a parcel is a mark, the id, the length of the
// chunks and the CRC-32C of all that, 4 bytes each, big endian. Format 1 has neither title nor CRC.
const (
	smallKind    = "motcua small parcels"
	smallVersion = 2
	smallMark    = 'P'
	smallHead1   = 1 + digest.Size + 4 // of format 1
)

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

func appendSmallHead(b []byte, f *packfile.File) []byte {
	from := len(b)
	b = append(append(b, smallMark), f.Name[:]...)
	b = binary.BigEndian.AppendUint32(b, uint32(f.Size()))
	return binary.BigEndian.AppendUint32(b, crc32.Checksum(b[from:], castagnoli))
}

func parseSmallHead(b [packfile.MaxHead]byte, titled bool) (packfile.Head, bool) {
	size := int64(binary.BigEndian.Uint32(b[smallHead1-4:]))
	h, ok := packfile.Head{Name: digest.Digest(b[1:]), Length: smallHead1, Size: size}, size <= replication.MaxSmall
	if titled {
		h.Length += 4
		ok = ok && binary.BigEndian.Uint32(b[smallHead1:]) == crc32.Checksum(b[:smallHead1], castagnoli)
	}
	return h, ok
}

// smalls are the small parcels going out.
type smalls struct{ packs *packfile.Store }

func openSmalls(dir string) (smalls, error) {
	p, err := packfile.Open(dir, packfile.Format{
		Kind: smallKind, Version: smallVersion, Prefix: "small-", Mark: smallMark, Size: 8 << 20, Passing: true,
		AppendHead: appendSmallHead, ParseHead: parseSmallHead, Prepare: signTogether,
	})
	return smalls{p}, err
}

// put stores the chunks of a parcel. They are durable when it returns.
func (s smalls) put(id digest.Digest, chunks [][]byte) error {
	return s.packs.Put(packfile.File{Name: id, Parts: chunks, Replace: true})
}

// signing is a manifest that waits for its signature.
type signing struct {
	key    *signed.Key
	body   []byte
	record signed.Record
}

// sign is put for a parcel whose manifest is to be signed: those that are written together share a signature.
func (s smalls) sign(key *signed.Key, body []byte, chunks [][]byte) (signed.Record, error) {
	m := &signing{key: key, body: body}
	err := s.packs.Put(packfile.File{Name: digest.Of(body), Parts: chunks, Replace: true, Note: m})
	return m.record, err
}

// signTogether signs the manifests of a batch, once for each key. There are two while one key replaces another.
func signTogether(batch []*packfile.File) error {
	waiting, bodies := map[*signed.Key][]*signing{}, map[*signed.Key][][]byte{}
	for _, f := range batch {
		if m, ok := f.Note.(*signing); ok {
			waiting[m.key], bodies[m.key] = append(waiting[m.key], m), append(bodies[m.key], m.body)
		}
	}
	for key, same := range waiting {
		rs, err := signed.Sign(key, replication.ManifestLabel, bodies[key]...)
		if err != nil {
			return err
		}
		for i, m := range same {
			m.record = rs[i]
		}
	}
	return nil
}

// chunk returns chunk i of a parcel, false if the parcel is not among the small.
func (s smalls) chunk(id digest.Digest, i int) ([]byte, bool, error) {
	r, err := s.packs.Open(id)
	if err != nil {
		return nil, !errors.Is(err, packfile.ErrNotFound), err
	}
	defer r.Close()
	from := replication.Offset(i)
	if i < 0 || from >= r.Size() {
		return nil, true, io.EOF
	}
	b := make([]byte, min(chunkStride, r.Size()-from))
	_, err = r.ReadAt(b, from)
	return b, true, err
}

// drop forgets a parcel, false if it is not among the small.
func (s smalls) drop(id digest.Digest) (bool, error) {
	if err := s.packs.Forget(id); !errors.Is(err, packfile.ErrNotFound) {
		return true, err
	}
	return false, nil
}

// sweep drops what keep does not know.
func (s smalls) sweep(keep func(digest.Digest) bool) (removed int, err error) {
	err = s.packs.Each(func(h packfile.Head) (err error) {
		if !keep(h.Name) {
			_, err = s.drop(h.Name)
			removed++
		}
		return err
	})
	return removed, err
}
