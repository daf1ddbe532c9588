package hostcmd

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"net"
	"slices"
	"strings"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/cmd/internal/host"
	"motcua/directory"
	"motcua/directory/datadir"
	"motcua/directory/server"
	"motcua/directory/settings"
)

func replaceCommand() *cli.Command {
	c := cli.New("host replace", "SERVER", "revoke the keys of a lost host's offices, and invite its replacement",
		"motcua host replace --data /var/lib/motcua/directory --reason fire host-1.example.vn")
	reach := provincecmd.DirectoryFlag(c)
	var r Replacement
	c.Flags.StringVar(&r.Reason, "reason", "", "`why`; everyone can read it")
	c.Flags.StringVar(&r.By, "by", "", "`name` or IP address of the replacement (default: that of the lost host)")
	c.Flags.StringVar(&r.File, "out", "restore"+invitationEnd, "`file` for the tokens; keep it when you repeat this")
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		if len(args) != 1 || r.Reason == "" {
			return cli.Usagef("%s: give --reason and the lost host's name, as in: %s", c.Name, c.Example)
		}
		r.Lost = strings.ToLower(args[0])
		r.By = cmp.Or(strings.ToLower(r.By), r.Lost)
		if err := host.CheckServer(r.By); err != nil {
			return cli.Usagef("%s: %v", c.Name, err)
		}
		tool, err := reach(ctx)
		if err != nil {
			return err
		}
		count, err := r.Invite(ctx, std, tool)
		if err != nil {
			return fmt.Errorf("%s: %w", c.Name, err)
		}
		if count == 0 {
			return fmt.Errorf("%s: no office is at %s; motcua directory status shows their addresses", c.Name, r.Lost)
		}
		fmt.Fprintf(std.Out, "%s has the tokens of %d offices, good for a day. On %s, give it to: motcua restore\n",
			r.File, count, r.By)
		return nil
	}
	return c
}

// Replacement puts one host in the place of another.
type Replacement struct {
	Lost, By, Reason string
	File             string // of the invitation
	// Spared are offices that are known to be on the replacement. Their keys stay.
	Spared []directory.OfficeCode
}

// Invite revokes the keys of the lost host, writes the invitation, and counts its offices. It keeps the tokens that
// the file has already, so it can be repeated while the restore is under way.
func (r Replacement) Invite(ctx context.Context, std cli.Stdio, tool *adminsocket.Client) (int, error) {
	var s server.Status
	if err := tool.Get(ctx, "/status", &s); err != nil {
		return 0, err
	}
	machines := map[directory.OfficeCode]server.NodeStatus{}
	for _, n := range slices.Backward(s.Nodes) { // the node in use comes before those that it replaced
		machines[n.Office] = n
	}
	v, err := r.earlier(ctx, tool, machines)
	if err != nil {
		return 0, err
	}
	if len(v.Offices) > 0 {
		fmt.Fprintf(std.Err, "%d offices keep their tokens. If %s is of an earlier loss, delete it and repeat this.\n",
			len(v.Offices), r.File)
	}
	lost, err := r.lostAmong(machines, append(v.codes(), r.Spared...))
	if err != nil || len(lost) == 0 {
		return len(v.Offices), err
	}
	if err := invitationFile(r.File).Save(v); err != nil { // before any key is revoked
		return 0, err
	}
	for _, n := range lost {
		token, err := r.reissue(ctx, std, tool, n)
		switch {
		case err != nil && n.Closed:
			fmt.Fprintf(std.Out, "%s has closed, and is left out: %v\n", n.Office, err)
		case err != nil:
			return 0, fmt.Errorf("%s: %w; repeat the command", n.Office, err)
		default:
			v.Offices = append(v.Offices, invitee{n.Office, r.portal(n.Portal), token})
		}
	}
	return len(v.Offices), invitationFile(r.File).Save(v)
}

// earlier reads the invitation of an earlier run, without the tokens that serve no more.
func (r Replacement) earlier(
	ctx context.Context, tool *adminsocket.Client, machines map[directory.OfficeCode]server.NodeStatus,
) (invitation, error) {
	v := invitation{Server: r.By}
	if err := (datadir.JSONFile{Path: r.File, Remedy: "name another file with --out"}).Load(&v); err != nil {
		return v, err
	}
	if v.Server != r.By {
		return v, fmt.Errorf("%s invites %s; name another file with --out", r.File, v.Server)
	}
	good, err := goodTokens(ctx, tool, func(code directory.OfficeCode) bool { return machines[code].Revoked == nil })
	v.Offices = slices.DeleteFunc(v.Offices, func(o invitee) bool {
		t, err := directory.ParseToken(o.Token)
		return err != nil || !good[t.Hash().Short()]
	})
	return v, err
}

// lostAmong picks the offices of the lost host that have no token yet. It refuses a host that runs.
func (r Replacement) lostAmong(
	machines map[directory.OfficeCode]server.NodeStatus, invited []directory.OfficeCode,
) (lost []server.NodeStatus, _ error) {
	for _, code := range slices.Sorted(maps.Keys(machines)) {
		switch n := machines[code]; {
		case n.Host() != r.Lost, slices.Contains(invited, code), n.Closed && n.Revoked != nil:
		case n.Connected && n.Revoked == nil:
			return nil, fmt.Errorf("%s still runs at %s, or did until a few minutes ago, so nothing was changed; "+
				"the directory takes up to four minutes to give a host up: repeat this once motcua province status "+
				"shows it as unreachable; if it was stolen, use motcua key revoke first", code, r.Lost)
		default:
			lost = append(lost, n)
		}
	}
	return lost, nil
}

func (r Replacement) reissue(
	ctx context.Context, std cli.Stdio, tool *adminsocket.Client, n server.NodeStatus,
) (string, error) {
	if n.Revoked == nil {
		if err := tool.Post(ctx, "/revoke", server.RevokeRequest{Office: n.Office, Reason: r.Reason}, nil); err != nil {
			return "", err
		}
	}
	var a server.TokenAnswer
	err := tool.Post(ctx, "/token", server.TokenRequest{Office: n.Office}, &a)
	provincecmd.NoteProposed(std, a.Proposal)
	return a.Token, err
}

// portal keeps a name, and moves a portal that was the lost host's own IP address.
func (r Replacement) portal(had string) string {
	if settings.Host(had) != r.Lost || net.ParseIP(r.Lost) == nil {
		return had
	}
	return strings.Replace(had, r.Lost, r.By, 1)
}
