package provincecmd

import (
	"motcua/cmd/admin"
	"motcua/cmd/internal/cli"
)

func DirectoryTool(name, dir string) (*admin.Client, error) {
	if err := cli.RequireData(name, dir); err != nil {
		return nil, err
	}
	return admin.NewClient(dir)
}

const DirectoryFolder = "`folder` of a running directory server, or your own (motcua engineer)"
