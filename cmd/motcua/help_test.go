package main

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"motcua/cmd/internal/commands"
)

func TestHelpLeadsToTheTour(t *testing.T) {
	if _, out, _ := typed(t, "--help"); !strings.Contains(out, "Take the tour: motcua demo --tour") {
		t.Errorf("the overview does not recommend the tour:\n%s", out)
	}
	abolished := regexp.MustCompile(`Diên An|dien-?an\b|H32\.(22693|22327|5\d\d)\b`)
	if _, out, _ := typed(t, "manual"); abolished.MatchString(out) {
		t.Errorf("the help names %s, which the 2025 data set lacks", abolished.FindString(out))
	}
}

func TestNodeHelpListsRareCommandsOnRequest(t *testing.T) {
	_, short, _ := typed(t, "node", "--help")
	for text, want := range map[string]bool{
		"Check and repair:\n  motcua node status": true, "--all": true, "node wipe": false,
	} {
		if got := strings.Contains(short, text); got != want {
			t.Errorf("node --help has %q: %t, want %t", text, got, want)
		}
	}
	for _, line := range []string{"node --help --all", "node --all", "help node --all", "help --all"} {
		code, out, errs := typed(t, strings.Fields(line)...)
		if code != 0 {
			t.Errorf("%s: exit %d, %s", line, code, errs)
		}
		for _, c := range commands.All() {
			if n := strings.Count(out, "  motcua "+c.Name+"  "); n != 1 && strings.HasPrefix(c.Name, "node ") {
				t.Errorf("%s lists %s %d times: put it in one of cli.Sections", line, c.Name, n)
			}
		}
	}
}

// TestACommandFailsInItsOwnLanguage runs every command that has --lang without its arguments and its folder.
func TestACommandFailsInItsOwnLanguage(t *testing.T) {
	t.Setenv("MOTCUA_LANG", "")
	missing := filepath.Join(shortTemp(t), "missing")
	signs := map[string]*regexp.Regexp{
		"vi": regexp.MustCompile(`không|cần|hãy|hoặc`),
		"en": regexp.MustCompile(` (the|no|not|give|name|want) `),
	}
	for _, c := range commands.All() {
		lang := c.Flags.Lookup("lang")
		if lang == nil {
			continue
		}
		for flags, want := range map[string]string{"": lang.DefValue, "--lang vi": "vi", "--lang en": "en"} {
			line := strings.Fields(c.Name + " " + flags)
			if c.Flags.Lookup("data") != nil {
				line = append(line, "--data", missing)
			}
			_, _, errs := typed(t, line...)
			for language, sign := range signs {
				if sign.MatchString(errs) != (language == want) {
					t.Errorf("%s %s: want a failure in %s alone, got %q", c.Name, flags, want, errs)
				}
			}
		}
	}
}

func TestTheOverviewFitsOneScreen(t *testing.T) {
	_, out, _ := typed(t, "--help")
	rows := 0
	for line := range strings.Lines(out) {
		rows += 1 + (len(line)-2)/80
	}
	if rows > 24 {
		t.Errorf("rows of 80 columns = %d, want at most 24:\n%s", rows, out)
	}
}

func TestDoctorAndRestoreSayTheNextStepInAnyFolder(t *testing.T) {
	dir := shortTemp(t)
	for name, text := range map[string]string{
		"p/setup/machine.json": "{}", "p/host/host.json": "{}", "p/directory/genesis.kept": "",
		"two/node/enrolment": "", "two/directory/genesis.kept": "", "kit/genesis.recovery": "", "kit/plan.json": "{}",
		"backup": "motcua directory backup 2\n", "letter": "Dear Hoa", "disk/motcua-store": "",
	} {
		file := filepath.Join(dir, name)
		noError(t, os.MkdirAll(filepath.Dir(file), 0o700), os.WriteFile(file, []byte(text), 0o600))
	}
	t.Chdir(dir)

	for line, want := range map[string]string{
		"doctor --data p":                  "host.log",
		"doctor --data p/directory":        "directory.log",
		"doctor --data two":                "motcua-node",
		"doctor --data two --approval":     "choose one",
		"doctor --data kit":                "give it to motcua restore",
		"doctor --data disk":               "holds backups",
		"doctor --data none":               "begin with motcua setup",
		"restore --data none":              "motcua restore KIT",
		"restore --data p":                 "motcua doctor says",
		"restore --data none --verify":     "has no office",
		"restore --data none kit":          "not a whole recovery kit",
		"restore --data none --verify kit": "--verify does not apply",
		"restore --data none letter":       "that is no kit",
		"restore --data none backup":       "--recovery-key",
		"restore --data two/node backup":   "another kind of server",
	} {
		code, out, errs := typed(t, strings.Fields(line)...)
		if code == 0 || !strings.Contains(out+errs, want) {
			t.Errorf("%s: exit %d, want a failure with %q:\n%s%s", line, code, want, out, errs)
		}
	}
}
