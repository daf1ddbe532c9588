//go:build e2e && linux

package main

import "testing"

func TestTheMainJobOnAPlainPilot(t *testing.T) {
	t.Parallel()
	playMainJob(t, func(p *plainPilot, who person) user { return p.atDevice(who, touchScreen) })
}

// playMainJob takes a dossier from a phone through two offices to its return.
// A woman applies to her ward for the allowance for a war martyr's worship, and a department decides.
func playMainJob(t *testing.T, atPhone func(*plainPilot, person) user) {
	p := startPilot(t, nhaTrang, homeAffairs)
	p.firstAdmin(nhaTrang).readsWhatIsLeftToDo()

	clerk := p.officer(person{name: "Đỗ Thị Thu", login: "thu", office: nhaTrang, roles: "desk"})
	specialist := p.officer(person{name: "Ngô Văn Nam", login: "nam", office: nhaTrang, roles: "specialist"})
	appraiser := p.officer(person{name: "Vũ Anh Khoa", login: "khoa", office: homeAffairs, roles: "specialist"})
	director := p.officer(person{name: "Phạm Minh", login: "minh", office: homeAffairs, roles: "signatory"})
	chairman := p.officer(person{name: "Bùi Văn Tín", login: "tin", office: nhaTrang, roles: "signatory"})
	applicant := atPhone(p, person{
		name: "Lê Thị Hường", login: "huong", office: nhaTrang, identity: "056185000123", phone: "0905111222",
	})
	const martyr = "Lê Văn Thành"
	d := &pilotDossier{applicant: applicant.who, title: "Trợ cấp thờ cúng liệt sĩ", about: martyr, concerns: martyr}

	// At home.
	applicant.registers()
	applicant.searches("tho cung liet si")
	applicant.opensAndGoesBack("Hỗ trợ đi thăm mộ liệt sĩ")
	applicant.beginsDraft(d, "phường Nha Trang")
	applicant.answersAboutTheMartyr(d)
	applicant.photographs(d, "Văn bản ủy quyền")
	applicant.submits(d)

	// At the ward.
	clerk.accepts(d)
	clerk.printsSlip(d)
	applicant.follows(d, "Đang giải quyết, hẹn trả "+d.due, "Đã tiếp nhận", clerk.who.name)
	specialist.finishesStep(d)
	specialist.forwards(d, "Sở Nội vụ")
	applicant.follows(d, "Đang giải quyết, hẹn trả "+d.due, "Sở Nội vụ")

	// At the department.
	appraiser.receives(d)
	appraiser.proposesTheAllowance(d)
	director.approvesWithoutToken(d)
	director.signsByHand(d)

	// At the ward again.
	applicant.follows(d, grantedSays, "Kết quả đang chuyển đến nơi trả")
	clerk.confirmsArrival(d)
	applicant.follows(d, grantedSays, "Đã có kết quả", "Phê duyệt", director.who.name, "khi xuất trình căn cước")
	clerk.handsOver(d)
	clerk.verifiesAccount(applicant.who, chairman)
	applicant.follows(d, grantedSays, "Đã trả kết quả", "Tải về")
	applicant.readsResult(d, "1.400.000 đồng", director.who.name)
	applicant.findsInAccessLog(d, clerk, specialist, appraiser, director)

	p.recordsAgree(nhaTrang, homeAffairs)
}

// grantedSays is the headline of a grant.
const grantedSays = "Đã được chấp thuận"

// A pilotDossier is what people know of one dossier. Later steps check what earlier ones were told.
type pilotDossier struct {
	applicant person
	title     string // of its procedure
	about     string // the person whom its form names
	concerns  string // whom lists name, if not the applicant

	photo      string // the name of the file
	submission string // its code until it is accepted
	code       string
	due        string // the day, as pages write it
	number     string // of the decision
}
