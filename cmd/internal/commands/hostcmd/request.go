package hostcmd

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/cmd/internal/host"
	"motcua/crypto/digest"
	"motcua/crypto/encrypt"
	"motcua/crypto/escrow"
	"motcua/directory"
)

// Request asks the officials for the backups of a host's offices, all at once.
type Request []escrow.Request

// requestFile and answerFile are what goes to the officials and back, as JSON.
type (
	requestFile struct {
		Requests [][]byte `json:"requests"`
	}
	answerFile struct {
		Answers []host.Answer `json:"answers"`
	}
)

// IsRequest tells the request of a host from that of one node.
func IsRequest(b []byte) bool { return bytes.HasPrefix(b, []byte("{")) }

// ReadRequest decodes the request of a host.
func ReadRequest(b []byte) (all Request, _ error) {
	var f requestFile
	if json.Unmarshal(b, &f) != nil || len(f.Requests) == 0 {
		return nil, errors.New("this is not a request: name the file that motcua restore has written")
	}
	for _, part := range f.Requests {
		q, err := escrow.ReadRequest(part)
		if err != nil {
			return nil, err
		}
		all = append(all, q)
	}
	return all, nil
}

// Digits stand for all offices of the request and their machines. They are told by telephone.
func (all Request) Digits() string {
	var b []byte
	for _, q := range all {
		b = fmt.Appendf(b, "%q %s\n", q.Office, q.Machine.ID())
	}
	return digest.Of(b).String()[:20]
}

// Answer opens each backup for its machine alone. It names the offices that it leaves out, as those of another key.
func (all Request) Answer(key *encrypt.PrivateKey) (answer []byte, leftOut error) {
	var f answerFile
	for _, q := range all {
		b, err := q.Answer(key)
		if err != nil {
			leftOut = errors.Join(leftOut, fmt.Errorf("%s: %w", q.Office, err))
			continue
		}
		f.Answers = append(f.Answers, host.Answer{Office: directory.OfficeCode(q.Office), Answer: b})
	}
	if len(f.Answers) == 0 {
		return nil, leftOut
	}
	answer, err := json.Marshal(f)
	return answer, errors.Join(leftOut, err)
}

func vouchCommand() *cli.Command {
	c := cli.New("host vouch", "REQUEST", "check a request of host restore at the directory, for the officials",
		"motcua host vouch --data /var/lib/motcua/directory request")
	reach := provincecmd.DirectoryFlag(c)
	c.NeedArg("name the request")
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		tool, err := reach(ctx)
		if err != nil {
			return err
		}
		b, err := os.ReadFile(args[0])
		if err != nil {
			return err
		}
		all, err := ReadRequest(b)
		if err != nil {
			return err
		}
		p, err := askProvince(ctx, tool)
		if err != nil {
			return err
		}
		for _, q := range all {
			n := p.Machines[directory.OfficeCode(q.Office)]
			if n.Key != q.Machine.ID().Short() {
				return fmt.Errorf("%s: the machine that asks for %q is not that office's: do not answer", c.Name, q.Office)
			}
			fmt.Fprintf(std.Out, "%-10s  at %s since %s\n", n.Office, n.Addr, moment(n.Enrolled))
		}
		fmt.Fprintf(std.Out, "These machines are their offices' own. Tell the officials: --machine %s\n", all.Digits())
		return nil
	}
	return c
}
