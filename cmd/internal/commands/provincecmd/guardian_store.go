package provincecmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"motcua/cmd/internal/cli"
	"motcua/directory"
	"motcua/directory/backuppolicy"
	"motcua/directory/input"
	"motcua/directory/provision"
	"motcua/directory/server"
	"motcua/directory/server/s3"
	"motcua/directory/settings"
	"motcua/replication"
	"motcua/replication/backupserver"
)

const maxKeys = 1 << 10 // bytes

type storeFlags struct {
	url, keys, region, roots     string
	remove, unchecked, directory bool
}

func storeCommand() *cli.Command {
	c := cli.New("guardian store", "NAME", "add a bucket or a folder as a backup target, change its keys, or remove it",
		"motcua guardian store"+onServer+"--url https://s3.example.vn/motcua-backups --keys keys.txt s3:main")
	var f storeFlags
	c.Flags.StringVar(&f.url, "url", "", "`URL` of a bucket, https://HOST/BUCKET[/FOLDER], or the path of a folder")
	c.Flags.BoolVar(&f.directory, "directory", false, "keep the directory's own backup there too, always up to date")
	c.Flags.StringVar(&f.keys, "keys", "", "`file` with two lines: the access key's id, then its secret")
	c.Flags.StringVar(&f.region, "region", "", "`region` of the bucket (default: the store is asked)")
	c.Flags.StringVar(&f.roots, "roots", "", "PEM `file` with the authorities that vouch for the store")
	c.Flags.BoolVar(&f.remove, "remove", false, "remove the store, once it keeps no backup")
	c.Flags.BoolVar(&f.unchecked, "unchecked", false, "do not ask the store: it is out of this machine's reach, or gone")
	return changesPolicy(c, func(ctx context.Context, p *province, args []string) error {
		if len(args) != 1 {
			return cli.Usagef("guardian store: give one name, as in: %s", c.Example)
		}
		name := replication.Name("s3:" + strings.TrimPrefix(strings.ToLower(strings.TrimSpace(args[0])), "s3:"))
		if f.remove {
			return f.removeStore(ctx, p, name)
		}
		return f.setStore(ctx, p, name)
	})
}

func (p *province) dropStore(name replication.Name) {
	p.policy.Stores = slices.DeleteFunc(p.policy.Stores, func(s backuppolicy.Store) bool { return s.Name == name })
}

func (f storeFlags) setStore(ctx context.Context, p *province, name replication.Name) error {
	s, known := p.policy.Store(name)
	url := cmp.Or(strings.TrimRight(strings.TrimSpace(f.url), "/"), s.Server)
	switch {
	case url == "" || f.keys == "" && !strings.HasPrefix(url, "/"):
		return cli.Usagef("guardian store: give --keys, and --url for a store that is not there yet")
	case known && url != s.Server:
		return cli.Usagef("guardian store: the backups in %s are at %s; add the other bucket under another name, "+
			"and choose that", name, s.Server)
	}
	s.Name, s.Server, s.Secret, s.Region = name, url, settings.ReferencePrefix, cmp.Or(f.region, s.Region)
	s.Directory = s.Directory || f.directory
	if s.IsFolder() {
		s.Secret = ""
	}
	if f.roots != "" {
		b, err := FileStart(f.roots, directory.MaxAnnex)
		if err != nil {
			return err
		}
		s.Roots = string(input.Decode(b))
	}
	p.dropStore(name)
	p.policy.Stores = append(p.policy.Stores, s)
	if err := p.policy.Validate(); err != nil {
		return cli.Usagef("guardian store: %v", err)
	}
	if s.IsFolder() {
		return f.markFolder(p, url)
	}
	b, err := FileStart(f.keys, maxKeys)
	if err != nil { // the error would repeat a key that was typed in the place of the file
		return errors.New("guardian store: the file of --keys cannot be read; put the keys into a file, and name that")
	}
	keys, err := backuppolicy.ReadKeys(b)
	if err != nil {
		return cli.Usagef("guardian store: %s: %v", f.keys, err)
	}
	client, err := s3.Open(s, keys)
	if err == nil && !f.unchecked {
		err = client.Try(ctx)
	}
	if errors.Is(err, s3.ErrVersions) {
		return fmt.Errorf("guardian store: %s cannot be used: %w", url, err)
	}
	if err != nil {
		return fmt.Errorf("guardian store: %s cannot be used: %w; check address, bucket and keys", url, err)
	}
	added := &p.policy.Stores[len(p.policy.Stores)-1]
	return p.tool.Post(ctx, "/secret", provision.Secret{Server: url, Value: b}, &added.Secret)
}

func (f storeFlags) markFolder(p *province, dir string) error {
	if p.tool.Remote || f.keys+f.roots+f.region != "" {
		return cli.Usagef("guardian store: add a folder on the server that has it, without --keys, --roots and --region")
	}
	if s3.Folder(dir).Present() != nil {
		p.done = "The disk at " + dir + " is in use. Each office begins to send its whole backup within ten minutes."
	}
	if err := s3.Folder(dir).Mark(); err != nil {
		return fmt.Errorf("guardian store: %s cannot be used: %w; make the folder for the server's user", dir, err)
	}
	return nil
}

func (f storeFlags) removeStore(ctx context.Context, p *province, name replication.Name) error {
	store, known := p.policy.Store(name)
	if !known {
		return cli.Usagef("guardian store: there is no store %s; motcua guardian show names them", name)
	}
	if slices.Contains(p.policy.Named(), name) {
		return cli.Usagef(
			"guardian store: %s is chosen; first choose another backup target with motcua guardian choose", name)
	}
	if p.dropStore(name); f.unchecked {
		return nil
	}
	var all []server.StoreKept
	if err := p.tool.Get(ctx, "/guardian/stores", &all); err != nil {
		return err
	}
	for _, s := range all {
		if s.Name == name && s.Problem != "" {
			return fmt.Errorf("guardian store: %s does not tell what it keeps: %s; if it is gone for good, "+
				"give --unchecked", name, s.Problem)
		}
		if s.Name != name || len(s.Kept) == 0 {
			continue
		}

		if live := slices.DeleteFunc(s.Kept, isDropped); len(live) > 0 {
			return fmt.Errorf("guardian store: %s still keeps backups (%d, among them that of %s); "+
				"wait until they have moved", name, len(live), live[0].Office)
		}
		p.left = fmt.Sprintf("%s still holds dropped backups, which nothing will delete. "+
			"Keep them for 30 days after the move, then erase %s yourself.", name, store.Server)
	}
	return nil
}

func isDropped(k backupserver.Kept) bool { return k.Streams == 0 && !k.DroppedUntil.IsZero() }
