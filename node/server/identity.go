package server

import (
	"net/http"
	"strings"

	"motcua/directory"
	"motcua/node/account/oidc"
	"motcua/node/account/sso"
)

// IdentityChange sets the national identity of a node. Nil changes nothing; a service without an issuer is none.
type IdentityChange struct {
	Service *oidc.Service `json:"service,omitempty"`
}

// IdentityStatus is how the national identity stands at a node.
type IdentityStatus struct {
	Service  oidc.Service `json:"service,omitzero"`
	Callback string       `json:"callback"`          // to be registered with the service
	Problem  string       `json:"problem,omitempty"` // why nobody could sign in at this moment
	Unnamed  bool         `json:"unnamed,omitempty"` // the directory does not believe its tokens
}

func (st *sendSettings) adminIdentity(w http.ResponseWriter, r *http.Request) {
	var in IdentityChange
	if !readRequest(w, r, "national identity", 16<<10, &in) {
		return
	}
	national := sso.National{Env: st.office.Env}
	if in.Service != nil {
		if err := national.Set(r.Context(), *in.Service); err != nil {
			answer(w, nil, err)
			return
		}
	}
	service, ok := national.Service()
	out := IdentityStatus{Service: service, Callback: strings.TrimSuffix(st.enrolment.Portal, "/") + sso.Callback}
	named, _ := national.Catalogue.Annex(directory.IdentityAnnex, national.Today())
	out.Unnamed = ok && !service.NamedIn(named.Body)
	if st.enrolment.Portal == "" {
		out.Problem = "the node has no address; give it one with motcua node serve --portal"
	} else if ok {
		if _, err := service.Begin(r.Context(), oidc.Attempt{Callback: out.Callback}, "vi"); err != nil {
			out.Problem = err.Error()
		}
	}
	answer(w, out, nil)
}
