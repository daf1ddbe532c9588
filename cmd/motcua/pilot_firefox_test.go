//go:build e2e && long && linux

package main

import "testing"

// TestTheMainJobInFirefox gives the applicant a Firefox. The officers keep their Chromium.
func TestTheMainJobInFirefox(t *testing.T) {
	t.Parallel()
	playMainJob(t, (*plainPilot).atFirefox)
}

func TestTheFirstScreenSaysWhatHappenedInFirefox(t *testing.T) {
	t.Parallel()
	playFourApplicants(t, (*plainPilot).atFirefox)
}

// atFirefox gives a person a Firefox with the width of a small phone. Nobody is signed in there.
func (p *plainPilot) atFirefox(who person) user {
	p.t.Helper()
	profile := p.t.TempDir()
	p.installAuthority(profile)

	s := screen{name: "firefox", width: touchScreen.width, height: touchScreen.height}
	return p.seat(who, startFirefox(p.t, profile, s), s)
}
