//go:build e2e

package main

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands"
	"motcua/crypto/testenv"
	"motcua/replication/testrun"
)

// pseudoTerminal returns the side of a terminal at which a person sits, and that of the program.
func pseudoTerminal(t *testing.T) (person, program *os.File) {
	t.Helper()
	fd, err := unix.Open("/dev/ptmx", unix.O_RDWR|unix.O_NOCTTY|unix.O_NONBLOCK|unix.O_CLOEXEC, 0)
	if err == nil {
		err = unix.IoctlSetPointerInt(fd, unix.TIOCSPTLCK, 0)
	}
	number := 0
	if err == nil {
		number, err = unix.IoctlGetInt(fd, unix.TIOCGPTN)
	}
	if err == nil {
		program, err = os.OpenFile("/dev/pts/"+itoa(number), os.O_RDWR|unix.O_NOCTTY, 0)
	}
	if err != nil {
		t.Fatal(err)
	}
	person = os.NewFile(uintptr(fd), "terminal")
	t.Cleanup(func() { person.Close(); program.Close() })
	return person, program
}

// awaitText reads a terminal until it has shown a text.
func awaitText(t *testing.T, person *os.File, want string) {
	t.Helper()
	person.SetReadDeadline(time.Now().Add(2 * time.Minute))
	for shown, b := "", make([]byte, 1); !strings.HasSuffix(shown, want); shown += string(b) {
		if _, err := person.Read(b); err != nil {
			t.Fatalf("no %q in %q: %v", want, shown, err)
		}
	}
}

func TestShellsComplete(t *testing.T) {
	testenv.Need(t, "bash", "zsh", "fish")
	home := t.TempDir()
	if err := os.Symlink(testrun.Motcua(t), filepath.Join(home, "motcua")); err != nil {
		t.Fatal(err)
	}
	if err := os.Mkdir(filepath.Join(home, "stick"), 0o700); err != nil {
		t.Fatal(err)
	}
	for shell, c := range map[string]struct{ flags, load string }{
		"bash":                 {"--norc -i", "source <(motcua completion bash)"},
		"bash without compopt": {"--norc -i", `enable -n compopt; eval "$(motcua completion bash)"`}, // as on macOS
		"zsh": {"-f -i", "bindkey -e; motcua completion zsh >_motcua; fpath=(~ $fpath); " +
			"autoload compinit; compinit -u -D"},
		"fish": {"--no-config -i", "motcua completion fish | source"},
	} {
		t.Run(shell, func(t *testing.T) {
			person, program := pseudoTerminal(t)
			sh := exec.Command(strings.Fields(shell)[0], strings.Fields(c.flags)...)
			sh.Dir, sh.Env = home, []string{"HOME=" + home, "TERM=vt100", "PATH=" + home + ":" + os.Getenv("PATH")}
			sh.Stdin, sh.Stdout, sh.Stderr = program, program, program
			sh.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Setctty: true}
			if err := sh.Start(); err != nil {
				t.Fatal(err)
			}
			defer func() { sh.Process.Kill(); sh.Wait() }()
			fmt.Fprintf(person, "%s; printf '%%s.' loaded\n", c.load)
			awaitText(t, person, "loaded.")
			for keys, want := range map[string]string{
				"nod\tdoct\t--js\t":           "node,doctor,--json,",
				"node doctor --lang v\t":      "node,doctor,--lang,vi,",
				"node doctor --lang=e\t":      "node,doctor,--lang=en,",
				"node status --data sti\t":    "node,status,--data,stick",
				"bundle read sti\t":           "bundle,read,stick",
				"movein lint doss\t":          "movein,lint,dossiers,",
				"help office level postp\t-h": "help,office,level,postpone,-h,",
			} {
				fmt.Fprintf(person, "motcua %s\x01printf %%s, \n", keys) // Ctrl-A: the line is printed, not run
				awaitText(t, person, "motcua,"+want)
			}
		})
	}
}

func TestManShowsEveryCommand(t *testing.T) {
	testenv.Need(t, "man", "groff")
	root := t.TempDir()
	if code, _, errs := typed(t, "manual", "--man", filepath.Join(root, "man1")); code != 0 {
		t.Fatal(errs)
	}
	pages := []string{"-man", "-Tutf8", "-ww", "-z", "motcua.1", "motcua-node.1"}
	for _, c := range commands.All() {
		pages = append(pages, "motcua-"+strings.ReplaceAll(c.Name, " ", "-")+".1")
	}
	groff := exec.Command("groff", pages...)
	groff.Dir = filepath.Join(root, "man1")
	if said, err := groff.CombinedOutput(); err != nil || len(said) > 0 {
		t.Errorf("%v: %s", err, said)
	}
	man := exec.Command("man", "-M", root, "motcua-office", "motcua-office-open")
	man.Env = []string{"LC_ALL=C.UTF-8", "MANWIDTH=200", "PATH=" + os.Getenv("PATH")}
	shown, err := man.CombinedOutput()
	for _, want := range []string{"motcua-office-close(1)", "--parent office", `"phường Bắc Nha Trang"`} {
		if err != nil || !strings.Contains(string(shown), want) {
			t.Errorf("%v: no %s in %s", err, want, shown)
		}
	}
}

func TestColourAndBarsAreForTerminals(t *testing.T) {
	t.Setenv("TERM", "xterm")
	t.Setenv("MOTCUA_LANG", "vi")
	person, program := pseudoTerminal(t)
	line := []string{"node", "doctor", "--data", shortTemp(t)}
	for noColour, want := range map[string]string{"": "\n\x1b[1;31msự cố\x1b[0m  ", "1": "\nsự cố  "} {
		t.Setenv("NO_COLOR", noColour)
		fmt.Fprintln(program)
		if code := commands.Run(t.Context(), cli.Stdio{Out: program, Err: io.Discard}, line); code != 1 {
			t.Errorf("exit %d", code)
		}
		awaitText(t, person, want)
	}
	t.Setenv("NO_COLOR", "")
	if _, piped, _ := typed(t, line...); !strings.HasPrefix(piped, "sự cố  hoạt động") {
		t.Errorf("into a pipe: %q", piped)
	}
	std, stop := cli.Busy(cli.Stdio{Out: program, Err: program}, "drill")
	defer stop()
	awaitText(t, person, "\rdrill [")
	fmt.Fprintln(std.Out, "passed")
	awaitText(t, person, "\r\x1b[Kpassed")
}
