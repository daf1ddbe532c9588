package pilot

import (
	"bytes"
	"context"
	"encoding/base64"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/hostcmd"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/cmd/internal/enrol"
	"motcua/cmd/internal/host"
	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/input"
	"motcua/directory/server"
	"motcua/node/account/session"
	"motcua/replication/storage/disk"
)

const (
	tokenPrefix = "motcua-join1."
	tokenCheck  = 4       // bytes of digest that tell a mistyped token
	maxToken    = 1 << 20 // bytes
)

// token says what a machine joins as. One field is set.
type token struct {
	Server  *server.JoinToken `cbor:"1,keyasint,omitempty"`
	Hosted  []invitee         `cbor:"2,keyasint,omitempty"`
	Office  *directory.Token  `cbor:"-"` // it has a text of its own
	Invited string            `cbor:"-"` // the host's name in an invitation
}

// text is one line. It is a secret.
func (t token) text() (string, error) {
	b, err := cbor.Marshal(t)
	check := digest.Of(b)
	return tokenPrefix + base64.RawURLEncoding.EncodeToString(slices.Concat(check[:tokenCheck], b)) + "\n", err
}

// readToken reads the name of a file, "-" for standard input, or the token itself. No error repeats a token.
func readToken(arg string, stdin io.Reader) (token, error) {
	from := io.Reader(strings.NewReader(arg))
	if arg == "-" && stdin != nil {
		from = stdin
	} else if f, err := os.Open(arg); err == nil {
		defer f.Close()
		from = f
	}
	b, err := io.ReadAll(io.LimitReader(from, maxToken))
	if err != nil {
		return token{}, err
	}
	if office, err := enrol.ReadToken("-", bytes.NewReader(b)); err == nil {
		return token{Office: &office}, nil
	}
	if name := hostcmd.InvitedServer(b); name != "" {
		return token{Invited: name}, nil
	}
	t, ok := parseToken(string(b))
	if !ok {
		return token{}, cli.Usagef("that is neither a whole token nor a readable file with one: copy it again")
	}
	return t, nil
}

// parseToken ignores white space, which mail programs add.
func parseToken(text string) (t token, ok bool) {
	_, text, _ = strings.Cut(strings.Join(strings.Fields(text), ""), tokenPrefix)
	b, err := base64.RawURLEncoding.Strict().DecodeString(text)
	if err != nil || len(b) < tokenCheck {
		return t, false
	}
	check := digest.Of(b[tokenCheck:])
	if !bytes.Equal(check[:tokenCheck], b[:tokenCheck]) || cbor.Unmarshal(b[tokenCheck:], &t) != nil {
		return t, false
	}
	return t, (t.Server != nil) != (len(t.Hosted) > 0)
}

// servers are those that the joining machine asks.
func (t token) servers() []directory.TokenServer {
	switch {
	case t.Server != nil:
		return []directory.TokenServer{t.Server.Issuer}
	case t.Office != nil:
		return t.Office.Servers
	}
	return t.Hosted[0].Token.Servers
}

func serverTokenCommand() *cli.Command {
	c := cli.New("directory token", "NAME…", "write NAME.token, with which one machine joins as a directory server",
		"motcua directory token dir-2 dir-3")
	reach := provincecmd.ServerFlag(c, "`folder` of a running directory server")
	c.Run = func(ctx context.Context, std cli.Stdio, names []string) error {
		if len(names) == 0 {
			return cli.Usagef("%s: want arguments, as in: %s", c.Name, c.Example)
		}
		tool, err := reach(ctx)
		if err != nil {
			return err
		}

		for _, name := range names {
			var t token
			if err := tool.Post(ctx, "/join/token", server.JoinTokenRequest{Name: name}, &t.Server); err != nil {
				return err
			}
			text, err := t.text()
			if err != nil {
				return err
			}
			if err := disk.WriteFile(name+".token", []byte(text)); err != nil {
				return err
			}
			fmt.Fprintf(std.Out, "On the machine that is to be %s: motcua join %[1]s.token\n", name)
		}
		fmt.Fprintln(std.Out, "A token is good once, for an hour. Whoever uses it gets all accounts: carry it like a key.")
		return nil
	}
	return c
}

func hostTokenCommand() *cli.Command {
	c := cli.New("host token", "OFFICE…", "print a token with which one machine becomes the host of these offices",
		`motcua host token --admin "Nguyễn Thị Hoa" "Diên Thọ" "Suối Hiệp" > host.token`)
	reach := provincecmd.DirectoryFlag(c)
	name := c.Flags.String("admin", "", "full `name` of the admin of those offices that have none")
	domain := c.Flags.String("domain", "", domainHelp)
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		var codes []directory.OfficeCode
		for _, arg := range args {
			if code := directory.OfficeCode(input.Code(arg)); !slices.Contains(codes, code) {
				codes = append(codes, code)
			}
		}
		if len(codes) == 0 {
			return cli.Usagef("%s: want arguments, as in: %s", c.Name, c.Example)
		}
		if err := host.CheckPortal("https://office." + *domain); *domain != "" && err != nil {
			return cli.Usagef("--domain: %w", err)
		}
		tool, err := reach(ctx)
		if err != nil {
			return err
		}
		return issueHostToken(ctx, std, tool, codes, *domain, input.Line(*name))
	}
	return c
}

func issueHostToken(
	ctx context.Context, std cli.Stdio, tool *adminsocket.Client, codes []directory.OfficeCode, domain, name string,
) error {
	lacking, err := withoutRole(ctx, tool, codes, directory.Admin)
	if err != nil {
		return err
	}
	if len(lacking) > 0 && name == "" {
		return cli.Usagef("%s has no admin: give a person's name with --admin", lacking[0])
	}
	invited, err := invite(ctx, tool, codes, domain, nil)
	if err != nil {
		return err
	}
	if len(lacking) > 0 {
		login := hostcmd.AdminLogin(lacking[0])
		password := session.FirstPassword()
		if err := addAdmin(ctx, tool, lacking, login, name, password); err != nil {
			return err
		}
		fmt.Fprintf(std.Err, "%s signs in as %s. The first password is shown once: %s\n", name, login, password)
	}
	text, err := token{Hosted: invited}.text()
	if err != nil {
		return err
	}
	fmt.Fprint(std.Out, text)
	fmt.Fprintln(std.Err, "Good once, for an hour. Carry it like a key, and give it to motcua join on the host.")
	return nil
}
