package hostcmd

import (
	"bytes"
	"context"
	"encoding/csv"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/cmd/internal/host"
	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/command"
	"motcua/directory/datadir"
	"motcua/directory/input"
	"motcua/directory/server"
	"motcua/directory/settings"
	"motcua/node/account/session"
	"motcua/replication/storage/disk"
)

// The files that invite writes: one for each server, and two for all.
const (
	invitationEnd = ".invitation"
	adminsFile    = "admins.csv"
	namesFile     = "dns.txt"
)

// invitation is what one server needs to enrol its offices.
type invitation struct {
	Server  string    `json:"server"`
	Offices []invitee `json:"offices"`

	empty bool // see [host.Enrolment]
}

func (v invitation) codes() (all []directory.OfficeCode) {
	for _, o := range v.Offices {
		all = append(all, o.Office)
	}
	return all
}

func (v invitation) enrolment(i int) host.Enrolment {
	o := v.Offices[i]
	return host.Enrolment{Server: v.Server, Token: o.Token, Portal: o.Portal, Empty: v.empty, With: v.codes()}
}

type invitee struct {
	Office directory.OfficeCode `json:"office"`
	Portal string               `json:"portal"`
	Token  string               `json:"token"`
}

func invitationFile(path string) datadir.JSONFile {
	return datadir.JSONFile{Path: path, Required: true, Remedy: "name a file that motcua host invite has written"}
}

// InvitedServer returns the name of the host that an invitation is for, "" if the text is no invitation.
func InvitedServer(text []byte) string {
	var v invitation
	if json.Unmarshal(text, &v) != nil || len(v.Offices) == 0 || host.CheckServer(v.Server) != nil {
		return ""
	}
	return v.Server
}

func inviteCommand() *cli.Command {
	c := cli.New("host invite", "TABLE", "make the admins' accounts and the offices' tokens for a table of host plan",
		"motcua host invite --data /var/lib/motcua/directory --out invitations offices.xlsx")
	dir := c.Flags.String("data", "", provincecmd.DirectoryFolder)
	out := c.Flags.String("out", "invitations", "`folder` for tokens and passwords; keep it when you repeat this")
	var answers *provincecmd.Answers
	c.NeedArg("name the table")
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		tool, err := provincecmd.DirectoryTool(c.Name, *dir)
		if err != nil {
			return err
		}
		v := inviter{tool: tool, dir: *dir, out: *out, std: std}
		read := func(m *catalogue.Meanings) error { return v.read(ctx, args[0], m) }
		if err := answers.Read("hosts", catalogue.Choices{"": Headings}, read); err != nil {
			return fmt.Errorf("%s: nothing was changed: %w", c.Name, err)
		}
		if err := v.invite(ctx); err != nil {
			return fmt.Errorf("%s: %w; repeat the command, and it does what is left", c.Name, err)
		}
		return nil
	}
	answers = provincecmd.TakeAnswers(c, true)
	return c
}

// inviter carries a table out.
type inviter struct {
	tool     *adminsocket.Client
	dir, out string
	std      cli.Stdio
	province Province
	rows     []Row
}

func (v *inviter) read(ctx context.Context, path string, m *catalogue.Meanings) error {
	s, err := readTable(path)
	if err != nil {
		return err
	}
	if v.province, err = askProvince(ctx, v.tool); err != nil {
		return err
	}
	if v.rows, err = RowsOf(s, v.province, m); err != nil {
		return fmt.Errorf("%s:\n%w", path, err)
	}
	return nil
}

func (v *inviter) invite(ctx context.Context) error {
	if err := os.MkdirAll(v.out, 0o700); err != nil {
		return err
	}
	for _, step := range []func(context.Context) error{v.enterContacts, v.makeAdmins, v.issueTokens} {
		if err := step(ctx); err != nil {
			return err
		}
	}
	return v.writeNames()
}

func (v *inviter) enterContacts(ctx context.Context) error {
	q := command.ChangeOffices{On: v.province.Today, Decision: "host invite"}
	for _, r := range v.rows {
		o, _ := v.province.office(r.Code)
		change := command.OfficeChange{Kind: directory.ActContact, Office: r.Code}
		if r.Phone != o.Phone {
			change.Phone = r.Phone
		}
		if r.Address != o.Address.VI {
			change.Address.VI = r.Address
		}
		if change.Phone+change.Address.VI != "" {
			q.Offices = append(q.Offices, change)
		}
	}
	if len(q.Offices) == 0 {
		return nil
	}
	var said strings.Builder // a line for each office, which matters only if one is refused
	flags := provincecmd.ChangeFlags{Dir: &v.dir, Anyway: new(false), DryRun: new(false), AsJSON: new(false)}
	err := flags.CarryOut(ctx, cli.Stdio{In: v.std.In, Out: &said, Err: v.std.Err}, "enter the contacts", q)
	if err != nil || v.tool.Remote { // from an engineer's machine it is a proposal
		io.WriteString(v.std.Out, said.String())
		return err
	}
	fmt.Fprintf(v.std.Out, "The telephone numbers and addresses of %d offices are entered.\n", len(q.Offices))
	return nil
}

// The columns of admins.csv that are read back.
const (
	loginColumn    = 4
	passwordColumn = 5
)

var adminHeadings = []string{
	Headings[0], Headings[1], Headings[2], "Đăng nhập tại / Signs in at", Headings[7], "Mật khẩu đầu / First password",
}

// makeAdmins writes the passwords down before it makes the accounts, so that a crash leaves no account without one.
func (v *inviter) makeAdmins(ctx context.Context) error {
	path := filepath.Join(v.out, adminsFile)
	listed, err := readAdmins(path)
	if err != nil {
		return err
	}
	lacking, err := v.lackingAdmins(ctx)
	if err != nil || len(lacking) == 0 {
		return err
	}
	passwords := map[string]string{}
	for _, r := range lacking {
		i := slices.IndexFunc(listed, func(line []string) bool { return line[loginColumn] == r.Login })
		if i < 0 {
			desk := ""
			if r.Server != "" {
				desk = r.Portal + "/vi/desk"
			}
			i, listed = len(listed), append(listed, []string{
				string(r.Code), r.Name, r.Admin, desk, r.Login, session.FirstPassword(),
			})
		}
		passwords[r.Login] = listed[i][passwordColumn]
	}
	if err := writeAdmins(path, listed); err != nil {
		return err
	}
	for _, r := range lacking {
		grants := []directory.Grant{{Office: r.Code, Role: directory.Admin}}
		a := directory.Account{Login: r.Login, Name: r.Admin, Grants: grants}
		if err := provincecmd.AddStaffAccount(ctx, v.std, v.tool, a, passwords[r.Login]); err != nil {
			return fmt.Errorf("the admin of %s: %w", r.Code, err)
		}
	}
	fmt.Fprintf(v.std.Out, "%d admins have an account. Their first passwords are in %s: give each to its owner.\n",
		len(lacking), path)
	return nil
}

// lackingAdmins are the rows whose office has nobody of that login.
func (v *inviter) lackingAdmins(ctx context.Context) (lacking []Row, _ error) {
	for _, r := range v.rows {
		if r.Admin == "" {
			continue
		}
		var staff server.AccountList
		if err := v.tool.Get(ctx, "/accounts?office="+url.QueryEscape(string(r.Code)), &staff); err != nil {
			return nil, err
		}
		if !slices.ContainsFunc(staff.Accounts, func(a directory.Account) bool { return a.Login == r.Login }) {
			lacking = append(lacking, r)
		}
	}
	return lacking, nil
}

func readAdmins(path string) ([][]string, error) {
	b, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return [][]string{adminHeadings}, nil
	}
	if err != nil {
		return nil, err
	}
	r := csv.NewReader(bytes.NewReader(input.Decode(b)))
	r.FieldsPerRecord = len(adminHeadings)
	all, err := r.ReadAll()
	if err != nil {
		return nil, fmt.Errorf("%s is not as this command wrote it: %w; move it away", path, err)
	}
	return all, nil
}

func writeAdmins(path string, all [][]string) error {
	b := bytes.NewBufferString(input.ByteOrderMark)
	if err := csv.NewWriter(b).WriteAll(all); err != nil {
		return err
	}
	return disk.WriteFile(path, b.Bytes())
}

func (v *inviter) issueTokens(ctx context.Context) error {
	kept, err := v.keptTokens(ctx)
	if err != nil {
		return err
	}
	byServer := map[string][]invitee{}
	for _, r := range v.rows {
		t, at := server.TokenAnswer{Token: kept[r.Code]}, v.province.serverOf(r.Code)
		switch {
		case r.Server == "":
			continue
		case at != "" && at != r.Server:
			fmt.Fprintf(v.std.Err, "%s has a machine at %s, and stays there; to move it, see motcua node move\n", r.Code, at)
			continue
		case at != "" && t.Token == "":
			continue
		case t.Token == "":
			if err := v.tool.Post(ctx, "/token", server.TokenRequest{Office: r.Code}, &t); err != nil {
				return fmt.Errorf("the token of %s: %w", r.Code, err)
			}
			provincecmd.NoteProposed(v.std, t.Proposal)
		}
		byServer[r.Server] = append(byServer[r.Server], invitee{r.Code, r.Portal, t.Token})
	}
	for _, name := range slices.Sorted(maps.Keys(byServer)) {
		path := filepath.Join(v.out, strings.ReplaceAll(name, ":", "-")+invitationEnd)
		if err := invitationFile(path).Save(invitation{Server: name, Offices: byServer[name]}); err != nil {
			return err
		}
		fmt.Fprintf(v.std.Out, "%s has the tokens of %d offices, good for a day. On %s, give it to: motcua host enrol\n",
			path, len(byServer[name]), name)
	}
	if len(byServer) == 0 {
		fmt.Fprintln(v.std.Out, "No office of the table waits for a server.")
	}
	return nil
}

// goodTokens are the IDs of those that are good for an hour more. So are used ones whose machine is trusted:
// its enrolment may have broken off at the last step, and goes on with that token alone.
func goodTokens(
	ctx context.Context, tool *adminsocket.Client, trusted func(directory.OfficeCode) bool,
) (map[string]bool, error) {
	var all []server.TokenStatus
	err := tool.Get(ctx, "/tokens", &all)
	good := map[string]bool{}
	for _, t := range all {
		good[t.ID] = t.State == server.TokenOpen && time.Until(t.Expires) > time.Hour ||
			t.State == server.TokenUsed && trusted(t.Office)
	}
	return good, err
}

// keptTokens are the good ones of an earlier run.
func (v *inviter) keptTokens(ctx context.Context) (map[directory.OfficeCode]string, error) {
	good, err := goodTokens(ctx, v.tool, func(code directory.OfficeCode) bool { return v.province.serverOf(code) != "" })
	if err != nil {
		return nil, err
	}
	files, err := os.ReadDir(v.out)
	if err != nil {
		return nil, err
	}
	kept := map[directory.OfficeCode]string{}
	for _, f := range files {
		var earlier invitation
		if filepath.Ext(f.Name()) != invitationEnd || invitationFile(filepath.Join(v.out, f.Name())).Load(&earlier) != nil {
			continue
		}
		for _, o := range earlier.Offices {
			if t, err := directory.ParseToken(o.Token); err == nil && good[t.Hash().Short()] {
				kept[t.Office] = o.Token
			}
		}
	}
	return kept, nil
}

// writeNames writes the records that lead each portal's name to its server, as lines of a zone file.
func (v *inviter) writeNames() error {
	var b bytes.Buffer
	for _, r := range v.rows {
		if at := v.province.serverOf(r.Code); r.Server == "" || at != "" && at != r.Server {
			continue
		}
		record := "CNAME " + r.Server + "."
		if ip := net.ParseIP(r.Server); ip.To4() != nil {
			record = "A " + r.Server
		} else if ip != nil {
			record = "AAAA " + r.Server
		}
		fmt.Fprintf(&b, "%s. IN %s\n", settings.Host(r.Portal), record)
	}
	path := filepath.Join(v.out, namesFile)
	if err := disk.WriteFile(path, b.Bytes()); err != nil {
		return err
	}
	fmt.Fprintf(v.std.Out, "%s has the offices' records for the DNS.\n", path)
	return nil
}
