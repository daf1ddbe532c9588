package national

import (
	"encoding/json"

	"motcua/directory/catalogue"
	"motcua/node/base/loosejson"
)

// Record is the entry as a record that `motcua catalogue import` reads. What it lacks, the import reports to the
// editor.
func (p Procedure) Record() map[string]any {
	entry := object{"MATTHC": p.Code, "TENTTHC": p.Name}
	if b, err := json.Marshal(p); err == nil {
		_ = loosejson.Names{}.Read(b, &entry) // what was just encoded can be decoded
	}
	return catalogue.PortalRecord(entry)
}
