package main

import (
	"encoding/json"
	"encoding/pem"
	"fmt"
	"strings"

	"golang.org/x/crypto/x509roots/fallback/bundle"

	"motcua/crypto/digest"
)

// imageUser is the number under which the program runs in a container.
const imageUser = 8600

type object = map[string]any

// image is an archive in the OCI image layout, with the manifest.json that docker load reads.
func (p program) image(a *archiver, from files) []byte {
	all := files{"oci-layout": text(`{"imageLayoutVersion":"1.0.0"}`)}
	path := func(b []byte) string { return "blobs/sha256/" + digest.Of(b).String() }
	add := func(kind string, b []byte) object {
		all[path(b)] = plain(b)
		return object{"mediaType": "application/vnd.oci.image." + kind, "digest": blobName(b), "size": len(b)}
	}
	root := a.tar(files{
		"usr/bin/motcua":                       p.file,
		"usr/share/doc/motcua/copyright":       from["LICENSE"],
		"usr/share/doc/motcua/" + licencesFile: from[licencesFile],
		"etc/passwd":                           text(fmt.Sprintf("motcua:x:%d:%[1]d::/var/lib/motcua:\n", imageUser)),
		"etc/ssl/certs/ca-certificates.crt":    plain(publicRoots()),
		"tmp/":                                 {mode: 0o1777},
		"var/lib/motcua/":                      {mode: 0o700, owner: imageUser},
	})
	layer, config := a.gzip(root), a.json(p.imageConfig(blobName(root)))
	manifest := add("manifest.v1+json", a.json(object{
		"schemaVersion": 2, "mediaType": "application/vnd.oci.image.manifest.v1+json",
		"config": add("config.v1+json", config), "layers": []object{add("layer.v1.tar+gzip", layer)},
	}))
	const name = "localhost/motcua:latest"
	manifest["annotations"] = object{"org.opencontainers.image.ref.name": name, "io.containerd.image.name": name}
	all["index.json"] = plain(a.json(object{"schemaVersion": 2, "manifests": []object{manifest}}))
	all["manifest.json"] = plain(a.json([]object{
		{"Config": path(config), "RepoTags": []string{name}, "Layers": []string{path(layer)}},
	}))
	return a.tar(all)
}

func (p program) imageConfig(layer string) object {
	return object{
		"created": p.time, "os": p.system, "architecture": p.arch,
		"rootfs": object{"type": "layers", "diff_ids": []string{layer}},
		"config": object{
			"User":         fmt.Sprintf("%d:%[1]d", imageUser),
			"Entrypoint":   []string{"/usr/bin/motcua"},
			"Cmd":          strings.Fields("node serve --data /var/lib/motcua/node --listen :8600"),
			"Env":          strings.Fields("PATH=/usr/bin GOMEMLIMIT=512MiB MOTCUA_HTTPS=:8443 MOTCUA_REDIRECT=:8000"),
			"Volumes":      object{"/var/lib/motcua": object{}},
			"ExposedPorts": map[string]struct{}{"8000/tcp": {}, "8443/tcp": {}, "8600/tcp": {}, "8600/udp": {}},
			"Labels":       object{"org.opencontainers.image.version": p.version},
		},
	}
}

func blobName(b []byte) string { return "sha256:" + digest.Of(b).String() }

func (a *archiver) json(v any) []byte {
	b, err := json.Marshal(v)
	a.note(err)
	return b
}

// publicRoots are Mozilla's, as go.mod pins them. Those that are trusted only under a condition are left out: a file
// cannot say it.
func publicRoots() (out []byte) {
	for root := range bundle.Roots() {
		if root.Constraint == nil {
			out = append(out, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: root.Certificate})...)
		}
	}
	return out
}
