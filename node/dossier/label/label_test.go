package label

import (
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/deadline"
	"motcua/replication"
)

// TestEveryStateHasWords holds that each status of a dossier says what it means and what to do.
func TestEveryStateHasWords(t *testing.T) {
	all := []dossier.Status{
		dossier.StatusSubmitted, dossier.StatusProcessing, dossier.StatusAccepted, dossier.StatusWaiting,
		dossier.StatusDecided,
		dossier.StatusDone, dossier.StatusReturned, dossier.StatusRefused, dossier.StatusRequested, dossier.StatusReported,
		dossier.StatusSupplement, dossier.StatusResubmitted, dossier.StatusStopped,
	}
	for _, l := range i18n.Langs() {
		for _, s := range append(all, "from_the_future") {
			w := State(l, s)
			for _, words := range []string{w.Label, w.Means, w.Do} {
				if words == "" || strings.Contains(words, "⟦") {
					t.Errorf("%s %s: %q", l, s, words)
				}
			}
			if (w.Label == l.T("state.unknown")) != (s == "from_the_future") {
				t.Errorf("%s %s has the words of an unknown state, or the other way round", l, s)
			}
		}
		for e := range action.All() {
			if a := Act(l, e.Kind); a == l.T("act.unknown") || strings.Contains(a, "⟦") {
				t.Errorf("%s: event kind %d has no words", l, e.Kind)
			}
		}
	}
}

// TestNobodyReadsACode holds that every role a look or an act can have, and every refusal of a parcel, is worded, one
// of a newer version too.
func TestNobodyReadsACode(t *testing.T) {
	roles := []directory.Role{
		directory.DeskOfficer, directory.Specialist, directory.Signatory, directory.Admin, dossier.SystemRole,
		directory.Role(directory.Citizen), directory.Role(directory.Business), directory.Role(directory.Staff),
		"applicant", "from_the_future",
	}
	refusals := []replication.Refusal{
		replication.BadSignature, replication.UnknownSender, replication.RevokedSender, replication.NotForMe,
		replication.Unreadable,
		replication.Unwelcome, "from_the_future",
	}
	for _, l := range i18n.Langs() {
		for _, r := range roles {
			if s := l.Role(r); s == string(r) || s == "" || strings.Contains(s, "⟦") ||
				(s == l.T("role.other")) != (r == "from_the_future") {
				t.Errorf("%s: role %q reads %q", l, r, s)
			}
		}
		for _, r := range refusals {
			if s := l.Refusal(string(r)); s == string(r) || strings.Contains(s, "⟦") ||
				(s == l.T("parcel.refused.other")) != (r == "from_the_future") {
				t.Errorf("%s: refusal %q reads %q", l, r, s)
			}
		}
	}
	if i18n.VI.Role("citizen") != "Người nộp hồ sơ" || i18n.VI.Role("") != "" {
		t.Errorf("an applicant is %q, no role %q", i18n.VI.Role("citizen"), i18n.VI.Role(""))
	}
}

// TestTheDayOfReceiptCountsWithinADay: only limits of days begin with the next.
func TestTheDayOfReceiptCountsWithinADay(t *testing.T) {
	for limit, counts := range map[directory.Limit]bool{
		{Unit: directory.WorkingDay}: true, {Amount: 4, Unit: directory.WorkingHour}: true,
		{Amount: 1, Unit: directory.WorkingDay}: false, {Amount: 30, Unit: directory.Day}: false,
	} {
		if lines := strings.Join(Explain(i18n.VI, deadline.Explanation{Limit: limit}), "\n"); strings.Contains(lines,
			"không tính ngày tiếp nhận") == counts {
			t.Errorf("%+v: %s", limit, lines)
		}
	}
}

// TestExplainNamesEverything: whatever moved a due date is said.
func TestExplainNamesEverything(t *testing.T) {
	at := time.Date(2026, 11, 23, 17, 30, 0, 0, directory.Zone)
	lines := strings.Join(Explain(i18n.VI, deadline.Explanation{
		Received: at, Start: at.Add(14 * time.Hour), Due: at.Add(96 * time.Hour),
		Limit:    directory.Limit{Amount: 2, Unit: directory.WorkingDay},
		Weekends: 2, Holidays: []directory.DayOff{{Date: "2026-11-24", Name: directory.Text{VI: "Ngày Văn hóa Việt Nam"}}},
		Swapped: []directory.Date{"2026-08-22"}, NextDay: true, Moved: true, Provisional: []int{2027},
	}), "\n")
	for _, want := range []string{"23/11/2026 17:30", "24/11/2026 07:30", "2 ngày làm việc", "2 ngày cuối tuần",
		"Ngày Văn hóa", "22/08/2026", "15:00", "chuyển sang", "2027", "27/11/2026"} {
		if !strings.Contains(lines, want) {
			t.Errorf("the explanation does not say %q:\n%s", want, lines)
		}
	}
}
