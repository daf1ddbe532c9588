package main

import (
	"bytes"
	"debug/elf"
	"strings"

	"golang.org/x/mod/semver"
)

// signerDebian is the package of the signing program. Its user and its unit are in the main package: an office that
// has built the program itself needs them too.
func (p program) signerDebian(a *archiver, from files) []byte {
	libc, err := neededLibc(p.body)
	a.note(err)
	return p.deb(a, from.in("debian/signer"), files{
		"./usr/bin/motcua-signer":                       p.file,
		"./usr/share/doc/motcua-signer/copyright":       from["LICENSE"],
		"./usr/share/doc/motcua-signer/" + licencesFile: from[licencesFile],
	}, "$LIBC", libc)
}

// neededLibc returns the oldest version of the GNU C library that has all the symbols of a program.
func neededLibc(body []byte) (string, error) {
	f, err := elf.NewFile(bytes.NewReader(body))
	if err != nil {
		return "", err
	}
	symbols, err := f.ImportedSymbols()
	newest := "2"
	for _, s := range symbols {
		if v, ok := strings.CutPrefix(s.Version, "GLIBC_"); ok && semver.Compare("v"+v, "v"+newest) > 0 {
			newest = v
		}
	}
	return newest, err
}
