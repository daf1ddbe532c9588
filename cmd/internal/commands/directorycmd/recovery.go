package directorycmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	"motcua/cmd/internal/ceremony"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/hostcmd"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/crypto/cbor"
	"motcua/crypto/escrow"
	"motcua/crypto/signed"
	"motcua/directory/server"
	"motcua/replication/storage/disk"
)

// RecoveryCommands are the ceremonies of the province's key for backups.
func RecoveryCommands() []*cli.Command {
	return []*cli.Command{recoveryInitCommand(), recoveryPublishCommand(), recoveryCheckCommand(), recoveryOpenCommand()}
}

func recoveryInitCommand() *cli.Command {
	c := cli.New("recovery init", "", "make another key for backups, and split it among officials",
		`motcua recovery init --recovery-key genesis.recovery --shares 5 --threshold 3 --out ceremony --holders "Nguyễn Văn An, Sở Tư pháp; Trần Thị Bích, Sở Nội vụ; Lê Hòa, Sở Tài chính; Phạm Minh, Văn phòng; Võ Lan, Thanh tra"`)
	signer := c.Flags.String("recovery-key", "", "`file` of the directory's recovery key, which signs the new one")
	split := addSplitFlags(c)
	number := c.Flags.Int("number", 2, "`number` of the key: one more than that of the key it replaces")
	out := c.Flags.String("out", "", "new `folder` for the shares and the public key")
	c.Run = func(_ context.Context, std cli.Stdio, _ []string) error {
		if *signer == "" || *out == "" || *number < 1 || *number > 1<<30 {
			return cli.Usagef("recovery init: give --recovery-key and --out, as in: %s", c.Example)
		}
		if err := split.check(); err != nil {
			return err
		}
		key, err := readRecoveryKey(*signer)
		if err != nil {
			return err
		}
		if _, err := split.makeKey(*out, uint32(*number), key); err != nil {
			return err
		}

		split.report(std.Out, *out)
		fmt.Fprintf(std.Out, "Then publish the key: motcua recovery publish --data FOLDER %s\n",
			filepath.Join(*out, ceremony.KeyFile))
		return nil
	}
	return c
}

// split says among whom a key for backups is split.
type split struct {
	shares, threshold int
	holders           string
}

func addSplitFlags(c *cli.Command) *split {
	s := new(split)
	c.Flags.IntVar(&s.shares, "shares", 5, "how many `shares` of the key for backups, one for each official")
	c.Flags.IntVar(&s.threshold, "threshold", 3, "how `many` of them open a backup together")
	c.Flags.StringVar(&s.holders, "holders", "",
		"`names` of the officials, in the order of the shares, divided by semicolons (default: "+
			"they write their names on the sheets)")
	return s
}

func (s *split) check() error {
	if n := len(holderNames(s.holders)); n > 0 && n != s.shares {
		return cli.Usagef("--holders names %d officials, and there are %d shares: one for each", n, s.shares)
	}
	return nil
}

// makeKey writes the shares of a new key into a new folder, and returns the key's signed record.
func (s *split) makeKey(folder string, number uint32, signer *signed.Key) ([]byte, error) {
	r, shares, err := escrow.NewKey(number, s.shares, s.threshold, time.Now(), signer)
	if err != nil {
		return nil, err
	}
	if err := ceremony.Write(folder, ceremony.Words{Holders: holderNames(s.holders)}, r, shares); err != nil {
		return nil, err
	}
	return cbor.Marshal(r)
}

func (s *split) report(w io.Writer, folder string) {
	fmt.Fprintf(w, `Wrote %d shares to %s, any %d of which open a backup, and %s, which is public.
Each is a sheet to print (share-1.html, in any browser) and the same as a file (share-1.txt). Check them
(motcua recovery check), give each official one, on paper or on a USB drive of their own, and destroy these files.
`, s.shares, folder, s.threshold, ceremony.KeyFile)
}

// holderNames parts what --holders says. Each name is one line.
func holderNames(text string) (names []string) {
	for part := range strings.SplitSeq(text, ";") {
		if name := strings.Join(strings.Fields(part), " "); name != "" {
			names = append(names, name)
		}
	}
	return names
}

func readRecoveryKey(path string) (*signed.Key, error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, fmt.Errorf("read recovery key: %w", err)
	}
	return server.ReadRecoveryKey(text)
}

func recoveryPublishCommand() *cli.Command {
	c := cli.New("recovery publish", "FILE",
		"give the public key for backups to a server of the directory, which hands it on to all nodes",
		"motcua recovery publish --data /var/lib/motcua/directory ceremony/backup.key")
	reach := provincecmd.ServerFlag(c, "`folder` of a running directory server, or of a node that reaches none")
	c.NeedArg("give the file of the key")
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		tool, err := reach(ctx)
		if err != nil {
			return err
		}
		b, err := os.ReadFile(args[0])
		if err != nil {
			return fmt.Errorf("publish key for backups: %w", err)
		}
		var a server.BackupKeyAnswer
		if err := tool.Post(ctx, "/backup-key", server.BackupKeyRequest{Record: b}, &a); err != nil {
			return err
		}
		if a.Newer {
			fmt.Fprintln(std.Out, "Published. Every node begins to stream its backup when it hears of the key: "+
				"within the hour if it is online.")
		} else {
			fmt.Fprintln(std.Out, "This key, or a newer one, is known already.")
		}
		return nil
	}
	return c
}

func recoveryCheckCommand() *cli.Command {
	c := cli.New("recovery check", "SHARE…",
		"tell whether shares are whole, and whether they open backups together; nothing is written",
		"motcua recovery check ceremony/share-1.txt ceremony/share-4.txt ceremony/share-5.txt\n"+
			"motcua recovery check - - -     # three shares, typed from their sheets")
	asJSON := c.JSONFlag()
	c.Run = func(_ context.Context, std cli.Stdio, args []string) error {
		if len(args) == 0 {
			return cli.Usagef("recovery check: give files of shares, or - for each that is typed from paper")
		}
		shares, err := readShares(std, args)
		if err != nil {
			return err
		}
		_, err = escrow.Combine(shares)
		v := struct {
			Key       string `json:"key"`
			Numbers   []int  `json:"numbers"`
			Shares    int    `json:"shares"`
			Threshold int    `json:"threshold"`
			Opens     bool   `json:"opens"`
			Why       string `json:"why,omitempty"`
		}{
			Key: fmt.Sprintf("%x", shares[0].Key), Shares: int(shares[0].Shares), Threshold: int(shares[0].Threshold),
			Opens: err == nil,
		}
		var numbers []string
		for _, s := range shares {
			v.Numbers, numbers = append(v.Numbers, int(s.X)), append(numbers, fmt.Sprint(s.X))
		}
		if err != nil {
			v.Why = err.Error()
		}
		few := errors.Is(err, escrow.ErrFew)
		switch {
		case *asJSON:
			if shown := cli.PrintJSON(std.Out, v); shown != nil || few {
				err = shown
			}
		case v.Opens:
			fmt.Fprintf(std.Out, "These shares open backups encrypted to the key %s.\n", v.Key)
		case few:
			fmt.Fprintf(std.Out, "Whole: share %s of %d of the key %s. It takes %d to open a backup.\n",
				strings.Join(numbers, ", "), v.Shares, v.Key, v.Threshold)
			err = nil
		}
		return err
	}
	return c
}

func recoveryOpenCommand() *cli.Command {
	c := cli.New("recovery open", "SHARE…",
		"answer the request of a new machine, with enough officials' shares; best on a machine without a network",
		"motcua recovery open --request request --machine 9f27bb6d8c76 --answer answer share-1.txt share-4.txt "+
			"share-5.txt\n"+
			"motcua recovery open --request request --machine 9f27bb6d8c76 --answer answer - - -     # typed from their sheets")
	request := c.Flags.String("request", "", "`file` that motcua restore has written")
	machine := c.Flags.String("machine", "",
		"the first `digits` of the new machine's key, as motcua key list or host vouch shows them: "+
			"read them from the directory, not from the request")
	answer := c.Flags.String("answer", "", "`file` to write, to be brought to the new machine")
	c.Run = func(_ context.Context, std cli.Stdio, args []string) error {
		if *request == "" || *answer == "" || *machine == "" || len(args) == 0 {
			return cli.Usagef("recovery open: give --request, --machine, --answer and the shares, as in: %s", c.Example)
		}
		b, err := os.ReadFile(*request)
		if err != nil {
			return fmt.Errorf("open backup: %w", err)
		}
		if hostcmd.IsRequest(b) {
			return answerHost(std, b, *machine, *answer, args)
		}
		q, err := escrow.ReadRequest(b)
		if err != nil {
			return err
		}
		if id := q.Machine.ID().String(); len(*machine) < 8 || !strings.HasPrefix(id, *machine) {
			return fmt.Errorf("open backup: the request is of the machine %.12s, not of %s: "+
				"do not open it for somebody else; ask motcua key list %s", id, *machine, q.Office)
		}
		shares, err := readShares(std, args)
		if err != nil {
			return err
		}
		key, err := escrow.Combine(shares)
		if err != nil {
			return err
		}
		out, err := q.Answer(key)
		if err != nil {
			return err
		}
		if err := disk.WriteFile(*answer, out); err != nil {
			return fmt.Errorf("open backup: %w", err)
		}
		fmt.Fprintf(std.Out, "Wrote %s: it opens the backup of %s up to %s, for the machine %s alone.\n", *answer,
			q.Office, cli.ShortTime(time.Unix(q.Until, 0)), q.Machine.ID().Short())
		return nil
	}
	return c
}

// answerHost opens the key once for all offices of a host.
func answerHost(std cli.Stdio, request []byte, digits, file string, shareFiles []string) error {
	all, err := hostcmd.ReadRequest(request)
	if err != nil {
		return err
	}
	if !strings.EqualFold(digits, all.Digits()) {
		return errors.New("open backup: the digits are not this request's: do not open it for somebody else; " +
			"ask for all digits of motcua host vouch")
	}
	shares, err := readShares(std, shareFiles)
	if err != nil {
		return err
	}
	key, err := escrow.Combine(shares)
	if err != nil {
		return err
	}
	answer, leftOut := all.Answer(key)
	if answer == nil {
		return leftOut
	}
	if err := disk.WriteFile(file, answer); err != nil {
		return fmt.Errorf("open backup: %w", err)
	}
	fmt.Fprintf(std.Out, "Wrote %s: it opens these backups, each for its own machine alone.\n", file)
	for _, q := range all {
		if q.Key == key.Public().ID() {
			fmt.Fprintf(std.Out, "%-10s  up to %s\n", q.Office, cli.ShortTime(time.Unix(q.Until, 0)))
		}
	}
	return leftOut
}
