package results_test

import (
	"fmt"

	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/casework/reuse"
	"motcua/node/result/certification/plots"
	"motcua/node/store/peer"
)

// plotPointer is a pointer as it travels. Tests write those that only an older or a dishonest node would send.
type plotPointer struct {
	Office directory.OfficeCode `cbor:"1,keyasint"`
	At     int64                `cbor:"2,keyasint"`
	Key    *reuse.Secret        `cbor:"3,keyasint,omitempty"`
	Act    *plots.Act           `cbor:"4,keyasint,omitempty"`
	Tags   []directory.Tag      `cbor:"5,keyasint,omitempty"`
	End    *pointerEnd          `cbor:"6,keyasint,omitempty"`
}

type pointerEnd struct {
	Of    string        `cbor:"1,keyasint"`
	Proof signed.Record `cbor:"2,keyasint"`
}

func (p province) announce(from, to directory.OfficeCode, pointer plotPointer) error {
	pointer.At = p.Now.UnixMilli()
	_, err := peer.CallPatiently[struct{}](p.T.Context(), p.at[from].Asker, string(to), "plots/announce", pointer)
	return err
}

// announceEnd tells an office that a pointer has ended, in the name of any office and under the sender's signature.
func (p province) announceEnd(from, to, as directory.OfficeCode, name string) error {
	statement := fmt.Appendf(nil, "%s\n%d\n%s", as, p.Now.UnixMilli(), name)
	proof, err := signed.SignOne(p.at[from].Key(), "motcua plot end v1", statement)
	must(p.T, err)

	return p.announce(from, to, plotPointer{Office: as, End: &pointerEnd{name, proof}})
}

// noteUnder tells the commune of an act that the island has noted under one term alone, as release 0.3 may have done.
func (p province) noteUnder(act plots.Act, term string) {
	key := reuse.Secret{1}
	tags := []directory.Tag{key.Tag(term)}
	must(p.T, p.announce(island, commune, plotPointer{Office: island, Key: &key}))
	must(p.T, p.announce(island, commune, plotPointer{Office: island, Act: &act, Tags: tags}))
}
