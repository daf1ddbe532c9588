package server

import (
	"context"
	"net/http"
	"os"
	"slices"

	"motcua/directory"
	"motcua/node/account/sso"
	"motcua/node/base/probe"
	"motcua/node/mail"
	"motcua/node/server/https"
	"motcua/node/signing"
	"motcua/node/signing/signer"
)

// systems lists every outside system that a node can use, in the order of a dossier's life. One that is not
// configured is listed without Try.
func (n *parts) systems() []probe.System {
	return slices.Concat(
		// Signing in.
		[]probe.System{sso.National{Env: n.office.Env}.Connection(n.enrolment.Portal)},
		// Payment and banks.
		outside{n}.paymentSystems(),

		// Receipts.
		n.office.Reporter.Systems(),

		// Signing.
		n.office.Signing.Systems(context.Background()),
		// Time stamps.
		n.stampSystems(),
		// The National Portal.
		n.office.Bridge.Systems(),
		// Messages and events.
		n.post.Systems(),
		n.office.Webhooks.Systems(),
		// The node's own certificate.
		n.acmeSystems(),
	)
}

// Connections tries every configured outside system with harmless calls.
func (n *Server) Connections(ctx context.Context) probe.Report {
	return probe.Report{
		Version: n.cfg.Version, Office: string(n.enrolment.Office), At: n.cfg.Now().In(directory.Zone),
		Systems: probe.Run(ctx, n.systems(), mail.SecretsIn(probe.SecretFiles(os.DirFS(n.cfg.Dir))...)...),
	}
}

func (n *Server) adminConnections(w http.ResponseWriter, r *http.Request) {
	answer(w, n.Connections(r.Context()), nil)
}

func (n *parts) stampSystems() []probe.System {
	system := probe.System{Name: "time stamps", Command: "motcua node signing"}
	var s SigningSettings
	if signingFile.in(n.cfg.Dir).Load(&s) == nil && s.Socket != "" {
		stamp := signer.NewClient(s.Socket).Stamp
		system.Try = func(ctx context.Context) []probe.Finding { return signing.ProbeStamps(ctx, stamp, n.cfg.Now) }
	}
	return []probe.System{system}
}

func (n *parts) acmeSystems() []probe.System {
	system := probe.System{Name: "certificates for HTTPS (ACME)", Command: "motcua settings set --acme"}
	if s, _ := n.common(); s.ACME.URL != "" && n.https != nil {
		system.Try = func(ctx context.Context) []probe.Finding { return https.ProbeACME(ctx, s.ACME) }
	}
	return []probe.System{system}
}
