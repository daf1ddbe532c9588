//go:build e2e && long && linux

package main

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// The first upgrade fails at the last office, after the directory and the other offices have migrated. The second
// succeeds, and is taken back although people have worked. The on-site ward keeps the release before throughout.
func TestAPilotWhoseUpgradeHasFailedGoesBackWhole(t *testing.T) {
	u := setUpEarlierPilot(t)
	u.crossDossiers()
	before := u.records()

	u.failUpgrade()
	u.pilot.output(u.goingBack()...)
	u.startReleaseBefore()
	u.wantRecords(before)
	u.crossDossiers()

	before = u.records()
	u.upgradePilot()
	lost := u.acceptOneMore()
	u.pilot.stop(os.Interrupt)

	code, said := ran(t, u.goingBack()...)
	if code != 1 || !strings.Contains(said, lost) || !strings.Contains(said, "--set-aside") {
		t.Fatalf("exit = %d, want a refusal that names %s:\n%s", code, lost, said)
	}
	firstMatch(t, "The later data are in", u.pilot.output(u.goingBack("--set-aside")...))
	u.startReleaseBefore()
	u.wantRecords(before)
	if next := u.acceptOneMore(); next <= lost {
		t.Errorf("the code %s follows %s, which is on somebody's slip", next, lost)
	}
	u.returnAll()
	u.auditWhenSent(u.offices())
}

func (u *pilotUpgrade) goingBack(flags ...string) []string {
	return append([]string{"setup", "back", u.pilot.kit, "--lang", "en", "--data", u.pilot.root}, flags...)
}

// failUpgrade starts this release where one office has no place for its snapshot.
func (u *pilotUpgrade) failUpgrade() {
	p := u.pilot
	p.stop(os.Interrupt)
	obstacle := filepath.Join(u.early.Dir, "update")
	noError(u.t, os.RemoveAll(obstacle))
	noError(u.t, os.WriteFile(obstacle, nil, 0o600))

	p.release = ""
	_, stop := p.launch(pilotServes, p.restarting()...)
	awaitWords(u.t, "connection", "node", "status", "--data", u.department.Dir)
	awaitWords(u.t, "connection", "node", "status", "--data", u.centre.Dir)
	stop(os.Kill)
	noError(u.t, os.Remove(obstacle))
}

func (u *pilotUpgrade) startReleaseBefore() {
	u.pilot.release = u.old
	u.pilot.servePatiently(u.pilot.restarting()...)
	u.awaitPortals()
	u.signAllInAgain()
}

// acceptOneMore returns the code of a dossier that stays within the hosted ward.
func (u *pilotUpgrade) acceptOneMore() string {
	open := u.open
	defer func() { u.open = open }()
	return u.file(u.early, u.early, "1.001193", nil).code
}

// records reads each office's dossiers and books through the API, once all is delivered. The keys are an office, a
// path and a place in the answer.
func (u *pilotUpgrade) records() map[string]any {
	u.auditWhenSent(u.offices())

	all := map[string]any{}
	for _, o := range u.offices() {
		api := newAPIReader(u.t, o.Dir, u.pilot.httpClient(), o.staff.portal)
		read := func(path string) {
			var answer any
			noError(u.t, json.Unmarshal(api.get(path), &answer))
			flatten(all, o.Name+" "+path, answer)
		}

		for _, code := range regexp.MustCompile(`"code": ?"(H32[\d.]+-[\d-]+)"`).FindAllSubmatch(api.get("/dossiers"), -1) {
			read("/dossiers/" + string(code[1]))
		}
		read("/outgoing")
		read("/procedures/1.001193")
	}
	return all
}

func flatten(into map[string]any, place string, value any) {
	switch v := value.(type) {
	case map[string]any:
		for name, member := range v {
			flatten(into, place+"."+name, member)
		}
	case []any:
		into[place+" length"] = len(v)
		for i, item := range v {
			flatten(into, fmt.Sprintf("%s[%d]", place, i), item)
		}
	default:
		into[place] = v
	}
}

func (u *pilotUpgrade) wantRecords(want map[string]any) {
	// The time of the answer, and the numbers that every restore skips.
	differs := regexp.MustCompile(`\.as_of$|/outgoing\.missing`)

	got := u.records()
	for place, value := range want {
		shown, ok := got[place]
		toldSince := value == "sent" && shown == "current" // the department tells its step some minutes late
		if shown != value && !toldSince && !differs.MatchString(place) {
			u.t.Errorf("%s = %v (%t), want %v", place, shown, ok, value)
		}
	}
	u.t.Logf("%d values compared", len(want))
}
