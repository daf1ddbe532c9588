package directorycmd

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/cmd/internal/commands/serving"
	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/catalogue"
	"motcua/directory/release"
	"motcua/directory/release/depot"
	"motcua/directory/server"
	"motcua/replication/storage/disk"
)

// The folder of a release has these two files, and PLATFORM.gz for each program.
const (
	releaseVersionFile   = "VERSION"
	releaseSignatureFile = "SIGNATURE"
)

func ReleaseCommands() []*cli.Command {
	return []*cli.Command{
		releaseKeyCommand(), releaseSignCommand(), releaseOfferCommand(), releaseStatusCommand(),
		releaseWithdrawCommand(),
	}
}

func releaseKeyCommand() *cli.Command {
	c := cli.New("release key", "", "make the key that signs new versions; keep it on no server",
		"motcua release key --recovery-key genesis.recovery --out release.key")
	recovery := c.Flags.String("recovery-key", "", "`file` with the province's recovery key")
	number := c.Flags.Uint64("number", 1, "`number` of the key: a higher one replaces the lower ones")
	out := c.Flags.String("out", "", "`file` to write")
	c.Run = func(_ context.Context, std cli.Stdio, _ []string) error {
		if *recovery == "" || *out == "" || *number == 0 || *number > math.MaxUint32 {
			return cli.Usagef("%s: give --recovery-key and --out; numbers begin at 1", c.Name)
		}
		if serving.Exists(*out) {
			return fmt.Errorf("%s: %s is there already; name another file", c.Name, *out)
		}
		root, err := readRecoveryKey(*recovery)
		if err != nil {
			return err
		}
		seed := make([]byte, signed.SeedSize)
		rand.Read(seed)
		text, err := release.NewKey(root, uint32(*number), seed)
		if err == nil {
			err = disk.WriteFile(*out, text)
		}
		if err != nil {
			return fmt.Errorf("%s: %w", c.Name, err)
		}
		fmt.Fprintf(std.Out, "Key %d is in %s. Every office runs what it signs: keep it in a safe.\n", *number, *out)
		return nil
	}
	return c
}

func releaseSignCommand() *cli.Command {
	c := cli.New("release sign", "FOLDER", "sign a version for the offices, on a machine without a network",
		"motcua release sign --key release.key dist/release")
	keyFile := c.Flags.String("key", "", "`file` that motcua release key wrote")
	c.Run = func(_ context.Context, std cli.Stdio, args []string) error {
		if *keyFile == "" || len(args) != 1 {
			return cli.Usagef("%s: give --key and the folder release/ of the packages", c.Name)
		}
		r, err := readRelease(std, args[0])
		if err == nil {
			err = signRelease(r, *keyFile, args[0])
		}
		if err != nil {
			return fmt.Errorf("%s: %w", c.Name, err)
		}
		fmt.Fprintf(std.Out, "%s is signed. Bring the folder to motcua release offer.\n", r.Version)
		return nil
	}
	return c
}

// readRelease prints the checksum of each program, for the person who signs.
func readRelease(std cli.Stdio, dir string) (r release.Release, err error) {
	version, err := provincecmd.FileStart(filepath.Join(dir, releaseVersionFile), 256)
	if err != nil {
		return r, fmt.Errorf("%w; name the folder release/ of the packages", err)
	}
	r = release.Release{Version: strings.TrimSpace(string(version)), Files: map[string]release.File{}}
	entries, err := os.ReadDir(dir)
	for _, e := range entries {
		platform, ok := strings.CutSuffix(e.Name(), ".gz")
		if !ok {
			continue
		}
		b, err := provincecmd.FileStart(filepath.Join(dir, e.Name()), release.MaxPacked+1)
		if err != nil {
			return r, err
		}
		r.Files[platform] = release.File{Digest: digest.Of(b), Size: int64(len(b))}
		fmt.Fprintf(std.Out, "%s  %s\n", r.Files[platform].Digest, e.Name())
	}
	return r, err
}

func signRelease(r release.Release, keyFile, dir string) error {
	text, err := provincecmd.FileStart(keyFile, release.MaxSigned)
	if err != nil {
		return err
	}
	key, err := release.ReadKey(text)
	if err != nil {
		return err
	}
	signed, err := key.Sign(r)
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(dir, releaseSignatureFile), signed, 0o644)
}

// offering is a command that publishes the offer.
type offering struct {
	*provincecmd.Editor
	provincecmd.Publishing
}

func newOffering(c *cli.Command) offering {
	return offering{releaseEditor(c), provincecmd.NewPublishing(c)}
}

func releaseEditor(c *cli.Command) *provincecmd.Editor {
	return &provincecmd.Editor{
		C: c, Data: c.Flags.String("data", "", provincecmd.DirectoryFolder), Lang: new("en"),
		Json: c.JSONFlag(),
	}
}

// readOffer returns the offer that is published, and the tables with the open offices.
func readOffer(ctx context.Context, e *provincecmd.Editor) (o release.Offer, t catalogue.Tables, err error) {
	if err := cli.RequireData(e.C.Name, *e.Data); err != nil {
		return o, t, err
	}
	if t, err = e.Tables(ctx); err != nil {
		return o, t, err
	}
	t.Offices = slices.DeleteFunc(t.Offices, func(o directory.Office) bool { return !o.Valid.Contains(t.On) })
	if a, ok := directory.AnnexOn(t.Annexes, release.Annex, t.On); ok {
		err = json.Unmarshal(a.Body, &o)
	}
	return o, t, err
}

func releaseOfferCommand() *cli.Command {
	c := cli.New("release offer", "FOLDER", "have the offices take a signed version, one after the other at night",
		`motcua release offer --data ~/.motcua --first H32.01 --decision "Kế hoạch 12/KH" dist/release`)
	f := newOffering(c)
	first := c.Flags.String("first", "", "`offices` that take it in the first night, separated by commas")
	hold := c.Flags.String("hold", "", "`offices` that stay as they are")
	nights := c.Flags.Int("nights", 3, "`number` of nights over which the others follow")
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		if len(args) != 1 || *first == "" {
			return cli.Usagef("%s: give --first and the folder that motcua release sign has signed", c.Name)
		}
		terms, err := f.Terms(c)
		if err != nil {
			return err
		}
		o := release.Offer{From: terms.From, First: officeList(*first), Hold: officeList(*hold), Nights: *nights}
		if err := f.offer(ctx, std, terms, o, args[0]); err != nil {
			return fmt.Errorf("%s: %w", c.Name, err)
		}
		return nil
	}
	return c
}

func officeList(text string) (codes []directory.OfficeCode) {
	for _, word := range cli.List(text) {
		codes = append(codes, directory.OfficeCode(strings.ToUpper(word)))
	}
	return codes
}

func (f offering) offer(ctx context.Context, std cli.Stdio, terms directory.Terms, o release.Offer, dir string) error {
	_, t, err := readOffer(ctx, f.Editor)
	if err != nil {
		return err
	}
	if o.Signed, err = provincecmd.FileStart(filepath.Join(dir, releaseSignatureFile), release.MaxSigned); err != nil {
		return fmt.Errorf("%w; sign the folder first: motcua release sign", err)
	}
	r, err := o.Signed.Unverified()
	if o.Version = r.Version; err == nil {
		err = o.Validate()
	}
	for _, code := range slices.Concat(o.First, o.Hold) {
		if !slices.Contains(f.Nodes, code) {
			err = errors.Join(err, fmt.Errorf("no office %s has a node; motcua province status lists them", code))
		}
	}
	if err != nil {
		return err
	}
	if err := printRollout(std.Err, rolloutOf(f.Editor, o, t.Offices, nil)); err != nil || *f.Dry {
		return err
	}
	if err := f.Confirm(std, *f.Yes, "The directory's servers must run it first. Offer it?"); err != nil {
		return err
	}
	for platform := range r.Files {
		if err := deliver(ctx, f.Tool, o.Signed, filepath.Join(dir, filepath.Base(platform)+".gz")); err != nil {
			return err
		}
	}
	terms.From = t.On // the offices learn of it at once
	return f.publishOffer(ctx, std, terms, o)
}

func deliver(ctx context.Context, tool *adminsocket.Client, signed release.Signed, path string) error {
	packed, err := provincecmd.FileStart(path, release.MaxPacked)
	if err != nil {
		return err
	}
	b, err := cbor.Marshal(depot.Delivery{Signed: signed, Packed: packed})
	if err != nil {
		return err
	}
	return tool.Send(ctx, "/release", bytes.NewReader(b), nil)
}

func (f offering) publishOffer(ctx context.Context, std cli.Stdio, terms directory.Terms, o release.Offer) error {
	body, err := json.Marshal(o)
	if err != nil {
		return err
	}
	annexes := []directory.Annex{{Name: release.Annex, Body: body}}
	if f.Tool.Remote {
		return provincecmd.Propose(ctx, std, f.Tool, admin.Order{Terms: terms, Annexes: annexes}, *f.Json)
	}
	return f.Post(ctx, std, "/publish", server.Publication{Terms: &terms, Annexes: annexes})
}

func releaseWithdrawCommand() *cli.Command {
	c := cli.New("release withdraw", "", "end the offer, and have the offices that took it roll back at once",
		`motcua release withdraw --data ~/.motcua --decision "Thông báo 31/TB"`)
	f := newOffering(c)
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		terms, err := f.Terms(c)
		if err != nil {
			return err
		}
		o, t, err := readOffer(ctx, f.Editor)
		switch {
		case err != nil:
			return err
		case terms.From != t.On:
			return cli.Usagef("%s: it holds at once; leave --from out", c.Name)
		case o.Version == "" || o.Withdrawn:
			return fmt.Errorf("%s: no version is on offer", c.Name)
		}
		fmt.Fprintf(std.Err, "Offices that run %s roll back at once, where that loses nothing.\n", o.Version)
		if err := f.Confirm(std, *f.Yes || *f.Dry, "Withdraw it?"); err != nil || *f.Dry {
			return err
		}
		o.Withdrawn = true
		return f.publishOffer(ctx, std, terms, o)
	}
	return c
}
