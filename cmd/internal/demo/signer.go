package demo

import (
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"io/fs"
	"runtime"
	"slices"

	"motcua/directory"
	"motcua/node/server"
	"motcua/node/server/https"
	"motcua/node/signing/signer"
	"motcua/node/testkit/mock/trustmock"
)

// signersFile keeps the demo's [signers], so that its results still verify when it resumes.
const signersFile = "signers.json"

// signers is the key of the demo's certificate authority, and who signs for each office.
type signers struct {
	Authority   []byte                               `json:"authority"`
	Signatories map[directory.OfficeCode][]signatory `json:"signatories"`
}

type signatory struct{ ID, Name string }

// RootsFolder is where the root is that all offices of the demo trust.
func (d *Demo) RootsFolder() string { return d.folder("roots") }

// loadSigners reads the signers, or makes them of the accounts of a founding.
func (d *Demo) loadSigners(founded []directory.Account) (s signers, err error) {
	file := d.jsonFile(signersFile)
	if err := file.Load(&s); !errors.Is(err, fs.ErrNotExist) {
		return s, err
	}
	s.Signatories = map[directory.OfficeCode][]signatory{}
	for _, a := range founded {
		if i := slices.IndexFunc(a.Grants, func(g directory.Grant) bool { return g.Role == directory.Signatory }); i >= 0 {
			office := a.Grants[i].Office
			s.Signatories[office] = append(s.Signatories[office], signatory{string(a.ID), a.Name})
		}
	}
	if s.Authority, err = x509.MarshalECPrivateKey(trustmock.ECDSA()); err != nil {
		return s, err
	}
	return s, file.Save(s)
}

// openSigners runs the signing program of every office, with keys in memory in the place of tokens.
func (d *Demo) openSigners(founded []directory.Account) error {
	s, err := d.loadSigners(founded)
	if err != nil {
		return fmt.Errorf("keys of the demo: %w", err)
	}
	key, err := x509.ParseECPrivateKey(s.Authority)
	if err != nil {
		return fmt.Errorf("keys of the demo: %w", err)
	}
	ca := trustmock.NewAuthority(key, d.now)
	if err := ca.WriteRoots(d.RootsFolder()); err != nil {
		return fmt.Errorf("roots of the demo: %w", err)
	}
	// A key for each would delay the start by seconds.
	shared, seal, hand := trustmock.RSA(), trustmock.Seal(), trustmock.Hand()
	for _, o := range d.Plan.Offices {
		p := ca.Program(ca.Issue(o.Name, shared).Slot(signer.Office))
		p.Slots[0].Picture = seal
		for _, who := range s.Signatories[o.Code] {
			slot := ca.Issue(who.Name, trustmock.ECDSA()).Slot(who.ID)
			slot.Title, slot.Picture = "THỦ TRƯỞNG CƠ QUAN", hand
			if d.stage != nil {
				slot.Title = d.stage.Title(who.Name)
			}
			p.Slots = append(p.Slots, slot)
		}
		if err := d.serveSigner(o, p); err != nil {
			return fmt.Errorf("signing program of %s: %w", o.Slug, err)
		}
	}
	return nil
}

func (d *Demo) serveSigner(o OfficePlan, p *signer.Program) error {
	dir := d.folder(string(o.Code))
	socket := dir + ".sign"
	listen := signer.Listen
	if runtime.GOOS == "windows" {
		listen = https.ListenLoopback
	}
	l, err := listen(socket)
	if err != nil {
		return err
	}
	d.signers = append(d.signers, l)
	go p.Serve(context.Background(), l) // ends with its listener
	return server.KeepSigning(dir, server.SigningSettings{Socket: socket, Folder: d.RootsFolder()})
}
