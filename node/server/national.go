package server

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"time"

	"motcua/node/integration/national"
	"motcua/node/integration/national/bridge"
)

// BridgeSettings connect a node to the nation. Without a URL it is not connected.
type BridgeSettings struct {
	national.Settings
	Patience time.Duration `json:"patience,omitempty"` // before silence is an outage; two minutes by default
}

// BridgeOrder is what the tool asks of the bridge. The zero order only asks how it stands.
type BridgeOrder struct {
	Connect *BridgeSettings `json:"connect,omitempty"`
	Mend    bool            `json:"mend,omitempty"`
	Page    int             `json:"page,omitempty"`
}

// outside keeps a node's connections to the nation and to its bank.
type outside struct{ *parts }

func (o outside) routes(mux *http.ServeMux) {
	mux.HandleFunc("POST /bridge", withRequest(16<<10, o.orderBridge))
	o.paymentRoutes(mux)
	mux.HandleFunc("GET /bridge/catalogue", func(w http.ResponseWriter, r *http.Request) {
		all, err := o.office.Bridge.Lacking(r.Context())
		answer(w, all, err)
	})
	mux.HandleFunc("GET /bridge/records", func(w http.ResponseWriter, _ *http.Request) {
		var all []json.RawMessage
		err := bridge.EachRecord(o.office.Store, func(_ string, record []byte, _ time.Time) error {
			all = append(all, record)
			return nil
		})
		answer(w, all, err)
	})
}

func (o outside) read(file settingsFile, v any) {
	if err := file.in(o.cfg.Dir).Load(v); err != nil {
		o.log.Error("the settings of a connection cannot be read", "err", err)
	}
}

// keep stores settings and puts them to work.
func (o outside) keep(file settingsFile, v any) error {
	defer o.connect()
	return file.in(o.cfg.Dir).Save(v)
}

func (o outside) connect() {
	var s BridgeSettings
	var client *national.Client
	if o.read(bridgeFile, &s); s.URL != "" {
		province, _, _ := strings.Cut(string(o.office.Code), ".")
		s.Unit = cmp.Or(s.Unit, province)
		client = national.NewClient(s.Settings)
		client.Up = o.link.Line
	}
	o.office.Bridge.Connect(client, cmp.Or(s.Patience, 2*time.Minute))
}

func (o outside) orderBridge(ctx context.Context, in BridgeOrder) (_ bridge.Differences, err error) {
	if in.Connect != nil {
		err = o.changeBridge(ctx, *in.Connect)
	}
	if err == nil && (in.Mend || in.Connect != nil) {
		err = o.office.Bridge.Mend(ctx, "")
	}
	d, errRead := o.office.Bridge.Differences("", in.Page)
	return d, cmp.Or(err, errRead)
}

func (o outside) changeBridge(ctx context.Context, s BridgeSettings) error {
	if s.URL == "" {
		return o.keep(bridgeFile, s)
	}
	if err := s.Validate(); err != nil {
		return fmt.Errorf("bridge: %w", err)
	}
	if !o.office.Bridge.IsBridge() {
		return fmt.Errorf(`bridge: offices give their dossiers to %s only. To give the role to this office, write `+
			`{"annex": %q, "body": {"bridge": %q}} to a file and run motcua catalogue publish with it`,
			bridge.TermsAt(o.office.Env).Bridge, bridge.Annex, o.office.Code)
	}
	var old BridgeSettings
	o.read(bridgeFile, &old)
	if err := o.keep(bridgeFile, s); err != nil || old.URL == s.URL {
		return err
	}
	return o.office.Bridge.BeginAnew(ctx)
}
