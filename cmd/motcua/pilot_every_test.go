//go:build e2e && linux

package main

import (
	"encoding/json"
	"fmt"
	"maps"
	"net"
	"net/http"
	"net/url"
	"path"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/catalogue/summary"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/testkit/formtest"
)

// everyApplicant is the woman of the sample answers.
var everyApplicant = form.Holder{Name: "Nguyễn Thị Hồng", Number: "056194000123"}

// TestEveryProcedureIsFiledOnlineOrSaysWhyNot has a guest go from each page to a submission that the centre's clerk
// can open. Only two departments have a node, and no commune. The gate takes a sample.
func TestEveryProcedureIsFiledOnlineOrSaysWhyNot(t *testing.T) {
	t.Parallel()
	p := startPilot(t, provincialCentre, agriculture, homeAffairs)
	clerk := p.officerWithoutBrowser(provincialCentre, "desk", "thu")
	guest := p.guestNumber(1)

	all := everyProcedure()
	guest.readsTheShare(p, all)

	const sampleOneIn = 40
	const perGuest = 400 // one person and one address may have only so much that waits
	outcomes, visited := map[string]int{}, 0
	for i, v := range all {
		if !testenv.Long() && (uint64(i)+testenv.Seed())%sampleOneIn != 0 {
			continue
		}
		visited++
		if visited%perGuest == 0 {
			guest = p.guestNumber(1 + visited/perGuest)
		}
		t.Run(v.Code, func(t *testing.T) {
			guest.t, clerk.t = t, t
			obstacle := guest.get("/procedures/" + v.Code).obstacle()
			outcomes[obstacle]++
			if want := v.obstacle(); obstacle != want {
				t.Fatalf("obstacle = %q, want %q", obstacle, want)
			}
			if obstacle == "" {
				submission := guest.files(v.Procedure)
				clerk.awaitWords("/desk/submissions/"+submission, everyApplicant.Name)
			}
		})
	}

	t.Logf("of %d, by obstacle (none: filed): %v", len(all), outcomes)
	if outcomes[""] == 0 {
		t.Error("no procedure was filed")
	}
}

// anyProcedure is one of the catalogue, or a listed one without a form.
type anyProcedure struct {
	directory.Procedure
	online    summary.Online
	agency    summary.Agency
	elsewhere bool
}

// obstacle is the only reason that its page may give.
func (v anyProcedure) obstacle() string {
	switch {
	case v.agency != "":
		return "agency"
	case v.elsewhere:
		return "elsewhere"
	case dossier.AtOnce(v.Procedure): // it is done while one waits, so it cannot travel on paper
		return "no_office"
	}
	return ""
}

func everyProcedure() (all []anyProcedure) {
	full, annexes, today := khanhhoa.TwoTiers.Procedures(), khanhhoa.TwoTiers.Annexes(), directory.DateOf(time.Now())
	cards := khanhhoa.Cards(annexes, today)
	national, _ := directory.AnnexOn(annexes, directory.NationalAnnex, today)
	full, listed := summary.WithoutReplaced(full, cards.Listed(full), cards.Replaced(full))
	for _, v := range full {
		elsewhere := strings.Contains(string(national.Body), `"`+v.Code+`"`)
		all = append(all, anyProcedure{Procedure: v, online: cards.Of(v).Online, elsewhere: elsewhere})
	}

	for _, l := range listed {
		v := directory.Procedure{Code: l.Code, Name: l.Name}
		all = append(all, anyProcedure{Procedure: v, online: l.Card.Online, agency: l.Agency})
	}
	return all
}

// readsTheShare compares the public share of what is wholly online with what can be filed, and with the editor's.
func (b *formFiller) readsTheShare(p *plainPilot, all []anyProcedure) {
	var whole, own int
	for _, v := range all {
		if v.agency == "" {
			own++
		}
		if v.online == summary.Whole && v.obstacle() == "" {
			whole++
		}
	}
	b.awaitWords("/figures", fmt.Sprintf("(%d/%d)", whole, own))

	var status struct{ Online summary.Share }
	noError(b.t, json.Unmarshal([]byte(p.output("catalogue", "status", "--json", "--data", p.directoryData())), &status))
	if status.Online.Procedures != own {
		b.t.Errorf("the editor's share is of %d procedures, want %d", status.Online.Procedures, own)
	}
}

func (p *plainPilot) fillerAt(office string) *formFiller {
	b := newFormFiller(p.t, "")
	transport := p.httpClient().Transport.(*http.Transport)
	transport.DisableKeepAlives = false
	b.portal, b.client.Transport = p.portalOf(office), transport
	return b
}

// guestNumber is a guest at the centre's portal, with a telephone and a loopback address of her own.
func (p *plainPilot) guestNumber(n int) *formFiller {
	b := p.fillerAt(provincialCentre)
	from := net.Dialer{LocalAddr: &net.TCPAddr{IP: net.IPv4(127, 0, 1, byte(n))}}
	b.client.Transport.(*http.Transport).DialContext = from.DialContext

	phone := fmt.Sprintf("0905111%03d", n)
	return b.get("/guest").fill("/guest", "name", everyApplicant.Name, "identity", everyApplicant.Number, "phone", phone)
}

func (p *plainPilot) officerWithoutBrowser(office, roles, login string) *formFiller {
	first := p.appoint(office, roles, "Cán bộ "+login, login)
	b := p.fillerAt(office)
	eventually(p.t, func() error {
		signIn := b.get("/desk/sign-in").form("/sign-in")
		signIn.Fill("login", login, "password", first)
		b.send(signIn, "", "")
		if !strings.Contains(b.path, "/password") {
			return fmt.Errorf("the clerk is at %s, want the change of the password", b.path)
		}
		return nil
	})
	return b.fill("/password", "old", first, "new", pilotPassword, "again", pilotPassword)
}

// obstacle returns why the procedure at hand is not filed here, "" if its page leads to a draft.
func (b *formFiller) obstacle() string {
	for p := range b.page.All("p") {
		if why := p.Get("data-obstacle"); why != "" && p.Text() != "" {
			return why
		}
	}
	if len(b.page.Addresses("a", "href", "/start")) == 0 {
		b.fail("has neither a way to file nor a reason")
	}
	return ""
}

// files hands the procedure at hand in, with a file for each document. It returns the submission code.
func (b *formFiller) files(p directory.Procedure) string {
	b.get(b.page.Addresses("a", "href", "/start")[0]).fill("/start")
	draft := firstMatch(b.t, `/drafts/\w+`, b.path)

	questions := b.get(draft + "/form").form("/form")
	isAnswer := func(name string, _ []string) bool { return name != "once" && name != form.SeenField }
	maps.DeleteFunc(questions.Values, isAnswer)
	maps.Copy(questions.Values, validAnswers(b.t, p))
	b.send(questions, "", "")
	if len(b.objections()) > 0 {
		b.fail("refuses the answers")
	}

	// An answer about the case may bring further questions.
	for {
		papers := b.get(draft + "/papers").form("/papers")
		controls := slices.Sorted(maps.Keys(papers.Choices))
		isOpen := func(control string) bool { return strings.HasPrefix(control, "a-") && papers.Values.Get(control) == "" }
		open := slices.IndexFunc(controls, isOpen)
		if open < 0 {
			break
		}
		b.answersCase(controls[open], papers.Choices[controls[open]][0])
	}

	b.fill("/papers", "continue", "true").get(draft + "/check").fill("/submit")
	if !strings.Contains(b.page.Text(), "Đã nộp hồ sơ") {
		b.fail("does not confirm the submission")
	}
	return path.Base(b.path)
}

func (b *formFiller) answersCase(control, option string) {
	papers := b.form("/papers")
	papers.Fill(control, option, "case", "true")
	r, err := papers.Request(b.t.Context(), b.portal)
	noError(b.t, err)

	b.load(r)
	if b.form("/papers").Values.Get(control) != option {
		b.fail("forgets the answer to " + control)
	}
}

// validAnswers draws answers until the form takes them.
func validAnswers(t *testing.T, p directory.Procedure) url.Values {
	if p.Form == nil {
		return url.Values{"request": {"Đề nghị giải quyết theo quy định."}}
	}
	f, err := form.Compile(p.Form)
	noError(t, err)
	f = f.On(directory.DateOf(time.Now())).WithHolders(everyApplicant)

	dice, typed := testenv.Rand(0), formtest.Sample(f)
	for range 500 {
		if _, problems := f.Decode(typed); len(problems) == 0 {
			return typed
		}
		typed = formtest.Random(f, dice)
	}
	t.Fatal("the form takes no answers")
	return nil
}
