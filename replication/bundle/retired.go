package bundle

import (
	"fmt"
	"io"

	"motcua/crypto/digest"
	"motcua/replication"
)

// Retired are versions of procedures and tables that have left the editions. They stand between the edition, which
// proves them, and the parcels, which need them. The zero value adds nothing to a bundle; release 0.5 reads no other.
type Retired struct {
	Rows [][]byte
	// To are the offices that have asked for some of Rows.
	To []replication.Name
	// Wanted are those that the writer lacks.
	Wanted []digest.Digest
}

// RetiredSink is a [Sink] that also takes [Retired]. Nothing of it is signed.
type RetiredSink interface {
	// Retired takes a row. It returns ErrPassed for one that it has, or that its edition does not name.
	Retired([]byte) error
	// Wanted takes the list of what the writer lacks.
	Wanted([]digest.Digest) error
}

func (r Retired) write(w io.Writer) error {
	for _, row := range r.Rows {
		if err := writeSection(w, kindRetired, row); err != nil {
			return err
		}
	}

	if len(r.Wanted) == 0 {
		return nil
	}
	return writeSection(w, kindWanted, joinDigests(r.Wanted))
}

// retiredPart hands a row or a list to the sink. A row counts as a file.
func (b *reader) retiredPart(k kind, body []byte) (err error) {
	sink, takes := b.sink.(RetiredSink)
	switch {
	case k == kindWanted && len(body)%digest.Size != 0:
		return fmt.Errorf("section %d is no list of digests: %w", k, ErrDamaged)
	case !takes:
		return nil
	case k == kindWanted:
		err = sink.Wanted(splitDigests(body))
	default:
		err = sink.Retired(body)
	}

	if err != nil {
		b.fault(digest.Digest{}, err)
	} else if k == kindRetired {
		b.report.Files++
	}
	return nil
}
