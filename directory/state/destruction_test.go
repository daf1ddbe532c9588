package state_test

import (
	"fmt"
	"strings"
	"testing"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/state"
)

func destruction(from directory.OfficeCode, number string, tracks ...directory.Track) *command.FileDestruction {
	d := directory.Destruction{Office: from, At: 1, Number: number}
	for _, t := range tracks {
		d.Items = append(d.Items, directory.Destroyed{Chain: digest.Of([]byte(t.Code)), Code: t.Code, Alias: t.Alias})
	}
	body, _ := cbor.Marshal(d)
	return &command.FileDestruction{From: from, Certificate: signed.Record{Body: body}}
}

func TestADestructionRemovesItsOfficesTracksForGood(t *testing.T) {
	s := enrolled(t)
	track := func(n int, applicant directory.AccountID) directory.Track {
		return directory.Track{
			Code: fmt.Sprintf("%s-261124-%04d", commune, n), Alias: fmt.Sprintf("AAAA-%04d", n), Root: commune,
			Holder: commune, State: "returned", AsOf: 1, Applicant: applicant,
		}
	}
	gone, kept, twin := track(1, "marked"), track(2, "b"), track(3, "c")
	submitted := directory.Track{
		Code: gone.Alias, Holder: commune, State: directory.StateSubmitted, AsOf: 1, Applicant: "marked",
	}
	report := func() {
		s.fine(&command.Report{From: other, Tracks: []directory.Track{submitted}})
		s.fine(&command.Report{From: commune, Tracks: []directory.Track{gone, kept, twin}})
	}
	report()
	s.fine(destruction(other, "1", kept))
	twin.Alias = "BBBB-0003" // the code was given twice, and this is the other dossier
	s.fine(destruction(commune, "1", gone, twin))
	s.fine(destruction(commune, "1", gone, twin))
	twin.Alias = "AAAA-0003"
	report() // by an old disk
	for code, want := range map[string]bool{gone.Code: false, gone.Alias: false, kept.Code: true, twin.Code: true} {
		if _, found, err := state.TrackOf(s.memory, code); err != nil || found != want {
			t.Errorf("%s: found is not %v: %v", code, want, err)
		}
	}
	for key, value := range s.memory {
		if row := key + string(value); strings.Contains(row, "marked") && strings.Contains(row, "-0001") {
			t.Errorf("%s still ties the applicant to the dossier", key)
		}
	}
	if page, err := state.Destructions(s.memory, 1); err != nil || page.Filed != 2 || len(page.Certificates) != 1 {
		t.Errorf("%d filed, %d behind the first: %v", page.Filed, len(page.Certificates), err)
	}
	forged := destruction(commune, "2", kept)
	if forged.From = other; forged.Validate() == nil {
		t.Error("an office files another's certificate")
	}
}
