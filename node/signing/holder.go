package signing

import (
	"bytes"
	"context"
	"crypto/rsa"
	"crypto/x509"
	"errors"
	"math"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/base/sorting"
	"motcua/node/document/pades"
	"motcua/node/signing/remotesign"
	"motcua/node/signing/signer"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

// Place is where an official's key is. The values are stored.
type Place string

// The places.
const (
	AtNode  Place = ""        // with the signing program, opened by a PIN
	OnPC    Place = "vgca"    // on a token in the official's PC, with VGCA Sign Service
	SmartCA Place = "smartca" // at VNPT, confirmed on the phone
	MySign  Place = "mysign"  // at Viettel, confirmed on the phone
)

// ByPhone tells whether a signature is confirmed on a phone.
func (p Place) ByPhone() bool { return p == SmartCA || p == MySign }

// Why a certificate is not bound, or does not sign.
const (
	ErrNoCertificate signer.Refusal = "no_certificate" // the file or the subscriber has none
	ErrOtherName     signer.Refusal = "other_name"     // it does not bear the official's name
	ErrTaken         signer.Refusal = "taken"          // it is bound to another account
	ErrUntrusted     signer.Refusal = "untrusted"      // no authority that the office trusts has issued it
	ErrPicture       signer.Refusal = "bad_picture"
)

// Holder is an official whose key is not at the node, with the one certificate that signs for the account. Keys are
// append only.
type Holder struct {
	Account      directory.AccountID `cbor:"1,keyasint"`
	Place        Place               `cbor:"2,keyasint"`
	Certificates []byte              `cbor:"3,keyasint"`           // as in [signer.Key]
	Title        string              `cbor:"4,keyasint,omitempty"` // as in [signer.Key]
	Picture      []byte              `cbor:"5,keyasint,omitempty"` // as in [signer.Key]; a PC draws its own
	Subscriber   string              `cbor:"6,keyasint,omitempty"` // at the service
	Credential   string              `cbor:"7,keyasint,omitempty"` // the service's name of the key
}

const holders = store.Book[Holder]("signing/holders") // by account

func (h Holder) key() signer.Key {
	return signer.Key{Holder: string(h.Account), Certificates: h.Certificates, Title: h.Title, Picture: h.Picture}
}

// Chain parses the certificates. There is at least one.
func (h Holder) Chain() ([]*x509.Certificate, error) { return h.key().Chain() }

// HolderOf returns the zero Holder for an account that no certificate is bound to.
func (ks *Keys) HolderOf(id directory.AccountID) (h Holder, err error) {
	return lifecycle.Get(ks.Store, holders, string(id))
}

// PlaceOf tells a page what to ask of an official. A store that fails gives AtNode; the signing then reports it.
func (ks *Keys) PlaceOf(id directory.AccountID) Place {
	h, _ := ks.HolderOf(id)
	return h.Place
}

// Holders lists all who have a certificate bound, also those who have left the office.
func (ks *Keys) Holders() (all []Holder, err error) {
	return lifecycle.List(ks.Store, holders, "", math.MaxInt)
}

// ownKeys are the keys that sign for the office. With an error, they are those that could be read.
func (ks *Keys) ownKeys(ctx context.Context) (all []signer.Key, err error) {
	if program := ks.connected(); program != nil {
		all, err = program.Keys(ctx)
	}
	held, errHeld := ks.Holders()
	for _, h := range held {
		all = append(slices.DeleteFunc(all, func(k signer.Key) bool { return k.Holder == string(h.Account) }), h.key())
	}
	return all, errors.Join(err, errHeld)
}

// Certificates are those with which the office and some accounts sign. A key that cannot be read is left out.
func (ks *Keys) Certificates(ctx context.Context, accounts []directory.AccountID) (out []*x509.Certificate) {
	all, _ := ks.ownKeys(ctx)
	for _, k := range all {
		wanted := k.Holder == signer.Office || slices.Contains(accounts, directory.AccountID(k.Holder))
		if chain, err := k.Chain(); wanted && err == nil {
			out = append(out, chain[0])
		}
	}
	return out
}

// Check tells why the certificate of a holder cannot sign today, nil if it can.
func (ks *Keys) Check(h Holder) error {
	_, _, err := ks.judge(h.key())
	return err
}

// Bind binds a certificate to an official's account, in the place of an earlier one. The office's admin may. Of h it
// reads Place, Title, Picture and Subscriber. For a PC, file is the certificate or a PDF that was signed with it; a
// service is asked for it. Of several it takes the good one that lasts longest. The error wraps a [signer.Refusal].
func (ks *Keys) Bind(ctx context.Context, admin, official directory.Account, h Holder, file []byte) error {
	if err := ks.Rights.RequireAdmin("bind certificate", admin); err != nil {
		return err
	}
	if _, err := signer.ReadPicture(h.Picture); err != nil {
		return errors.Join(ErrPicture, err)
	}
	offered, err := ks.offered(ctx, h, file)
	if err != nil {
		return err
	}
	h.Account = official.ID
	h, own, err := ks.choose(h, official.Name, offered)
	if err != nil {
		return err
	}
	return ks.recordWith(ctx, bindingUse(admin, h, own, "binding"), func(t *store.Tx) error {
		all, err := holders.List(t, "", math.MaxInt)
		taken := func(x Holder) bool { return x.Account != h.Account && bytes.HasPrefix(x.Certificates, own.Raw) }
		if slices.ContainsFunc(all, taken) {
			return ErrTaken
		}
		return errors.Join(err, ks.setHolder(t, h))
	})
}

// Unbind takes the certificate from an account. The office's admin may.
func (ks *Keys) Unbind(ctx context.Context, admin directory.Account, id directory.AccountID) error {
	if err := ks.Rights.RequireAdmin("unbind certificate", admin); err != nil {
		return err
	}
	h, err := ks.HolderOf(id)
	if err != nil || h.Place == AtNode {
		return err
	}
	chain, err := h.Chain()
	if err != nil {
		return err
	}
	return ks.recordWith(ctx, bindingUse(admin, h, chain[0], "unbinding"), func(t *store.Tx) error {
		return ks.setHolder(t, Holder{Account: id})
	})
}

func bindingUse(admin directory.Account, h Holder, own *x509.Certificate, what string) Use {
	u := useOf(string(h.Account), own, Purpose{Actor: admin, What: what, Subject: string(h.Place)})
	u.Digest = []byte{} // nothing is signed
	return u
}

// offered lists the certificates that could be an official's.
func (ks *Keys) offered(ctx context.Context, h Holder, file []byte) (out []remotesign.Credential, err error) {
	if h.Place.ByPhone() {
		service, err := ks.service(h.Place)
		if err == nil {
			out, err = service.Credentials(ctx, h.Subscriber)
		}
		notRSA := func(c remotesign.Credential) bool { _, ok := c.Chain[0].PublicKey.(*rsa.PublicKey); return !ok }
		return slices.DeleteFunc(out, notRSA), phoneRefusal(err)
	}
	var all []*x509.Certificate
	for _, b := range pades.Blocks(file) {
		some, _ := x509.ParseCertificates(b)
		all = append(all, some...)
	}
	if pades.LooksSigned(file) {
		err = ks.heavily(ctx, func() error { all = pades.SignersIn(file); return nil })
	}
	for _, c := range all {
		if !c.IsCA && h.Place == OnPC {
			out = append(out, remotesign.Credential{Chain: []*x509.Certificate{c}})
		}
	}
	return out, err
}

// choose gives a holder the best of some certificates. If none will do, it says what the nearest one lacks.
func (ks *Keys) choose(h Holder, name string, offered []remotesign.Credential) (Holder, *x509.Certificate, error) {
	sorting.SortFunc(offered, func(a, b remotesign.Credential) int {
		return b.Chain[0].NotAfter.Compare(a.Chain[0].NotAfter)
	})
	var why error = ErrNoCertificate
	if len(offered) > 0 {
		why = ErrOtherName
	}
	for _, c := range offered {
		if !bearsName(c.Chain[0], name) {
			continue
		}
		h.Credential, h.Certificates = c.ID, nil
		for _, link := range c.Chain {
			h.Certificates = append(h.Certificates, link.Raw...)
		}
		if why = ks.Check(h); why == nil {
			return h, c.Chain[0], nil
		}
	}
	return h, nil, why
}

// bearsName ignores case and accents, and what an authority writes around the name.
func bearsName(c *x509.Certificate, name string) bool {
	return strings.Contains(" "+normalize.Fold(c.Subject.CommonName)+" ", " "+normalize.Fold(name)+" ")
}
