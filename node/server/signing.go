package server

import (
	"fmt"
	"math"
	"net/http"
	"os"
	"strconv"

	"motcua/node/mail"
	"motcua/node/signing"
	"motcua/node/signing/signer"
)

// SigningSettings say where the signing program and the trusted roots are; "" for none.
type SigningSettings struct {
	Socket string `json:"socket"`
	Folder string `json:"roots_folder"`
	// SmartCA and MySign are the services at which officials confirm on their phones.
	SmartCA signing.Service `json:"smartca,omitzero"`
	MySign  signing.Service `json:"mysign,omitzero"`
	NoOCSP  bool            `json:"no_ocsp,omitempty"` // no authority is asked about revocations
}

func (s SigningSettings) services() map[signing.Place]signing.Service {
	return map[signing.Place]signing.Service{signing.SmartCA: s.SmartCA, signing.MySign: s.MySign}
}

// checkServices refuses a service that cannot work. It reads a secret only where the service has changed.
func (s SigningSettings) checkServices(was SigningSettings) error {
	for place, service := range s.services() {
		err := service.Validate(place)
		if err == nil && service.URL != "" && service != was.services()[place] {
			_, err = mail.ReadSecret(service.Secret)
		}
		if err != nil {
			return fmt.Errorf("%s: %w", place, err)
		}
	}
	return nil
}

// Signing is the settings with what comes of them.
type Signing struct {
	SigningSettings
	signing.Status
}

// KeepSigning writes the settings into the folder of a node that does not run; it takes them at its start.
func KeepSigning(dir string, s SigningSettings) error { return signingFile.in(dir).Save(s) }

// loadSigning puts the settings in force that were kept. What is wrong with them is no reason to close the counter.
func (st *sendSettings) loadSigning() (s SigningSettings) {
	if err := signingFile.in(st.cfg.Dir).Load(&s); err != nil {
		st.log.Error("nothing is signed", "err", err)
	}
	var program signing.Program
	if s.Socket != "" {
		program = signer.NewClient(s.Socket)
	}
	st.office.Signing.Connect(program)
	st.office.Signing.TrustIn(s.Folder)
	st.office.Signing.Reach(signing.Outside{Services: s.services(), ReadSecret: mail.ReadSecret, NoOCSP: s.NoOCSP})
	return s
}

func (st *sendSettings) adminShowSigning(w http.ResponseWriter, r *http.Request) {
	answer(w, Signing{st.loadSigning(), st.office.Signing.Status(r.Context())}, nil)
}

// adminSigning keeps settings and puts them in force.
func (st *sendSettings) adminSigning(w http.ResponseWriter, r *http.Request) {
	var s SigningSettings
	err := decodeRequest(w, r, 16<<10, &s)
	if err == nil && s.Folder != "" {
		_, err = os.ReadDir(s.Folder)
	}
	if err == nil {
		err = s.checkServices(st.loadSigning())
	}
	if err == nil {
		err = KeepSigning(st.cfg.Dir, s)
	}
	if err != nil {
		answer(w, nil, fmt.Errorf("set up signing: %w", err))
		return
	}
	st.adminShowSigning(w, r)
}

// adminKeyUses lists the last uses of the keys: ?last=N&until=MILLISECONDS.
func (st *sendSettings) adminKeyUses(w http.ResponseWriter, r *http.Request) {
	n, _ := strconv.Atoi(r.FormValue("last"))
	until, err := strconv.ParseInt(r.FormValue("until"), 10, 64)
	if err != nil {
		until = math.MaxInt64
	}
	uses, err := st.office.Signing.Uses(until, min(n, MaxKeyUses))
	answer(w, uses, err)
}

// MaxKeyUses bounds the uses in one answer.
const MaxKeyUses = 10000
