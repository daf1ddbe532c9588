package office

import (
	"log/slog"
	"time"

	"motcua/crypto/machinekey"
	"motcua/node/store/blob"
	"motcua/node/store/env"
)

// Blank makes an office that has no store and no directory. Services can declare themselves to it, and nothing else.
func Blank() (*Office, error) {
	id, err := machinekey.Generate()
	if err != nil {
		return nil, err
	}
	return assemble(Config{
		Ring: machinekey.NewRing(id), Blobs: new(blob.Store), Now: time.Now, Log: slog.New(slog.DiscardHandler),
		// Wiring takes methods of these two, which a nil interface does not allow.
		Directory: struct{ env.Directory }{}, Catalogue: struct{ env.Catalogue }{},
	}), nil
}
