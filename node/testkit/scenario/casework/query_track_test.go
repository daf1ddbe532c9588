package casework_test

import (
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/store/peer"
	"motcua/node/testkit/officetest"
	"motcua/replication"
)

// TestGuessingElsewhere: an office's node that uses up its tries of a code locks out itself alone.
func TestGuessingElsewhere(t *testing.T) {
	p := officetest.NewProvince(t)
	_, code, _, _ := p.UnderWay()
	ask := func(from directory.OfficeCode, digits string) directory.Code {
		a, _ := p.Offices[xa].Answers.Serve(t.Context(), replication.Name(from), peer.Question{
			Version: 1, Kind: peer.AskTrack, Code: code, LastFour: digits,
		})
		if a.Error == nil {
			return ""
		}
		return a.Error.Code
	}
	for range query.Guessing.Most {
		ask(huyen, "0000")
	}
	if got := ask(huyen, "4567"); got != directory.Exhausted {
		t.Errorf("it goes on guessing: %q", got)
	}
	if got := ask(bien, "4567"); got != "" {
		t.Errorf("another office: %q", got)
	}
	if _, err := p.Offices[xa].Portal.Track(t.Context(), code, "4567"); err != nil {
		t.Errorf("at the office itself: %v", err)
	}
}

// TestTrackAsksTheOfficeInTheCode: with the directory out of reach, the office that a dossier code names still
// answers.
func TestTrackAsksTheOfficeInTheCode(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, n := t.Context(), p.Offices[huyen]
	code := p.Accepted(p.Submit(xa, p.Citizen("anh")))
	n.Portal.Tracks = p.Calls("cut")
	p.Cut["cut"] = true
	if v, err := n.Portal.Track(ctx, code, "4567"); err != nil || !v.Fresh || v.Status != dossier.StatusAccepted ||
		v.Code != code {
		t.Errorf("%+v %v", v, err)
	}
	if _, err := n.Portal.Track(ctx, code, "0000"); directory.CodeOf(err) != directory.Denied {
		t.Errorf("wrong digits: %v", err)
	}
	p.Cut[huyen] = true
	if _, err := n.Portal.Track(ctx, code, "4567"); directory.CodeOf(err) != directory.NoLeader {
		t.Errorf("with the line cut: %v", err)
	}
}

// TestNobodyCanTell: a dossier that this node does not hold is not said to be none while the directory is out of
// reach.
func TestNobodyCanTell(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, n := t.Context(), p.Offices[huyen]
	c := p.Citizen("anh")
	alias := p.Submit(xa, c)
	p.Cut[huyen] = true
	if _, err := n.Portal.MyDossier(ctx, c, alias); directory.CodeOf(err) != directory.NoLeader {
		t.Errorf("dossier: %v", err)
	}
	if _, _, err := n.Portal.File(ctx, c, alias, digest.Digest{}); directory.CodeOf(err) != directory.NoLeader {
		t.Errorf("file: %v", err)
	}
	p.Cut[huyen] = false
	if _, err := n.Portal.MyDossier(ctx, c, "SFA4-MWXC-KR9M"); directory.CodeOf(err) != directory.NotFound {
		t.Errorf("no dossier of theirs: %v", err)
	}
}
