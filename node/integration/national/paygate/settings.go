package paygate

import (
	"cmp"
	"errors"
	"fmt"

	"motcua/directory/lazy"
	"motcua/node/base/httpclient"
	"motcua/node/mail"
)

// Settings come with the province's contract. Secrets are names of files, as [mail.ReadSecret] takes them.
type Settings struct {
	InitURL  string `json:"init_url,omitempty"` // "" for no connection
	QueryURL string `json:"query_url,omitempty"`
	BillURL  string `json:"bill_url,omitempty"` // optional
	Partner  string `json:"partner,omitempty"`  // MaDoiTac
	Secret   string `json:"secret,omitempty"`   // the key of the checksum
	Token    string `json:"token,omitempty"`    // a bearer token, where a gateway in between wants one
	// LookupSecret is part of the address at which the platform asks what a dossier owes, for that question has no
	// checksum. Without it the question is not answered.
	LookupSecret string `json:"lookup_secret,omitempty"`
	// ServiceSuffix makes MaDVC of a procedure's code. "" means [DefaultSuffix].
	ServiceSuffix string `json:"service_suffix,omitempty"`
	// BankCodes give MaNHThuHuong, by an office's code or by a bank's BIN. Without an entry the BIN is sent.
	BankCodes map[string]string `json:"bank_codes,omitempty"`
}

// DefaultSuffix names the first online service of a procedure.
const DefaultSuffix = ".01"

var (
	codeForm   = lazy.Regexp(`^[0-9A-Za-z._-]{1,50}$`)
	lookupForm = lazy.Regexp(`^[0-9A-Za-z_-]{20,200}$`)
)

// Validate checks the addresses and codes, and that the secrets can be read.
func (s Settings) Validate() error {
	addresses := [][2]string{{"INIT", s.InitURL}, {"QUERY", s.QueryURL}, {"GET_BILL", cmp.Or(s.BillURL, s.InitURL)}}
	for _, a := range addresses {
		if err := httpclient.CheckURL(a[1]); err != nil {
			return fmt.Errorf("the address for %s: %w", a[0], err)
		}
	}
	codes := []string{s.Partner, cmp.Or(s.ServiceSuffix, DefaultSuffix)}
	for owner, code := range s.BankCodes {
		codes = append(codes, owner, code)
	}
	for _, code := range codes {
		if !codeForm().MatchString(code) {
			return fmt.Errorf("%.60q is no code: want up to 50 letters, digits, dots and hyphens", code)
		}
	}
	if s.Secret == "" {
		return errors.New("name the file of the secret key")
	}
	_, errKey := mail.ReadSecret(s.Secret)
	_, errToken := mail.ReadSecret(s.Token)
	lookup, err := mail.ReadSecret(s.LookupSecret)
	if lookup != "" && !lookupForm().MatchString(lookup) {
		err = errors.New("the lookup secret is part of an address: want 20 to 200 letters and digits")
	}
	return cmp.Or(errKey, errToken, err)
}
