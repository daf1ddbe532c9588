package directory

// Tag stands for a person at one office. It is keyed with a secret of that office, which the directory does not have:
// without one, all identity numbers could be tried out.
type Tag [16]byte

// Pointers say that an office holds dossiers of some persons.
type Pointers struct {
	Secret Tag   `cbor:"1,keyasint"` // names the office's secret, and does not reveal it
	Tags   []Tag `cbor:"2,keyasint,omitempty"`
}

// The bounds of pointers.
const (
	MaxPointerBatch = 500
	MaxPointers     = 5_000_000 // of one office
)

// Probe asks whether an office holds dossiers of a person.
type Probe struct {
	Office OfficeCode `cbor:"1,keyasint"`
	Secret Tag        `cbor:"2,keyasint"`
	Tag    Tag        `cbor:"3,keyasint"`
}

// Pointed is the answer to probes.
type Pointed struct {
	Holders []OfficeCode `cbor:"1,keyasint,omitempty"`
	// Unasked are the offices with pointers for which there was no probe with their present secret.
	Unasked []OfficeCode `cbor:"2,keyasint,omitempty"`
}
