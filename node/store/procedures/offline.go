package procedures

import (
	"motcua/directory/catalogue/tariff"
	"motcua/node/dossier"
	"motcua/node/dossier/terms"
	"motcua/node/store"
)

// Offline has the dossiers that were accepted without a connection to the directory, by chain, with what the edition
// said then. A row stays until a later edition is compared with it.
const Offline store.Book[DayTerms] = "local/offline"

// DayTerms is what an edition says of a procedure on one day. Keys are append only.
type DayTerms struct {
	Version uint32 `cbor:"1,keyasint"` // 0 if none is in force
	Fees    uint64 `cbor:"2,keyasint"` // đồng: the sum of all, before any relief
}

// DayTerms returns those of the day on which a submission was filed.
func (k *Kept) DayTerms(s *dossier.Submission, tariffs tariff.Book) (out DayTerms) {
	p, inForce := k.Current(s.Procedure, s.FeeDay())
	if !inForce {
		return out
	}

	out.Version = p.Version
	for _, line := range terms.Rates(tariffs, p, s.FeeDay(), s.Channel().Tariff()).Lines {
		out.Fees += line.Full
	}
	return out
}
