// Package depot distributes software: it keeps the programs of releases on a directory server, and sends them to
// nodes. It also tells a node whether the release has done well at other offices so far.
//
// A depot keeps only what the province has signed, and a node checks that again. Depots do not copy from each other:
// a node asks one server after the other.
//
// It also sends nodes the files of the catalogue, which are in the tables: see [ServeFiles].
package depot

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/health"
	"motcua/directory/release"
	"motcua/replication/storage/disk"
	"motcua/replication/transport"
)

// A node sends one request. It gets one reply, and then the bytes of a file if it has asked for one.
const protocol = "release/1"

type request struct {
	File   digest.Digest `cbor:"1,keyasint"`
	Offset int64         `cbor:"2,keyasint"`
	// With these it asks for release.Offer.Obstacle instead.
	Version string                 `cbor:"3,keyasint,omitempty"`
	From    directory.Date         `cbor:"4,keyasint,omitempty"`
	First   []directory.OfficeCode `cbor:"5,keyasint,omitempty"`
	Hold    []directory.OfficeCode `cbor:"6,keyasint,omitempty"`
}

type reply struct {
	Refusal string `cbor:"1,keyasint,omitempty"`
}

const (
	maxMessage = 64 << 10
	stallTime  = time.Minute
	atOnce     = 8  // files on their way
	keptFiles  = 12 // four releases of three platforms
)

// Config is what a depot works with. All fields are required.
type Config struct {
	Dir       string
	Recovery  []byte // of the genesis
	Link      *transport.Transport
	Sightings func(context.Context) map[directory.OfficeCode]health.Sighting
}

// Depot is that of one server.
type Depot struct {
	cfg     Config
	sending chan struct{}
}

// New serves nodes at once.
func New(cfg Config) *Depot {
	d := &Depot{cfg, make(chan struct{}, atOnce)}
	cfg.Link.Handle(protocol, transport.Known, d.serve)
	return d
}

// Delivery is one program of a release.
type Delivery struct {
	Signed release.Signed `cbor:"1,keyasint"`
	Packed []byte         `cbor:"2,keyasint"`
}

// Take reads the wire encoding of a Delivery and keeps its program durably.
func (d *Depot) Take(body io.Reader) error {
	b, err := io.ReadAll(io.LimitReader(body, release.MaxPacked+2*release.MaxSigned))
	var in Delivery
	if err := errors.Join(err, cbor.UnmarshalKept(b, &in)); err != nil {
		return err
	}
	r, _, err := in.Signed.Verify(d.cfg.Recovery)
	if err != nil {
		return err
	}
	f := release.File{Digest: digest.Of(in.Packed), Size: int64(len(in.Packed))}
	if !slices.Contains(slices.Collect(maps.Values(r.Files)), f) {
		return errors.New("the program is not the one that was signed; copy it again")
	}
	if err := os.MkdirAll(d.cfg.Dir, 0o700); err != nil {
		return err
	}
	if err := disk.WriteFile(filepath.Join(d.cfg.Dir, f.Digest.String()), in.Packed); err != nil {
		return err
	}
	return d.dropOldest()
}

func (d *Depot) dropOldest() error {
	entries, err := os.ReadDir(d.cfg.Dir)
	var files []os.FileInfo
	for _, e := range entries {
		if info, err := e.Info(); err == nil {
			files = append(files, info)
		}
	}
	slices.SortFunc(files, func(a, b os.FileInfo) int { return b.ModTime().Compare(a.ModTime()) })
	for _, f := range files[min(keptFiles, len(files)):] {
		err = errors.Join(err, os.RemoveAll(filepath.Join(d.cfg.Dir, f.Name())))
	}
	return err
}

func (d *Depot) serve(ctx context.Context, from transport.Caller, s *transport.Stream) {
	var q request
	s.SetStall(stallTime)
	if s.Receive(&q, maxMessage) != nil {
		return
	}
	if q.Version != "" {
		o := release.Offer{Version: q.Version, From: q.From, First: q.First, Hold: q.Hold}
		s.Send(reply{o.Obstacle(directory.OfficeCode(from.Peer.Name), d.cfg.Sightings(ctx))})
		return
	}
	select {
	case d.sending <- struct{}{}:
		d.send(s, q)
		<-d.sending
	default:
		s.Send(reply{"it is busy with other offices"})
	}
}

func (d *Depot) send(s *transport.Stream, q request) {
	f, err := disk.Open(filepath.Join(d.cfg.Dir, q.File.String()))
	if err != nil {
		s.Send(reply{"it does not have the program"})
		return
	}
	defer f.Close()
	if _, err := f.Seek(q.Offset, io.SeekStart); err != nil {
		s.Send(reply{fmt.Sprintf("the program has no byte %d", q.Offset)})
	} else if s.Send(reply{}) == nil {
		io.Copy(s, f) // the node knows the size, and asks for what is missing
	}
}
