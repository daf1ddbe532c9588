package nodecmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/directory"
	"motcua/replication"
	"motcua/replication/bundle"
)

func BundleCommands() []*cli.Command {
	return []*cli.Command{bundleWriteCommand(), bundleReadCommand()}
}

// nodeFlags name a running node: by its folder, or, in a demo, by the office.
type nodeFlags struct {
	c           *cli.Command
	dir, office *string
}

func addNodeFlags(c *cli.Command) nodeFlags {
	return nodeFlags{
		c,
		c.Flags.String("data", "", "`folder` of the running node"),
		c.Flags.String("office", "", "an `office` of the running demo, instead of --data"),
	}
}

// addBundleFlags are the flags of a node, whose folder may also be a directory server's.
func addBundleFlags(c *cli.Command) nodeFlags {
	f := addNodeFlags(c)
	c.Flags.Lookup("data").Usage = "`folder` of the running node, or of a directory server"
	return f
}

// NodeServer adds the flags that name a node, and returns that node.
func NodeServer(c *cli.Command) provincecmd.Server { return addNodeFlags(c).client }

// client reaches the node that the flags name.
func (f nodeFlags) client(ctx context.Context) (*adminsocket.Client, error) {
	dir := *f.dir
	switch {
	case dir == "" && *f.office == "":
		return nil, cli.Usagef("%s: name the node with --data, or an office of the demo with --office", f.c.Name)
	case dir == "":
		return demoNode(ctx, *f.office)
	}
	return adminsocket.NewClient(dir)
}

func bundleWriteCommand() *cli.Command {
	c := cli.New("bundle write", "FOLDER",
		"write what waits for other offices, and the receipts owed to them, onto a USB drive",
		"motcua bundle write --data /var/lib/motcua/node /media/usb\n"+
			"motcua bundle write --data /var/lib/motcua/node --size 7000 --part 2 /media/usb\n"+
			"motcua bundle write --data /var/lib/motcua/directory --to H32.22651 /media/usb")
	node := addBundleFlags(c)
	to := c.Flags.String("to", "",
		"only for these `offices`, separated by commas (default: all; a directory server needs one)")
	size := c.Flags.Int("size", 0,
		"divide it among several USB drives that hold so many `MiB` each (default: one bundle)")
	part := c.Flags.Int("part", 1, "which `number` of them to write")
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		if *size < 0 || *part < 1 || *part > 1 && *size == 0 {
			return cli.Usagef("bundle write: --part counts from 1 and goes with --size, as in: %s", c.Example)
		}
		if len(args) != 1 {
			return cli.Usagef("bundle write: name the folder of the USB drive, as in: %s", c.Example)
		}
		tool, err := node.client(ctx)
		if err != nil {
			return err
		}
		offices, err := node.offices(ctx, *to)
		if err != nil {
			return err
		}
		path, rep, err := writeBundle(ctx, std, tool,
			url.Values{"to": offices, "size": {strconv.Itoa(*size)}, "part": {strconv.Itoa(*part)}}, args[0])
		if err == nil {
			fmt.Fprintf(std.Out, "wrote %s: %d transfers and %d receipts for %s, edition %d\nAt the other office: "+
				"motcua bundle read --data FOLDER %s\n",
				path, rep.Parcels, rep.Receipts, cli.Names(rep.Index.To), rep.Index.Edition, args[0])
		}
		return err
	}
	return c
}

// offices are the codes that the words of --to mean; in a demo an office answers to its short name too.
func (f nodeFlags) offices(ctx context.Context, to string) ([]string, error) {
	words := strings.FieldsFunc(to, func(r rune) bool { return r == ',' || r == ' ' })
	if *f.dir != "" || len(words) == 0 {
		return words, nil
	}
	return demoOffices(ctx, words)
}

// writeBundle asks the node for a bundle and keeps it, whole or not at all.
func writeBundle(
	ctx context.Context, std cli.Stdio, tool *adminsocket.Client, what url.Values, dir string,
) (path string, rep bundle.Report, err error) {
	var s struct { // of a node or a directory server
		Office, Name string
		Servers      []struct{}
	}
	if err := tool.Get(ctx, "/status", &s); err != nil {
		return "", rep, err
	}
	if len(s.Servers) > 1 {
		fmt.Fprintln(std.Err, "Other directory servers may keep further transfers: repeat this on each.")
	}

	body, size, err := tool.Stream(ctx, http.MethodGet, "/bundle?"+what.Encode(), "", nil)
	if err != nil {
		return "", rep, err
	}
	defer body.Close()
	b := provincecmd.NewBar(std, "writing, KiB", int((max(size, 0)+1023)>>10))
	defer b.End()
	writer := replication.Name(cmp.Or(s.Office, s.Name))
	return bundle.Save(dir, writer, time.Now().In(directory.Zone), &barred{r: body, bar: b})
}

func bundleReadCommand() *cli.Command {
	c := cli.New("bundle read", "FILE|FOLDER…",
		"import transfers from a USB drive, and send on those of an offline office",
		"motcua bundle read --data /var/lib/motcua/node /media/usb")
	node := addBundleFlags(c)
	asJSON := c.JSONFlag()
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		if len(args) == 0 {
			return cli.Usagef("bundle read: name bundles or the folder of the USB drive, as in: %s", c.Example)
		}
		tool, err := node.client(ctx)
		if err != nil {
			return err
		}
		if err := tool.Get(ctx, "/status", nil); err != nil {
			return err
		}
		files, err := BundlesIn(args)
		if err != nil {
			return err
		}
		return readBundles(ctx, std, tool, files, *asJSON)
	}
	return c
}

// BundlesIn lists the bundles that the arguments name, folders opened, oldest name first.
func BundlesIn(args []string) ([]string, error) {
	var out []string
	for _, a := range args {
		info, err := os.Stat(a)
		if err != nil {
			return nil, fmt.Errorf("read bundle: %w; is the USB drive plugged in?", err)
		}
		if !info.IsDir() {
			out = append(out, a)
			continue
		}
		found, err := filepath.Glob(filepath.Join(a, "*"+bundle.Suffix))
		if err != nil {
			return nil, fmt.Errorf("read bundle: %w", err)
		}
		slices.Sort(found)
		out = append(out, found...)
	}
	if len(out) == 0 {
		return nil, fmt.Errorf("read bundle: no file named *%s there; is it the right USB drive?", bundle.Suffix)
	}
	return out, nil
}

// readBundles takes in the files one after the other; a bad one does not keep the next from being read. A stick that
// goes to and fro has bundles for others beside ours, and our own: they are a fault only where there is nothing else.
func readBundles(ctx context.Context, std cli.Stdio, tool *adminsocket.Client, files []string, asJSON bool) error {
	var errs, foreign []error
	for _, path := range files {
		rep, err := readBundle(ctx, std, tool, path)
		if err != nil {
			errs = append(errs, fmt.Errorf("%s: %w", path, err))
			continue
		}
		if asJSON {
			if err := cli.PrintJSON(std.Out, rep); err != nil {
				return err
			}
		}
		if rep.Foreign {
			foreign = append(foreign, fmt.Errorf("%s: %s", path, rep.Error))
			continue
		}
		if !asJSON && rep.From != "" { // what is no bundle says so below, and no more
			fmt.Fprintf(std.Out, "%s from %s: %d transfers and %d receipts taken, %d passed over (taken before, "+
				"or for other offices)\n", path, rep.From, rep.Parcels, rep.Receipts, rep.Passed)
		}
		if !asJSON && rep.Files > 0 {
			fmt.Fprintf(std.Out, "%d form files or earlier versions taken\n", rep.Files)
		}
		if !asJSON && rep.Roster {
			fmt.Fprintln(std.Out, "accounts of the staff updated")
		}
		for _, f := range rep.Faults {
			errs = append(errs, fmt.Errorf("%s: %s", path, f))
		}
		if rep.Error != "" {
			errs = append(errs, fmt.Errorf("%s: %s", path, rep.Error))
		}
	}
	if len(foreign) == len(files) {
		return errors.Join(foreign...)
	}
	for _, f := range foreign {
		fmt.Fprintln(std.Err, f)
	}
	return errors.Join(errs...)
}

func readBundle(
	ctx context.Context, std cli.Stdio, tool *adminsocket.Client, path string,
) (rep bundle.Summary, err error) {
	f, err := os.Open(path)
	if err != nil {
		return rep, err
	}
	defer f.Close()
	total := 0
	if info, err := f.Stat(); err == nil {
		total = int((info.Size() + 1023) >> 10)
	}
	b := provincecmd.NewBar(std, "reading, KiB", total)
	defer b.End()
	return rep, tool.Send(ctx, "/bundle", &barred{r: f, bar: b}, &rep)
}

// barred reads and moves a bar, in KiB.
type barred struct {
	r    io.Reader
	bar  *provincecmd.Bar
	done int64
}

func (b *barred) Read(p []byte) (int, error) {
	n, err := b.r.Read(p)
	b.done += int64(n)
	b.bar.At(int((b.done + 1023) >> 10))
	return n, err
}
