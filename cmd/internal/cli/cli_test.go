package cli

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func sample() Table {
	var all []*Command
	for _, name := range []string{"node status", "node update", "node update now", "directory status", "version", "z a"} {
		c := New(name, "", "do "+name, "motcua "+name)
		c.Flags.String("data", "", "`folder` of it")
		c.Flags.Bool("json", false, "print JSON")
		c.Language("en")
		all = append(all, c)
	}
	return Table{Commands: all, Groups: Groups}
}

func TestASlipIsAnsweredWithTheNearestWords(t *testing.T) {
	for line, want := range map[string]string{
		"nod":                  "motcua node",
		"ndoe stauts":          "motcua node status",
		"node stauts":          "motcua node status",
		"node stat --data x":   "motcua node status",
		"status":               "motcua node status\n  motcua directory status",
		"node update nwo":      "motcua node update now",
		"node status --jsno":   "--json",
		"node status --dta=x":  "--data",
		"frobnicate":           "",
		"node status --colour": "",
	} {
		c, _, err := sample().Parse(io.Discard, strings.Fields(line))
		usage, ok := errors.AsType[*UsageError](err)
		if c != nil || !ok {
			t.Fatalf("%s: %v", line, err)
		}
		if _, got, _ := strings.Cut(usage.Error(), "Did you mean?\n  "); got != want {
			t.Errorf("%s: %q, want %q", line, usage.Error(), want)
		}
	}
}

func TestHelpHidesNoCommand(t *testing.T) {
	for line, want := range map[string]string{
		"--help": " z\n", "help": "Run an office:            node", "help --all": "motcua node update now",
		"help node": "motcua node status", "help node status": "--data folder", "node update -h": "motcua node update now",
	} {
		var out strings.Builder
		if _, _, err := sample().Parse(&out, strings.Fields(line)); err != ErrHelp || !strings.Contains(out.String(), want) {
			t.Errorf("%s: %v, no %q in %s", line, err, want, &out)
		}
	}
	if c, _, err := sample().Parse(io.Discard, []string{"--version"}); err != nil || c.Name != "version" {
		t.Errorf("--version: %v", err)
	}
}

func TestOneSettingChoosesTheLanguage(t *testing.T) {
	for _, c := range []struct{ setting, flags, want string }{
		{"", "", "en"}, {"vi", "", "vi"}, {"vi_VN.UTF-8", "", "vi"}, {"vi", "--lang en", "en"}, {"vi", "--json", "en"},
		{"fr", "", "refused"},
	} {
		t.Setenv("MOTCUA_LANG", c.setting)
		command, _, err := sample().Parse(io.Discard, strings.Fields("node status "+c.flags))
		if err != nil {
			t.Fatal(err)
		}
		got := "refused"
		if command.ChooseLanguage() == nil {
			got = command.Flags.Lookup("lang").Value.String()
		}
		if got != c.want {
			t.Errorf("%+v: %s", c, got)
		}
	}
	if got := settingIn("MOTCUA_LANG=en\r\n MOTCUA_LANG = \"vi\"\r\n#MOTCUA_LANG=fr\n", "MOTCUA_LANG"); got != "vi" {
		t.Errorf("from a file: %q", got)
	}
}

func TestLogsCanBeJSON(t *testing.T) {
	for format, want := range map[string]bool{"json": true, "": false, "yaml": false} {
		t.Setenv("MOTCUA_LOG", format)
		var b bytes.Buffer
		NewLog(&b, slog.LevelInfo).Info("started", "office", "H32")
		if json.Valid(b.Bytes()) != want || strings.Contains(b.String(), "MOTCUA_LOG") != (format == "yaml") {
			t.Errorf("%q: %s", format, &b)
		}
	}
}

func TestWatchRepeatsUntilItIsEnded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), 12*time.Second)
		defer cancel()
		var b strings.Builder
		if err := Watch(ctx, &b, 5*time.Second, func() string { return "x\n" }); err != nil || b.String() != "x\nx\nx\n" {
			t.Errorf("%q, %v", &b, err)
		}
	})
}
