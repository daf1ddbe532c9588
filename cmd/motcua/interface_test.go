//go:build e2e

package main

import (
	"fmt"
	"net/netip"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/cmd/internal/demo"
	"motcua/cmd/internal/demo/tour"
	"motcua/crypto/testenv"
)

// inIntegrationPage returns the matches of a pattern in a page of the manual. There must be some.
func inIntegrationPage(t *testing.T, page, pattern string) [][]string {
	t.Helper()
	text, err := os.ReadFile("../../deploy/manual/integration/" + page)
	noError(t, err)
	found := regexp.MustCompile(pattern).FindAllStringSubmatch(string(text), -1)
	if found == nil {
		t.Fatalf("%s has no %s", page, pattern)
	}
	return found
}

// makesAPIKey follows steps 2 and 3 of the API tutorial, and returns the key.
func (v visitor) makesAPIKey() string {
	v.doesIn("en", tour.Playing(tour.Head).Name)
	v.open(v.journey.url(tour.Home, "/en/desk/keys"))
	v.press("Make a key")
	v.choose("As the desk and as a specialist")
	v.choose("All, with forms")
	v.choose("Civil status")
	v.enters("Make a key", "Name of the program", "Sổ khai sinh", "Purpose", "ghi sổ")
	key := v.eval(`document.querySelector('main .copy').innerText`)
	v.press("Let it decide on my behalf")
	v.enters("Let it decide on my behalf", "Number of the decision", "12/QĐ")
	return key
}

// tutorialAPI returns the address of the API at the tour's commune. The tutorial must name it for the default ports.
func tutorialAPI(t *testing.T, plan demo.Plan) string {
	t.Helper()
	home := plan.Offices[slices.IndexFunc(plan.Offices, func(o demo.OfficePlan) bool { return o.Slug == tour.Home })]
	offset := netip.MustParseAddrPort(home.Addr).Port() - netip.MustParseAddrPort(plan.Servers[0].Addr).Port()
	inIntegrationPage(t, "api.md", fmt.Sprintf("MOTCUA_API=http://127.0.0.1:%d/", demo.DefaultPort+offset))
	return "http://" + home.Addr + "/api/v1"
}

// integrates runs the commands of deploy/manual/integration/api.md as they stand there, and then the manual's SQL.
func (v visitor) integrates() {
	t := v.t
	testenv.Need(t, "curl", "jq", "python3")
	key := v.makesAPIKey()
	v.journey.order("cut", tour.Home)
	defer v.journey.order("heal", tour.Home)

	script := ""
	for _, block := range inIntegrationPage(t, "api.md", "(?s)```sh\n(.*?)```") {
		script += block[1]
	}
	data := v.journey.demo.Folder(tour.Home)
	days := int(time.Until(tourToday.AddDate(1, 0, 0)).Hours() / 24) // the command counts from the machine's date
	reader := fine(t, "node", "program-key", "--data", data, "--name", "a", "--purpose", "b", "--fields", "land",
		fmt.Sprint("--days=", days))
	shell := exec.Command("sh", "-ec", script+"MOTCUA_KEY="+reader+"\napi /dossiers/$id")
	shell.Dir = "../.."
	shell.Env = append(os.Environ(),
		"MOTCUA_API="+tutorialAPI(t, v.journey.demo.Plan), "MOTCUA_KEY="+key, "TMPDIR="+t.TempDir())
	out, err := shell.CombinedOutput()
	t.Logf("%s", out)
	noError(t, err)
	for _, want := range []string{
		`["1.001193",`, `"step": "appraise"`, `"rule": "steps_left"`, "approved as number 1", `["returned",`,
		`["decided","Sổ khai sinh","`, `"other_field"`,
	} {
		if !strings.Contains(string(out), want) {
			t.Errorf("%s is missing", want)
		}
	}
	exportsABirth(t, data, homeCode.FindString(string(out)))
	answersTheManualsQueries(t, data)
}
