package main

import (
	"context"
	"fmt"
	"runtime/debug"

	"motcua/cmd/internal/cli"
)

func versionCommand() *cli.Command {
	c := cli.New("version", "", "print what this program was built from", "motcua version")
	c.Run = func(_ context.Context, std cli.Stdio, _ []string) error {
		fmt.Fprintln(std.Out, version())
		return nil
	}
	return c
}

// version names the build: the module's version or the commit it was built from.
func version() string {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return "motcua (unknown build)"
	}
	revision, dirty := "", ""
	for _, s := range info.Settings {
		switch {
		case s.Key == "vcs.revision":
			revision = " " + s.Value[:min(12, len(s.Value))]
		case s.Key == "vcs.modified" && s.Value == "true":
			dirty = " (modified)"
		}
	}
	return "motcua " + info.Main.Version + revision + dirty + ", " + info.GoVersion
}

// releaseVersion is the module's version alone, by which releases are ordered.
func releaseVersion() string {
	if info, ok := debug.ReadBuildInfo(); ok {
		return info.Main.Version
	}
	return ""
}
