package main

import (
	"context"
	"fmt"
	"runtime"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/version"
)

func versionCommand() *cli.Command {
	c := cli.New("version", "", "print what this program was built from", "motcua version")
	c.Run = func(_ context.Context, std cli.Stdio, _ []string) error {
		fmt.Fprintln(std.Out, versionLine())
		if err := version.Running().CheckTag(); err != nil {
			fmt.Fprintln(std.Err, "warning:", err)
		}
		return nil
	}
	return c
}

// versionLine names the build and its commit. Every release reads the second word as the [releaseVersion].
func versionLine() string {
	build := version.Running()
	words := "motcua " + build.Version()
	if build.Revision != "" {
		words += " " + build.Revision
	}
	if build.Modified {
		words += " (modified)"
	}
	return words + ", " + runtime.Version()
}

// releaseVersion is the semantic version alone, by which releases are ordered.
func releaseVersion() string { return version.Running().Version() }
