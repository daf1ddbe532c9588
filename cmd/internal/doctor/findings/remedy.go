package findings

import (
	"path/filepath"
	"regexp"
	"strings"

	"motcua/cmd/internal/doctor"
	"motcua/cmd/internal/system"
	"motcua/directory"
)

var (
	ofOffice    = regexp.MustCompile(`motcua (node|bundle|key rotate|restore --verify)`)
	ofHost      = regexp.MustCompile(`motcua host (start|status)`)
	ofMachine   = regexp.MustCompile(`motcua (doctor --mail-to|restore KIT)`)
	ofDirectory = regexp.MustCompile(`motcua (directory|province|guardian|settings|office|calendar|recovery)`)
	journal     = regexp.MustCompile(`journalctl -u motcua-(node|host|directory)( -n 50| -g '.*')?`)
	restart     = regexp.MustCompile(`systemctl restart motcua-\w+`)
)

// fitRemedy adapts a remedy, which is written for the package's services, to a hosted office and to a machine
// without systemd.
func (s Server) fitRemedy(it Item) directory.Text {
	if it.Do == "" {
		return directory.Text{}
	}
	keeper := s.keeper()
	root := filepath.Dir(keeper.Dir)
	byHand := keeper.OfSetup() && root != filepath.Dir(system.NodeFolder())

	fit := func(remedy, restartByHand string) string {
		if it.Office != "" {
			remedy = strings.ReplaceAll(remedy, "motcua-node", "motcua-host")
		}
		if byHand {
			remedy = journal.ReplaceAllString(remedy, "tail -n 50 "+filepath.Join(root, "${1}.log"))
			remedy = restart.ReplaceAllString(remedy, restartByHand)
		}
		return remedy
	}
	remedy := directory.Text{
		EN: fit(it.Do, "restart motcua setup serve --data "+root),
		VI: fit(it.remedy().VI, "chạy lại motcua setup serve --data "+root),
	}

	nameFolder := func(commands *regexp.Regexp, dir string) {
		if command := commands.FindString(it.Do); command != "" && !strings.Contains(it.Do, "--data") {
			command, _, _ = strings.Cut(strings.TrimSuffix(command, " KIT"), " --")
			remedy = doctor.Say("%s (%s needs --data %s)", "%s (%s cần thêm --data %s)", remedy, command, dir)
		}
	}
	if it.Office != "" {
		nameFolder(ofOffice, filepath.Join(keeper.Dir, string(it.Office)))
	}
	if byHand {
		nameFolder(ofMachine, root)
	}
	if byHand && keeper.onPilot() {
		nameFolder(ofHost, keeper.Dir)
		nameFolder(ofDirectory, keeper.beside(Directory).Dir)
	}
	return remedy
}
