package server

import (
	"context"
	"net/http"

	"motcua/node/backup"
	"motcua/node/backup/recovery"
	"motcua/node/backup/scrub"
	"motcua/node/office"
)

func (n *folder) openUpkeep(o *office.Office, backup *backup.Streamer) (*scrub.Keeper, error) {
	return scrub.New(context.Background(), scrub.Config{
		Store: n.store, Blobs: n.blobs, Office: recovery.RepairsOf(&o.Regainer), Backup: backup,
		Now: n.cfg.Now, Log: n.log,
	})
}

// adminCheck has the stored data read through.
func (tl *tools) adminCheck(w http.ResponseWriter, _ *http.Request) {
	tl.upkeep.CheckNow()
	answer(w, struct{}{}, nil)
}

// adminSettle settles damage: {"kind": "paper", "code": …, "reason": …}. It answers {"settled": how many}.
func (tl *tools) adminSettle(w http.ResponseWriter, r *http.Request) {
	var d scrub.Decision
	if err := decodeRequest(w, r, 16<<10, &d); err != nil {
		http.Error(w, "settle damage: "+err.Error(), http.StatusBadRequest)
		return
	}
	d.At, d.Seen, d.By = tl.cfg.Now(), tl.cfg.Now(), ""
	settled, err := scrub.Settle(r.Context(), tl.store, d)
	answer(w, map[string]int{"settled": settled}, err)
}
