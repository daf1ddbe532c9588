package state

import (
	"bytes"
	"errors"
	"slices"
	"strings"

	"motcua/directory"
)

// ownScan is after how many rows OwnTracks ends a page. Submission codes do not name their office, so all are read.
const ownScan = 50_000

// afterPrefix sorts behind every character of a code.
const afterPrefix = "~"

// OwnTracks returns a page of what an office has reported since a time (Unix milliseconds) and answers for, and of its
// reservations. A submission that has become a dossier appears as the dossier. After is "" or the Next of a page.
func OwnTracks(r Reader, office directory.OfficeCode, since int64, after string) (p directory.TrackPage, err error) {
	o, _, err := OfficeOf(r, office)
	if err != nil {
		return p, err
	}
	s := ownSearch{r: r, office: office, since: since, after: after}
	for _, prefix := range ownPrefixes(o) {
		if prefix+afterPrefix <= after {
			continue
		}
		switch err := r.Scan("track/"+prefix, s.row); {
		case errors.Is(err, errEnough):
			return directory.TrackPage{Tracks: s.found, Next: s.found[len(s.found)-1].Code}, nil
		case err != nil:
			return p, err
		case s.read >= ownScan:
			return directory.TrackPage{Tracks: s.found, Next: prefix + afterPrefix}, nil
		}
	}
	return directory.TrackPage{Tracks: s.found}, nil
}

// ownPrefixes returns, in order, the beginnings of all submission codes, and of the dossier codes of an office and of
// those that it took over. They leave out the other dossier codes of the province.
func ownPrefixes(o directory.Office) []string {
	out := []string{string(o.Code) + "-"}
	for _, a := range o.Acts {
		if a.Kind == directory.ActAbsorb {
			for _, former := range a.Others {
				out = append(out, string(former)+"-")
			}
		}
	}
	province, _, _ := strings.Cut(string(o.Code), ".")
	for i := range len(province) + 1 {
		for _, c := range "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ" {
			if prefix := province[:i] + string(c); !strings.HasPrefix(province, prefix) {
				out = append(out, prefix)
			}
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// ownSearch gathers one page.
type ownSearch struct {
	r      Reader
	office directory.OfficeCode
	since  int64
	after  string
	read   int
	found  []directory.Track
}

func (s *ownSearch) row(key string, b []byte) error {
	s.read++
	if strings.TrimPrefix(key, "track/") <= s.after || !bytes.Contains(b, []byte(s.office)) {
		return nil
	}
	n, err := decodeRow[directory.Track](key, b)
	if err != nil {
		return err
	}
	if n.Root != s.office || n.AsOf < s.since && !n.IsReservation() || n.Code == directory.BookmarkCode(s.office) {
		return nil
	}
	if _, accepted, err := dossierOf(s.r, n.Code); err != nil || accepted {
		return err
	}
	if s.found = append(s.found, n); len(s.found) == directory.MaxTrackBatch {
		return errEnough
	}
	return nil
}

// EachTrack calls f with every track, until it fails. A submission that has become a dossier appears as the dossier.
func EachTrack(r Reader, f func(directory.Track) error) error {
	return r.Scan("track/", func(key string, b []byte) error {
		n, err := decodeRow[directory.Track](key, b)
		if accepted, errAlias := has(r, "alias/"+n.Code); err != nil || errAlias != nil || accepted {
			return errors.Join(err, errAlias)
		}
		return f(n)
	})
}
