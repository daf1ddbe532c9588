package nodecmd

import (
	"encoding/json"
	"strings"
	"testing"

	"motcua/cmd/internal/cli"
)

func TestTheFlagsOfTheNationalIdentity(t *testing.T) {
	for line, want := range map[string]string{
		"":              "null",
		"--issuer none": `{"issuer":"","client":"","secret":""}`,
		"--issuer https://a.vn --client c --secret s --levels 2,3 --scopes x": `{"issuer":"https://a.vn","client":"c",` +
			`"secret":"s","levels":["2","3"],"scopes":["x"]}`,
		"--preset National --levels 2":                               `"token":"https://xacthuc.dichvucong.gov.vn/oauth2/token"`,
		"--preset national --levels 2 --issuer https://thu.vn":       `"authorize":"https://thu.vn/oauth2/authorize"`,
		"--preset national --levels 2 --claims Name=fullName,level=": `"claims":{"name":"fullName","techid":"TechID"`,
		"--preset national --levels 2 --acr-values LoA3 --no-pkce":   `"acr_values":["LoA3"],"no_profile":true,"no_pkce":true`,
		"--preset national":     "--levels",
		"--preset vneid":        "want national",
		"--client c":            "--issuer among them",
		"--issuer https://a.vn": "--levels",
		"--issuer https://a.vn --levels 2 --claims age=Tuoi": "WHAT is enterprise_code",
	} {
		c := cli.New("node identity", "", "", "")
		service := AddIdentityFlags(c)
		if err := c.Flags.Parse(strings.Fields(line)); err != nil {
			t.Fatal(err)
		}
		s, err := service()
		got, _ := json.Marshal(s)
		if err != nil {
			got = []byte(err.Error())
		}
		if !strings.Contains(string(got), want) {
			t.Errorf("%s: %s, want %s", line, got, want)
		}
	}
}
