package server

import (
	"motcua/node/drill"
	"motcua/node/guardian"
	"motcua/node/internal/recovery/settingscopy"
	"motcua/node/office"
	"motcua/node/upkeep"
)

// declareOwn declares the tables that the node keeps in its office's store.
func declareOwn(o *office.Office) {
	o.Declare(drill.Module())
	o.Declare(guardian.Module())
	o.Declare(settingscopy.Module())
	o.Declare(upkeep.Module())
}
