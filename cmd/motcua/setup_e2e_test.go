//go:build e2e && linux

package main

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands"
	"motcua/cmd/internal/commands/serving"
	"motcua/directory/datadir"
)

// Each kill breaks one step off. The step before it is then forgotten, as by a kill just before it was noted.
func TestSetupGoesOnAfterAKillAtEveryStep(t *testing.T) {
	t.Parallel()
	const steps = 8
	p := newPilot(t, "nha trang")
	root, kit := p.root, p.kit
	_, url := startS3(t, p.base+10)
	again := []string{"setup", "--lang", "en", "--data", root}
	first := func(keys string) []string {
		return p.settingUp("--backups", url+"/backups/pilot", "--keys", writeText(t, p.dir, "keys", keys),
			"--signatory", "Phạm Minh")
	}
	if code, _, errs := typed(t, first("wrong\nkeys\n")...); code != 2 || serving.Exists(root) {
		t.Fatalf("with wrong keys: exit %d, %s; want 2, and no folder", code, errs)
	}
	keys := map[string]bool{}
	for step := 1; step <= steps; step++ {
		_, stop := p.runUntil(fmt.Sprintf("[%d/%d]", step, steps), first(storeID+"\n"+storeSecret+"\n")...)
		stop(os.Kill)
		file, plan := datadir.JSONFile{Path: filepath.Join(root, "setup", "plan.json")}, map[string]any{}
		noError(t, file.Load(&plan))
		done, _ := plan["done"].([]any)
		plan["done"] = done[:min(len(done), max(0, step-3))] // starting the servers is never noted
		noError(t, file.Save(plan))
		if key, err := os.ReadFile(filepath.Join(kit, "genesis.recovery")); err == nil {
			keys[string(key)] = true
		}
	}
	if len(keys) != 1 {
		t.Errorf("the kit has had %d recovery keys, want 1", len(keys))
	}
	noError(t, os.Rename(kit, kit+"-moved"))
	kit += "-moved"
	printed := p.serve(append(again, "--kit", kit)...)
	passwords := regexp.MustCompile(`(?s)First password: +(\S+).*First password: +(\S+)`).FindStringSubmatch(printed)[1:]
	for _, path := range []string{kit + "/README.txt", kit + "/plan.json", root + "/setup/plan.json"} {
		b, err := os.ReadFile(path)
		for _, password := range passwords {
			if err != nil || strings.Contains(string(b), password) {
				t.Errorf("%s has a first password, or is missing (%v)", path, err)
			}
		}
	}
	staff := fine(t, "account", "list", "--data", p.directoryData(), "--office", nhaTrang)
	if n := strings.Count(staff, "Phạm Minh"); n != 1 {
		t.Errorf("signatories = %d, want 1:\n%s", n, staff)
	}
	if status := fine(t, "node", "status", "--data", p.nodeData(nhaTrang)); !strings.Contains(status, "s3:main") {
		t.Errorf("the backup is not in the bucket:\n%s", status)
	}
	code, _, errs := typed(t, append(again, "--offices", "Diên Khánh")...)
	if !strings.Contains(errs, "another --offices") {
		t.Errorf("with other offices: exit %d, %s", code, errs)
	}
	p.stop(os.Interrupt)
	p.serve(p.restarting()...)
	fine(t, "host", "start", "--data", p.hostData(), nhaTrang)
}

func TestAPlaceholderIsRefusedAtATerminal(t *testing.T) {
	_, terminal := pseudoTerminal(t)
	line := []string{"settings", "set", "--data", shortTemp(t), "--author", "An", "--decision", "DECISION"}
	for in, want := range map[io.Reader]int{terminal: 2, strings.NewReader(""): 1} { // a script gets to the server
		var said strings.Builder
		code := commands.Run(t.Context(), cli.Stdio{In: in, Out: io.Discard, Err: &said}, line)
		if code != want || !strings.Contains(said.String(), "placeholder") {
			t.Errorf("%T: exit %d, want %d: %s", in, code, want, &said)
		}
	}
}
