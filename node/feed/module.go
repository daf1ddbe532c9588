package feed

import (
	"motcua/directory"
	"motcua/node/internal/module"
	"motcua/node/internal/records/lifecycle"
	"motcua/node/store"
)

// Module declares the feed.
func (f *Feed) Module() module.Module {
	return module.Module{Name: "feed", Jobs: f.Jobs, Tables: []lifecycle.Table{
		lifecycle.DossierCache(store.CorePlace("feed"), lifecycle.Dossier(nil)),
	}}
}

// Module declares the webhooks.
func (ws *Webhooks) Module() module.Module {
	return module.Module{Name: "feed/webhooks", Jobs: ws.Jobs, Tables: []lifecycle.Table{
		lifecycle.Setting(directory.Text{VI: "Webhook", EN: "Webhooks"}, store.CorePlace("webhooks")),
	}}
}
