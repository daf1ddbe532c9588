package simulator_test

import (
	"crypto/rand"
	"fmt"
	"slices"
	"strings"

	"motcua/directory"
)

// rightsTheme has the wrong people open pages and send forms. Each must be refused for that reason.
func rightsTheme() theme {
	return theme{actions: []move{
		{name: "wrong-officer", weight: 2, do: (*turn).tryOthersActions},
		{name: "wrong-cashier", weight: 1, do: (*turn).tryOthersMoney},
		{name: "wrong-reader", weight: 1, do: (*turn).tryOthersPages},
		{name: "wrong-citizen", weight: 1, do: (*turn).tryOthersDossier},
		{name: "wrong-key", weight: 1, do: (*turn).tryNarrowKey},
		{name: "wrong-second", weight: 1, do: (*turn).tryToSecond},
	}}
}

type rightsRecord struct {
	hired []directory.AccountID
}

// A job is what one member of staff is given. Unlike a [post], it is narrow.
type job string

const (
	deskJob       job = "desk" // with the steps accept and return, as an admin gives it
	specialistJob job = "specialist"
	signatoryJob  job = "signatory"
	adminJob      job = "admin"
	registrarJob  job = "registrar" // the first three roles, in civil status alone
	strangerJob   job = "stranger"  // the head of another office
)

var jobs = []job{deskJob, specialistJob, signatoryJob, adminJob, registrarJob, strangerJob}

const civilStatus = "civil_status"

// whoMayDo is from the manual: office/dossiers.md and province/accounts.md. See also [turn.jobsFor].
var whoMayDo = map[string][]job{
	"accept":        {deskJob},
	"refuse":        {deskJob},
	"serve":         {deskJob},
	"return":        {deskJob},
	"pay":           {deskJob},
	"refund":        {deskJob},
	"stop":          {deskJob, signatoryJob},
	"ask":           {deskJob, specialistJob, signatoryJob},
	"forward":       {deskJob, specialistJob, signatoryJob},
	"step":          {specialistJob, signatoryJob},
	"review":        {signatoryJob},
	"decide":        {signatoryJob},
	"undo_decision": {signatoryJob},
	"recall":        {signatoryJob},
	"extend":        {signatoryJob},
	"discontinue":   {signatoryJob},
	"reopen":        {signatoryJob},
}

// whoMayOpen has the pages that belong to no dossier.
var whoMayOpen = map[string][]job{
	"/desk/staff":          {adminJob},
	"/desk/keys/make":      {adminJob},
	"/desk/fee-account":    {adminJob},
	"/desk/receipts/setup": {adminJob},
	"/desk/complaints":     {signatoryJob, registrarJob, adminJob},
	"/desk/audit":          {signatoryJob, registrarJob, adminJob},
	"/desk/heads":          {signatoryJob, registrarJob, adminJob},
	"/desk/statement":      {deskJob, signatoryJob, registrarJob},
	"/desk/counter":        {deskJob, registrarJob},
}

func (t *turn) isCivilStatus(d *toldDossier) bool {
	return t.termsOf(d).Field == civilStatus
}

func (t *turn) maySee(j job, d *toldDossier) bool {
	if j == registrarJob {
		return t.isCivilStatus(d)
	}
	return j != adminJob && j != strangerJob
}

func (j job) grantsAt(code directory.OfficeCode) (grants []directory.Grant) {
	switch j {
	case deskJob:
		return []directory.Grant{{Office: code, Role: directory.DeskOfficer, Steps: []string{"accept", "return"}}}
	case registrarJob:
		for _, role := range deputy.roles() {
			grants = append(grants, directory.Grant{Office: code, Role: role, Fields: []string{civilStatus}})
		}
		return grants
	}
	return []directory.Grant{{Office: code, Role: directory.Role(j)}}
}

// deskAs is somebody with a job who has just signed in. The account is registered when it is first needed.
func (t *turn) deskAs(code directory.OfficeCode, j job) *browser {
	if j == strangerJob {
		return t.strangerAt(code)
	}

	id := directory.AccountID(fmt.Sprintf("%s-%s", code, j))
	if !slices.Contains(t.rights.hired, id) {
		t.hireFor(code, j, id)
	}
	return t.guest(code).signIn("motcua-desk-"+string(code), id)
}

// strangerAt is a head who brings the session of her own office to another. No merger gives her a role there.
func (t *turn) strangerAt(code directory.OfficeCode) *browser {
	own := landDepartment
	if code == own {
		own = t.someCommune()
	}

	home, b := t.desk(own, head), t.guest(code)
	cookies := home.client.Jar.Cookies(home.url)
	for _, c := range cookies {
		c.Name = strings.Replace(c.Name, string(own), string(code), 1)
	}
	b.client.Jar.SetCookies(b.url, cookies)
	return b
}

func (t *turn) hireFor(code directory.OfficeCode, j job, id directory.AccountID) {
	if !t.isOnline(code) {
		t.pass("%s would not hear of an account", code)
	}
	t.register(directory.Account{
		ID: id, Login: directory.NormalLogin(fmt.Sprintf("%s.%s", j, code)), Kind: directory.Staff,
		Name: "Cán bộ " + string(j), Grants: j.grantsAt(code),
	})
	t.rights.hired = append(t.rights.hired, id)

	ctx, accounts := t.t.Context(), &t.node(code).Accounts
	t.awaitMachines("the account can be used", func() error {
		a, err := accounts.Account(ctx, id)
		if err != nil || accounts.NeedsFactor(a) == "" {
			return err
		}
		factor := directory.Factor{Kind: directory.TOTP, Label: "Điện thoại", Secret: []byte(rand.Text())}
		_, err = accounts.AddFactor(accounts.WithPassword(ctx, id, password), a, factor, 0)
		return err
	})
}

// staffWithJobs signs in one of each job.
func (t *turn) staffWithJobs(code directory.OfficeCode) map[job]*browser {
	if !t.isOn(code) || !t.hasTime(code) {
		t.pass("%s refuses everybody", code)
	}

	staff := map[job]*browser{}
	for _, j := range jobs {
		staff[j] = t.deskAs(code, j)
	}
	return staff
}
