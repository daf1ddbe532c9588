//go:build e2e

package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/cmd/internal/demo"
	"motcua/cmd/internal/doctor"
	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/health"
)

const (
	hostFolder = "/var/lib/motcua/host"
	atHost     = " --data " + hostFolder
)

// hostedProvince is what the first day leaves.
type hostedProvince struct {
	province
	t       *testing.T
	stick   string
	system  string // that its machines boot
	offices []demo.HostedOffice
}

// newNetwork boots the first server, which has the switch.
func newNetwork(t *testing.T) *hostedProvince { return newNetworkOf(t, debian12) }

func newNetworkOf(t *testing.T, system string) *hostedProvince {
	d := &hostedProvince{t: t, stick: newStick(t), system: system}
	d.province = province{"server": bootFrom(t, d.stick, system)}
	sh(t, "", `nsenter -t $1 -n sh -ec 'ip link add switch type bridge; ip address add 192.168.1.2/24 dev switch
		ip link set switch up'`, d.province["server"].pid)
	d.province["server"].join("dir-1")
	return d
}

// byCeremony follows the province's part of the page. It hosts the offices of these codes; without any, all of 2025.
func byCeremony(t *testing.T, codes ...directory.OfficeCode) *hostedProvince {
	d := newNetwork(t)
	d.province["laptop"] = boot(t, d.stick)
	d.add("dir-2", "192.168.1.3")
	d.add("dir-3", "192.168.1.4")
	d.province["host"] = d.add("host-1", "192.168.1.5")

	page := read(t, ceremonyPage)
	untilTable, rest, _ := strings.Cut(page, "\nOpen `offices.xlsx`")
	d.walk(t, untilTable)
	d.province["server"].run(`year=$(date +%Y)
		for year in $year $((year + 1)); do
			motcua calendar add-year --year $year --final --decision NOTICE` + atDirectory + `
		done
		motcua calendar publish --decision NOTICE` + atDirectory)
	hosted := slices.DeleteFunc(khanhhoa.NationalOffices(), func(o directory.Office) bool {
		return codes != nil && !slices.Contains(codes, o.Code)
	})
	var err error
	d.offices, err = demo.FillTable(filepath.Join(d.stick, "offices.xlsx"), hosted)
	check(t, err)
	d.walk(t, rest)

	// The last admin of the list signs in, at the address and with the password that the list gives.
	line := strings.Split(strings.TrimSpace(d.province["host"].run("tail -1 invitations/admins.csv")), ",")
	desk, login, password := line[len(line)-3], line[len(line)-2], line[len(line)-1]
	d.province["dir-2"].signIn("curl -fsS --cacert authority.crt -c /tmp/cookies -b /tmp/cookies "+
		"--connect-to ::host-1.example.vn: "+strings.TrimSuffix(desk, "/vi/desk"), login, password)
	d.province["host"].run("motcua host doctor" + atHost + " | grep 'ok  *backup .*at dir-'")
	d.province["host"].run("systemctl start motcua-doctor@host")
	return d
}

// add boots a machine, and plugs it into the switch. Its port there has its name.
func (d *hostedProvince) add(name, address string) machine {
	m := bootFrom(d.t, d.stick, d.system)
	sh(d.t, "", `nsenter -t $1 -n sh -ec "ip link add $3 type veth peer eth0 netns $2; ip link set $3 master switch up"
		nsenter -t $2 -n sh -ec "ip address add $4/24 dev eth0; ip link set eth0 up"`,
		d.province["server"].pid, m.pid, name, address)
	m.join(name)
	d.province[name] = m
	return m
}

// join gives a machine its name, and those of the servers.
func (m machine) join(name string) {
	m.run("hostname " + name + `
		printf '192.168.1.%s.example.vn\n' '3 dir-2' '4 dir-3' '5 host-1' >>/etc/hosts`)
}

// awaitContent waits until a doctor finds nothing. A machine of a test can set neither the clock nor the kernel's
// buffers, nor encrypt its disk, so it may doubt these.
func (m machine) awaitContent(command string) {
	m.t.Helper()
	open := func(f doctor.Finding) bool {
		excused := slices.Contains([]string{"clock", "UDP buffers", "encryption"}, f.Check)
		return f.Grade == health.Wrong || f.Grade == health.Doubt && !excused
	}
	for end := time.Now().Add(patience); time.Now().Before(end); time.Sleep(time.Second) {
		var found []doctor.Finding
		out, _ := m.try("", command+" --json 2>"+os.DevNull)
		if json.Unmarshal([]byte(out), &found) == nil && len(found) > 0 && !slices.ContainsFunc(found, open) {
			m.run(command + " || [ $? = 3 ]")
			return
		}
	}
	out, _ := m.try("", command)
	m.t.Fatalf("%s is not content:\n%s", command, out)
}
