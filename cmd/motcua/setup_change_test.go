//go:build e2e && long && linux

package main

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
)

// directoryProcess finds the server of this pilot's folder.
func (p *plainPilot) directoryProcess() int {
	files, _ := filepath.Glob("/proc/[0-9]*/cmdline")
	for _, file := range files {
		line, _ := os.ReadFile(file)
		if strings.Contains(string(line), "--until-eof\x00--data\x00"+p.directoryData()+"\x00") {
			pid, err := strconv.Atoi(filepath.Base(filepath.Dir(file)))
			noError(p.t, err)
			return pid
		}
	}
	p.t.Fatal("the directory does not run")
	return 0
}

func TestAPilotTakesOtherSettingsAndIsRestoredWithThem(t *testing.T) {
	t.Parallel()
	p := newLostPilot(t)
	port := ":" + itoa(p.base+1)

	// A stopped pilot moves, and is killed twice on the way.
	p.stop(os.Interrupt)
	for _, words := range []string{"Starting the servers", "Starting the offices"} {
		_, stop := p.runUntil(words, p.changing("--address", "127.0.0.2")...)
		stop(os.Kill)
	}
	firstMatch(t, "Sign in at: +https://127.0.0.2", p.serve(p.changing()...))
	p.hasItsDossier("127.0.0.2")

	noError(t, syscall.Kill(p.directoryProcess(), syscall.SIGKILL))
	p.hasItsDossier("127.0.0.2")
	fine(t, "directory", "wait", "--data", p.directoryData())

	// The running pilot gets names, and loses them again.
	_, said := ran(t, p.changing("--domain", "motcua.test")...)
	firstMatch(t, "needs a public certificate", said)
	named := firstMatch(t, `Sign in at: +(\S+)/en/desk`, p.output(p.changing("--domain", "motcua.internal")...))
	p.awaitRedirect("https://127.0.0.2"+port+"/vi/track", named+"/vi/track")
	p.awaitRedirect("https://motcua.internal"+port+"/", named+"/")

	said = p.output(p.changing("--domain", "motcua.test:443", "--trusted-proxies", "127.0.0.9")...)
	p.awaitRedirect(named+"/vi/", firstMatch(t, `Sign in at: +(\S+\.test)/en/desk`, said)+"/vi/")
	_, said = ran(t, p.changing("--trusted-proxies", "none")...)
	firstMatch(t, "needs a public certificate", said)
	p.output(p.changing("--domain", "none", "--trusted-proxies", "none")...)

	// Its backup disk dies while the kit is in the safe.
	noError(t, os.RemoveAll(p.backups), os.Rename(p.kit, p.kit+"-safe"))
	p.kit += "-safe"
	firstMatch(t, "is given up", p.output(p.changing("--backups", p.dir+"/second")...))
	firstMatch(t, "is up to date", p.output(p.changing("--kit", p.kit)...))

	// That disk is replaced too, and the machine burns as soon as setup has ended.
	noError(t, os.RemoveAll(p.dir+"/second"))
	p.output(p.changing("--backups", p.dir+"/second")...)
	p.burn()
	refused(t, "name their place with --backups", p.restoring()...)
	p.serve(p.restoring("--backups", p.dir+"/second")...)
	p.hasItsDossier("127.0.0.2")
	p.output(p.changing("--address", "127.0.0.3")...)
	p.hasItsDossier("127.0.0.3")
}

func TestAPilotsDomainLeadsToItsCentre(t *testing.T) {
	t.Parallel()
	p := newPilot(t, dienKhanh, provincialCentre)
	p.servePatiently(p.settingUp("--address", "127.0.0.2")...)
	firstMatch(t, `for all offices: https://127.0.0.2\S+\nSlips and messages name it once`, p.printed)

	said := p.output(p.changing("--domain", "motcua.internal")...)
	centre := firstMatch(t, provincialCentre+` +(https://\S+)`, said)
	if got := firstMatch(t, `for all offices: (\S+)`, said); got != centre {
		t.Errorf("the citizens' portal is %s, want %s", got, centre)
	}
	p.awaitRedirect("https://motcua.internal:"+itoa(p.base+1)+"/", centre+"/")
}
