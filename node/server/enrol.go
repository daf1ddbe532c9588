package server

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/edition"
	"motcua/directory/replica"
	"motcua/node/server/standby"
	"motcua/replication"
	"motcua/replication/storage/disk"
	"motcua/replication/storage/keyfile"
	"motcua/replication/transport"
)

// The names in the data folder.
const (
	identityFile  = "identity.pem"
	enrolmentFile = "enrolment"
	replicaFolder = "replica"
	storeFolder   = "store"
	blobFolder    = "blobs"
	spoolFolder   = "spool"
)

// enrolment is what a node keeps of its enrolment.
type enrolment struct {
	Version uint8                `cbor:"1,keyasint"` // 1
	Office  directory.OfficeCode `cbor:"2,keyasint"`
	Genesis []byte               `cbor:"3,keyasint"` // as directory.ReadGenesis reads it
	Addr    string               `cbor:"4,keyasint"` // where peers reach it
	Portal  string               `cbor:"5,keyasint"` // what people type
}

// Enrolment says how a new node is reached, and by which token it may become an office's.
type Enrolment struct {
	Dir    string
	Conn   net.PacketConn // used for the enrolment alone; Enrol closes it
	Token  directory.Token
	Addr   string
	Portal string
}

// ErrEnrolled is returned for a folder that belongs to an office already.
var ErrEnrolled = errors.New("this folder is enrolled already")

// Enrol makes the data folder of a new node: its identity is made here and bound to the token's office by the
// directory. It can be repeated after a failure; a token is used up by the first success.
func Enrol(ctx context.Context, e Enrolment) error {
	defer e.Conn.Close()
	ctx, cancel := context.WithTimeout(ctx, enrolTime)
	defer cancel()
	if _, err := os.Stat(filepath.Join(e.Dir, enrolmentFile)); err == nil {
		return fmt.Errorf("enrol %s: %w; serve it, or enrol in an empty folder", e.Dir, ErrEnrolled)
	}
	if err := os.MkdirAll(e.Dir, 0o700); err != nil {
		return fmt.Errorf("enrol: %w", err)
	}
	id, err := loadOrMakeIdentity(filepath.Join(e.Dir, identityFile))
	if err != nil {
		return fmt.Errorf("enrol: %w", err)
	}
	l, err := transport.New(transport.Config{
		Name: replication.Name(e.Token.Office), Identity: id, Resolver: standby.Nobody{}, Conn: e.Conn,
		Machine: hostOf(e.Dir).machine(),
	})
	if err != nil {
		return fmt.Errorf("enrol: %w", err)
	}
	defer l.Close()
	keep := editionKeeper(e.Dir)
	welcome, err := client.Enrol(ctx, l, e.Token, client.Applicant{
		Identity: id, Addr: e.Addr, Portal: e.Portal, Keep: keep,
	})
	if err == nil {
		err = keep(welcome)
	}
	if err != nil {
		return err
	}
	genesis, err := welcome.Genesis.Bytes()
	if err == nil { // last: a folder with it is whole
		err = enrolment{1, e.Token.Office, genesis, e.Addr, e.Portal}.keep(e.Dir)
	}
	if err != nil {
		return fmt.Errorf("enrol: %w", err)
	}
	return nil
}

// editionKeeper returns a function that takes the editions which the directory gives into the folder's replica.
func editionKeeper(dir string) func(client.Welcome) error {
	var r *replica.Replica // stays open, so that no edition is decoded again
	return func(w client.Welcome) (err error) {
		if r == nil {
			r, err = replica.Open(filepath.Join(dir, replicaFolder), w.Genesis)
		}
		if err == nil {
			err = r.Install(w.Edition)
		}
		if err != nil && !errors.Is(err, edition.ErrOld) { // kept before
			return fmt.Errorf("keep what the directory gave: %w", err)
		}
		return nil
	}
}

// keep stores the enrolment, durably.
func (e enrolment) keep(dir string) error {
	b, err := cbor.Marshal(e)
	if err := errors.Join(err, disk.DropSpare(filepath.Join(dir, enrolmentFile))); err != nil {
		return err
	}
	return disk.WriteFile(filepath.Join(dir, enrolmentFile), b)
}

// move notes that the node is reached elsewhere from now on; what is empty stays. The directory is told by announce.
func (e *enrolment) move(dir, addr, portal string) error {
	moved := *e
	moved.Addr = cmp.Or(addr, e.Addr)
	moved.Portal = cmp.Or(portal, e.Portal)
	if moved.Addr == e.Addr && moved.Portal == e.Portal {
		return nil
	}
	*e = moved
	return e.keep(dir)
}

// loadOrMakeIdentity reuses the identity of an enrolment that failed half-way, so that a token that was used up by it
// is not lost.
func loadOrMakeIdentity(path string) (*machinekey.Private, error) {
	id, err := keyfile.Load(path)
	if !errors.Is(err, fs.ErrNotExist) {
		return id, err
	}
	if id, err = machinekey.Generate(); err != nil {
		return nil, err
	}
	if err := disk.DropSpare(path); err != nil { // of keys that were removed by hand
		return nil, err
	}
	return id, keyfile.Save(id, path)
}

// Enrolled returns nil if a folder is that of an enrolled node, or an error that says what to do.
func Enrolled(dir string) error {
	_, _, err := loadEnrolment(dir)
	return err
}

// Place says whose a data folder is, and where that office is reached.
type Place struct {
	Office directory.OfficeCode `json:"office"`
	Addr   string               `json:"addr"`
	Portal string               `json:"portal"`
}

// PlaceOf reads the place of an enrolled folder. It needs no lock.
func PlaceOf(dir string) (Place, error) {
	var e enrolment
	b, err := os.ReadFile(filepath.Join(dir, enrolmentFile))
	if errors.Is(err, fs.ErrNotExist) {
		return Place{}, errors.New("no office is enrolled in this folder yet")
	}
	if err != nil || cbor.Unmarshal(b, &e) != nil { // its spare may mend it
		e, _, err = loadEnrolment(dir)
	}
	return Place{e.Office, e.Addr, e.Portal}, err
}

// HasLeft tells whether the office of a folder works on another machine by now.
func HasLeft(dir string) bool { return standby.HasLeft(dir) }

// loadEnrolment reads what Enrol stored.
func loadEnrolment(dir string) (e enrolment, g directory.Genesis, err error) {
	if err := mendFromSpares(dir); err != nil {
		return e, g, err
	}
	b, err := os.ReadFile(filepath.Join(dir, enrolmentFile))
	if errors.Is(err, fs.ErrNotExist) {
		return e, g, fmt.Errorf(
			"open node %s: it is not enrolled; get a token from the province and use motcua node enrol", dir)
	}
	if err != nil {
		return e, g, fmt.Errorf("open node: %w", err)
	}
	if err := cbor.Unmarshal(b, &e); err != nil {
		return e, g, fmt.Errorf("open node %s: enrolment: %w", dir, err)
	}
	if e.Version != 1 {
		return e, g, fmt.Errorf(
			"open node %s: its enrolment is of format %d, this program reads format 1; "+
				"use the program that made it, or a newer one", dir, e.Version)
	}
	g, err = directory.ReadGenesis(e.Genesis)
	return e, g, err
}

// enrolTime bounds an enrolment when its context does not. An edition may come over a slow line.
const enrolTime = 2 * time.Minute
