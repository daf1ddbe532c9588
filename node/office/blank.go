package office

import (
	"log/slog"
	"time"

	"motcua/crypto/identity"
	"motcua/node/blob"
	"motcua/node/premises"
)

// Blank makes an office that has no store and no directory. Services can declare themselves to it, and nothing else.
func Blank() (*Office, error) {
	id, err := identity.Generate()
	if err != nil {
		return nil, err
	}
	return assemble(Config{
		Ring: identity.NewRing(id), Blobs: new(blob.Store), Now: time.Now, Log: slog.New(slog.DiscardHandler),
		// Wiring takes methods of these two, which a nil interface does not allow.
		Directory: struct{ premises.Directory }{}, Catalogue: struct{ premises.Catalogue }{},
	}), nil
}
