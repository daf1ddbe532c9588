package directory

import (
	"crypto/ed25519"
	"encoding/base64"
	"fmt"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/machinekey"
)

// StrictAnnex names the annex whose presence says that vouchers are demanded. The directory writes it once, when every
// node reads them. Nobody can publish or remove it.
const StrictAnnex = "vouchers"

// VoucherLife is how long a voucher holds at most. No session lasts longer.
const VoucherLife = 7 * 24 * time.Hour

const (
	voucherLabel = "motcua voucher v1"
	shownLabel   = "motcua voucher shown v1\n"
	maxVoucher   = 1024 // bytes of its text
)

// Voucher is a directory server's statement that it has checked one sign-in.
type Voucher struct {
	Account AccountID  `cbor:"1,keyasint"`
	Office  OfficeCode `cbor:"2,keyasint"` // where the person signed in
	Nonce   [8]byte    `cbor:"3,keyasint"` // of the session
	Issued  int64      `cbor:"4,keyasint"` // the session's, Unix seconds by the office's clock
	Expires int64      `cbor:"5,keyasint"` // Unix seconds by the server's clock
	Since   int64      `cbor:"6,keyasint"` // the account's Since at the sign-in
	Server  string     `cbor:"7,keyasint"` // the member that signed
	// Local is set for staff, and while a recovered account waits. Such a voucher lets its office ask the directory
	// for changes, and opens nothing at other offices.
	Local bool `cbor:"8,keyasint,omitempty"`
	// ByPasskey is set after a passkey. Such a voucher adds no way into the account, which would outlive it.
	ByPasskey bool `cbor:"9,keyasint,omitempty"`

	// Holder is the public half of a key that only the voucher's own text has. Sign sets it. See [ShowVoucher].
	Holder [ed25519.PublicKeySize]byte `cbor:"460,keyasint"`
	// Person is [PersonOf] the account at the sign-in.
	Person digest.Digest `cbor:"461,keyasint,omitzero"`
}

type signedVoucher struct {
	Body      []byte `cbor:"1,keyasint"`
	Signature []byte `cbor:"2,keyasint"`
	// A voucher has the Seed of the holder's key. A proof has Shown instead: that key's signature of an audience.
	Seed  [ed25519.SeedSize]byte `cbor:"3,keyasint,omitzero"`
	Shown []byte                 `cbor:"4,keyasint,omitempty"`
}

// ErrVoucher is returned for a voucher that is missing, forged or over. Its code is Denied.
var ErrVoucher = Errorf("check voucher", Denied, "the directory has not confirmed this sign-in: sign in again")

// Sign returns the text of the voucher, which fits a cookie.
func (v Voucher) Sign(server *machinekey.Private) (string, error) {
	public, private, err := ed25519.GenerateKey(nil)
	if err != nil {
		return "", fmt.Errorf("make the voucher's key: %w", err)
	}
	copy(v.Holder[:], public)

	body, err := cbor.Marshal(v)
	if err != nil {
		return "", fmt.Errorf("encode voucher: %w", err)
	}

	signature, err := server.SignToken(voucherLabel, body)
	if err != nil {
		return "", fmt.Errorf("sign voucher: %w", err)
	}

	raw, err := cbor.Marshal(signedVoucher{Body: body, Signature: signature, Seed: [32]byte(private.Seed())})
	return base64.RawURLEncoding.EncodeToString(raw), err
}

// ReadVoucher checks the signature and the end of a voucher. Keys returns those of a directory server, nil for an
// unknown name; it is never asked for an office's. The error is ErrVoucher.
func ReadVoucher(text string, keys func(server string) *machinekey.Keys, now time.Time) (Voucher, error) {
	signed := decodeVoucher(text)
	v, err := signed.verify(keys, now)
	if err != nil || !ed25519.PublicKey(v.Holder[:]).Equal(ed25519.NewKeyFromSeed(signed.Seed[:]).Public()) {
		return Voucher{}, ErrVoucher
	}
	return v, nil
}

// ShowVoucher returns a proof that the caller holds a voucher, as in RFC 7800. The proof is good for one audience,
// and is no voucher: whoever gets it can use it nowhere else.
func ShowVoucher(text, audience string) string {
	signed := decodeVoucher(text)
	signed.Shown = ed25519.Sign(ed25519.NewKeyFromSeed(signed.Seed[:]), []byte(shownLabel+audience))
	clear(signed.Seed[:])

	raw, _ := cbor.Marshal(signed) // it was read from such bytes
	return base64.RawURLEncoding.EncodeToString(raw)
}

// ReadShownVoucher is [ReadVoucher] for a proof that [ShowVoucher] has made.
func ReadShownVoucher(proof, audience string, keys func(string) *machinekey.Keys, now time.Time) (Voucher, error) {
	signed := decodeVoucher(proof)
	v, err := signed.verify(keys, now)
	if err != nil || !ed25519.Verify(v.Holder[:], []byte(shownLabel+audience), signed.Shown) {
		return Voucher{}, ErrVoucher
	}
	return v, nil
}

// decodeVoucher returns the zero value for a malformed text.
func decodeVoucher(text string) (signed signedVoucher) {
	raw, err := base64.RawURLEncoding.DecodeString(text)
	if err != nil || len(text) > maxVoucher || cbor.Unmarshal(raw, &signed) != nil {
		return signedVoucher{}
	}
	return signed
}

func (signed signedVoucher) verify(keys func(server string) *machinekey.Keys, now time.Time) (Voucher, error) {
	var v Voucher
	if cbor.Unmarshal(signed.Body, &v) != nil {
		return Voucher{}, ErrVoucher
	}
	if !memberName().MatchString(v.Server) || now.Unix() >= v.Expires {
		return Voucher{}, ErrVoucher
	}

	k := keys(v.Server)
	if k == nil || !k.VerifyToken(voucherLabel, signed.Body, signed.Signature) {
		return Voucher{}, ErrVoucher
	}
	return v, nil
}

// Opens tells whether the voucher is the account's, and nothing has ended the account's sessions since.
func (v Voucher) Opens(a Account) bool {
	return v.Account == a.ID && !a.Disabled && v.Since >= a.Since
}

// PersonOf returns a digest of an account's ids, and of its number and name if these are proved.
func PersonOf(a Account) digest.Digest {
	if !a.Proved() {
		a.Identity = ""
	}
	return personDigest(append([]AccountID{a.ID}, a.Former...), a.Identity, a.Name)
}

// Names tells whether the voucher's Person has these ids, and this proved number and name.
func (v Voucher) Names(ids []AccountID, number, name string) bool {
	return v.Person == personDigest(ids, number, name)
}

func personDigest(ids []AccountID, number, name string) digest.Digest {
	if number == "" {
		name = ""
	}
	return digest.Of(fmt.Appendf(nil, "motcua vouched person v1\n%q %q %q", ids, number, name))
}
