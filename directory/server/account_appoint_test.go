package server_test

import (
	"bytes"
	"net/http"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/command"
	"motcua/directory/server"
)

// appointing is an office with an admin, a signatory and a clerk.
type appointing struct {
	*node
	t                  *testing.T
	admin, head, clerk client.By
}

func newAppointing(t *testing.T) appointing {
	w, n, _ := twoOffices(t)
	w.staff("admin", grantOf(commune, directory.Admin))
	w.staff("head", grantOf(commune, directory.Signatory))
	time.Sleep(time.Second) // until every server knows
	return appointing{n, t, n.by("admin", goodSum), n.by("head", goodSum), n.by("officer", goodSum)}
}

func (o appointing) try(by client.By, act directory.Act, whom client.By) error {
	step := &command.Appoint{ID: whom.Account, Act: act, Grant: grantOf(commune, directory.Signatory), Reason: "12/QĐ"}
	_, err := o.Change(o.as(by), by, step)
	return err
}

func (o appointing) does(by client.By, act directory.Act, whom client.By) {
	o.t.Helper()
	if err := o.try(by, act, whom); err != nil {
		o.t.Fatalf("%s: %v", act, err)
	}
}

func (o appointing) clerkSigns(want bool) {
	o.t.Helper()
	a := fine[directory.Account](o.t)(o.signIn("officer", goodSum))
	if got := a.HasOwn(commune, directory.Signatory, directory.DateOf(time.Now())); got != want {
		o.t.Errorf("the clerk signs: %t, want %t", got, want)
	}
}

// adminResetsHead has the admin issue a code, which is then used.
func (o appointing) adminResetsHead() {
	o.t.Helper()
	time.Sleep(2 * time.Second)
	code := directory.OneTimeCode([10]byte{1})
	until := time.Now().Add(time.Hour).Unix()
	fine[[]directory.Account](o.t)(o.IssueReset(o.as(o.admin), o.admin, o.head.Account, "", code, until))
	o.headUses(code)
}

func (o appointing) headUses(code string) {
	o.t.Helper()
	fine[directory.Account](o.t)(o.Reset(o.t.Context(), "head", client.Device{}, code, o.head.Verifier))
}

func TestTwoPeopleAppointASignatory(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newAppointing(t)
		denied(t, "without a proposal", directory.Conflict, o.try(o.head, directory.ActGranted, o.clerk))
		denied(t, "the admin for himself", directory.Denied, o.try(o.admin, command.ActProposed, o.admin))
		denied(t, "proposed by no admin", directory.Denied, o.try(o.head, command.ActProposed, o.clerk))

		for _, by := range []client.By{o.head, o.admin} {
			o.does(o.admin, command.ActProposed, o.clerk)
			o.does(by, command.ActDeclined, o.clerk)
			denied(t, "after it was declined", directory.Conflict, o.try(o.head, directory.ActGranted, o.clerk))
		}

		o.does(o.admin, command.ActProposed, o.clerk)
		denied(t, "confirmed by its author", directory.Denied, o.try(o.admin, directory.ActGranted, o.clerk))
		denied(t, "confirmed by the candidate", directory.Denied, o.try(o.clerk, directory.ActGranted, o.clerk))
		o.clerkSigns(false)

		o.w.staff("both", grantOf(commune, directory.Admin), grantOf(commune, directory.Signatory))
		time.Sleep(time.Second)
		waiting := fine[[]command.Appointment](t)(o.Appointments(t.Context()))
		if got := waiting[0].Confirmers; !slices.Equal(got, []directory.AccountID{o.head.Account}) {
			t.Errorf("confirmers = %v, want the head alone", got)
		}

		o.does(o.head, directory.ActGranted, o.clerk)
		o.clerkSigns(true)
		history := fine[[]directory.Change](t)(o.History(o.as(o.clerk), o.clerk))
		if history[0].By.Account != o.head.Account || history[1].By.Account != o.admin.Account {
			t.Errorf("the history does not name both: %+v", history)
		}

		denied(t, "ended by no admin", directory.Denied, o.try(o.clerk, directory.ActUngranted, o.head))
		o.does(o.admin, directory.ActUngranted, o.clerk)
		o.clerkSigns(false)

		o.does(o.admin, directory.ActUngranted, o.head)
		denied(t, "with nobody to confirm", directory.NotFound, o.try(o.admin, command.ActProposed, o.clerk))
	})
}

func TestAnAppointmentIsOfTheProposedGrantAlone(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newAppointing(t)
		propose := func(g directory.Grant) error {
			step := &command.Appoint{ID: o.clerk.Account, Act: command.ActProposed, Grant: g, Reason: "12/QĐ"}
			_, err := o.Change(o.as(o.admin), o.admin, step)
			return err
		}
		denied(t, "an admin", directory.Denied, propose(grantOf(commune, directory.Admin)))
		denied(t, "at another office", directory.Denied, propose(grantOf(other, directory.Signatory)))

		limited := grantOf(commune, directory.Signatory)
		limited.Valid.To = "2030-01-01"
		if err := propose(limited); err != nil {
			t.Fatal(err)
		}
		denied(t, "more than was proposed", directory.Conflict, o.try(o.head, directory.ActGranted, o.clerk))
	})
}

func TestAnAdminCannotAppointAlone(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newAppointing(t)
		changed := fine[[]directory.Account](t)

		made := client.By{Account: "made", Verifier: verifierOf(goodSum)}
		changed(o.AddColleague(o.as(o.admin), o.admin, directory.Account{
			ID: made.Account, Login: "made", Kind: directory.Staff, Name: "Hoa", Verifier: made.Verifier,
			Grants: []directory.Grant{grantOf(commune, directory.Specialist)},
		}))
		changed(o.ChangePassword(o.as(made), made, made.Verifier))
		o.does(o.admin, command.ActProposed, made)
		o.does(o.head, directory.ActGranted, made)

		o.does(o.admin, command.ActProposed, o.clerk)
		denied(t, "by an account that he made", directory.Denied, o.try(made, directory.ActGranted, o.clerk))

		o.adminResetsHead()
		changed(o.ChangePassword(o.as(o.head), o.head, o.head.Verifier))
		denied(t, "by an account that he reset", directory.Denied, o.try(o.head, directory.ActGranted, o.clerk))

		factor := directory.Factor{ID: "f", Kind: directory.TOTP, Label: "phone", Secret: bytes.Repeat([]byte{7}, 20)}
		changed(o.AddFactor(o.as(o.head), o.head, factor, nil))
		o.adminResetsHead()
		denied(t, "with a factor that he added", directory.Denied, o.try(o.head, directory.ActGranted, o.clerk))

		// Province IT gives the account back. From then on, the factor guards it.
		request := server.ResetRequest{Who: "head", Hours: 1}
		o.headUses(must[server.ResetAnswer](o.w, "dir-1", http.MethodPost, "/account/reset", request).Code)
		o.adminResetsHead()
		o.does(o.head, directory.ActGranted, o.clerk)
	})
}
