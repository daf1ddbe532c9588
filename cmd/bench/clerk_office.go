package bench

import (
	"cmp"
	"context"
	"errors"
	"net"
	"net/netip"
	"path/filepath"
	"time"

	"motcua/cmd/bench/workday"
	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/builtin"
	"motcua/cmd/internal/demo/process"
	"motcua/crypto/cbor"
	"motcua/crypto/escrow"
	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/server"
	"motcua/node/account/session"
	nodeserver "motcua/node/server"
	"motcua/node/signing/signer"
	"motcua/node/testkit/mock/trustmock"
)

// clerkCode is a commune of the State of 2025.
const clerkCode = "H32.22651"

// linedOffice is a node as a process of its own, with its signing program. A line lies between it and the directory,
// whose server also guards its backup.
type linedOffice struct {
	process.Process
	workday.Office
	directory *fleet
	tool      *adminsocket.Client
	addr      string // of its pages
	password  string // of all staff
	backupKey []byte // for the directory to publish
	signer    net.Listener
}

// open founds the province in an empty folder, and starts it. Call close even after an error.
func (o *linedOffice) open(ctx context.Context, exe, dir string, line *Wire) (err error) {
	o.directory = &fleet{dir: filepath.Join(dir, "directory"), line: line}
	o.Code, o.Slug, o.password = clerkCode, "thu", session.FirstPassword()
	o.Name, o.Exe, o.Dir = "node", exe, filepath.Join(dir, "node")
	if err := inOrder(ctx, o.found, o.enrol, o.hire); err != nil {
		return err
	}
	if o.tool, err = adminsocket.NewClient(o.Dir); err != nil {
		return err
	}
	return o.Start(startTime)
}

func (o *linedOffice) close() error {
	o.Stop(stopTime)
	if o.signer != nil {
		o.signer.Close()
	}
	return o.directory.Close()
}

func (o *linedOffice) found(ctx context.Context) error {
	key, _, err := server.NewRecoveryKey()
	if err != nil {
		return err
	}
	backup, _, err := escrow.NewKey(1, 3, 2, time.Now(), key)
	if err != nil {
		return err
	}
	f := o.directory
	f.recovery = key.Public().Bytes()
	if o.backupKey, err = cbor.Marshal(backup); err != nil {
		return err
	}
	return f.openProvince(ctx, o.Exe, builtin.TablesOf(khanhhoa.TwoTiers))
}

// enrol gives the node an address behind the line too, for the directory may call it.
func (o *linedOffice) enrol(ctx context.Context) error {
	own, err := freeAddrs(1)
	if err != nil {
		return err
	}
	public, err := o.directory.line.Relay(netip.MustParseAddrPort(own[0]))
	if err != nil {
		return err
	}
	free, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	o.addr = free.Addr().String()
	o.Portal = "http://" + o.addr
	o.Args = []string{
		"node", "serve", "--until-eof", "--data", o.Dir, "--listen", own[0], "--http", o.addr, "--portal", o.Portal,
	}
	return errors.Join(o.directory.enrolOffice(ctx, o.Code, o.Dir, public.String()), free.Close())
}

// hire makes the accounts, and the keys of office and signatory.
func (o *linedOffice) hire(ctx context.Context) error {
	verifier, err := session.NewPasswords(1).Hash(ctx, o.password)
	if err != nil {
		return err
	}
	add := func(login, name string, roles ...directory.Role) directory.AccountID {
		a := directory.Account{ID: session.NewAccountID(), Login: login, Kind: directory.Staff, Name: name}
		a.Grants = grantsAt(o.Code, roles...)
		request := server.AccountRequest{Account: a, Verifier: verifier}
		err = cmp.Or(err, o.directory.servers[0].tool.Post(ctx, "/account", request, nil))
		return a.ID
	}
	add("mc."+o.Slug, "Cán Bộ Thử", directory.DeskOfficer, directory.Specialist)
	if signatory := add("cv."+o.Slug, "Chủ Tịch Thử", directory.Signatory); err == nil {
		err = o.startSigner(signatory)
	}
	return err
}

// startSigner runs the signing program with keys in memory, in the place of tokens.
func (o *linedOffice) startSigner(signatory directory.AccountID) (err error) {
	settings := nodeserver.SigningSettings{Socket: o.Dir + ".sign", Folder: o.Dir + ".roots"}
	ca := trustmock.NewAuthority(trustmock.ECDSA(), time.Now)
	seal := ca.Issue("UBND xã thử", trustmock.RSA()).Slot(signer.Office)
	hand := ca.Issue("Chủ Tịch Thử", trustmock.RSA()).Slot(string(signatory))
	seal.Picture, hand.Picture, hand.Title = trustmock.Seal(), trustmock.Hand(), "CHỦ TỊCH"
	if o.signer, err = signer.Listen(settings.Socket); err != nil {
		return err
	}
	go ca.Program(seal, hand).Serve(context.Background(), o.signer) // ends with its listener
	return errors.Join(ca.WriteRoots(settings.Folder), nodeserver.KeepSigning(o.Dir, settings))
}

// beginBackup publishes the key for backups, and returns when the node has begun to send all that it has.
func (o *linedOffice) beginBackup(ctx context.Context) error {
	request := server.BackupKeyRequest{Record: o.backupKey}
	if err := o.directory.servers[0].tool.Post(ctx, "/backup-key", request, nil); err != nil {
		return err
	}
	return o.await(ctx, "begun its backup", func(s nodeserver.Status) bool { return s.Backup.Segments > 0 })
}

// await waits until the node's status is as wished.
func (o *linedOffice) await(ctx context.Context, what string, wish func(nodeserver.Status) bool) error {
	ctx, cancel := context.WithTimeoutCause(ctx, provincePatience, errors.New("the node has not "+what))
	defer cancel()
	for ; ctx.Err() == nil; pause(ctx, 100*time.Millisecond) {
		var s nodeserver.Status
		if err := o.tool.Get(ctx, "/status", &s); err == nil && wish(s) {
			return nil
		}
	}
	return context.Cause(ctx)
}
