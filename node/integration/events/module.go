package events

import (
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
)

// Module declares the feed.
func (f *Feed) Module() module.Module {
	return module.Module{Name: "feed", Jobs: f.Jobs, Tables: []lifecycle.Table{
		lifecycle.DossierCache(store.CorePlace("feed"), lifecycle.Dossier(nil)),
	}}
}

// Module declares the webhooks.
func (ws *Webhooks) Module() module.Module {
	table := lifecycle.Setting(directory.Text{VI: "Webhook", EN: "Webhooks"}, store.CorePlace("webhooks"))
	table.Rejoin = rejoinWebhook
	return module.Module{Name: "feed/webhooks", Jobs: ws.Jobs, Tables: []lifecycle.Table{table}}
}

// rejoinWebhook is the [lifecycle.Rejoin] of webhooks. Each delivery changes the row, but only setting or removing the
// webhook on both sides is a conflict. It goes on from its place in this feed.
func rejoinWebhook(t *store.Tx, v store.Versions) (bool, error) {
	return lifecycle.Combine(v, func(ours, theirs store.Webhook) error {
		common := min(ours.Revision, theirs.Revision)
		if base, err := store.DecodeBytes[store.Webhook](v.Base); err == nil {
			common = base.Revision
		}

		switch {
		case theirs.Revision > common && ours.Revision == common:
			theirs.Taken = ours.Taken
			return t.Feed().PutWebhook(theirs)
		case theirs.URL != ours.URL && (theirs.Revision > common || ours.Revision == common):
			return lifecycle.Conflict(ours.Key)
		}
		return nil
	})
}
