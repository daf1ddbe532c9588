package directory

import (
	"encoding/base64"
	"fmt"
	"time"

	"motcua/crypto/identity"
	"motcua/crypto/wire"
)

// StrictAnnex names the annex whose presence says that vouchers are demanded. The directory writes it once, when every
// node reads them. Nobody can publish or remove it.
const StrictAnnex = "vouchers"

// VoucherLife is how long a voucher holds at most. No session lasts longer.
const VoucherLife = 7 * 24 * time.Hour

const (
	voucherLabel = "motcua voucher v1"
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
}

type signedVoucher struct {
	Body      []byte `cbor:"1,keyasint"`
	Signature []byte `cbor:"2,keyasint"`
}

// ErrVoucher is returned for a voucher that is missing, forged or over. Its code is Denied.
var ErrVoucher = Errorf("check voucher", Denied, "the directory has not confirmed this sign-in: sign in again")

// Sign returns the text of the voucher, which fits a cookie.
func (v Voucher) Sign(server *identity.Private) (string, error) {
	body, err := wire.Marshal(v)
	if err != nil {
		return "", fmt.Errorf("encode voucher: %w", err)
	}

	signature, err := server.SignToken(voucherLabel, body)
	if err != nil {
		return "", fmt.Errorf("sign voucher: %w", err)
	}

	raw, err := wire.Marshal(signedVoucher{body, signature})
	return base64.RawURLEncoding.EncodeToString(raw), err
}

// ReadVoucher checks the signature and the end of a voucher. Keys returns those of a directory server, nil for an
// unknown name; it is never asked for an office's. The error is ErrVoucher.
func ReadVoucher(text string, keys func(server string) *identity.Keys, now time.Time) (Voucher, error) {
	if len(text) > maxVoucher {
		return Voucher{}, ErrVoucher
	}

	var signed signedVoucher
	var v Voucher
	raw, err := base64.RawURLEncoding.DecodeString(text)
	if err != nil || wire.Unmarshal(raw, &signed) != nil || wire.Unmarshal(signed.Body, &v) != nil {
		return Voucher{}, ErrVoucher
	}
	if !memberName.MatchString(v.Server) || now.Unix() >= v.Expires {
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
