package events

import (
	"context"
	"fmt"
	"net/http"

	"motcua/node/base/cache"
	"motcua/node/base/probe"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

// Systems lists the webhooks for a connectivity check. The path of an address may hold a token, and is left out.
func (ws *Webhooks) Systems() (systems []probe.System) {
	const command = "a program sets its own through the API"
	all, err := lifecycle.View(ws.Feed.Store, func(t *store.Tx) ([]store.Webhook, error) {
		return t.Feed().Webhooks()
	})
	if err != nil {
		unread := probe.Finding{
			Check: "listing them", Verdict: probe.Differs, Says: err.Error(), Remedy: "Run motcua doctor.",
		}
		return []probe.System{{Name: "webhooks", Try: func(context.Context) []probe.Finding {
			return []probe.Finding{unread}
		}}}
	}
	if len(all) == 0 {
		return []probe.System{{Name: "webhooks", Command: command}}
	}
	for _, w := range all {
		systems = append(systems, probe.System{
			Name: "webhook (" + Origin(w) + ")", Command: command,
			Try: func(ctx context.Context) []probe.Finding { return []probe.Finding{ws.reach(ctx, w), ws.deliveries(w)} },
		})
	}
	return systems
}

// reach asks with OPTIONS, which carries no event. A receiver need not know that method, so any status will do.
func (ws *Webhooks) reach(ctx context.Context, w store.Webhook) probe.Finding {
	const check = "reaching the receiver"
	client := ws.client(w)
	defer client.CloseIdleConnections()
	req, err := http.NewRequestWithContext(ctx, http.MethodOptions, w.URL, nil)
	if err != nil {
		return probe.Unreachable(check, err)
	}
	resp, err := client.Do(req)
	if err != nil {
		return probe.Unreachable(check, err)
	}
	resp.Body.Close()
	return probe.Finding{Check: check, Verdict: probe.Agrees, Says: fmt.Sprintf("OPTIONS got status %d", resp.StatusCode)}
}

func (ws *Webhooks) deliveries(w store.Webhook) probe.Finding {
	const check = "delivering events"
	if v, failing := cache.Load(&ws.failures, revisionOf(w)); failing {
		return probe.Finding{
			Check: check, Verdict: probe.Differs, Says: "the last attempt failed: " + v.Cause,
			Remedy: "Tell whoever runs the receiving program. Its events wait, and none is lost.",
		}
	}
	return probe.Finding{Check: check, Verdict: probe.Untried, Says: "no event is sent for a trial; none is failing"}
}
