package directory

import (
	"encoding/binary"
	"fmt"
	"strconv"
	"strings"

	"motcua/crypto/digest"
)

// Four kinds of tracks describe no dossier. An office leaves them with the directory for the day on which its own
// data are put back to an older copy. They are tracks so that servers of every version keep them, under the rules of
// all tracks: only the office writes them, and a lower AsOf never replaces a higher one. They have no applicant,
// checks or due date, so no person is shown them and no figure counts them.

const (
	stateReserved = "reserved " // followed by the submission code
	stateBookmark = "bookmark"
	stateRevoked  = "revoked " // followed by Unix seconds
	stateLeased   = "leased "  // followed by a day and a running number
)

// Reservation says that an office is about to give a dossier code to a submission. The dossier's track replaces it.
func Reservation(office OfficeCode, code, submission string) Track {
	return Track{Code: code, Root: office, Holder: office, State: stateReserved + submission, AsOf: 1}
}

// IsReservation tells whether a track was made by Reservation.
func (t Track) IsReservation() bool { return strings.HasPrefix(t.State, stateReserved) }

// Submission returns the submission code of what a track or a reservation describes.
func (t Track) Submission() string {
	if code, ok := strings.CutPrefix(t.State, stateReserved); ok {
		return code
	}
	if t.Alias != "" {
		return t.Alias
	}
	return t.Code
}

// Bookmark says how many times an office has reported work; AsOf is that number. A node whose own count is lower is an
// old copy of itself.
func Bookmark(office OfficeCode, reports int64) Track {
	return Track{Code: BookmarkCode(office), Root: office, Holder: office, State: stateBookmark, AsOf: reports}
}

// BookmarkCode is the code of an office's bookmark. No dossier has it: its day does not exist.
func BookmarkCode(office OfficeCode) string { return string(office) + "-000000-0000" }

// Revocations says how often an office has revoked a credential, and when it last did, in Unix seconds. AsOf is the
// count. The track has no root, so no server lists it among the office's dossiers.
func Revocations(office OfficeCode, credential string, count, at int64) Track {
	sum := digest.Of([]byte("motcua revocations v1\n" + credential))
	return Track{
		Code:   fmt.Sprintf("%s-000000-%020d", office, binary.BigEndian.Uint64(sum[:])),
		Holder: office, State: stateRevoked + strconv.FormatInt(at, 10), AsOf: count,
	}
}

// Revocations reads a track that the function Revocations has made. Of any other, both are 0.
func (t Track) Revocations() (count, at int64) {
	seconds, ok := strings.CutPrefix(t.State, stateRevoked)
	at, err := strconv.ParseInt(seconds, 10, 64)
	if !ok || err != nil {
		return 0, 0
	}
	return t.AsOf, at
}

// Lease says up to which running number an office may give the dossier codes of a day before it reports them. AsOf
// counts the office's leases. The track has no root, so no server lists it among the office's dossiers.
func Lease(office OfficeCode, count int64, day Date, last uint32) Track {
	return Track{Code: LeaseCode(office), Holder: office, State: fmt.Sprint(stateLeased, day, " ", last), AsOf: count}
}

// LeaseCode is the code of an office's lease. No dossier has it: its day does not exist.
func LeaseCode(office OfficeCode) string { return string(office) + "-000000-0001" }

// Leased reads a track that Lease has made. Of any other, all are zero.
func (t Track) Leased() (count int64, day Date, last uint32) {
	if _, err := fmt.Sscanf(t.State, stateLeased+"%s %d", &day, &last); err != nil {
		return 0, "", 0
	}
	return t.AsOf, day, last
}

// TrackPage is a part of the tracks of one office.
type TrackPage struct {
	Tracks []Track `cbor:"1,keyasint,omitempty"`
	// Next is where the next part begins, "" after the last. A part that is not the last may be empty.
	Next string `cbor:"2,keyasint,omitempty"`
}
