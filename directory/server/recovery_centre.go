package server

import (
	"encoding/json"
	"time"

	"motcua/directory"
	"motcua/directory/state"
)

var errNotCentre = directory.Errorf("recover account", directory.Denied, "only the provincial centre sends such codes")

// requireCentre guards the recovery of a password by a code. The directory cannot tell whether an office has sent one.
// So it believes only the provincial centre, while that has a portal.
func (c caller) requireCentre(t state.Reader, now time.Time) error {
	centre, err := workingCentre(t, directory.DateOf(now))
	if err == nil && centre != "" && centre != c.office {
		return errNotCentre
	}
	return err
}

// workingCentre returns the provincial centre, or "" unless it is open and its node has a portal.
func workingCentre(t state.Reader, today directory.Date) (directory.OfficeCode, error) {
	annexes, err := state.Annexes(t)
	if err != nil {
		return "", err
	}

	terms := struct{ Bridge directory.OfficeCode }{directory.DefaultCentre}
	if a, ok := directory.AnnexOn(annexes, directory.NationalAnnex, today); ok {
		terms.Bridge = ""
		json.Unmarshal(a.Body, &terms) // one that cannot be read names no centre
	}

	n, _, err := state.NodeOf(t, terms.Bridge)
	if err != nil || n.Portal == "" || n.Revoked != 0 {
		return "", err
	}
	office, _, err := state.OfficeOf(t, terms.Bridge)
	if err != nil || !office.Valid.Contains(today) {
		return "", err
	}
	return terms.Bridge, nil
}
