package results_test

import (
	"slices"
	"testing"

	"motcua/node/dossier"
	"motcua/node/oversight/complaint"
	"motcua/node/records/selfaudit"
	"motcua/node/store"
	"motcua/replication/job"
)

func (o *auditedOffice) filesComplaint() (code string) {
	in := complaint.Filing{To: string(o.Code), Text: "Hồ sơ bị chậm",
		Kind:   complaint.Feedback,
		Sender: dossier.Applicant{Name: "Lê An", Phone: "0901234567"}}
	return of(o.Complaints.File(o.t.Context(), in, ""))
}

func (o *auditedOffice) hasWaitingComplaints(want int) {
	o.t.Helper()
	if got := len(of(o.Complaints.Waiting(o.head))); got != want {
		o.t.Errorf("waiting complaints = %d, want %d", got, want)
	}
}

func TestALateBackupHidesNoUnansweredComplaint(t *testing.T) {
	o := newOffice(t)
	code := o.filesComplaint()
	do := func(e complaint.Entry) { must(t, o.Complaints.Do(t.Context(), o.head, code, e, "")) }

	later := o.forgets(func() { do(complaint.Entry{Act: complaint.Answer, Text: "Đã sửa", Finding: complaint.Right}) })
	do(complaint.Entry{Act: complaint.AskMore, Text: "Hồ sơ nào?"})

	if conflicts := o.takes(later); len(conflicts) != 1 {
		t.Errorf("conflicts = %q, want the complaint", conflicts)
	}
	o.hasWaitingComplaints(1)
}

func TestALateBackupThatOnlyContinuesAComplaintIsNoConflict(t *testing.T) {
	o := newOffice(t)
	code := o.filesComplaint()
	do := func(e complaint.Entry) { must(t, o.Complaints.Do(t.Context(), o.head, code, e, "")) }

	backedUp := o.copyStore()
	do(complaint.Entry{Act: complaint.AskMore, Text: "Hồ sơ nào?"}) // both disks have it, and their common backup not
	later := o.forgets(func() { do(complaint.Entry{Act: complaint.Answer, Text: "Đã sửa", Finding: complaint.Right}) })
	later.Base = backedUp

	if conflicts := o.takes(later); len(conflicts) != 0 {
		t.Errorf("conflicts = %q, want none", conflicts)
	}
	o.hasWaitingComplaints(0)
}

func TestTheAuditFindsAWrongIndexAndTheNodeMakesItAgain(t *testing.T) {
	o := newOffice(t)
	o.filesComplaint()
	auditor := o.SelfAudit()
	jobs := auditor.Module().Jobs()
	repair := jobs[slices.IndexFunc(jobs, func(j job.Job) bool { return j.Name == "records/indexes" })].Do

	dropEntry := func() {
		o.update(func(tx *store.Tx) error {
			return store.BookPlace("complaint/open").Each(tx, "", func(entry store.Stored) (bool, error) {
				return true, entry.Delete()
			})
		})
		o.hasWaitingComplaints(0)
	}
	wrongIndexes := func() int {
		checks := of(auditor.Whole(t.Context())).Checks
		return checks[slices.IndexFunc(checks, func(r selfaudit.Result) bool { return r.Name == "indexes" })].Count()
	}

	dropEntry() // as an earlier release may have left it
	must(t, repair(t.Context()))
	o.hasWaitingComplaints(1)

	dropEntry()
	must(t, repair(t.Context())) // it reads no table without a reason
	if got := wrongIndexes(); got != 1 {
		t.Errorf("wrong indexes = %d, want 1", got)
	}

	must(t, repair(t.Context()))
	o.hasWaitingComplaints(1)
	if got := wrongIndexes(); got != 0 {
		t.Errorf("wrong indexes after the repair = %d, want 0", got)
	}

	dropEntry() // release 0.6 works for a while, and knows nothing of an index
	o.update(func(tx *store.Tx) error { return store.WorkCounts.Put(tx, "ZQ4T7MXK2B5NWJ3HRC6VYD7PLA", 3) })
	must(t, repair(t.Context()))
	o.hasWaitingComplaints(1)
}
