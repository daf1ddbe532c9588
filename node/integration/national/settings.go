package national

import (
	"cmp"
	"errors"
	"fmt"
	"net/netip"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"time"

	"motcua/node/base/httpclient"
	"motcua/node/mail"
)

// Settings say where the Portal is reached. The adapter requires URL and Secret, a front URL and Front.Steps.
type Settings struct {
	URL         string `json:"adapter_url"`
	Secret      string `json:"secret"`             // the file that holds it
	User        string `json:"username,omitempty"` // by default Unit
	Unit        string `json:"madonvi,omitempty"`  // the province
	Destination string `json:"dstcode,omitempty"`
	Auth        string `json:"auth_endpoint,omitempty"`
	Integration string `json:"integration_endpoint,omitempty"`
	Share       string `json:"share_endpoint,omitempty"`

	Provider string `json:"providerurl,omitempty"` // the service's address behind the adapter
	// Front is set where URL is a local front of the adapter.
	Front Front `json:"front,omitzero"`
	// PlainHTTP admits an http address, but only one in a private network.
	PlainHTTP bool `json:"plain_http,omitempty"`
	// Suffix is what the Portal adds to the code of a procedure for this province: ".000.00.00.H32".
	Suffix string `json:"procedure_suffix,omitempty"`
	// AddressDays is for how long the Portal can fetch a file from an address that it was given; 0 means 30.
	AddressDays int `json:"address_days,omitempty"`

	// PushSecret names the file of the key that a push must carry. PushFrom lists, with commas, the addresses and
	// networks that it must come from. Each holds if it is set. Without either, no push is taken.
	PushSecret string `json:"push_secret,omitempty"`
	PushFrom   string `json:"push_from,omitempty"`
	// FileHosts lists, with commas, the hosts beside that of URL from which a file that a push names is fetched.
	FileHosts string `json:"file_hosts,omitempty"`
	// Mailbox is "on", or else "off" or "".
	Mailbox string `json:"mailbox,omitempty"`
}

// SettingsFile is the name of the settings in the bridge's data folder.
const SettingsFile = "national.json"

// The default paths below the adapter's address.
const (
	AuthPath        = "/mapi/login"
	IntegrationPath = "/mapi/g"
	SharePath       = "/mapi/call"
)

// Destination is the Portal's name in the national exchange network. It is the default for an adapter whose address
// has the usual form.
const Destination = "VN:GOV:000.00.00.G22:vpcpdvcprovider"

const forwardPath = "Adapter/RestService/forward"

// Front has the paths of a local front, below its address. {unit} stands for the province, and {code} for a procedure.
// All but Steps have a default. Catalogue and Procedure may be [None].
type Front struct {
	Insert    string `json:"insert,omitempty"`
	Update    string `json:"update,omitempty"`
	Steps     string `json:"steps,omitempty"`
	Status    string `json:"status,omitempty"`
	Catalogue string `json:"catalogue,omitempty"`
	Procedure string `json:"procedure,omitempty"`
	File      string `json:"file,omitempty"`
}

// None is the path of an operation that a front lacks.
const None = "none"

type operation struct {
	name     string
	path     *string
	fallback string
}

func (f *Front) operations() []operation {
	return []operation{
		{"insert", &f.Insert, "/DongBoHoSoMC?MaDinhDanhDV={unit}&isUpdating=False"},
		{"update", &f.Update, "/DongBoHoSoMC?MaDinhDanhDV={unit}&isUpdating=True"},
		{"steps", &f.Steps, ""},
		{"status", &f.Status, "/DongBoTrangThaiHoSoKM"},
		{"catalogue", &f.Catalogue, "/LayDanhSachTTHC"},
		{"procedure", &f.Procedure, "/LayThuTuc?maTTHC={code}"},
		{"file", &f.File, "/getfile"},
	}
}

// Set reads "steps=/path". It serves as the function of a flag.
func (f *Front) Set(text string) error {
	name, path, _ := strings.Cut(text, "=")
	var names []string
	for _, o := range f.operations() {
		if o.name == name && path != "" {
			*o.path = path
			return nil
		}
		names = append(names, o.name)
	}
	return fmt.Errorf("want NAME=PATH, where NAME is one of %s", strings.Join(names, ", "))
}

func (f Front) validate() error {
	if f.Steps == "" {
		return errors.New("a front needs the path for steps, which has no usual name: --front steps=/PATH")
	}
	for _, o := range f.operations() {
		optional := *o.path == "" || *o.path == None && (o.path == &f.Catalogue || o.path == &f.Procedure)
		if _, err := url.ParseRequestURI(*o.path); !optional && (err != nil || !strings.HasPrefix(*o.path, "/")) {
			return fmt.Errorf("the front's path for %s must begin with /", o.name)
		}
	}
	return nil
}

// ByFront tells whether the road is a local front.
func (s Settings) ByFront() bool { return s.Front != Front{} }

// TakesPushes tells whether the Portal may push.
func (s Settings) TakesPushes() bool { return s.PushSecret != "" || s.PushFrom != "" }

// HasMailbox tells whether the adapter is asked for letters. No real adapter was seen to have them.
func (s Settings) HasMailbox() bool { return s.Mailbox == "on" }

// AddressLife is for how long the address of a file holds.
func (s Settings) AddressLife() time.Duration {
	return time.Duration(cmp.Or(s.AddressDays, 30)) * 24 * time.Hour
}

func (s Settings) withDefaults() Settings {
	s.URL, s.User, s.Auth = strings.TrimRight(s.URL, "/"), cmp.Or(s.User, s.Unit), cmp.Or(s.Auth, AuthPath)
	s.Integration, s.Share = cmp.Or(s.Integration, IntegrationPath), cmp.Or(s.Share, SharePath)
	if strings.HasSuffix(s.URL, forwardPath) {
		s.Destination = cmp.Or(s.Destination, Destination)
	}
	if s.ByFront() {
		for _, o := range s.Front.operations() {
			*o.path = strings.ReplaceAll(cmp.Or(*o.path, o.fallback), "{unit}", url.QueryEscape(s.Unit))
		}
	}
	return s
}

var suffixForm = regexp.MustCompile(`^(\.[0-9A-Z]{1,8})*$`)

// Validate checks the settings, and that the secrets can be read.
func (s Settings) Validate() error {
	if err := cmp.Or(s.checkURL(s.URL), s.validateRoad()); err != nil {
		return err
	}
	switch {
	case !suffixForm.MatchString(s.Suffix):
		return errors.New("want a procedure suffix such as .000.00.00.H32")
	case s.AddressDays < 0 || s.AddressDays > 3650:
		return errors.New("the address of a file holds for 1 to 3650 days")
	case !slices.Contains([]string{"", "on", "off"}, s.Mailbox):
		return errors.New("the mailbox is on or off")
	case strings.ContainsAny(s.FileHosts, "/@"):
		return errors.New("want file hosts such as files.example.vn,10.0.0.5:8080")
	}
	if key, err := mail.ReadSecret(s.PushSecret); err != nil || s.PushSecret != "" && len(key) < minPushKey {
		return cmp.Or(err, fmt.Errorf("the key for pushes needs at least %d characters", minPushKey))
	}
	_, err := s.pushers()
	return err
}

func (s Settings) validateRoad() error {
	if s.ByFront() {
		if s.Secret+s.User+s.Destination+s.Provider+s.Auth+s.Integration+s.Share != "" || s.Mailbox == "on" {
			return errors.New("a front has no sign-in, dstcode, providerurl, mailbox or paths of the adapter")
		}
		return s.Front.validate()
	}
	if u, err := url.Parse(s.Provider); s.Provider != "" && (err != nil || u.Host == "") {
		return errors.New("want a providerurl such as https://api.example.vn")
	}
	if s.Secret == "" {
		return errors.New("name the file of the secret")
	}
	_, err := mail.ReadSecret(s.Secret)
	return err
}

func list(s string) []string { return strings.Fields(strings.ReplaceAll(s, ",", " ")) }

// checkURL is [httpclient.CheckURL], but admits plain HTTP where it is set. A host's name is checked at each
// connection.
func (s Settings) checkURL(address string) error {
	u, err := url.Parse(address)
	if err != nil || u.Scheme != "http" || u.Host == "" || u.User != nil {
		return httpclient.CheckURL(address)
	}
	if err := httpclient.CheckURL(address); err != nil && !s.PlainHTTP {
		return fmt.Errorf("%w, or with --plain-http for the province's own network", err)
	}
	if host, err := netip.ParseAddr(u.Hostname()); err == nil {
		return insideProvince(host)
	}
	return nil
}

var errPublicAddress = errors.New("plain http is for the province's own network, and this is no private address")

func insideProvince(a netip.Addr) error {
	if a = a.Unmap(); !a.IsPrivate() && !a.IsLoopback() {
		return errPublicAddress
	}
	return nil
}
