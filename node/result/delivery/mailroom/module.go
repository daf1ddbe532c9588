package mailroom

import (
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
)

// Heard is what the events of a dossier do not say of the last news of its item. It serves only to compare the next
// file with that news. It is no part of an event, because a node of release 0.6 would refuse that.
type Heard struct {
	// At is the carrier's time of the news, or else when it was recorded; Unix milliseconds.
	At        int64 `cbor:"1,keyasint,omitempty"`
	Returning bool  `cbor:"2,keyasint,omitempty"` // the item is on its way back
	SentAgain bool  `cbor:"3,keyasint,omitempty"` // the news is that it has left again
}

// heard is kept by chain.
const heard store.Book[Heard] = "mailroom/heard"

// Module declares the table of [Heard].
func Module() module.Module {
	table := lifecycle.DossierCache(lifecycle.Book(heard), lifecycle.Dossier(lifecycle.ByName))
	return module.Module{Name: "mailroom", Tables: []lifecycle.Table{table}}
}
