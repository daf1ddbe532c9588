package main

import (
	"bytes"
	"crypto/md5"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"strconv"
	"strings"
)

// manual are the files of deploy/ that people read or copy.
var manual = []string{
	"manual/*", "manual/*/*", "manual/*/*/*", "openapi.json", "container/*", "nginx/*", "prometheus/*", "sample/*",
	licencesFile,
}

// readSource reads deploy/ and the licence. A mode comes from the content, so that the umask does not matter.
func readSource(repository string) (files, error) {
	licence, err := os.ReadFile(filepath.Join(repository, "LICENSE"))
	if err != nil {
		return nil, fmt.Errorf("%w; run this in the repository, or name it with --source", err)
	}
	ofFont, err := os.ReadFile(filepath.Join(repository, fontLicence))
	if err != nil {
		return nil, err
	}

	all := files{"LICENSE": plain(licence), fontLicence: plain(ofFont)}
	deploy := os.DirFS(filepath.Join(repository, "deploy"))
	return all, fs.WalkDir(deploy, ".", func(name string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return err
		}
		b, err := fs.ReadFile(deploy, name)
		if all[name] = plain(b); bytes.HasPrefix(b, []byte("#!")) {
			all[name] = file{body: b, mode: 0o755}
		}
		return err
	})
}

func (p program) addPackages(all, source files) (err error) {
	from := maps.Clone(source)
	if from[licencesFile], err = p.licences(source); err != nil {
		return err
	}

	a, platform := &archiver{time: p.time}, p.platform()
	if p.name == signingProgram {
		all[platform+"/motcua-signer.deb"] = plain(p.signerDebian(a, from))
		return a.err
	}
	all["release/"+platform+".gz"] = plain(a.gzip(p.body))
	loose := files{"motcua/LICENSE": from["LICENSE"]}
	loose.include("motcua/", from, manual...)
	if p.system == "windows" {
		loose["motcua/motcua.exe"] = p.file
		all[platform+"/motcua-untested.zip"] = plain(a.zip(loose))
		return a.err
	}
	loose["motcua/motcua"] = p.file
	loose.include("motcua/", from, "install", "systemd/*", "debian/*inst")
	all[platform+"/motcua.tar.gz"] = plain(a.gzip(a.tar(loose)))
	all[platform+"/motcua.deb"] = plain(p.debian(a, from))
	all[platform+"/motcua.oci.tar"] = plain(p.image(a, from))
	all[platform+"/compose.yaml"] = from["container/compose.yaml"]
	return a.err
}

func (p program) debian(a *archiver, from files) []byte {
	data := files{
		"./usr/bin/motcua":                  p.file,
		"./usr/lib/sysusers.d/motcua.conf":  from["systemd/sysusers.conf"],
		"./usr/lib/tmpfiles.d/motcua.conf":  from["systemd/tmpfiles.conf"],
		"./usr/lib/sysctl.d/60-motcua.conf": from["systemd/sysctl.conf"],
		"./usr/share/doc/motcua/copyright":  from["LICENSE"],
	}
	data["./usr/share/polkit-1/rules.d/60-motcua.rules"] = from["systemd/polkit.rules"]
	data.include("./usr/lib/systemd/system/", from.in("systemd"), "*.service", "*.timer")
	data.include("./usr/share/doc/motcua/", from, manual...)
	data.include("./usr/share/", from.in("share"), "*/*/*")
	return p.deb(a, from.in("debian"), data)
}

// deb packs data with the control file and the scripts of a folder of deploy. Variables are further pairs of a name
// in the control file and its value.
func (p program) deb(a *archiver, folder, data files, variables ...string) []byte {
	sums, kib := "", 0
	for _, name := range data.names() {
		sums += fmt.Sprintf("%x  %s\n", md5.Sum(data[name].body), name[len("./"):]) // for dpkg --verify
		kib += len(data[name].body)>>10 + 1
	}
	fields := strings.NewReplacer(
		append(variables, "$VERSION", debianVersion(p.version), "$ARCH", p.arch, "$SIZE", strconv.Itoa(kib))...)
	control := files{"./md5sums": text(sums), "./control": text(fields.Replace(string(folder["control"].body)))}
	control.include("./", folder, "pre*", "post*")
	return a.deb(control, data)
}

// debianVersion keeps the order of semantic versions: for dpkg, "~" comes before the end.
func debianVersion(v string) string {
	return strings.ReplaceAll(strings.Replace(strings.TrimPrefix(v, "v"), "-", "~", 1), "-", ".")
}
