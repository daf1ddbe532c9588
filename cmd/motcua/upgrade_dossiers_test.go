//go:build e2e && long

package main

import (
	"fmt"
	"path"
	"regexp"
	"strings"
	"time"

	"motcua/cmd/internal/demo/invariants"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier/action"
)

// A crossing is a dossier that is filed at one office's portal for another.
type crossing struct {
	portal, office *upgradeOffice
	alias, code    string
	pages          map[*upgradeOffice]string // at each desk
	left           []deskStep                // of its route
}

type deskStep struct {
	at     *upgradeOffice
	action action.Kind
}

// crossDossiers ends the dossiers that are under way, and files three for each commune.
func (u *upgrade) crossDossiers() {
	u.acceptWaiting()
	u.returnAll()
	u.fileThree(u.centre, u.late)
	u.fileThree(u.late, u.early)
}

func (u *upgrade) fileThree(portal, o *upgradeOffice) {
	const birth, funeralGrant, landCertificate = "1.001193", "1.001731", "1.012783"
	local := []deskStep{{o, action.StepDone}, {o, action.Decided}, {o, action.Returned}}
	d := u.department
	interlinked := []deskStep{
		{o, action.StepDone}, {o, action.Requested},
		{d, action.Received}, {d, action.StepDone}, {d, action.Decided}, {d, action.Reported},
		{o, action.Returned},
	}
	if portal.upgraded && !o.upgraded { // that filing waits, and the office goes on with those of its own portal
		u.waiting = append(u.waiting, u.handIn(portal, o, birth, local))
		portal = o
	}

	u.work(u.file(portal, o, birth, local), 1)
	u.work(u.file(portal, o, funeralGrant, local), len(local)) // the catalogue's update changes its form
	land := u.file(portal, o, landCertificate, interlinked)
	land.payByBank(directory.DateOf(time.Now()))
	u.work(land, 3)
}

const feeAccount = "0011002200"

// payByBank has the office book a transfer with the reference that the portal shows.
func (d *crossing) payByBank(on directory.Date) {
	staff, citizen := d.office.staff, d.portal.citizen
	staff.get(d.pages[d.office]+"/charge").fill("/charge", "fee-0", "8000")
	reference := regexp.MustCompile(`HS\d\w+`).FindString(citizen.awaitWords("/dossiers/"+d.code, feeAccount).page.Text())
	const layout = "Số tài khoản: %s\nNgày giao dịch;Số tham chiếu;Ghi nợ;Ghi có;Nội dung\n%s;%s;;8000;%s\n"
	statement := fmt.Sprintf(layout, feeAccount, on, d.alias, reference)
	staff.send(staff.get("/desk/statement").form("/statement"), "sao-ke.csv", statement)
	staff.fill("/statement/", "checked", "true")
	citizen.awaitWords("/dossiers/"+d.code, "chuyển khoản, biên lai")
}

// file has the citizen file a dossier, and the office accept it.
func (u *upgrade) file(portal, o *upgradeOffice, procedure string, route []deskStep) *crossing {
	return u.accept(u.handIn(portal, o, procedure, route))
}

// acceptWaiting wants every filing that has waited for its office's upgrade to arrive after it.
func (u *upgrade) acceptWaiting() {
	var still []*crossing
	for _, d := range u.waiting {
		if d.office.upgraded {
			u.accept(d)
		} else {
			still = append(still, d)
		}
	}
	u.waiting = still
}

func (u *upgrade) handIn(portal, o *upgradeOffice, procedure string, route []deskStep) *crossing {
	b := portal.citizen
	b.get("/procedures/"+procedure+"/start").fill("/start", "office", o.Name)
	draft := regexp.MustCompile(`/drafts/\w+`).FindString(b.path)
	b.get(draft + "/form").fill("/form")
	var chosenCase []string
	for control, options := range b.get(draft + "/papers").form("/papers").Choices {
		if strings.HasPrefix(control, "a-") {
			chosenCase = append(chosenCase, control, options[0])
		}
	}
	b.fill("/papers", chosenCase...).get(draft + "/check").fill("/submit")
	return &crossing{portal: portal, office: o, alias: path.Base(b.path), left: route}
}

func (u *upgrade) accept(d *crossing) *crossing {
	portal, o := d.portal, d.office
	o.staff.awaitWords("/desk/submissions/"+d.alias, d.alias).fill("/accept")
	d.pages = map[*upgradeOffice]string{o: strings.TrimSuffix(o.staff.path, "/charge")}
	d.code = regexp.MustCompile(o.Name + `-\d{6}-\d+`).FindString(o.staff.page.Text())
	u.open = append(u.open, d)
	u.said.Handed = append(u.said.Handed, invariants.Handed{Alias: d.alias, Portal: portal.code(), Office: o.code()})
	u.said.Accepted[d.alias] = d.code
	return d
}

// work takes a dossier some steps along its route. Each waits until the desk offers it.
func (u *upgrade) work(d *crossing, steps int) {
	for _, s := range d.left[:steps] {
		b := s.at.staff
		if s.action == action.Received {
			d.pages[s.at] = b.awaitWords("/desk/list?view=requests", d.code).linkBeside(d.code)
		}
		page := d.pages[s.at]
		action := "/" + action.Of(s.action).Name
		b.awaitWords(page+action, d.code).fill(action, "outcome", "approved", "method", "desk", "collector", d.portal.card)
		chain, err := digest.Parse(path.Base(page))
		noError(u.t, err)
		u.said.Acts = append(u.said.Acts, invariants.Act{Office: s.at.code(), Chain: chain, Kind: s.action})
	}
	d.left = d.left[steps:]
}

// returnAll ends every dossier, and wants its applicant to see that at the portal where she filed it.
func (u *upgrade) returnAll() {
	for _, d := range u.open {
		u.work(d, len(d.left))
		d.portal.citizen.awaitWords("/dossiers/"+d.code, "Đã trả kết quả")
		if d.office.staff.finds(d.pages[d.office] + "/return") {
			u.t.Errorf("%s can be returned a second time", d.code)
		}
	}
	u.open = nil
}
