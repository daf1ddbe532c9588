package nodecmd

import (
	"context"
	"fmt"
	"io"
	"strings"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/records/archive"
	"motcua/node/server"
)

// Archive is the command that hands a year's closed dossiers to the archive.
func Archive(node provincecmd.NodeFlags) *cli.Command {
	c := cli.New("node archive", "[FOLDER]",
		"write a year's closed dossiers as encrypted BagIt packages for the archive, or list the years",
		"motcua node archive --data /var/lib/motcua/node\n"+
			`motcua node archive --data /var/lib/motcua/node --year 2026 --to "Lưu trữ cơ quan" /media/disk`)
	reach, h := node(c), &HandOver{}
	c.Flags.IntVar(&h.Order.Year, "year", 0, "`year` in which the dossiers closed (default: list the years)")
	c.Flags.StringVar(&h.Order.Recipient, "to", "", "`name` of the archive; the record has it, and applicants read it")
	c.Flags.StringVar(&h.Order.Replace, "replace", "",
		"`number` of a hand-over whose packages are lost: its dossiers are handed over again")
	size := c.Flags.Int64("size", 4000, "most `MiB` of one package")
	c.Flags.BoolVar(&h.AcceptDamage, "accept-damage", false,
		"hand damaged dossiers over with what is whole; packages and record name what is missing")
	asJSON := c.JSONFlag()
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) (err error) {
		lists := len(args) == 0 && h.Order == archive.Order{}
		if !lists && (len(args) != 1 || h.Order.Year == 0) {
			return cli.Usagef("node archive: give --year and then one folder, or neither; see motcua node archive --help")
		}
		if *size < 1 || *size > 1<<20 {
			return cli.Usagef("node archive: --size: give 1 to %d MiB", 1<<20)
		}
		if h.Node, err = reach(ctx); err != nil {
			return err
		}
		if lists {
			return listYears(ctx, h.Node, std.Out, *asJSON)
		}
		h.Folder, h.Bytes, h.Progress, h.Order.Replace = args[0], *size<<20, std.Err, strings.TrimSpace(h.Order.Replace)
		s, err := h.Run(ctx)
		if err != nil {
			return fmt.Errorf("node archive: %w", err)
		}
		return cli.Show(std, *asJSON, s, h.printEnd)
	}
	return c
}

func listYears(ctx context.Context, node *adminsocket.Client, w io.Writer, asJSON bool) error {
	var all server.ArchiveYears
	if err := node.Get(ctx, "/archive", &all); err != nil {
		return err
	}
	if asJSON {
		return cli.PrintJSON(w, all)
	}
	t := cli.Columns(w)
	if len(all.Years) == 0 {
		fmt.Fprintln(t, "No closed dossier is for the archive.")
	} else {
		fmt.Fprintln(t, "CLOSED IN\tDOSSIERS\tHANDED OVER\tLEFT")
	}
	for _, y := range all.Years {
		fmt.Fprintf(t, "%d\t%d\t%d\t%d\n", y.Year, y.Dossiers, y.HandedOver, y.Dossiers-y.HandedOver)
	}
	if len(all.HandOvers) > 0 {
		fmt.Fprintln(t, "\nHAND-OVER\tTO\tDOSSIERS\tPACKAGES\tSTATE")
	}
	for _, h := range all.HandOvers {
		state := "signed " + time.UnixMilli(h.Signed).In(directory.Zone).Format("02/01/2006")
		if h.Void {
			state = "replaced"
		} else if h.Open() {
			state = "not finished"
		}
		fmt.Fprintf(t, "%s\t%s\t%d of %d\t%d\t%s\n", h.Number(), h.Recipient, h.Done, h.Total, h.Packages, state)
	}
	return t.Flush()
}

func (h *HandOver) printEnd(w io.Writer, s server.ArchiveStanding) {
	l := i18n.EN
	fmt.Fprintf(w, "Hand-over %s to %s is signed: %s in %s, %s.\n", s.Number(), s.Recipient,
		l.N("archive.n_dossiers", s.Done), l.N("archive.n_packages", s.Packages), l.Size(s.Bytes))
	if s.Incomplete+s.Damaged > 0 {
		fmt.Fprintf(w, "The record names damaged dossiers: %d are incomplete, %d are in no package.\n",
			s.Incomplete, s.Damaged)
	}
	if away := h.elsewhere(s); len(away) > 0 {
		fmt.Fprintf(w, "These packages were written earlier and are not in this folder: %s.\n"+
			"If they are lost, hand their dossiers over again with --replace %s.\n", strings.Join(away, ", "), s.Number())
	}
	fmt.Fprintf(w, "Print %s twice, for both parties to sign.\n", h.path(s, "record.pdf"))
	printPassword(w, s.Password, h.path(s))
}
