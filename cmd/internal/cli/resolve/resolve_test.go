package resolve

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/text/unicode/norm"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/directory"
	"motcua/replication/testrun"
)

func TestTheFolderThatIsLeftOut(t *testing.T) {
	const node, server, either = "`folder` of the node", "`folder` of a directory server", "`folder` of the server"
	for _, c := range []struct {
		name, usage, flags, setting, installed, want string
		said                                         bool
	}{
		{"node status", either, "", "", "node directory", "node", false},
		{"node status", either, "", "mine", "node", "mine", false},
		{"node status", either, "--data given", "mine", "node", "given", false},
		{"node status", either, "", "", "directory", ".", false},
		{"office close", server, "", "", "node directory", "directory", true},
		{"key rotate", node, "", "mine", "", "mine", true},
		{"key rotate", node, "--office dien-an", "mine", "node", ".", false},
		{"guardian list", either, "", "", "node", "node", false},
		{"guardian list", either, "", "", "node directory", "refused", false},
		{"node wipe", node, "", "mine", "node", ".", false},
		{"node restore", node, "", "mine", "node", ".", false},
		{"node restore", node, "--verify", "", "node", "node", true},
		{"catalogue lint", server, "", "", "directory", ".", false},
		{"host status", "`folder` of the offices", "", "", "host node", "host", false},
		{"host plan", server, "", "", "host directory", "directory", true},
		{"demo", either, "", "mine", "node", ".", false},
	} {
		t.Setenv("MOTCUA_DATA", c.setting)
		root := t.TempDir()
		for name := range strings.FieldsSeq(c.installed) {
			dir := filepath.Join(root, name)
			if err := errors.Join(os.MkdirAll(dir+"/run", 0o700), os.WriteFile(dir+"/identity.pem", nil, 0o600)); err != nil {
				t.Fatal(err)
			}
		}
		command := cli.New(c.name, "", "", "")
		dir := command.Flags.String("data", "", c.usage)
		command.Flags.String("office", "", "an `office` of the running demo, instead of --data")
		command.Flags.Bool("verify", false, "")
		if err := command.Flags.Parse(strings.Fields(c.flags)); err != nil {
			t.Fatal(err)
		}
		var said strings.Builder
		if Folder(&said, command, nil, root) != nil {
			*dir = "refused"
		}
		if filepath.Base(*dir) != c.want || strings.Contains(said.String(), "Using "+*dir) != c.said {
			t.Errorf("%+v: %q, %q", c, *dir, &said)
		}
	}
}

// serveOffices returns the folder of a server that knows some offices.
func serveOffices(t *testing.T) string {
	all := []directory.Office{{Code: "H32", Place: directory.Text{VI: "tỉnh Khánh Hòa"}}}
	for code, name := range map[directory.OfficeCode]string{
		"H32.1": "UBND xã Diên An", "H32.2": "UBND huyện Diên Khánh", "H32.3": "UBND thị trấn Diên Khánh",
		"H32.4": "UBND phường Nha Trang", "H32.5": "UBND phường Bắc Nha Trang", "H32.6": "UBND thành phố Nha Trang",
		"H32.7": "Sở Văn hóa, Thể thao và Du lịch tỉnh Khánh Hòa",
	} {
		o := directory.Office{Code: code, Names: []directory.Named{{Text: directory.Text{VI: name}}}}
		if code == "H32.6" {
			o.Valid.To = "2020-06-30"
		}
		all = append(all, o)
	}
	dir := testrun.SocketDir(t)
	ctx, stop := context.WithCancel(context.Background())
	wait, err := adminsocket.Start(ctx, dir, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		json.NewEncoder(w).Encode(map[string]any{"offices": all})
	}))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { stop(); wait() })
	return dir
}

func TestAnOfficeByItsName(t *testing.T) {
	dir := serveOffices(t)
	read := func(usage, typed string) string {
		c := cli.New("office close", "OFFICE…", "", "")
		c.Flags.String("data", dir, "")
		args := []string{typed}
		if usage != "" {
			c.Flags.StringVar(&args[0], "to", "", usage)
			c.Args = ""
			c.Flags.Set("to", typed)
		}
		if err := Offices(t.Context(), io.Discard, c, args); err != nil {
			return err.Error()
		}
		return args[0]
	}
	for _, c := range [][3]string{
		{"", "Diên An", "H32.1"}, {"", "dien-an", "H32.1"}, {"", norm.NFD.String("UBND XÃ DIÊN AN"), "H32.1"},
		{"", "Uỷ ban nhân dân xã Diên An", "H32.1"}, {"", "thi tran dien khanh", "H32.3"}, {"", "H32.99", "H32.99"},
		{"`office`", "Nha Trang", "H32.4"}, {"`office`", "thành phố Nha Trang", "H32.6"}, {"`office`", "none", "none"},
		{"`offices`", "dien an, Sở Văn hoá, Thể thao và Du lịch,H32.2 H32.3", "H32.1,H32.7,H32.2 H32.3"},
		{"`OFFICE=kbit/s`", "Diên An=64,H32.2=0", "H32.1=64,H32.2=0"}, {"`name`", "Diên An", "Diên An"},
		{"`office`", "H32.1,H32.2", "H32.1,H32.2"}, {"`office`", "h32.1\u200b", "h32.1\u200b"},
	} {
		if got := read(c[0], c[1]); got != c[2] {
			t.Errorf("%q: %s", c, got)
		}
	}
	for _, c := range [][3]string{
		{"", "Diên Khánh", "H32.2"}, {"", "Diên Khánh", "H32.3"}, {"", "Bắc Nha", "H32.5"}, {"", "Huế", "office list"},
		{"a closed `office`", "Nha Trang", "(closed)"},
	} {
		if got := read(c[0], c[1]); !strings.Contains(got, "called") || !strings.Contains(got, c[2]) {
			t.Errorf("%q: %s", c, got)
		}
	}
}

func TestAGuardianByItsName(t *testing.T) {
	c, args := cli.New("guardian choose", "GUARDIAN…", "", ""), []string{"dir-2", "s3:main", "Diên An", "auto"}
	c.Flags.String("data", serveOffices(t), "")
	err := Offices(t.Context(), io.Discard, c, args)
	if err != nil || strings.Join(args, " ") != "dir-2 s3:main H32.1 auto" {
		t.Errorf("%q, %v", args, err)
	}
}
